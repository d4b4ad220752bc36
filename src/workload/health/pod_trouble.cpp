// Why a single pod does not run, as a reason and as a sentence with the way out. decide_trouble.hpp
// declares it. Pure.
#include "../spread/decide_spread.hpp"
#include "../ways.hpp"
#include "active_server.hpp"
#include "decide_trouble.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// As `kubectl get pods` says it.
constexpr Reason kTerminating = "Terminating";
constexpr Reason kOutOfMemory = "OOMKilled";

/// A pod that was deleted and is still there after the time that it had to end.
api::Problem terminating_problem(const PodView& pod) {
  if (!pod.finalizers.empty()) {
    return degrading(
        kTerminating,
        fmt::format("Kubernetes cannot finish deleting {}, because finalizer {} holds it.",
                    pod.name,
                    some_of(pod.finalizers)),
        {way::repair("pod/" + pod.name,
                     "Start the program that set the finalizer, or remove the finalizer if that "
                     "program is gone for good")},
        {pod.name});
  }
  return degrading(
      kTerminating,
      fmt::format("Kubernetes cannot finish deleting {}, because node {} does not report that it "
                  "has ended.",
                  pod.name,
                  pod.node),
      {way::bring_back(pod.node.empty() ? "pod/" + pod.name : "node/" + pod.node),
       {api::Remedy::Delete, "pod/" + pod.name, "force", "Only if the node is off for good"}},
      {pod.name});
}

/// A server asks whoever has its seal key when it starts, and ends where that is away or refuses.
constexpr Reason kSealUnavailable = "SealUnavailable";

constexpr std::string_view kSealError = "Error configuring seal";

api::Problem seal_problem(const PodView& pod) {
  return degrading(
      kSealUnavailable,
      fmt::format("{} cannot start without the seal of spec.unseal, so restart no other server. {}",
                  pod.name,
                  excerpt(pod.last_words.substr(pod.last_words.rfind(kSealError)), 160)),
      {way::repair(
           {}, "Bring back the service that holds the seal's key, and the server starts by itself"),
       way::edit("spec.unseal", "If its address, key or credentials are wrong")},
      {pod.name});
}

/// The server's log says nothing of this: the kernel ends a process without a word.
api::Problem out_of_memory_problem(const PodView& pod) {
  if (pod.memory_limit.empty()) {
    return degrading(
        kOutOfMemory,
        fmt::format(
            "Node {} ran out of memory and killed {}. Raise spec.resources.requests.memory.",
            pod.node,
            pod.name),
        {way::edit("spec.resources.requests.memory")},
        {pod.name});
  }
  return degrading(
      kOutOfMemory,
      fmt::format("The memory limit of {} is too low for {}. Raise spec.resources.limits.memory.",
                  pod.memory_limit,
                  pod.name),
      {way::edit("spec.resources.limits.memory")},
      {pod.name});
}

/// It names no pod, because all that have this image share it.
api::Problem image_problem(const PodView& pod) {
  const std::string& image = pod.waiting_image.empty() ? pod.image : pod.waiting_image;
  Ways ways;
  if (image == pod.image) {
    ways = {way::edit("spec.version", "If there is no such version"),
            way::edit("spec.image", "If the image has another name")};
  } else {
    ways = {way::edit("spec.initContainer.image", "If it is the operator's image"),
            way::edit("spec.plugins", "If it is a plugin's image")};
  }
  ways.push_back(way::edit("spec.imagePullSecrets", "If the registry asks for a login"));
  ways.push_back(way::repair("pod/" + pod.name, "If the node cannot reach the registry"));
  return degrading(
      "ImagePullBackOff",
      trimmed(fmt::format(
          "Kubernetes cannot pull image {}. {}", image, excerpt(pod.waiting_message, 110))),
      std::move(ways),
      {pod.name});
}

bool is_refused_for(const PodView& pod, std::string_view words) {
  return pod.waiting_message.find(words) != std::string::npos;
}

api::Problem no_node_problem(const PodView& pod) {
  // What follows only says that evicting other pods would not help.
  const std::string words = pod.waiting_message.substr(
      0,
      std::min(pod.waiting_message.find(" preemption:"),
               pod.waiting_message.find(" no new claims to deallocate")));
  Ways ways{way::repair("pod/" + pod.name, "Uncordon or add a node that fits")};
  if (is_refused_for(pod, "Insufficient")) {
    ways.push_back(way::edit("spec.resources", "If it requests more than a node has"));
  } else if (is_refused_for(pod, "anti-affinity") &&
             !is_refused_for(pod, "node affinity/selector")) {
    ways = {way::repair("pod/" + pod.name,
                        "Uncordon or add a node, because each server needs one of its own")};
  } else if (!is_refused_for(pod, "olume")) {
    ways.push_back(way::edit("spec.scheduling", "If it rules out too many nodes"));
  }
  return degrading(
      "Unschedulable",
      fmt::format(
          "No node can run {}{}", pod.name, words.empty() ? "." : ": " + excerpt(words, 190)),
      std::move(ways),
      {pod.name});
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
                            !pod.ended_by_node && !has_outlived_crashes(pod, now);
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

std::optional<api::Problem> volume_awaited(const PodView& pod,
                                           const ServerSet& set,
                                           std::string_view field) {
  // The scheduler says neither which claim nor which class: "pod has unbound immediate
  // PersistentVolumeClaims. not found".
  const auto found = set.claims.find(pod.ordinal);
  if (pod.waiting_reason != "Unschedulable" || found == set.claims.end() || found->second.bound ||
      !found->second.capacity.empty() ||
      !(is_refused_for(pod, "PersistentVolumeClaim") || is_refused_for(pod, "storageclass"))) {
    return std::nullopt;
  }
  const ClaimView& claim = found->second;
  api::Problem problem =
      degrading("Unschedulable",
                fmt::format("Kubernetes has not provided a volume for {} yet.", pod.name),
                {way::repair("pvc/" + claim.name, "Its Events say why")},
                {pod.name});
  const bool class_works = std::ranges::any_of(set.claims, [&claim](const auto& other) {
    return other.second.bound && other.second.storage_class == claim.storage_class;
  });
  if (!class_works && !claim.is_filled) {
    const bool named = !claim.storage_class.empty();
    problem.message += named ? fmt::format(" If that lasts, check that storage class {} exists.",
                                           claim.storage_class)
                             : " If that lasts, check that there is a default storage class.";
    problem.ways.push_back(
        way::edit(fmt::format("{}.storageClassName", field),
                  named ? "If there is no such class" : "If there is no default class"));
  }
  return problem;
}

api::Problem lost_nodes_problem(const std::vector<LostServer>& lost) {
  std::vector<std::string> nodes, pods;
  Ways last_resorts;
  for (const LostServer& server : lost) {
    pods.push_back(server.pod);
    if (std::ranges::count(nodes, server.node) > 0) {
      continue;
    }
    nodes.push_back(server.node);
    const auto shows_life = [&server](const LostServer& one) {
      return one.node == server.node && (one.answers || one.node_state != NodeState::Missed);
    };
    if (std::ranges::none_of(lost, shows_life)) {
      last_resorts.push_back(way::remove(
          "node/" + server.node,
          "Only if the machine is off and stays off, so that Kubernetes moves its pods"));
    }
  }
  const bool one = nodes.size() == 1;
  const std::string objects = fmt::format("node/{}", fmt::join(nodes, " node/"));
  const std::string since = format_rfc3339(std::ranges::max(lost, {}, &LostServer::since).since);
  const auto all_are = [&lost](NodeState state) {
    return std::ranges::count(lost, state, &LostServer::node_state) == std::ssize(lost);
  };
  const std::string place = fmt::format("{} {}", one ? "node" : "nodes", some_of(nodes));
  const auto problem = [&pods](std::string message, Ways ways) {
    return degrading(kNodeNotResponding, std::move(message), std::move(ways), pods);
  };
  if (all_are(NodeState::Ready)) {
    return problem(
        fmt::format("The other servers have not heard from {} since {}, although Kubernetes has {} "
                    "as Ready.",
                    some_of(pods),
                    since,
                    place),
        {way::repair(objects, "Check the load and the pod network there"),
         way::delete_pods({pods.front()}, "If only the network of this pod is broken")});
  }
  if (all_are(NodeState::NotKnownYet)) {
    return problem(
        fmt::format(
            "There has been no answer from {} on {} since {}.", some_of(pods), place, since),
        {way::repair(objects,
                     "Bring the machine back if it is off. If Kubernetes still has it as Ready in "
                     "two minutes, the cause is its load or the pod network")});
  }
  if (std::ranges::all_of(lost, &LostServer::answers)) {
    return problem(
        fmt::format("Kubernetes has not heard from {} since {}, although OpenBao answers in {}.",
                    place,
                    since,
                    some_of(pods)),
        {way::repair(objects, "Check the kubelet there, and its link to the API server")});
  }
  return problem(fmt::format("{} {}, which {} {}, {} not responded since {}.",
                             one ? "Node" : "Nodes",
                             some_of(nodes),
                             one ? "runs" : "run",
                             some_of(pods),
                             one ? "has" : "have",
                             since),
                 joined({way::bring_back(objects)}, last_resorts));
}

api::Problem unschedulable_problem(const PodView& pod,
                                   const ClaimView& claim,
                                   const api::Cluster& cluster,
                                   const ServerSet& set) {
  if (is_kept_apart(set, pod)) {
    return degrading(
        "Unschedulable",
        fmt::format("No node can run {} without holding a majority of the servers. Uncordon or add "
                    "a node, or allow that: kubectl -n {} label pods -l {}={} {}-",
                    pod.name,
                    pod.ns,
                    api::kClusterLabel,
                    cluster.key.name,
                    api::kSpreadLabel),
        {way::repair()},
        {pod.name});
  }
  api::Problem problem = no_node_problem(pod);
  const bool is_ruled_out =
      is_refused_for(pod, "Pod's node affinity/selector") && !is_refused_for(pod, "olume");
  if (!is_refused_for(pod, "affinity") || is_ruled_out) {
    return problem;
  }
  if (api::is_replacing(cluster)) {
    const auto running = api::blue_green_status(cluster)->replacement;
    if (running && running->old_volume_uid == claim.uid) {
      return problem;  // it is getting a new one
    }
  }
  // A replacement waits for every other server and every other operation, and most operations wait
  // for this server.
  const auto has_no_node = [&pod](const auto& other) {
    return other.first != pod.ordinal && other.second.waiting_reason == "Unschedulable";
  };
  const int servers = set.stateful_set ? set.stateful_set->replicas : 0;
  const bool has_others =
      cluster.initialized() || api::awaits_move(cluster) || api::has_no_votes(cluster);
  const std::string if_gone =
      "If the node or zone of its volume is gone for good and another node is free";
  const std::string when = fmt::format(
      "{}, to give it a new one{}", if_gone, has_others ? " with the data of the others" : "");
  api::WayOut new_volume = way::replace(pod.name, if_gone);
  if (const auto blocker = api::blocker(api::Action::ReplaceVolumes, cluster, {.servers = servers});
      !has_others || (blocker && blocker->state != api::State::BackingUp) ||
      std::ranges::any_of(set.pods, has_no_node)) {
    const auto audit = api::audit_storage(cluster);
    std::string claims = "pvc/" + claim.name;
    if (audit && audit->per_server) {
      claims += fmt::format(" pvc/{}-{}", api::kAuditClaimTemplate, pod.name);
    }
    new_volume = way::remove(claims + " pod/" + pod.name, when);
  }
  // A node that is cordoned, tainted or full may be that of the volume.
  const bool node_may_exist = !is_refused_for(pod, "olume") ||
                              is_refused_for(pod, "unschedulable") ||
                              is_refused_for(pod, "taint") || is_refused_for(pod, "Insufficient");
  problem.ways.insert(node_may_exist ? problem.ways.end() : problem.ways.begin(),
                      std::move(new_volume));
  return problem;
}

Ways rollback_ways(const Observation& seen) {
  if (!active_pod(seen)) {
    return {};
  }
  if (!api::is_replacing(seen.cluster)) {
    return {{.action = api::Remedy::Rollback,
             .when = "To give the upgrade up, while no new server has led"}};
  }
  const auto running = api::blue_green_status(seen.cluster)->replacement;
  if (running && running->requested) {
    return {way::set(
        "spec.storage.replace", nullptr, "To cancel the replacement, while no new server has led")};
  }
  return {way::edit("spec.storage", "To take the edit back, while no new server has led")};
}

api::Problem pod_problem(const PodView& pod, const Reason& reason) {
  if (pod.lost_since) {
    return lost_nodes_problem({{pod.name, pod.node, *pod.lost_since}});
  }
  if (reason == kTerminating) {
    return terminating_problem(pod);
  }
  if (reason == kOutOfMemory) {
    return out_of_memory_problem(pod);
  }
  if (reason == kSealUnavailable) {
    return seal_problem(pod);
  }
  if (reason == "ImagePullBackOff") {
    return image_problem(pod);
  }
  if (reason == "Unschedulable") {
    return no_node_problem(pod);
  }
  // The kubelet's own words about a crash name how long it backs off, which grows with every try.
  const bool crashes = reason == "CrashLoopBackOff";
  const std::string words =
      excerpt(crashes || !pod.last_words.empty() ? pod.last_words : pod.waiting_message, 190);
  const std::string start =
      crashes
          ? "OpenBao keeps crashing in " + pod.name
          : fmt::format(
                "Kubernetes {} {} ({})", pod.failed ? "ended" : "cannot start", pod.name, reason);
  Ways ways{way::repair("pod/" + pod.name)};
  if (crashes) {
    ways.insert(ways.begin(), way::read_log(pod.name));
  }
  return degrading(
      reason, start + (words.empty() ? "." : ": " + words), std::move(ways), {pod.name});
}

}  // namespace baokeeper::workload
