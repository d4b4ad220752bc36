#include "restore_facts.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {

status::Restoring restore_facts(const api::Cluster& cluster,
                                const std::vector<api::Restore>& restores) {
  using State = status::Restoring::State;
  const std::string hold(cluster.annotation(std::string(api::kRestoreHoldAnnotation)));
  if (hold.empty()) {
    return {};
  }
  const auto found = std::find_if(restores.begin(), restores.end(), [&hold](const auto& restore) {
    return restore.uid == hold;
  });
  if (found == restores.end()) {
    return {State::Orphaned,
            fmt::format("The annotation {0} reserves the cluster for a restore that does not exist "
                        "any more, so the operator repairs nothing. Check the data, then remove "
                        "the annotation: kubectl -n {1} annotate openbaocluster {2} {0}-",
                        api::kRestoreHoldAnnotation,
                        cluster.key.namespace_,
                        cluster.key.name)};
  }
  if (found->status.phase == api::RestorePhase::Unknown) {
    const auto* next = api::find(found->status.conditions, api::condition::kRecoveryReleased);
    return {found->status.restart ? State::Running : State::Unknown,
            fmt::format("Nobody knows whether OpenBaoRestore {} replaced the data. {}",
                        found->key.name,
                        next != nullptr ? next->message : "Its conditions say what to do.")};
  }
  return {State::Running,
          fmt::format("OpenBaoRestore {} replaces the data; nothing else touches the cluster.",
                      found->key.name)};
}

}  // namespace baokeeper::workload
