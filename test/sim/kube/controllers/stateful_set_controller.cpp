#include "sim/kube/controllers/stateful_set_controller.hpp"

#include "sim/kube/controllers/stateful_set_revisions.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <cstdlib>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

bool is_ready(const Object& pod) {
  if (kube::text_at(pod, {"status", "phase"}) != "Running") {
    return false;
  }
  const auto& conditions = kube::array_at(pod, {"status", "conditions"});
  return std::any_of(conditions.begin(), conditions.end(), [](const json::value& condition) {
    return kube::text_at(condition.as_object(), {"type"}) == "Ready" &&
           kube::text_at(condition.as_object(), {"status"}) == "True";
  });
}

bool has_ended(const Object& pod) {
  const auto phase = kube::text_at(pod, {"status", "phase"});
  return phase == "Succeeded" || phase == "Failed";
}

std::string revision_of(const Object& pod) {
  return std::string(kube::label_of(pod, kRevisionLabel));
}

/// How long until a ready pod counts as available; zero when it does.
async::Duration until_available(const Object& set, const Object& pod, async::WallTime now) {
  const std::chrono::seconds least(kube::number_at(set, {"spec", "minReadySeconds"}));
  for (const auto& value : kube::array_at(pod, {"status", "conditions"})) {
    const auto& condition = value.as_object();
    if (kube::text_at(condition, {"type"}) == "Ready") {
      const auto since = parse_rfc3339(kube::text_at(condition, {"lastTransitionTime"}));
      const auto at = since.ok() ? *since + least : now;
      return std::max(async::Duration::zero(),
                      std::chrono::duration_cast<async::Duration>(at - now));
    }
  }
  return async::Duration::zero();
}

}  // namespace

struct StatefulSetController::Sync {
  Ref ref;
  FoundObject set;
  std::string current;  // revision names
  std::string update;
  int start = 0;
  int replicas = 0;
  std::map<int, FoundObject> pods;       // by ordinal, within [start, start + replicas)
  std::map<int, FoundObject> condemned;  // beyond
  bool ordered = true;
  async::Duration recheck{};
  bool failed = false;  // a pod could not be made
  async::WallTime now;

  bool is_available(const Object& pod) {
    if (!is_ready(pod)) {
      return false;
    }
    const auto left = until_available(set, pod, now);
    if (left > async::Duration::zero()) {
      recheck = recheck > async::Duration::zero() ? std::min(recheck, left) : left;
    }
    return left == async::Duration::zero();
  }
};

StatefulSetController::StatefulSetController(ApiServer& server,
                                             async::TaskGroup& group,
                                             ReactionTime delay)
    : Controller("stateful set controller", server, group, delay) {
  notice_existing();
}

void StatefulSetController::notice(const Change& change) {
  if (change.ref.resource == kube::kStatefulSets) {
    enqueue(change.ref);
  } else if (change.ref.resource == kube::kPods) {
    // The pods of an earlier set of this name wake nobody, not even by vanishing.
    const auto owner = controlling(kube::kStatefulSets, *change.object);
    const auto set = owner.key.name.empty() ? FoundObject(nullptr) : server_.object(owner);
    if (!set.empty() && kube::controller_uid_of(*change.object) == kube::uid_of(set)) {
      enqueue(owner);
    }
  }
}

void StatefulSetController::reconcile(const Ref& ref) {
  Sync sync{.ref = ref, .set = server_.object(ref)};
  if (sync.set.empty() || kube::is_deleting(sync.set)) {
    return;
  }
  sync.now = server_.clock().wall_now();
  sync.update = record_revision(server_, sync.set);
  sync.current = kube::text_at(sync.set, {"status", "currentRevision"});
  if (sync.current.empty()) {
    sync.current = sync.update;
  }
  sync.start = static_cast<int>(kube::number_at(sync.set, {"spec", "ordinals", "start"}));
  sync.replicas = static_cast<int>(kube::number_at(sync.set, {"spec", "replicas"}, 1));
  sync.ordered = kube::text_at(sync.set, {"spec", "podManagementPolicy"}) != "Parallel";
  for (const auto& pod : server_.store().list(kube::kPods, ref.key.namespace_)) {
    const auto ordinal = ordinal_of(sync.set, *pod);
    const auto owner = kube::controller_uid_of(*pod);
    if (ordinal < 0 || (!owner.empty() && owner != kube::uid_of(sync.set))) {
      continue;
    }
    if (owner.empty() && !adopt(sync.set, *pod)) {
      continue;
    }
    const bool wanted = ordinal >= sync.start && ordinal < sync.start + sync.replicas;
    (wanted ? sync.pods : sync.condemned)
        .insert_or_assign(ordinal, server_.object({kube::kPods, kube::key_of(*pod)}));
  }
  settle_pods(sync);
  write_status(sync);
  if (sync.failed) {
    retry(ref);
  } else {
    failures_.erase(ref);
  }
  if (sync.recheck > async::Duration::zero()) {
    enqueue_after(ref, sync.recheck);
  }
}

/// Takes a pod that an earlier set of this name left behind. False when it is not one of ours.
bool StatefulSetController::adopt(const Object& set, const Object& pod) {
  const auto& labels = kube::object_at(pod, {"metadata", "labels"});
  const bool selected =
      kube::contains(labels, kube::object_at(set, {"spec", "selector", "matchLabels"}));
  return selected && !kube::is_deleting(pod) &&
         server_.edit(
             {kube::kPods, kube::key_of(pod)},
             [&set](Object& object) {
               kube::make_at(object, {"metadata"})["ownerReferences"] =
                   json::array{controller_reference(set)};
             },
             {},
             "kube-controller-manager");
}

/// The rate limiter of the real one: 5 ms, doubled with every failure in a row, up to 1000 s.
void StatefulSetController::retry(const Ref& ref) {
  const unsigned before = std::min(failures_[ref]++, 18U);
  enqueue_after(ref,
                std::min<async::Duration>(std::chrono::milliseconds{5} * (1U << before),
                                          std::chrono::seconds{1000}));
}

void StatefulSetController::settle_pods(Sync& sync) {
  const bool replicas_settled = settle_replicas(sync);
  if (!replicas_settled) {
    return;
  }
  const bool condemned_settled = settle_condemned(sync);
  if (condemned_settled) {
    roll(sync);
  }
}

/// Creates what is missing and replaces what has ended. False while an ordered set has to wait for
/// a pod.
bool StatefulSetController::settle_replicas(Sync& sync) {
  for (int ordinal = sync.start; ordinal < sync.start + sync.replicas; ++ordinal) {
    const auto found = sync.pods.find(ordinal);
    if (found == sync.pods.end()) {
      const bool created = create_pod(sync, ordinal);
      if (!created || sync.ordered) {
        return false;
      }
      continue;
    }
    const auto& pod = found->second;
    if (has_ended(pod) && !kube::is_deleting(pod)) {
      delete_pod(pod);
      if (sync.ordered) {
        return false;
      }
      continue;
    }
    // A claim can vanish after the pod was made for it.
    const bool pending = kube::text_at(pod, {"status", "phase"}) == "Pending";
    if (pending && !create_claims(sync, ordinal)) {
      return false;
    }
    const bool settled = !kube::is_deleting(pod) && sync.is_available(pod);
    if (!settled && sync.ordered) {
      return false;
    }
  }
  return true;
}

/// Deletes the pods beyond the wanted ones, the highest first. False while there are any in an
/// ordered set.
bool StatefulSetController::settle_condemned(Sync& sync) {
  for (auto it = sync.condemned.rbegin(); it != sync.condemned.rend(); ++it) {
    if (!kube::is_deleting(it->second)) {
      delete_pod(it->second);
    }
    if (sync.ordered) {
      return false;
    }
  }
  return true;
}

/// Deletes the highest pod that is not of the update revision; waits for each that is and is not
/// healthy yet.
void StatefulSetController::roll(Sync& sync) {
  if (kube::text_at(sync.set, {"spec", "updateStrategy", "type"}) != "RollingUpdate") {
    return;
  }
  if (counts_unavailable &&
      std::any_of(sync.pods.begin(), sync.pods.end(), [&sync](const auto& entry) {
        return kube::is_deleting(entry.second) || !sync.is_available(entry.second);
      })) {
    return;
  }
  const auto partition = static_cast<int>(
      kube::number_at(sync.set, {"spec", "updateStrategy", "rollingUpdate", "partition"}));
  static const char* const kVersion = std::getenv("BAOKEEPER_KUBERNETES");
  const bool is_new = kVersion != nullptr && std::string_view(kVersion) >= "1.37";
  if ((replaces_unavailable_first || is_new) && !sync.ordered) {
    roll_unavailable_first(sync, partition);
    return;
  }
  for (int ordinal = sync.start + sync.replicas - 1; ordinal >= sync.start + partition; --ordinal) {
    const auto found = sync.pods.find(ordinal);
    if (found == sync.pods.end()) {
      return;  // just created
    }
    const auto& pod = found->second;
    if (revision_of(pod) != sync.update && !kube::is_deleting(pod)) {
      delete_pod(pod);
      return;
    }
    if (kube::is_deleting(pod) || !is_ready(pod)) {
      return;
    }
  }
}

void StatefulSetController::roll_unavailable_first(Sync& sync, int partition) {
  bool all_available = std::ssize(sync.pods) == sync.replicas;
  std::optional<int> highest;
  for (const auto& [ordinal, pod] : sync.pods) {
    const bool available = !kube::is_deleting(pod) && sync.is_available(pod);
    const bool outdated = ordinal >= sync.start + partition && revision_of(pod) != sync.update &&
                          !kube::is_deleting(pod);
    all_available = all_available && available;
    if (outdated && available) {
      highest = ordinal;
    } else if (outdated) {
      delete_pod(pod);
    }
  }
  if (all_available && highest) {
    delete_pod(sync.pods.at(*highest));
  }
}

/// Makes those that are missing. False while one is being deleted, or cannot be made.
bool StatefulSetController::create_claims(Sync& sync, int ordinal) {
  for (const auto& claim : claims_of(sync.set, ordinal)) {
    const auto key = kube::key_of(claim);
    const auto live = server_.store().find({kube::kPersistentVolumeClaims, key});
    const bool there = live ? !kube::is_deleting(*live)
                            : perform({.verb = Verb::Create,
                                       .ref = {kube::kPersistentVolumeClaims, key},
                                       .body = claim})
                                  .ok();
    if (!there) {
      sync.failed = true;
      return false;
    }
  }
  return true;
}

bool StatefulSetController::create_pod(Sync& sync, int ordinal) {
  if (!create_claims(sync, ordinal)) {
    return false;
  }
  const auto partition =
      kube::at(sync.set, {"spec", "updateStrategy", "rollingUpdate", "partition"});
  const bool old = partition.is_number() && ordinal < sync.start + partition.to_number<int>();
  const auto& revision = old ? sync.current : sync.update;
  auto pod = pod_of(sync.set, template_of(server_, sync.set, revision), revision, ordinal);
  const Ref ref{kube::kPods, kube::key_of(pod)};
  const auto made = perform({.verb = Verb::Create, .ref = ref, .body = std::move(pod)});
  if (made.ok()) {
    sync.pods.insert_or_assign(ordinal, server_.object(ref));
  }
  sync.failed = sync.failed || !made.ok();
  return made.ok();
}

void StatefulSetController::delete_pod(const Object& pod) {
  Request request{.verb = Verb::Remove, .ref = {kube::kPods, kube::key_of(pod)}};
  request.remove.uid = kube::uid_of(pod);
  static_cast<void>(perform(std::move(request)));  // a conflict shows at the next look
}

void StatefulSetController::write_status(Sync& sync) {
  std::int64_t total = 0;
  std::int64_t ready = 0;
  std::int64_t available = 0;
  std::int64_t current = 0;
  std::int64_t updated = 0;
  for (const auto* pods : {&sync.pods, &sync.condemned}) {
    for (const auto& [ordinal, seen] : *pods) {
      const auto pod = server_.object({kube::kPods, kube::key_of(seen)});
      if (pod.empty()) {
        continue;
      }
      ++total;
      ready += is_ready(pod) ? 1 : 0;
      available += sync.is_available(pod) ? 1 : 0;
      if (!kube::is_deleting(pod)) {
        current += revision_of(pod) == sync.current ? 1 : 0;
        updated += revision_of(pod) == sync.update ? 1 : 0;
      }
    }
  }
  const bool rolling =
      kube::text_at(sync.set, {"spec", "updateStrategy", "type"}) == "RollingUpdate";
  if (rolling && updated == sync.replicas && ready == sync.replicas && total == sync.replicas) {
    sync.current = sync.update;
    current = updated;
  }
  json::object status{{"observedGeneration", kube::at(sync.set, {"metadata", "generation"})},
                      {"replicas", total},
                      {"availableReplicas", available},
                      {"currentRevision", sync.current},
                      {"updateRevision", sync.update},
                      {"collisionCount", 0}};
  // omitempty: a zero is absent
  const std::pair<const char*, std::int64_t> counts[] = {
      {"readyReplicas", ready}, {"currentReplicas", current}, {"updatedReplicas", updated}};
  for (const auto& [name, count] : counts) {
    if (count > 0) {
      status[name] = count;
    }
  }
  server_.edit(
      sync.ref,
      [&status](Object& object) { object["status"] = status; },
      "status",
      "kube-controller-manager");
}

}  // namespace baokeeper::sim
