#include "lost_pods.hpp"

#include "../blue_green/phases.hpp"
#include "../driver.hpp"
#include "../known_cluster.hpp"
#include "../teller.hpp"
#include "make_once.hpp"
#include "pod_trouble.hpp"

#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/resources/node_toleration.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations {
namespace {

/// After a pod's grace period, for a kubelet that is only slow.
constexpr std::chrono::seconds kTimeToConfirmEnd{30};
constexpr std::chrono::seconds kTimeAfterConfirmedLoss{20};

bool has_container(const kube::Object& pod, std::string_view name) {
  return std::ranges::any_of(kube::array_at(pod, {"spec", "containers"}), [name](const auto& one) {
    return one.is_object() && kube::text_at(one.get_object(), {"name"}) == name;
  });
}

bool is_short_lived(const kube::Object& pod) {
  const auto has = [&pod](std::string_view name) { return has_container(pod, name); };
  return !has(api::kServerContainer) &&
         (std::ranges::any_of(api::kJobContainers, has) || has(api::kReaderContainer) ||
          has(api::kExaminerStages.back()));
}

/// When a Job that changes Raft gives up by itself at the latest. Only its kubelet may have failed,
/// and the next such Job begins as soon as the pod is gone.
async::WallTime executor_stops_at(const kube::Object& pod) {
  auto started = kube::text_at(pod, {"metadata", "creationTimestamp"});
  for (const auto& one : kube::array_at(pod, {"status", "containerStatuses"})) {
    if (const auto* container = one.if_object()) {  // RFC 3339 in UTC sorts as text
      started = std::max(started, kube::text_at(*container, {"state", "running", "startedAt"}));
    }
  }
  const auto time = parse_rfc3339(started);
  return (time ? async::WallTime(*time) : async::WallTime{}) +
         blue_green::row_of(api::BlueGreenPhase::DemotingBlue).job_time;
}

/// A cluster at rest has only pods of StatefulSets, and those are not even parsed.
void add_other_pods(const kube::Store& store,
                    const ClusterKey& key,
                    std::vector<kube::Object>& pods) {
  const auto sets = store.of_cluster(key, kube::kStatefulSets);
  for (const auto* pod : store.of_cluster(key, kube::kPods)) {
    if (std::ranges::count(sets, pod->controller_uid(), &kube::Cached::uid) == 0) {
      pods.push_back(kube::Store::parse(*pod));
    }
  }
}

}  // namespace

bool is_loss_confirmed(const kube::Store& store, const ClusterKey& key, const kube::Object& pod) {
  const auto confirms = [node = kube::text_at(pod, {"spec", "nodeName"})](const kube::Cached* one) {
    const kube::Object other = kube::Store::parse(*one);
    return kube::text_at(other, {"spec", "nodeName"}) == node && is_marked_as_lost(other);
  };
  return lost_since(pod) && std::ranges::any_of(store.of_cluster(key, kube::kPods), confirms);
}

std::optional<async::WallTime> node_given_up_at(const kube::Object& pod, NodeEvidence evidence) {
  return lost_since(pod).transform([&evidence](async::WallTime since) -> async::WallTime {
    return evidence.is_confirmed
               ? since + kTimeAfterConfirmedLoss
               : std::max(since, evidence.operator_started) + resources::kLostNodeToleration;
  });
}

std::optional<async::WallTime> abandoned_at(const kube::Object& pod, NodeEvidence evidence) {
  if (!is_short_lived(pod)) {
    return std::nullopt;
  }
  const auto ends_by = parse_rfc3339(kube::text_at(pod, {"metadata", "deletionTimestamp"}));
  if (!ends_by) {  // Kubernetes stops its evictions when most nodes of a zone fail
    return work_has_ended(pod) ? std::nullopt : node_given_up_at(pod, evidence);
  }
  // The pod of a restore is the only sign that its snapshot may still be on its way.
  if (has_container(pod, api::kRestoreContainer) ||
      !kube::array_at(pod, {"metadata", "finalizers"}).empty()) {
    return std::nullopt;
  }
  const async::WallTime reported_by =
      evidence.is_confirmed ? async::WallTime{}
                            : evidence.operator_started + resources::kLostNodeToleration;
  const async::WallTime overdue =
      std::max<async::WallTime>(*ends_by + kTimeToConfirmEnd, reported_by);
  return has_container(pod, api::kExecutorContainer) ? std::max(overdue, executor_stops_at(pod))
                                                     : overdue;
}

async::Task<Result<async::Duration>> abandon_lost_pods(const Services& services,
                                                       ClusterKey key,
                                                       async::WallTime operator_started) {
  std::vector<kube::Object> pods;
  add_other_pods(services.store, key, pods);
  // The canary of a rehearsal belongs to a copy that may not exist.
  if (const auto* live = services.store.find(kube::kOpenBaoClusters, key)) {
    add_other_pods(services.store,
                   {key.namespace_, api::rehearsal_copy_name(key, std::string(live->uid()))},
                   pods);
  }
  async::Duration next = kNever;
  for (const kube::Object& pod : pods) {
    const auto due =
        abandoned_at(pod, {is_loss_confirmed(services.store, key, pod), operator_started});
    if (!due || *due > services.clock.wall_now()) {
      next = std::min(next, time_until(due, services.clock.wall_now()));
      continue;
    }
    const kube::Ref ref{kube::kPods, kube::key_of(pod)};
    kube::DeleteOptions options;
    options.uid = std::string(kube::uid_of(pod));
    if (kube::is_deleting(pod)) {
      options.grace_seconds = 0;
    }
    const auto gone = co_await remove_if_there(services, ref, std::move(options));
    CO_RETURN_IF_ERROR(gone);
    if (const auto cluster = cluster_in(services, key); cluster && kube::is_deleting(pod)) {
      Teller(services, *cluster, "Cleanup")
          .warn("NodeLost",
                fmt::format("Pod {} does not end on node {}, so it is deleted without waiting for "
                            "the node.",
                            ref.key.name,
                            kube::text_at(pod, {"spec", "nodeName"})));
    }
  }
  co_return next;
}

}  // namespace baokeeper::operations
