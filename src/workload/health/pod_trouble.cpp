// Why a single pod does not run, as a reason and as a sentence with the way out. decide_trouble.hpp
// declares it. Pure.
#include "../spread/decide_spread.hpp"
#include "active_server.hpp"
#include "decide_trouble.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/volumes/by_hand.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// As `kubectl get pods` says it.
constexpr Reason kTerminating = "Terminating";
constexpr Reason kOutOfMemory = "OOMKilled";

/// A pod that was deleted and is still there after the time that it had to end.
std::string terminating_message(const PodView& pod) {
  const std::string start =
      fmt::format("Pod {} was deleted, should have been gone by {} and is still there: ",
                  pod.name,
                  format_rfc3339(pod.ends_by));
  if (!pod.finalizers.empty()) {
    return start + fmt::format(
                       "finalizer {0} holds it. The program that set it takes it off when its work "
                       "is done. If that program is gone for good, do it yourself: kubectl -n {2} "
                       "patch pod {1} --type=merge -p '{{\"metadata\":{{\"finalizers\":null}}}}'",
                       listed(pod.finalizers),
                       pod.name,
                       pod.ns);
  }
  return start + fmt::format(
                     "node {0} does not report that it ended. Look at the node: kubectl "
                     "describe node {0}. Only if that machine is off for good: kubectl -n {2} "
                     "delete pod {1} --force",
                     pod.node.empty() ? "NAME" : pod.node,
                     pod.name,
                     pod.ns);
}

/// A server asks whoever has its seal key when it starts, and ends where that is away or refuses.
constexpr Reason kSealUnavailable = "SealUnavailable";

constexpr std::string_view kSealError = "Error configuring seal";

/// The server's own reason, in one line.
std::string seal_error(const PodView& pod) {
  std::string words = pod.last_words.substr(pod.last_words.rfind(kSealError));
  std::replace(words.begin(), words.end(), '\n', ' ');
  return words.substr(0, 500);
}

std::string seal_message(const PodView& pod) {
  return fmt::format(
      "Pod {} cannot start, because the seal of spec.unseal does not open the data: {} Servers "
      "that "
      "run go on, also through an election, if they are a majority. Restart none of them before "
      "that is mended; then this "
      "one starts by itself.",
      pod.name,
      as_sentence(seal_error(pod)));
}

/// The server's log says nothing of this: the kernel ends a process without a word.
std::string out_of_memory_message(const PodView& pod) {
  const std::string start = fmt::format("Pod {} does not run: {}. ", pod.name, kOutOfMemory);
  if (pod.memory_limit.empty()) {
    return start + fmt::format(
                       "Node {} ran out of memory. Raise spec.resources.requests.memory, so "
                       "that the pod gets a node with room for it.",
                       pod.node);
  }
  return start + fmt::format(
                     "The server needs more memory than its limit of {}: raise "
                     "spec.resources.limits.memory.",
                     pod.memory_limit);
}

/// Earlier crashes do not explain why such a server is not Ready. Those for lack of memory or of
/// its seal may, because they can come long after a start.
bool has_outlived_crashes(const PodView& pod, WallTime now) {
  const auto started = parse_rfc3339(pod.started_at);
  return pod.running && started && now - *started >= std::chrono::minutes{1} &&
         pod.end_reason.empty() && !cannot_unseal(pod);
}

}  // namespace

bool fails_requests(const PodView& pod) {
  return !pod.not_serving.empty() && pod.room != VolumeRoom::Full;
}

bool cannot_unseal(const PodView& pod) {
  return pod.last_words.find(kSealError) != std::string::npos;
}

Reason pod_trouble(const PodView& pod, WallTime now) {
  const bool keeps_ending = pod.server_restarts() >= 2 && pod.last_exit && *pod.last_exit != 0 &&
                            !has_outlived_crashes(pod, now);
  if (pod.lost_since) {
    return kNodeNotResponding;
  }
  if (pod.deleting) {
    const bool overdue = pod.ends_by != WallTime{} && now - pod.ends_by >= kTroublePatience;
    return overdue ? kTerminating : "";
  }
  if (pod.ready) {
    return {};
  }
  if (pod.waiting_reason == "CrashLoopBackOff" || keeps_ending) {
    return !pod.end_reason.empty() ? pod.end_reason
           : cannot_unseal(pod)    ? kSealUnavailable
                                   : "CrashLoopBackOff";
  }
  if (servers::waits_for_node(pod) && now - pod.created_at < kSchedulingPatience) {
    return {};
  }
  return pod.waiting_reason;
}

std::string pod_trouble_start(const PodView& pod, const Reason& reason) {
  if (pod.failed) {
    return fmt::format("The node ended pod {}: {}.", pod.name, reason);
  }
  if (reason != "ImagePullBackOff") {
    return fmt::format("Pod {} does not run: {}.", pod.name, reason);
  }
  const std::string& image = pod.waiting_image.empty() ? pod.image : pod.waiting_image;
  return fmt::format(
      "Pod {} does not run: image {} cannot be pulled. Check {}, and spec.imagePullSecrets where "
      "the registry asks for a login.",
      pod.name,
      image,
      image == pod.image ? "spec.image and spec.version"
                         : "spec.initContainer.image (the operator's own image where it is "
                           "not set), or spec.plugins where it is a plugin's");
}

std::string volume_awaited(const PodView& pod, const ClaimView* claim, std::string_view field) {
  // The scheduler says neither which claim nor which class: "pod has unbound immediate
  // PersistentVolumeClaims. not found".
  const bool waits = pod.waiting_reason == "Unschedulable" && claim != nullptr && !claim->bound &&
                     claim->capacity.empty() &&
                     (pod.waiting_message.find("PersistentVolumeClaim") != std::string::npos ||
                      pod.waiting_message.find("storageclass") != std::string::npos);
  if (!waits) {
    return {};
  }
  const std::string look = fmt::format("kubectl describe pvc {} says why.", claim->name);
  return claim->storage_class.empty()
             ? fmt::format(
                   "Pod {} waits for a volume: {} No class is named in "
                   "{}.storageClassName, so the default one has to exist and to "
                   "make volumes (kubectl get storageclass).",
                   pod.name,
                   look,
                   field)
             : fmt::format(
                   "Pod {} waits for a volume of storage class {}: {} Look whether that "
                   "class exists (kubectl get storageclass). As long as there is no "
                   "volume, {}.storageClassName can be corrected.",
                   pod.name,
                   claim->storage_class,
                   look,
                   field);
}

std::string lost_node_message(const PodView& pod, WallTime since) {
  return fmt::format(
      "Node {0}, which runs {1}, has not responded since {2}. If it comes back, so does the "
      "server. "
      "Kubernetes does not move the pod by itself. Only if that machine is off for good: kubectl "
      "delete node {0}. More: {3}",
      pod.node,
      pod.name,
      format_rfc3339(since),
      manual_page("docs/runbooks/node-gone.md"));
}

std::string unschedulable_message(const PodView& pod,
                                  const ClaimView& claim,
                                  const api::Cluster& cluster,
                                  const ServerSet& set) {
  if (is_kept_apart(set, pod)) {
    return fmt::format(
        "Pod {} waits for a node, because it would give one of the others the majority. Uncordon "
        "or add a node. To let it share one instead: kubectl -n {} label pods -l {}={} {}-",
        pod.name,
        pod.ns,
        api::kClusterLabel,
        cluster.key.name,
        api::kSpreadLabel);
  }
  std::string message = pod_trouble_message(pod, "Unschedulable");
  if (pod.waiting_message.find("affinity") == std::string::npos) {
    return message;
  }
  if (api::is_replacing(cluster)) {
    const auto running = api::blue_green_status(cluster)->replacement;
    if (running && running->old_volume_uid == claim.uid) {
      return message;  // it is getting a new one
    }
  }
  std::string command = api::replace_command(pod.ns, cluster.key.name, pod.name);
  // A replacement waits for every other server and every other operation, and most operations wait
  // for this server.
  const auto has_no_node = [&pod](const auto& other) {
    return other.first != pod.ordinal && other.second.waiting_reason == "Unschedulable";
  };
  const int servers = set.stateful_set ? set.stateful_set->replicas : 0;
  const bool has_others =
      cluster.initialized() || api::awaits_move(cluster) || api::has_no_votes(cluster);
  if (const auto blocker = api::blocker(api::Action::ReplaceVolumes, cluster, {.servers = servers});
      !has_others || (blocker && blocker->state != api::State::BackingUp) ||
      std::ranges::any_of(set.pods, has_no_node)) {
    const auto audit = api::audit_storage(cluster);
    std::string claims = "pvc/" + claim.name;
    if (audit && audit->per_server) {
      claims += fmt::format(" pvc/{}-{}", api::kAuditClaimTemplate, pod.name);
    }
    command = api::deletion_command(pod.ns, claims, "pod/" + pod.name);
  }
  return fmt::format(
      "{} Uncordon or add a node that can mount its volume. If the volume's node or zone is gone "
      "for good, this gives the server a new one{}: {}",
      as_sentence(message),
      has_others ? " with the data of the others" : "",
      command);
}

std::string rollback_advice(const Observation& seen) {
  if (!active_pod(seen)) {
    return {};
  }
  const api::Cluster& cluster = seen.cluster;
  const std::string target = fmt::format("{} -n {}", cluster.key.name, cluster.key.namespace_);
  return " Until a new server has led, this rolls back the " +
         (api::is_replacing(cluster) ? "replacement: kubectl baokeeper replace --cancel " + target
                                     : "upgrade: kubectl baokeeper upgrade rollback " + target);
}

std::string pod_trouble_message(const PodView& pod, const Reason& reason) {
  if (pod.lost_since) {
    return lost_node_message(pod, *pod.lost_since);
  }
  if (reason == kTerminating) {
    return terminating_message(pod);
  }
  if (reason == kOutOfMemory) {
    return out_of_memory_message(pod);
  }
  if (reason == kSealUnavailable) {
    return seal_message(pod);
  }
  std::string start = pod_trouble_start(pod, reason);
  if (reason == "ImagePullBackOff") {
    return start + " " + pod.waiting_message.substr(0, 600);
  }
  if (!pod.last_words.empty()) {
    return start + fmt::format(" The server's last words: {}", pod.last_words.substr(0, 700));
  }
  // The kubelet's own words name how long it backs off, which grows with every try.
  const std::string words = reason == "CrashLoopBackOff" ? "" : pod.waiting_message.substr(0, 700);
  return start + (words.empty() ? fmt::format(" Look at it: kubectl describe pod {0}; kubectl logs "
                                              "{0} --all-containers.",
                                              pod.name)
                                : " " + words);
}

}  // namespace baokeeper::workload
