// What the chart's roles give the operator. A test keeps these tables equal to the chart's
// templates/_rules.tpl. Pure.
#pragma once

#include <string>
#include <vector>

namespace baokeeper::plugin {

struct NeededRight {
  std::string group;
  std::string resource;  // "pods", "pods/status"
  std::string verb;

  bool operator==(const NeededRight&) const = default;
};

/// In each namespace whose clusters it looks after.
std::vector<NeededRight> rights_in_namespace();
/// Besides those, where it watches all namespaces. Rights to single objects and URLs are left out.
std::vector<NeededRight> rights_across_namespaces();

}  // namespace baokeeper::plugin
