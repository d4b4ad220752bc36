#include "decide_trouble.hpp"

#include "../raft/decide_empty_volume.hpp"
#include "../raft/decide_membership.hpp"
#include "../return/old_names.hpp"
#include "../storage/decide_room.hpp"
#include "active_server.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/api/seal_location.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

int wanted_pods(const Observation& seen) {
  return seen.stateful_set ? seen.stateful_set->replicas : 0;
}

std::string pod_name(const Observation& seen, int ordinal) {
  return fmt::format("{}-{}", api::stateful_set_name(seen.cluster), ordinal);
}

/// Answers, has data and cannot open it.
bool is_sealed(const Observation& seen, int ordinal) {
  const auto server = seen.servers.find(ordinal);
  return server != seen.servers.end() && server->second.answered && server->second.initialized &&
         server->second.sealed;
}

/// Ready, as its own probe says, and silent towards the operator: such a server may well lead.
bool is_unheard(const ServerSet& set, const PodView& pod) {
  const auto server = set.servers.find(pod.ordinal);
  return pod.ready && (server == set.servers.end() || !server->second.answered);
}

/// Without a leader nobody marks a pod, and Kubernetes takes most of a minute.
bool is_lost(const Observation& seen, const ServerSet& set, const PodView& pod) {
  return pod.lost_since || (is_unheard(set, pod) && witness_of_silence(seen, pod) != nullptr);
}

/// The servers that take no part, each with why.
std::vector<std::string> away(const Observation& seen) {
  std::vector<std::string> list;
  for (int ordinal = 0; ordinal < wanted_pods(seen); ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    std::string why;
    if (pod == seen.pods.end()) {
      why = "no pod";
    } else if (is_sealed(seen, ordinal)) {
      why = "sealed";
    } else if (pod->second.waits_for_name) {
      why = "its volume is empty";
    } else if (room_of(seen, ordinal) == VolumeRoom::Full) {
      why = "its volume is full";
    } else if (!pod->second.ready) {
      why = pod_trouble(pod->second, seen.now);
      why = why.empty() ? "not Ready" : why;
    } else if (is_lost(seen, seen, pod->second)) {
      why = kNodeNotResponding;
    }
    if (!why.empty()) {
      list.push_back(fmt::format("{} ({})", pod_name(seen, ordinal), why));
    }
  }
  return list;
}

void add_sealed(const Observation& seen, std::vector<api::Problem>& found) {
  const bool no_keys =
      !kube::text_at(seen.cluster.status, {"workload", "initialization", "sealRefusal"}).empty();
  if (api::with_former_seal(seen.cluster) || no_keys) {
    return;  // it waits for a recovery key or a right PIN, which another step tells
  }
  std::vector<std::string> names;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (is_sealed(seen, ordinal) && !pod.deleting) {
      names.push_back(pod.name);
    }
  }
  if (names.empty()) {
    return;
  }
  const std::string list = listed(names);
  const auto location = kube::text_at(seen.cluster.status, {"workload", "sealKeyLocation"});
  if (!location.empty() && location != api::seal_key_location(seen.cluster)) {
    found.push_back(
        {"ServerSealed",
         fmt::format("Sealed: {}. The data is sealed with the key at \"{}\", and "
                     "spec.unseal names another one. Set spec.unseal back; nothing is "
                     "lost. Once every server is Ready, the data can move to another key.",
                     list,
                     location),
         false,
         list});
    return;
  }
  if (!api::has_static_seal(seen.cluster)) {
    found.push_back(
        {"ServerSealed",
         fmt::format("Sealed: {}. \"kubectl logs {} -c openbao\" says \"failed to unseal "
                     "core\" where the key of spec.unseal may not be used or is "
                     "another one; the server tries again by itself, with the credentials that it "
                     "was started with. Where these were changed since, or somebody sealed it, "
                     "delete its pod.",
                     list,
                     names.front()),
         false,
         list});
    return;
  }
  found.push_back(
      {"ServerSealed",
       fmt::format("Sealed: {0}. Either somebody sealed it, or key \"key\" of Secret {1} is not "
                   "the one that its volume was sealed with: \"kubectl logs {2} -c openbao\" says "
                   "\"failed to unseal core\" then. Put the right key back (the Secret is "
                   "immutable: annotate it with openbao.org/by-hand=REASON, then kubectl replace "
                   "--force); a server reads it only when it starts, so delete the pod afterwards.",
                   list,
                   api::unseal_key_name(seen.cluster),
                   names.front()),
       false,
       list});
}

/// The first one speaks for all: as a rule they have the same cause.
void add_cannot_lead(const Observation& seen, std::vector<api::Problem>& found) {
  std::optional<servers::Trouble> first;
  for (const auto& [ordinal, pod] : seen.pods) {
    first = first ? first : servers::failed_setup(seen, ordinal);
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    first = first ? first : servers::cannot_lead(seen, ordinal);
  }
  if (!first) {
    return;
  }
  found.push_back(
      {first->reason,
       fmt::format("{}{} Correct the cause in spec, or take the last change back. If the cause was "
                   "elsewhere and is gone, delete pod {}.",
                   nobody_can_lead(seen) ? "No server leads. " : "",
                   first->message,
                   seen.pods.at(first->ordinal).name),
       true,
       "setup"});
}

std::string recover_command(const Observation& seen) {
  return fmt::format(
      "kubectl baokeeper recover {} -n {}", seen.cluster.key.name, seen.cluster.key.namespace_);
}

/// Half of the volumes or more are empty, so the other servers can never elect a leader, although
/// they may have all data. Empty servers only join a leader.
std::optional<api::Problem> lost_majority_of_volumes(const Observation& seen) {
  std::vector<std::string> empty, others;
  for (int ordinal = 0; ordinal < wanted_pods(seen); ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    const bool is_empty = pod != seen.pods.end() && pod->second.waits_for_name;
    (is_empty ? empty : others).push_back(pod_name(seen, ordinal));
  }
  const auto colours = api::blue_green_colours(seen.cluster);
  const bool green_votes = colours && (colours->phase == api::BlueGreenPhase::DemotingBlue ||
                                       colours->phase == api::BlueGreenPhase::Cleanup);
  const std::vector<std::string> green = green_with_data(seen);
  if (green_votes && !green.empty() && 2 * green.size() <= seen.green.pods.size()) {
    others = green;  // the old servers are about to lose their votes, or have none
    empty.clear();
    for (const auto& [ordinal, pod] : seen.green.pods) {
      if (std::ranges::count(green, pod.name) == 0) {
        empty.push_back(pod.name);
      }
    }
  } else if (others.empty()) {
    others = green;
  }
  if (others.empty() || empty.size() < others.size()) {
    return std::nullopt;
  }
  // Such a server hangs until its liveness probe fails, and has no last words before that.
  const bool may_refuse = !seen.cluster.initialized() && seen.cluster.self_init() &&
                          others == std::vector{pod_name(seen, 0)} && seen.pods.contains(0) &&
                          !seen.pods.at(0).ready;
  const std::string never_created = may_refuse
                                        ? fmt::format(
                                              ". Only if \"kubectl logs {0} -c openbao\" says "
                                              "\"self-initialization failed\", there is no "
                                              "data: correct spec.selfInit, then delete "
                                              "PersistentVolumeClaim data-{0} and pod {0}.",
                                              others.front())
                                        : "";
  return api::Problem{
      "QuorumLost",
      fmt::format(
          "No server leads, and none can be elected: the volumes of {0} are empty. If those "
          "disks are only not mounted, mount them and delete the pods. {4}Otherwise keep the "
          "volume of {1}, which may hold newer data than any backup, and go on from it: {2}{3}",
          listed(empty),
          listed(others),
          recover_command(seen),
          never_created,
          api::standby_advice(seen.cluster)),
      true,
      "no leader"};
}

/// A leader from such volumes would replace the standby's data, so the pods wait for a person.
std::optional<api::Problem> behind_standby(const Observation& seen) {
  const auto peer = api::other_site(seen.cluster);
  if (std::ranges::none_of(seen.pods, [](const auto& one) { return one.second.behind_standby; })) {
    return std::nullopt;
  }
  const auto& key = seen.cluster.key;
  std::string keep;
  if (api::standby_status(seen.cluster).value_or(api::StandbyStatus{}).has_diverged()) {
    return api::Problem{"QuorumLost",
                        "The servers do not start, because their volumes come from a backup. " +
                            api::standby_advice(seen.cluster),
                        true,
                        "no leader"};
  }
  if (peer) {
    keep = fmt::format(
        "To keep its data, run kubectl baokeeper recover {} -n {} at that site, and then here: "
        "kubectl baokeeper rejoin {} -n {}. ",
        peer->name,
        peer->namespace_,
        key.name,
        key.namespace_);
  }
  return api::Problem{
      "QuorumLost",
      fmt::format(
          "The servers do not start, because their volumes come from a backup, and the standby "
          "has later writes or does not answer. They start by themselves if all its servers answer "
          "and have none. {}To go on without the standby and such writes: {}",
          keep,
          recover_command(seen)),
      true,
      "no leader"};
}

bool majority_answers(const Observation& seen) {
  const auto takes_part = [&seen](const auto& entry) {
    return entry.first < wanted_pods(seen) && entry.second.answered && !entry.second.sealed;
  };
  return std::ranges::count_if(seen.servers, takes_part) >= servers::majority_of(wanted_pods(seen));
}

/// A leader that hangs closes its port when it is told to end, and keeps sending heartbeats.
api::Problem no_leader_elected(const Observation& seen) {
  const auto colours = api::blue_green_colours(seen.cluster);
  for (const auto& [ordinal, pod] : seen.green.pods) {
    const bool votes = colours && colours->phase >= api::BlueGreenPhase::Promoting;
    if (votes && is_lost(seen, seen.green, pod)) {
      return {
          "QuorumLost",
          fmt::format(
              "No server leads, so nothing can be written. Votes were moving to the new servers, "
              "and too many are away with node {}, which runs {}. Bring that node back. Only when "
              "it is gone for good, go on from a volume that is left: {}",
              pod.node,
              pod.name,
              recover_command(seen)),
          false,
          "no leader"};
    }
    if (votes && !pod.running) {
      return {kNoLeaderElected,
              fmt::format("No server leads, so nothing can be written. The new server {0} has a "
                          "vote by now, and does not run: kubectl -n {1} describe pod {0}. If it "
                          "cannot come back, go on from an old server's volume: {2}",
                          pod.name,
                          pod.ns,
                          recover_command(seen)),
              true,
              "no leader"};
    }
  }
  std::string advice = "Look at the servers' logs and at the network between the pods (port 8201).";
  const auto is_of_earlier_release = [&seen](const auto& one) {
    const PodView& pod = one.second;
    return pod.ready &&
           (!pod.watches || (api::forwards_reads(seen.cluster) && !pod.forwards_reads));
  };
  if (std::ranges::any_of(seen.pods, is_of_earlier_release)) {
    advice += " Servers that an earlier release has started must also reach the API server.";
  }
  if (const auto missing = away(seen); !missing.empty()) {
    advice = fmt::format(
        "It may need {}: a server that has just joined or was removed has no vote. {} Only when "
        "too many voters are gone for good: {}",
        listed(missing),
        advice,
        recover_command(seen));
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto server = seen.servers.find(ordinal);
    const bool is_silent = pod.deleting || server == seen.servers.end() || !server->second.answered;
    if (pod.running && pod.labelled_active && is_silent) {
      advice = fmt::format(
          "{0} led last, does not answer and has not ended, so its data volume data-{0} or an "
          "audit "
          "device may hang. Kill it: kubectl -n {1} delete pod {0} --grace-period=1",
          pod.name,
          pod.ns);
    }
  }
  return {kNoLeaderElected,
          "No server leads, so nothing can be written, although a majority runs and is unsealed. " +
              advice,
          false,
          "no leader"};
}

void add_lost_quorum(const Observation& seen, std::vector<api::Problem>& found) {
  const bool led = !active_pods(seen).empty();
  const bool has_data = seen.cluster.initialized() || seen.lived_before;
  if (!has_data || led || !seen.stateful_set || api::follows_peer(seen.cluster) ||
      !advice_for_refused_volume(seen).empty()) {
    return;
  }
  const std::vector<std::string> missing = away(seen);
  if (may_have_old_names(seen)) {
    found.push_back({kOldNames, old_names_message(seen), true, "no leader"});
    return;
  }
  if (auto lost = behind_standby(seen).or_else([&] { return lost_majority_of_volumes(seen); })) {
    found.push_back(std::move(*lost));
    return;
  }
  // Servers come back one after the other. If all are back, NoLeaderAfterReturn says more.
  const bool is_overdue = api::returning(seen.cluster.status).value_or(api::Returning{}).leaderless;
  if (!seen.cluster.initialized() && (!is_overdue || missing.empty())) {
    return;
  }
  if (const auto move = api::move_in_status(seen.cluster);
      move && move->phase >= api::BlueGreenPhase::RollingBack) {
    return;  // an old server is meant to lead, and the move reports it if none does
  }
  const bool majority_is_away = 2 * missing.size() >= static_cast<std::size_t>(wanted_pods(seen));
  const bool unheard = std::any_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
    return is_unheard(seen, entry.second) && !is_lost(seen, seen, entry.second);
  });
  if (unheard && !majority_is_away) {
    return;
  }
  if (missing.empty() || majority_answers(seen)) {
    found.push_back(no_leader_elected(seen));
    return;
  }
  const std::string who =
      fmt::format("Away: {}. Bring them back (kubectl describe pod NAME says what each waits for).",
                  listed(missing));
  found.push_back(
      {"QuorumLost",
       fmt::format(
           "No server leads, so nothing can be read or written: a majority of the servers "
           "has to run and to reach each other. {} {}Only when they are gone for good, go on "
           "from a volume that is left: {}",
           who,
           api::standby_advice(seen.cluster),
           recover_command(seen)),
       false,
       "no leader"});
}

void add_missing_pods(const Observation& seen, std::vector<api::Problem>& found) {
  const std::string list = listed(missing_pods(seen));
  if (list.empty()) {
    return;
  }
  found.push_back({"PodMissing",
                   fmt::format("The StatefulSet does not get to make {}: a quota, Pod Security or "
                               "an admission webhook may refuse it. Its Events say why: kubectl "
                               "describe statefulset {}.",
                               list,
                               api::stateful_set_name(seen.cluster)),
                   false,
                   list});
}

}  // namespace

const PodView* witness_of_silence(const Observation& seen, const PodView& pod) {
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, other] : *pods) {
      if (!other.silent_peers.empty() && !other.lost_since &&
          (" " + other.silent_peers + " ").find(" " + pod.name + " ") != std::string::npos) {
        return &other;
      }
    }
  }
  return nullptr;
}

std::string silent_leader(const Observation& seen) {
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.labelled_active && is_unheard(seen, pod) && !is_lost(seen, seen, pod)) {
      return servers::not_up(seen, ordinal).value_or(servers::Trouble()).message;
    }
  }
  return {};
}

std::vector<std::string> missing_pods(const Observation& seen) {
  std::vector<std::string> names;
  for (int ordinal = 0; ordinal < wanted_pods(seen); ++ordinal) {
    if (!seen.pods.contains(ordinal)) {
      names.push_back(pod_name(seen, ordinal));
    }
  }
  return names;
}

std::string listed(const std::vector<std::string>& names) {
  return fmt::format("{}", fmt::join(names, ", "));
}

bool nobody_can_lead(const Observation& seen) {
  int unable = 0;
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto server = seen.servers.find(ordinal);
    const bool unsealed =
        server != seen.servers.end() && server->second.answered && !server->second.sealed;
    if (servers::cannot_lead(seen, ordinal)) {
      ++unable;
    } else if (unsealed || pod.ready) {
      return false;
    }
  }
  // In a move one of the old servers leads.
  return unable > 0 && active_pods(seen).empty() && !api::awaits_data(seen.cluster) &&
         !api::follows_peer(seen.cluster);
}

std::vector<api::Problem> find_trouble(const Observation& seen) {
  std::vector<api::Problem> found;
  add_cannot_lead(seen, found);
  add_sealed(seen, found);
  add_lost_quorum(seen, found);
  add_missing_pods(seen, found);
  return found;
}

}  // namespace baokeeper::workload
