#include "baokeeper/servers/seal_failure.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::servers {

std::optional<SealFailure> seal_failure(const api::Cluster& cluster) {
  const kube::Object& workload = kube::object_at(cluster.status, {"workload"});
  const auto since = parse_rfc3339(text_at(workload, schema::kWorkloadStatus.sealFailingSince));
  if (!since) {
    return std::nullopt;
  }
  SealFailure failure{*since};
  for (const auto& entry : array_at(workload, schema::kWorkloadStatus.startupSecrets)) {
    const auto* secret = entry.if_object();
    const auto changed =
        parse_rfc3339(secret == nullptr ? "" : kube::text_at(*secret, {"changedAt"}));
    if (changed) {
      failure.secret_changed_at = std::max<WallTime>(failure.secret_changed_at, *changed);
    }
  }
  return failure;
}

bool may_restart(const SealFailure& failure, const ServerSet& set, const PodView& pod) {
  const auto proves_a_start = [&failure](const auto& entry) {
    const auto started = parse_rfc3339(entry.second.started_at);
    return started && *started > failure.since && entry.second.ready &&
           entry.second.seal_error.empty();
  };
  const auto started = parse_rfc3339(pod.started_at);
  return !started || *started < failure.secret_changed_at ||
         std::ranges::any_of(set.pods, proves_a_start);
}

}  // namespace baokeeper::servers
