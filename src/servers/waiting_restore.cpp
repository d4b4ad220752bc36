// Finds a restore that waits for its turn among the cached OpenBaoRestores of a cluster.
#include "baokeeper/servers/waiting_restore.hpp"

#include "baokeeper/api/restore.hpp"

#include <fmt/format.h>

namespace baokeeper::servers {

std::optional<api::Blocker> waiting_restore(const kube::Store& store, const api::Cluster& cluster) {
  for (const auto* cached : store.of_cluster(cluster.key, kube::kOpenBaoRestores)) {
    const auto restore = api::parse_restore(kube::Store::parse(*cached));
    if (!restore || restore->deleting || restore->settled() ||
        (restore->status.phase.value_or(api::RestorePhase::Pending) != api::RestorePhase::Pending &&
         restore->status.phase != api::RestorePhase::Validating)) {
      continue;
    }
    api::Blocker found = api::report_of(api::State::Restoring, cluster);
    found.what = fmt::format("is restored first, by OpenBaoRestore {}", restore->key.name);
    found.advice = "Delete that if you no longer want it.";
    return found;
  }
  return std::nullopt;
}

}  // namespace baokeeper::servers
