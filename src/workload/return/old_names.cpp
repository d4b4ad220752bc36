#include "old_names.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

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

/// OpenBao takes the configuration from this file when it starts, and deletes it.
constexpr std::string_view kPeersFile = "/bao/data/raft/peers.json";

std::string way_out(const Observation& seen) {
  std::vector<std::string> pods;
  std::vector<std::string> peers;
  for (const auto& [ordinal, pod] : seen.pods) {
    pods.push_back(pod.name);
    peers.push_back(fmt::format(R"({{"id":"{0}","address":"{0}.{1}:{2}"}})",
                                pod.name,
                                api::raft_domain(seen.cluster),
                                api::kClusterPort));
  }
  return fmt::format(
      "for pod in {0}; do echo '[{1}]' | kubectl -n {2} exec -i $pod -c {3} -- "
      "/utils/baokeeper pod copy --from=/dev/stdin --to={4}; done; "
      "kubectl -n {2} delete pod {0}",
      fmt::join(pods, " "),
      fmt::join(peers, ","),
      seen.cluster.key.namespace_,
      api::kServerContainer,
      kPeersFile);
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
      "{} To give Raft the new names, which restarts the servers and loses nothing: "
      "{}",
      why,
      way_out(seen));
}

}  // namespace baokeeper::workload
