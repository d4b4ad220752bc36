// What status says of the read replicas: their counts, and whether all are ready. Nothing for a
// cluster without any.
#include "make_condition.hpp"

#include <fmt/format.h>

namespace baokeeper::status {

void set_read_replicas(const api::Cluster& cluster,
                       const Facts& facts,
                       std::vector<api::Condition>& list,
                       std::string_view now) {
  constexpr auto kType = api::condition::kReadReplicasReady;
  const ReadReplicas& replicas = facts.read_replicas;
  if (replicas.wanted == 0) {
    api::remove_condition(list, kType);
    return;
  }
  const bool all = replicas.ready >= replicas.wanted;
  std::string message =
      fmt::format("{} of {} read replicas are ready.", replicas.ready, replicas.wanted);
  if (!all) {
    message +=
        " " + (replicas.work.empty()
                   ? "If this lasts, condition Degraded or kubectl describe pod NAME says why."
                   : replicas.work);
  }
  api::set_condition(
      list,
      make_condition(kType,
                     all ? api::ConditionStatus::True : api::ConditionStatus::False,
                     all ? Reason("AllReadReplicasReady") : Reason("ReadReplicasNotReady"),
                     std::move(message)),
      cluster.generation,
      now);
}

kube::Object to_json(const ReadReplicas& replicas) {
  kube::Object storage{{"desiredPVCs", replicas.wanted}, {"boundPVCs", replicas.bound}};
  if (!replicas.storage_class.empty()) {
    storage["storageClassName"] = replicas.storage_class;
  }
  kube::Object made{{"desiredReplicas", replicas.wanted},
                    {"readyReplicas", replicas.ready},
                    {"storage", std::move(storage)}};
  if (replicas.raft_is_known) {
    made["registeredReplicas"] = replicas.registered;
    made["healthyReplicas"] = replicas.healthy;
  }
  return made;
}

}  // namespace baokeeper::status
