// A census of leases as text for a terminal, and as JSON for scripts. Pure.
#pragma once

#include "census.hpp"

namespace baokeeper::plugin::leases {

struct Subject {
  std::string cluster;
  std::string flags;         // that a suggested command has to repeat
  std::string memory_limit;  // of the leader; "" = none
};

/// The commands that would stop one group of leases. The person runs them, or does not.
struct Remedy {
  std::string path;  // with its namespace
  std::string role;  // to which the limit applies; "" means every request to the path
  std::string slow;
  std::string undo;
  std::string revoke;
};

/// For the largest group, and for that of the mount that grows fastest if that is another one.
/// Never for the operator's own logins.
std::vector<Remedy> remedies_for(const Census& census, const Subject& subject);

std::string census_page(const Census& census, const Subject& subject);
kube::Object census_json(const Census& census, const Subject& subject);

}  // namespace baokeeper::plugin::leases
