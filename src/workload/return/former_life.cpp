#include "former_life.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::workload {

std::set<std::string> revisions_with_volumes(const api::Cluster& cluster,
                                             const std::vector<std::string>& claims) {
  constexpr std::string_view kPrefix = "data-";
  std::set<std::string> revisions;
  for (const std::string_view claim : claims) {
    if (claim.starts_with(kPrefix)) {
      if (auto revision = api::revision_of_pod(cluster, claim.substr(kPrefix.size()))) {
        revisions.insert(std::move(*revision));
      }
    }
  }
  return revisions;
}

std::string obstacle(const api::Cluster& cluster, const std::set<std::string>& revisions) {
  if (revisions.empty() || revisions == std::set<std::string>{""}) {
    return {};
  }
  std::vector<std::string> volumes;
  for (const auto& revision : revisions) {
    volumes.push_back("data-" + api::pod_name(cluster, revision, 0));
  }
  const std::string& newest = *revisions.rbegin();
  return fmt::format(
      "An earlier cluster of this name was upgraded blue-green and left volumes ({1} and so on). "
      "The operator does not know which have the newest data, so it starts nothing. If data-{2}-0 "
      "has it, go on with it: kubectl -n {3} patch openbaocluster {0} --subresource=status "
      "--type=merge -p "
      "'{{\"status\":{{\"blueGreen\":{{\"phase\":\"Idle\",\"blueRevision\":\"{4}\"}}}}}}'. If you "
      "need none of them, delete those PersistentVolumeClaims.",
      cluster.key.name,
      fmt::join(volumes, ", "),
      api::stateful_set_name(cluster, newest),
      cluster.key.namespace_,
      newest);
}

}  // namespace baokeeper::workload
