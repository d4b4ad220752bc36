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
  const std::string why =
      domain.empty()
          ? fmt::format(
                "All servers run, but none can be elected. That happens when their volumes "
                "were copied from another namespace: Raft still calls the servers by their "
                "names there. If they were not, look at the network between the pods (port "
                "{}).",
                api::kClusterPort)
          : fmt::format(
                "All servers run, but none can be elected: their volumes were copied from "
                "another namespace, and Raft still calls the servers by their names there "
                "(POD.{}).",
                domain);
  return fmt::format(
      "{} To go on with new names, which loses nothing: kubectl baokeeper recover {} -n {}",
      why,
      seen.cluster.key.name,
      seen.cluster.key.namespace_);
}

}  // namespace baokeeper::workload
