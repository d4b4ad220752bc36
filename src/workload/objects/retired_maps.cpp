#include "retired_maps.hpp"

#include "../rollout/decide_rollout.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Every pod runs by the newest template, and the store shows each of them. A StatefulSet that
/// waits for its new template still names the old configuration.
bool is_settled(const Pass& pass, const Observation& seen) {
  const auto pods = pass.services.store.of_cluster(pass.cluster.key, kube::kPods);
  const auto servers = std::count_if(pods.begin(), pods.end(), [&](const kube::Cached* pod) {
    return api::revision_of_pod(pass.cluster, pod->name()).has_value();
  });
  return !pass.objects.held_back && !is_frozen(pass.cluster) && seen.stateful_set &&
         seen.stateful_set->status_is_current && !rollout_pending(seen) &&
         servers == static_cast<std::ptrdiff_t>(seen.pods.size());
}

}  // namespace

bool is_kept_for_pods(const Pass& pass, const kube::Cached& config_map) {
  return config_map.name() == api::self_init_map_name(pass.cluster) &&
         config_map.rendered_hash() ==
             fmt::format("{:016x}", resources::empty_self_init_map(pass.cluster).hash);
}

std::vector<kube::Ref> retired_maps(const Pass& pass, const std::set<std::string>& wanted) {
  std::vector<kube::Ref> refs;
  const api::Cluster& cluster = pass.cluster;
  std::optional<bool> settled;
  for (const auto* cached : pass.services.store.of_cluster(cluster.key, kube::kConfigMaps)) {
    const bool of_pods = api::is_config_map_name(cluster, cached->name()) ||
                         api::revision_of_accepted_map(cluster, cached->name()) ||
                         is_kept_for_pods(pass, *cached);
    const bool is_without_owner = cached->controller_uid().empty();  // a backup tool restored it
    if (!of_pods || wanted.contains(std::string(cached->name())) || cached->deleting() ||
        (cached->controller_uid() != cluster.uid && !is_without_owner)) {
      continue;
    }
    if (!settled) {
      settled = is_settled(pass, pass.observe());
    }
    if (*settled) {
      refs.push_back(pass.ref(kube::kConfigMaps, std::string(cached->name())));
    }
  }
  return refs;
}

}  // namespace baokeeper::workload
