// Where the move of a cluster stands, as far as the command has to know. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::moving::joining {

struct Standing {
  enum class Kind { Working, AwaitsPromotion, AwaitsRelease, Over, GoingBack, TakenBack };

  Kind kind = Kind::Working;
  std::string news;                   // what happens in this phase; "" before the first
  std::string waiting_for;            // never empty
  std::vector<std::string> troubles;  // why it is Degraded or Stalled, with the ways out
  bool shamir = false;
  std::string no_way_back;  // why; "" while there is one
};

/// A request that the operator has not answered yet counts as under way, so none is made twice.
Standing standing_of(const kube::Object& cluster);

}  // namespace baokeeper::plugin::moving::joining
