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
  if (found->status.phase == api::RestorePhase::Unknown && !found->status.restart) {
    return {
        State::Unknown,
        fmt::format("Nobody knows whether OpenBaoRestore {0} replaced the data, so the operator "
                    "does nothing until you have decided. Check the data, then: kubectl -n {1} "
                    "annotate openbaorestore {0} {2}={3}/Resume (or {3}/Abandon).",
                    found->key.name,
                    cluster.key.namespace_,
                    api::kRestoreAcknowledgeAnnotation,
                    hold)};
  }
  return {State::Running,
          fmt::format("OpenBaoRestore {} replaces the data; nothing else touches the cluster.",
                      found->key.name)};
}

}  // namespace baokeeper::workload
