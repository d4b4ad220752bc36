// What import knows of each version of OpenBao's chart, for values without Helm's record. Pure.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::plugin::chart {

struct ChartFacts {
  std::string server;          // its default version; "" where that is unknown
  std::string nearest_server;  // that of the newest known chart up to this one
  bool may_have_new_values = false;
  bool may_have_new_defaults = false;  // for the server's configuration
  bool has_pebbledb = false;           // as the storage of a standalone server
};

/// `version` may be a range such as 0.30.x. Nothing is set for what is no version.
ChartFacts facts_of_chart(std::string_view version);

}  // namespace baokeeper::plugin::chart
