// Reads the servers and the restores of a cluster from the cache, for the table of api/activity.
#include "baokeeper/servers/circumstances.hpp"

#include <fmt/format.h>

#include <map>

namespace baokeeper::servers {

std::string pending_restart(const ServerSet& set) {
  const auto& workload = set.stateful_set;
  if (!workload || workload->update_revision.empty()) {
    return {};
  }
  if (!workload->status_is_current) {
    return "The StatefulSet was changed just now, and which pods that concerns is not known yet.";
  }
  for (const auto& [ordinal, pod] : set.pods) {
    if (!pod.revision.empty() && pod.revision != workload->update_revision) {
      return fmt::format("{} is to restart for a changed template.", pod.name);
    }
  }
  return {};
}

std::vector<api::Restore> waiting_restores(const kube::Store& store, const api::Cluster& cluster) {
  std::multimap<std::string, api::Restore> by_age;
  for (const auto* cached : store.of_cluster(cluster.key, kube::kOpenBaoRestores)) {
    kube::Object object = kube::Store::parse(*cached);
    std::string created(kube::text_at(object, {"metadata", "creationTimestamp"}));
    auto restore = api::parse_restore(std::move(object));
    if (!restore || restore->deleting || restore->settled()) {
      continue;
    }
    const auto phase = restore->status.phase.value_or(api::RestorePhase::Pending);
    if (phase == api::RestorePhase::Pending || phase == api::RestorePhase::Validating) {
      by_age.emplace(std::move(created), std::move(restore).value());
    }
  }
  std::vector<api::Restore> found;
  found.reserve(by_age.size());
  for (auto& [created, restore] : by_age) {
    found.push_back(std::move(restore));
  }
  return found;
}

bool wants_other_release(const api::Cluster& cluster, std::string_view repository) {
  const auto running = cluster.release();
  const api::Release wanted = api::wanted_release(cluster, repository);
  return running && (running->version != wanted.version || running->image != wanted.image);
}

api::Circumstances upgrade_circumstances(const kube::Store& store,
                                         const api::Cluster& cluster,
                                         const ServerSet& serving,
                                         bool audit_pending) {
  const auto restores = waiting_restores(store, cluster);
  return {.servers = serving.stateful_set ? serving.stateful_set->replicas : 0,
          .restart_pending = !pending_restart(serving).empty(),
          .audit_pending = audit_pending,
          .waiting_restore = restores.empty() ? std::string() : restores.front().key.name};
}

}  // namespace baokeeper::servers
