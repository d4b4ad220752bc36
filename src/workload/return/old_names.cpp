#include "old_names.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// The domain that the volumes name and that is not today's; "" where none does.
std::string old_domain(const Observation& seen) {
  for (const auto& [ordinal, claim] : seen.claims) {
    if (!claim.raft_domain.empty() && claim.raft_domain != api::raft_domain(seen.cluster)) {
      return claim.raft_domain;
    }
  }
  return {};
}

}  // namespace

bool may_have_old_names(const Observation& seen) {
  const bool told = !old_domain(seen).empty();
  const bool untold = seen.lived_before &&
                      std::all_of(seen.claims.begin(), seen.claims.end(), [](const auto& entry) {
                        return entry.second.raft_domain.empty();
                      });
  const bool all_run = seen.stateful_set &&
                       static_cast<int>(seen.pods.size()) == seen.stateful_set->replicas &&
                       std::all_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
                         const auto server = seen.servers.find(entry.first);
                         return server != seen.servers.end() && server->second.answered &&
                                server->second.initialized && !server->second.sealed;
                       });
  return all_run && (told || untold);
}

std::string old_names_message(const Observation& seen) {
  const std::string domain = old_domain(seen);
  return domain.empty() ? fmt::format(
                              "No server can be elected. Either their volumes were copied from "
                              "another namespace, or port {} between the pods is blocked.",
                              api::kClusterPort)
                        : fmt::format(
                              "No server can be elected, because their volumes were copied and "
                              "Raft still uses their old names in {}.",
                              domain);
}

}  // namespace baokeeper::workload
