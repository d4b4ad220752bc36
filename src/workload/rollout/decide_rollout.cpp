#include "decide_rollout.hpp"

#include "../health/decide_trouble.hpp"
#include "../raft/decide_quorum.hpp"
#include "template_doubt.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace baokeeper::workload {
namespace {

RolloutDecision wait(Reason reason, std::string message) {
  return {RolloutDecision::Kind::Wait, 0, 0, std::move(reason), std::move(message)};
}

/// The pod of a server that has left needs no restart, although it takes a while to end.
bool is_outdated(const StatefulSetView& set, int ordinal, const PodView& pod) {
  return ordinal < set.replicas && pod.revision != set.update_revision;
}

bool is_back(const Observation& seen, const PodView& pod, bool must_follow) {
  const auto server = seen.servers.find(pod.ordinal);
  return pod.ready && server != seen.servers.end() && server->second.answered &&
         !server->second.sealed && (!must_follow || server->second.following);
}

bool leader_serves(const Observation& seen) {
  return std::ranges::any_of(seen.servers, [&seen](const auto& entry) {
    return entry.second.active && seen.pods.contains(entry.first) &&
           seen.pods.at(entry.first).ready;
  });
}

/// Its audit device fails. It still votes, and a restart may bring the cure.
bool runs_without_serving(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  return !pod.not_serving.empty() && server != seen.servers.end() && server->second.answered &&
         !server->second.sealed;
}

/// ... and the leader commits with its vote.
bool votes_without_serving(const Observation& seen, const PodView& pod) {
  return runs_without_serving(seen, pod) && seen.servers.at(pod.ordinal).following &&
         leader_serves(seen);
}

/// ... and so does the leader's. Only a leader takes on a changed device, so no server is back
/// before the last one has restarted.
bool fails_with_leader(const Observation& seen, const PodView& pod) {
  return runs_without_serving(seen, pod) && !leader_serves(seen);
}

/// It is not Ready, and the quorum cannot do without it. Or it is one of several that have just
/// started: they elect a leader some seconds before they are Ready, and go one at a time then.
bool is_needed(const Observation& seen, const PodView& pod) {
  const auto is_unready = [](const auto& entry) { return !entry.second.ready; };
  const auto server = seen.servers.find(pod.ordinal);
  if (seen.pods.size() > 2 && std::ranges::count_if(seen.pods, is_unready) > 1 &&
      seen.now - std::max(pod.created_at, pod.ended_at) < kTimeToBecomeReady &&
      server != seen.servers.end() && server->second.answered && !server->second.sealed &&
      !servers::cannot_lead(seen, pod.ordinal)) {
    return true;
  }
  servers::Quorum quorum = quorum_in(seen, true);
  quorum.votes = servers::Quorum::Votes::Read;  // only to choose a pod: the gate reads them later
  return is_hopeless(quorum, servers::Change::Restart, pod.name, outages_for(seen, pod))
      .has_value();
}

/// Whether a restart costs nothing. One question without an answer does not show that: the server
/// of a Ready pod may be the one that the quorum depends on. So may one with a stale cache.
/// A server on a silent node would vote again as soon as that is back, and could not end before.
bool serves_nobody(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  return (!pod.ready && !pod.stale_cache && !pod.lost_since && !is_needed(seen, pod) &&
          !votes_without_serving(seen, pod)) ||
         (server != seen.servers.end() && server->second.answered && server->second.sealed);
}

/// Pods younger than this may still be starting; and however often a node gives out an old
/// ConfigMap, they are not deleted in a tight loop.
constexpr std::chrono::seconds kTimeToStart{10};

RolloutDecision replace(const PodView& pod, const std::string& why) {
  return {RolloutDecision::Kind::Delete, 0, pod.ordinal, {}, fmt::format("{} {}", pod.name, why)};
}

/// Why pod `next` may not go down now: another server is away or about to be, or it is not known
/// who leads.
std::optional<RolloutDecision> reason_to_wait(const Observation& seen, int next) {
  const StatefulSetView& set = *seen.stateful_set;
  const auto candidate = seen.pods.find(next);
  const bool is_down = candidate != seen.pods.end() &&
                       (serves_nobody(seen, candidate->second) || nobody_can_lead(seen));
  // A standby has neither a leader nor a quorum. Its servers only take turns, for their clients.
  const bool in_quorum = set.replicas > 1 && !is_down && !api::has_no_votes(seen.cluster);
  for (int ordinal = is_down ? next + 1 : 0; ordinal < set.replicas; ++ordinal) {
    const auto found = seen.pods.find(ordinal);
    if (ordinal == next) {
      continue;
    }
    if (found == seen.pods.end() || found->second.deleting) {
      return wait("PodMissing",
                  fmt::format("The next one waits until {} is back.", seen.pod_name(ordinal)));
    }
    const PodView& pod = found->second;
    if (ordinal > next && pod.revision != set.update_revision) {
      return wait("RestartingPods", fmt::format("{} is restarting.", pod.name));
    }
    const bool awaits_cure = (ordinal < next && votes_without_serving(seen, pod)) ||
                             (is_down && fails_with_leader(seen, pod));
    if (!is_back(seen, pod, in_quorum) && !awaits_cure) {
      const auto silent = pod.ready ? servers::not_up(seen, ordinal) : std::nullopt;
      return wait("ServerNotBack",
                  fmt::format("The next one waits until {} follows the leader again.{}",
                              pod.name,
                              silent ? " " + silent->message : ""));
    }
  }
  const auto active = servers::active_servers({&seen}).size();
  if (in_quorum && active != 1) {
    return wait(
        "LeaderUnknown",
        fmt::format("{} servers say that they lead. The restart waits until exactly one does.",
                    active));
  }
  return std::nullopt;
}

/// A pod that does not serve and never will as it is: deleting it costs nothing.
const PodView* broken_for_good(const Observation& seen, std::string& why) {
  const StatefulSetView& set = *seen.stateful_set;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.deleting || !serves_nobody(seen, pod)) {
      continue;
    }
    const bool abandoned = pod.revision != set.update_revision &&
                           pod.revision != set.current_revision && ordinal < set.partition;
    if (abandoned) {
      why = "does not run, and restarts because its settings were taken back.";
      return &pod;
    }
    if (runs_other_configuration(pod) && seen.now - pod.created_at >= kTimeToStart) {
      why = "does not run, and restarts because it was started with the wrong configuration.";
      return &pod;
    }
    // Where pods are made in order, nobody else replaces the first one while it is not Ready.
    const bool first = !is_paced(seen.cluster) && pod.revision != set.update_revision;
    if (first && seen.now - pod.created_at >= kTimeToStart) {
      why = "never served, and restarts with the changed settings.";
      return &pod;
    }
  }
  return nullptr;
}

/// A pod that may come back with the newest template, and does not run with the one that it has.
/// Some versions of Kubernetes (1.35.0 to 1.35.3) replace no pod while one is unavailable, not even
/// that one.
const PodView* left_behind(const Observation& seen) {
  const StatefulSetView& set = *seen.stateful_set;
  for (auto pod = seen.pods.rbegin(); pod != seen.pods.rend(); ++pod) {
    if (!set.on_delete && pod->first >= set.partition && !pod->second.deleting &&
        !pod->second.ready && !pod->second.lost_since &&
        pod->second.revision != set.update_revision && !is_needed(seen, pod->second)) {
      return &pod->second;
    }
  }
  return nullptr;
}

/// A Ready pod whose turn it is, and which Kubernetes does not replace: from 1.37 on it takes no
/// Ready pod away while another one is not Ready, even if the restart is what cures that one.
const PodView* held_back_by_kubernetes(const Observation& seen) {
  const StatefulSetView& set = *seen.stateful_set;
  const auto next = seen.pods.find(set.partition);
  const bool has_its_turn = !set.on_delete && next != seen.pods.end() && next->second.ready &&
                            !next->second.deleting && is_outdated(set, next->first, next->second);
  const bool all_ready =
      std::ssize(seen.pods) >= set.replicas &&
      std::ranges::all_of(seen.pods, [](const auto& entry) { return entry.second.ready; });
  return has_its_turn && !all_ready && !reason_to_wait(seen, next->first) ? &next->second : nullptr;
}

/// A pod below the partition comes back with the template of before the restarts. The data may have
/// moved to another key since then, and such a server stays sealed instead of crashing.
bool lacks_new_key(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  return server != seen.servers.end() && server->second.answered && server->second.initialized &&
         server->second.sealed && seen.now - pod.created_at >= kTimeToStart &&
         api::gets_other_seal(seen.cluster.status);
}

/// A server below `next` that does not get to run with the template that it has.
const PodView* stuck_below(const Observation& seen, int next) {
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal < next && !pod.deleting && !pod.lost_since &&
        pod.revision != seen.stateful_set->update_revision &&
        (!pod_trouble(pod, seen.now).empty() || lacks_new_key(seen, pod))) {
      return &pod;
    }
  }
  return nullptr;
}

/// Every pod has the newest template; some may have been started with another configuration.
RolloutDecision decide_settled(const Observation& seen) {
  const StatefulSetView& set = *seen.stateful_set;
  const bool complete = static_cast<int>(seen.pods.size()) == set.replicas;
  // At partition 0 the StatefulSet controller makes the newest revision the current one.
  if (complete && set.partition != 0 && set.current_revision != set.update_revision) {
    return {RolloutDecision::Kind::Lower, 0, 0, {}, {}};
  }
  for (auto pod = seen.pods.rbegin(); pod != seen.pods.rend(); ++pod) {
    if (!pod->second.deleting && runs_other_configuration(pod->second)) {
      auto waiting = reason_to_wait(seen, pod->first);
      return waiting ? *waiting
                     : replace(pod->second,
                               "restarts, because it was started with another configuration than "
                               "the cluster's.");
    }
  }
  return {};
}

}  // namespace

servers::Outages outages_for(const Observation& seen, const PodView& pod) {
  using enum servers::Ground;
  const bool may_be_cured = (!pod.ready && !pod.stale_cache) || nobody_can_lead(seen);
  return may_be_cured ? servers::Outages{TooFewServers, NoService}
                      : servers::Outages{TooFewServers};
}

bool is_paced(const api::Cluster& cluster) {
  if (const auto returning = api::returning(cluster.status)) {
    return returning->found_servers && !returning->leaderless;
  }
  // What a seal took no keys from holds nothing, and needs the corrected template.
  const auto& begun = kube::object_at(cluster.status, {"workload", "initialization"});
  return cluster.initialized() || api::has_moved_votes(cluster) ||
         (!kube::text_at(begun, {"startedAt"}).empty() &&
          kube::text_at(begun, {"sealRefusal"}).empty());
}

bool runs_other_configuration(const PodView& pod) {
  return !pod.rendered_hash.empty() && !pod.config_hash.empty() &&
         pod.rendered_hash != pod.config_hash;
}

int partition_of_pods(const Observation& seen) {
  int partition = 0;
  for (const auto& [ordinal, pod] : seen.pods) {
    partition = is_outdated(*seen.stateful_set, ordinal, pod) ? ordinal + 1 : partition;
  }
  return partition;
}

bool awaits_election(const api::Cluster& cluster) {
  const auto returning = api::returning(cluster.status);
  return returning && !returning->found_servers && !returning->leaderless;
}

int paced_partition(const Observation& seen, const StatefulSetView& set) {
  const int of_pods = partition_of_pods(seen);
  const bool lets_several_through = set.status_is_current && set.partition == 0 && of_pods > 1;
  return set.on_delete || lets_several_through ? of_pods : set.partition;
}

bool awaits_newest(const Observation& seen) {
  // While it is so, any pod that is deleted gets that template.
  const bool fails =
      seen.stateful_set && std::any_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
        return entry.second.revision == seen.stateful_set->update_revision &&
               has_crashed(entry.second);
      });
  return seen.stateful_set && seen.stateful_set->on_delete && !fails &&
         (!missing_pods(seen).empty() ||
          std::any_of(seen.pods.begin(),
                      seen.pods.end(),
                      [](const auto& entry) { return entry.second.deleting; }) ||
          stuck_below(seen, partition_of_pods(seen) - 1) != nullptr);
}

bool rollout_pending(const Observation& seen) {
  // A new StatefulSet's pods are all of its only template, whatever its status says so far.
  if (!seen.stateful_set || seen.stateful_set->update_revision.empty()) {
    return false;
  }
  const StatefulSetView& set = *seen.stateful_set;
  return set.current_revision != set.update_revision ||
         std::any_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
           return entry.second.revision != set.update_revision ||
                  runs_other_configuration(entry.second);
         });
}

RolloutDecision decide_rollout(const Observation& seen) {
  // Restored pods that are still starting may be those of before an unfinished upgrade.
  if (!seen.stateful_set || (api::is_returning(seen.cluster) && is_paced(seen.cluster))) {
    return {};
  }
  const StatefulSetView& set = *seen.stateful_set;
  if (!set.status_is_current || set.update_revision.empty()) {
    return wait("RevisionUnknown", "Kubernetes has not seen the change of the StatefulSet yet.");
  }
  std::string why;
  if (const PodView* broken = broken_for_good(seen, why)) {
    return replace(*broken, why);
  }
  if (!seen.cluster.initialized()) {
    return {};
  }
  int outdated = 0;
  for (const auto& [ordinal, pod] : seen.pods) {
    outdated += is_outdated(set, ordinal, pod) ? 1 : 0;
  }
  if (outdated == 0) {
    return decide_settled(seen);
  }
  if (const PodView* left = left_behind(seen)) {
    return replace(*left, "does not run with its old settings, and restarts with the new ones.");
  }
  if (const PodView* held = held_back_by_kubernetes(seen)) {
    return replace(*held, "restarts with the new settings, although another pod is not Ready.");
  }
  if (set.partition == 0 && !set.on_delete) {
    return wait("RestartingPods",
                outdated == 1 ? "The last pod is being replaced."
                              : fmt::format("{} pods still have the old settings.", outdated));
  }
  const int next =
      (set.on_delete ? partition_of_pods(seen) : std::min(set.partition, set.replicas)) - 1;
  const auto doubt = doubt_of_template(seen, next);
  if (doubt && doubt->reason == kTemplateFails) {
    return *doubt;
  }
  if (auto waiting = reason_to_wait(seen, next)) {
    const PodView* stuck = waiting->reason == "ServerNotBack" ? stuck_below(seen, next) : nullptr;
    if (stuck == nullptr) {
      return *waiting;
    }
    if (doubt) {
      return *doubt;
    }
    return set.on_delete
               ? replace(*stuck, "cannot run with its old settings, so it gets the new ones first.")
               : RolloutDecision{RolloutDecision::Kind::Admit, 0, 0, {}, {}};
  }
  if (doubt) {
    return *doubt;
  }
  const auto leading =
      api::has_no_votes(seen.cluster) ? std::nullopt : doubt_of_leading(seen, next);
  return leading ? *leading : RolloutDecision{RolloutDecision::Kind::Lower, next, 0, {}, {}};
}

}  // namespace baokeeper::workload
