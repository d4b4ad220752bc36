#include "former_life.hpp"

#include "../ways.hpp"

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
      "An earlier cluster was upgraded blue-green and left volumes ({1}), and the operator cannot "
      "tell which are the newest. Delete those that you do not need. "
      "To go on with data-{2}-0: kubectl -n {3} patch openbaocluster {0} --subresource=status "
      "--type=merge -p "
      "'{{\"status\":{{\"blueGreen\":{{\"phase\":\"Idle\",\"blueRevision\":\"{4}\"}}}}}}'",
      cluster.key.name,
      some_of(volumes),
      api::stateful_set_name(cluster, newest),
      cluster.key.namespace_,
      newest);
}

}  // namespace baokeeper::workload
