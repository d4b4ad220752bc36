// Reports servers whose node does not respond. As a rule the leader's pod has marked such a pod
// (base/lost_pod.hpp). Where it could not, because nobody leads or the pod was not Ready before,
// two witnesses count: another pod hears nothing of it, and neither does the operator. Nodes are
// not watched. One is read only while its server is lost, or neither Ready nor answers.
#include "../raft/ask_gate.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "active_server.hpp"
#include "decide_trouble.hpp"

#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

namespace baokeeper::workload {
namespace {

/// A pod that was replaced needs so long to be heard at its new address.
constexpr std::chrono::seconds kTimeToBeHeard{5};
/// A reboot takes less.
constexpr std::chrono::minutes kTimeToComeBack{5};
constexpr std::chrono::seconds kTimeForKubelet{90};
/// An ordinary restart takes less, and so costs no request.
constexpr std::chrono::seconds kBetweenNodeReads{20};
/// For a pod to get its volume and its image.
constexpr std::chrono::minutes kTimeToCreate{2};

/// A pod that is being deleted is not asked, so its last answer is old.
bool has_answered(const ServerSet& set, const PodView& pod) {
  const auto server = set.servers.find(pod.ordinal);
  return !pod.deleting && server != set.servers.end() && server->second.answered;
}

std::optional<WallTime> silent_to_both(Pass& pass, const Observation& seen, const PodView& pod) {
  const HealthMemory& memory = pass.memory.health;
  const auto& asked =
      seen.pod_name(pod.ordinal) == pod.name ? memory.servers : memory.green_servers;
  const auto server = asked.find(pod.ordinal);
  if (!pod.running || witness_of_silence(seen, pod) == nullptr || server == asked.end() ||
      !pod.has_start(server->second.start) || !server->second.silent_since) {
    return std::nullopt;
  }
  const WallTime since = *server->second.silent_since;
  if (seen.now - since < kTimeToBeHeard && !pass.problems.is_reported(kNodeNotResponding)) {
    pass.requeue_after(since + kTimeToBeHeard - seen.now);
    return std::nullopt;
  }
  return since;
}

/// Pods that have a node and do not serve. What such a pod says of itself may be the last word of a
/// kubelet that is gone.
std::vector<PodView> silent_pods(const Observation& seen) {
  std::vector<PodView> silent;
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      const bool awaits_turn = seen.named.contains(pod.name + std::string(kLaterMark));
      const bool is_explained =
          pod.lost_since || (pod.deleting && !pod.finalizers.empty()) || awaits_turn;
      if (!pod.node.empty() && !pod.in_services && !is_explained && !has_answered(*set, pod)) {
        silent.push_back(pod);
      }
    }
  }
  return silent;
}

/// Empty after an error. An operator that is limited to namespaces may read no Node.
async::Task<kube::Object> read_node(Pass& pass, std::string name) {
  kube::ListOptions options;  // the operator may list Nodes, but not get them
  options.field_selector = "metadata.name=" + name;
  auto nodes = co_await pass.services.api.list(kube::kNodes, {}, std::move(options));
  co_return nodes && !nodes->items.empty() ? std::move(nodes->items.front()) : kube::Object();
}

/// Errors are left to the next poll.
async::Task<void> mark_if_node_is_lost(Pass& pass, PodView pod) {
  const auto since = node_lost_since(co_await read_node(pass, pod.node));
  if (!since) {
    co_return;
  }
  const kube::Ref ref = pass.ref(kube::kPods, pod.name);
  const auto live = co_await pass.services.api.get(ref);
  if (!live || kube::uid_of(*live) != pod.uid || is_in_services(*live)) {
    co_return;
  }
  kube::WriteOptions of_status{std::string(status::kWorkloadManager), "status", false, false};
  const auto marked = co_await pass.services.api.merge_patch(
      ref, mark_node_as_lost(*live, *since), std::move(of_status));
  if (marked) {
    pass.services.store.write_through(kube::kPods, *marked, 0);
  }
}

async::Task<void> read_nodes_of_silent_pods(Pass& pass) {
  const std::vector<PodView> silent = silent_pods(pass.observe());
  std::optional<async::TimePoint>& due = pass.memory.health.next_node_read;
  if (silent.empty()) {
    due.reset();
    co_return;
  }
  // A pod that names a reason has a problem already, so there is less hurry.
  if (std::ranges::all_of(silent, [](const PodView& pod) { return !pod.waiting_reason.empty(); })) {
    pass.poll_after(kBetweenNodeReads);
  } else {
    pass.requeue_after(kBetweenNodeReads);
  }
  if (due && pass.services.clock.now() < *due) {
    co_return;
  }
  if (std::exchange(due, pass.services.clock.now() + kBetweenNodeReads)) {
    for (const PodView& pod : silent) {
      co_await mark_if_node_is_lost(pass, pod);
    }
  }
}

/// Its node is away, or its disk is still attached to another.
void report_unstarted(Pass& pass, const Observation& seen) {
  std::vector<std::string> names;
  for (const PodView& pod : silent_pods(seen)) {
    if (!pod.running && !pod.deleting && !pod.waits_for_name && pod.restarts == 0 &&
        pod.waiting_reason.empty()) {
      names.push_back(pod.name);
    }
  }
  if (pass.debounce("ContainerCreating", listed(names), kTimeToCreate)) {
    pass.problem(
        degrading("ContainerCreating",
                  fmt::format("Kubernetes has not started {} for minutes. The pod's Events say "
                              "whether it waits for a volume, an image or its node.",
                              some_of(names)),
                  {way::repair("pod/" + names.front())},
                  names));
  }
}

std::vector<LostServer> lost_servers(Pass& pass, const Observation& seen) {
  std::vector<LostServer> lost;
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      if (const auto since = pod.lost_since ? pod.lost_since : silent_to_both(pass, seen, pod)) {
        lost.push_back({pod.name, pod.node, *since, has_answered(*set, pod)});
      }
    }
  }
  return lost;
}

bool all_answer(const Observation& seen, const std::string& node) {
  const auto has_silent_pod = [&node](const ServerSet& set) {
    return std::ranges::any_of(set.pods | std::views::values, [&](const PodView& pod) {
      return pod.node == node && !has_answered(set, pod);
    });
  };
  return !has_silent_pod(seen) && !has_silent_pod(seen.green);
}

NodeState state_of_node(const kube::Object& node, const NodeReading& before, WallTime now) {
  const bool is_early =
      before.state == NodeState::NotKnownYet && now - before.since < kTimeForKubelet;
  return node_lost_since(node) ? NodeState::Missed
         : is_early            ? NodeState::NotKnownYet
         : is_node_ready(node) ? NodeState::Ready
                               : NodeState::Missed;
}

/// A node that is overloaded, or whose pod network is broken, looks to Raft like one that is off.
/// Kubernetes can tell them apart once it has had the time to miss the kubelet.
async::Task<std::vector<LostServer>> with_nodes(Pass& pass, std::vector<LostServer> lost) {
  auto& readings = pass.memory.health.nodes;
  const WallTime now = pass.services.clock.wall_now();
  // A kubelet that lives takes our mark off again, so its server is not lost in every pass.
  std::erase_if(readings, [&](const auto& entry) {
    return std::ranges::count(lost, entry.first, &LostServer::node) == 0 &&
           (entry.second.state == NodeState::Missed || all_answer(pass.observe(), entry.first));
  });
  for (LostServer& server : lost) {
    NodeReading reading =
        readings.try_emplace(server.node, NodeReading{.since = server.since}).first->second;
    if (now >= reading.due) {
      reading.state = state_of_node(co_await read_node(pass, server.node), reading, now);
      reading.due =
          now + (reading.state == NodeState::Missed ? kTimeToComeBack : kBetweenNodeReads);
    }
    readings[server.node] = reading;
    server.since = std::min(server.since, reading.since);
    server.node_state = reading.state;
    pass.requeue_after(reading.due - now);
  }
  co_return lost;
}

void report_lost(Pass& pass, const std::vector<LostServer>& lost) {
  std::string subject;
  bool is_overdue = false;
  for (const LostServer& server : lost) {
    const auto left = server.since + kTimeToComeBack - pass.services.clock.wall_now();
    if (left.count() > 0) {
      pass.requeue_after(left);
    }
    is_overdue = is_overdue || left.count() <= 0;
    pass.lost_pods.insert(server.pod);
    subject += fmt::format("{} on {} {} {} ",
                           server.pod,
                           server.node,
                           std::to_underlying(server.node_state),
                           server.answers);
  }
  if (lost.empty()) {
    return;
  }
  api::Problem problem = lost_nodes_problem(lost);
  // Kubernetes notices later than we do, and its time would replace ours.
  if (const api::Problem* before = pass.problems.reported(kNodeNotResponding, subject)) {
    problem.message = before->message;
  }
  problem.needs_person = is_overdue;
  problem.subject = std::move(subject);
  pass.problem(std::move(problem));
}

/// Pods of another template may be of a release that answers no greeting.
void report_blocked_checks(Pass& pass, const Observation& seen) {
  std::vector<std::string> names;
  for (const auto& [ordinal, pod] : seen.pods) {
    const PodView* witness = witness_of_silence(seen, pod);
    if (witness != nullptr && witness->labelled_active && witness->revision == pod.revision &&
        pod.ready && has_answered(seen, pod)) {
      names.push_back(pod.name);
    }
  }
  if (pass.debounce("PeerChecksBlocked", names.empty() ? "" : "blocked", kTroublePatience)) {
    pass.problem(degrading("PeerChecksBlocked",
                           fmt::format("The leader gets no answer from {} on UDP port 8201, so a "
                                       "leader that hangs might not be replaced.",
                                       some_of(names)),
                           {way::repair({},
                                        "Allow that port between the nodes, in firewalls, security "
                                        "groups and your own network policies")},
                           names));
  }
}

/// Whether the Services still reach a leader whose pod is not Ready. With ACME, <c>-public may have
/// no other pod.
bool keeps_clients(const PodView& pod) { return pod.labels_itself && !pod.serves_acme; }

/// A leader that keeps its clients waits for its kubelet, which is often only late after an outage.
bool is_time_to_hand_over(Pass& pass, const Observation& seen, WallTime lost_since) {
  const auto left = lost_since + kTimeForKubelet - seen.now;
  if (left.count() <= 0 || !std::ranges::all_of(seen.pods | std::views::values, keeps_clients)) {
    return true;
  }
  pass.requeue_after(left);
  return false;
}

}  // namespace

async::Task<Next> step_lost_nodes(Pass& pass) {
  co_await read_nodes_of_silent_pods(pass);
  std::vector<LostServer> lost = lost_servers(pass, pass.observe());
  lost = co_await with_nodes(pass, std::move(lost));
  const Observation& seen = pass.observe();
  pass.lost_pods.clear();
  report_lost(pass, lost);
  report_unstarted(pass, seen);
  report_blocked_checks(pass, seen);
  auto leader = pass.lost_pods.empty() ? std::nullopt : active_pod(seen);
  // If only its kubelet is away, Raft keeps it as leader.
  if (leader && leader->lost_since && !pass.held &&
      is_time_to_hand_over(pass, seen, *leader->lost_since) &&
      !api::is_blocked(api::Action::Repair, pass.cluster)) {
    const HandOver outcome = co_await step_down(pass, *leader, kNodeNotResponding);
    if (outcome == HandOver::Asked) {
      pass.event(true,
                 "LeadershipHandedOver",
                 "HandOver",
                 fmt::format("{} led and hands over to another server, because Kubernetes does not "
                             "hear node {}.",
                             leader->name,
                             leader->node));
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
