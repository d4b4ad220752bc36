#include "decide_trouble.hpp"

#include "../raft/decide_empty_volume.hpp"
#include "../raft/decide_membership.hpp"
#include "../return/old_names.hpp"
#include "../storage/decide_room.hpp"
#include "../ways.hpp"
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

/// The servers that take no part.
struct AwayServers {
  std::vector<std::string> names;
  std::vector<std::string> sealed;
  std::vector<std::string> empty;  // of their volumes

  /// For the first one that can come back with its data.
  api::WayOut bring_back() const {
    const auto first = std::ranges::find_if(
        names, [this](const std::string& name) { return std::ranges::count(empty, name) == 0; });
    return way::bring_back("pod/" + (first == names.end() ? names.front() : *first));
  }
};

AwayServers away(const Observation& seen) {
  AwayServers found;
  for (int ordinal = 0; ordinal < wanted_pods(seen); ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    const bool exists = pod != seen.pods.end();
    const std::string name = pod_name(seen, ordinal);
    if (exists && is_sealed(seen, ordinal)) {
      found.sealed.push_back(name);
    } else if (exists && pod->second.waits_for_name) {
      found.empty.push_back(name);
    } else if (exists && pod->second.ready && room_of(seen, ordinal) != VolumeRoom::Full &&
               !is_lost(seen, seen, pod->second)) {
      continue;
    }
    found.names.push_back(name);
  }
  return found;
}

/// The problem of a cluster without a leader. Its timer runs on when the cause changes.
api::Problem without_leader(api::Problem problem) {
  problem.subject = "no leader";
  return problem;
}

/// A static key that differs from the one in status is reported as UnsealKeyChanged, unless a
/// person has accepted it.
bool has_proven_key(const api::Cluster& cluster) {
  return cluster.initialized() &&
         !kube::text_at(cluster.status, {"workload", "sealKeyFingerprint"}).empty() &&
         cluster.annotation(api::kSealKeyAcceptedAnnotation).empty() &&
         !api::gets_other_seal(cluster.status);
}

api::Problem sealed_problem(const Observation& seen,
                            const std::vector<std::string>& names,
                            bool all_join) {
  const auto problem = [&names](const std::string& cause, Ways ways) {
    return degrading("ServerSealed",
                     fmt::format("OpenBao is sealed in {}{}", some_of(names), cause),
                     std::move(ways),
                     names);
  };
  const auto location = kube::text_at(seen.cluster.status, {"workload", "sealKeyLocation"});
  if (!location.empty() && location != api::seal_key_location(seen.cluster)) {
    return problem(
        fmt::format(
            ", because spec.unseal names another key than the one of the data. Set it back to {}",
            excerpt(location)),
        {way::edit("spec.unseal")});
  }
  const api::WayOut log = way::read_log(names.front());
  if (all_join && seen.cluster.initialized() && !api::follows_peer(seen.cluster)) {
    return problem(", which has begun to join and does not have the leader's data yet.",
                   {log, way::delete_pods(names, "If that lasts, to start the join again")});
  }
  if (!api::has_static_seal(seen.cluster)) {
    return problem(
        ". Somebody sealed it, or the seal of spec.unseal refuses its key or credentials.",
        {way::delete_pods(names, "If somebody sealed it, or the credentials were changed"),
         log,
         way::edit("spec.unseal", "If the log says \"failed to unseal core\"")});
  }
  if (has_proven_key(seen.cluster)) {
    return problem(", although the unseal key is right. It unseals itself when its pod restarts.",
                   {way::delete_pods(names), log});
  }
  return problem(
      fmt::format(". Somebody sealed it, or Secret {} does not hold the key of the data.",
                  api::unseal_key_name(seen.cluster)),
      {way::delete_pods(names, "If somebody sealed it, or once the right key is back"),
       log,
       way::edit("spec.unseal", "If it names the wrong key")});
}

void add_sealed(const Observation& seen,
                const std::set<std::string>& joining,
                std::vector<api::Problem>& found) {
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
  const bool all_join = std::ranges::all_of(
      names, [&joining](const std::string& name) { return joining.contains(name); });
  found.push_back(sealed_problem(seen, names, all_join));
  found.back().subject = listed(names);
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
  const std::string& name = seen.pods.at(first->ordinal).name;
  found.push_back(
      stalling(first->reason,
               (nobody_can_lead(seen) ? "No server leads. " : "") + excerpt(first->message, 220),
               {way::edit("spec", "To correct the cause, or to take the last change back"),
                way::read_log(name),
                way::delete_pods({name}, "If the cause was not in spec, and is gone")},
               {name}));
  found.back().subject = "setup";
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
  Ways ways = joined(
      {way::recover(fmt::format("To go on from the data of {}, which may be newer than any backup",
                                some_of(others)))},
      way::to_other_site(seen.cluster));
  ways.push_back(
      way::delete_pods(empty, "If their disks were only not mounted, and are mounted now"));
  if (may_refuse) {
    ways.push_back(way::wipe(
        others.front(),
        "Only if its log says \"self-initialization failed\", after correcting spec.selfInit"));
  }
  return without_leader(stalling("QuorumLost",
                                 fmt::format("No server can be elected, because too many volumes "
                                             "are empty: those of {}. Keep the data of {}.",
                                             some_of(empty),
                                             some_of(others)),
                                 std::move(ways),
                                 empty));
}

/// A leader from such volumes would replace the standby's data, so the pods wait for a person.
std::optional<api::Problem> behind_standby(const Observation& seen) {
  const auto peer = api::other_site(seen.cluster);
  if (std::ranges::none_of(seen.pods, [](const auto& one) { return one.second.behind_standby; })) {
    return std::nullopt;
  }
  if (api::standby_status(seen.cluster).value_or(api::StandbyStatus{}).has_diverged()) {
    return without_leader(stalling("QuorumLost",
                                   "The servers do not start, because their volumes come from a "
                                   "backup and the other site has led without them.",
                                   way::to_other_site(seen.cluster)));
  }
  Ways ways;
  if (peer) {
    ways = {{api::Remedy::Recover, api::site_text(peer), {}, "To keep the standby's data"},
            {api::Remedy::Rejoin, {}, {}, "After that, to make this site its standby"}};
  }
  ways.push_back(way::recover("To go on without the standby, and give up its later writes"));
  return without_leader(stalling("QuorumLost",
                                 "The servers do not start, because their volumes come from a "
                                 "backup, and the standby has later writes or does not answer.",
                                 std::move(ways)));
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
      return degrading(
          "QuorumLost",
          fmt::format("No server leads, because node {} took too many voters with it while votes "
                      "moved to the new servers.",
                      pod.node),
          {way::bring_back("node/" + pod.node), way::recover("Only if the node is gone for good")},
          {pod.name});
    }
    if (votes && !pod.running) {
      return stalling(
          kNoLeaderElected,
          fmt::format("No server leads, because the new server {} has a vote and does not run.",
                      pod.name),
          {way::bring_back("pod/" + pod.name), way::recover("Only if it cannot come back")},
          {pod.name});
    }
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto server = seen.servers.find(ordinal);
    const bool is_silent = pod.deleting || server == seen.servers.end() || !server->second.answered;
    if (pod.running && pod.labelled_active && is_silent) {
      return degrading(kNoLeaderElected,
                       fmt::format("No server leads, because the last leader {0} neither answers "
                                   "nor ends. Its volume data-{0} or an audit device may hang.",
                                   pod.name),
                       {way::kill(pod.name, "To let another server lead")},
                       {pod.name});
    }
  }
  const std::string start = "No server leads, although a majority runs and is unsealed.";
  const api::WayOut log =
      way::read_log(pod_name(seen, seen.servers.empty() ? 0 : seen.servers.begin()->first));
  if (const AwayServers missing = away(seen); !missing.names.empty()) {
    Ways ways;
    if (missing.empty.size() < missing.names.size()) {
      ways.push_back(missing.bring_back());
    }
    if (missing.sealed.size() < missing.names.size()) {
      ways.push_back(way::recover("Only if too many voters have lost their volumes for good"));
    }
    ways.push_back(log);
    return degrading(kNoLeaderElected,
                     fmt::format("{} Not all of them may have a vote, so the election may need {}.",
                                 start,
                                 some_of(missing.names)),
                     std::move(ways),
                     missing.names);
  }
  const auto is_of_earlier_release = [&seen](const auto& one) {
    const PodView& pod = one.second;
    return pod.ready &&
           (!pod.watches || (api::forwards_reads(seen.cluster) && !pod.forwards_reads));
  };
  return degrading(
      kNoLeaderElected,
      fmt::format(
          "{} Check that the pods reach each other on port 8201{}.",
          start,
          std::ranges::any_of(seen.pods, is_of_earlier_release) ? ", and the API server" : ""),
      {way::repair(), log});
}

void add_lost_quorum(const Observation& seen, std::vector<api::Problem>& found) {
  const bool led = !active_pods(seen).empty();
  const bool has_data = seen.cluster.initialized() || seen.lived_before;
  if (!has_data || led || !seen.stateful_set || api::follows_peer(seen.cluster) ||
      !advice_for_refused_volume(seen).empty()) {
    return;
  }
  const AwayServers absent = away(seen);
  const std::vector<std::string>& missing = absent.names;
  if (may_have_old_names(seen)) {
    found.push_back(without_leader(
        stalling(kOldNames,
                 old_names_message(seen),
                 {way::recover("To give Raft the new names, which loses nothing")})));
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
    found.push_back(without_leader(no_leader_elected(seen)));
    return;
  }
  const bool only_sealed =
      !absent.sealed.empty() &&
      2 * std::ssize(missing) - 2 * std::ssize(absent.sealed) < wanted_pods(seen);
  Ways ways{absent.bring_back()};
  if (!only_sealed) {
    ways = joined(std::move(ways), way::to_other_site(seen.cluster));
    ways.push_back(way::recover("Only if they are gone for good"));
  }
  found.push_back(without_leader(
      degrading("QuorumLost",
                fmt::format("No server leads, so nothing can be read or written. {}: {}.",
                            absent.sealed == missing ? "Sealed" : "Away",
                            some_of(missing)),
                std::move(ways),
                missing)));
}

void add_missing_pods(const Observation& seen,
                      const std::optional<TightQuota>& quota,
                      std::vector<api::Problem>& found) {
  const std::vector<std::string> names = missing_pods(seen);
  if (names.empty()) {
    return;
  }
  std::string cause = "Pod Security, a quota or an admission webhook may refuse it.";
  Ways ways{
      way::repair("statefulset/" + api::stateful_set_name(seen.cluster), "Its Events say why")};
  if (quota) {
    cause = fmt::format("ResourceQuota {} has {} left of {}.",
                        quota->name,
                        quota->used_up ? "nothing" : "little",
                        quota->resource);
    ways.insert(quota->used_up ? ways.begin() : ways.end(),
                way::repair("resourcequota/" + quota->name, "Raise the quota"));
  }
  found.push_back(
      degrading("PodMissing",
                fmt::format("The StatefulSet cannot create {}. {}", some_of(names), cause),
                std::move(ways),
                names));
  found.back().subject = listed(names);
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

std::vector<api::Problem> find_trouble(const Observation& seen,
                                       const std::set<std::string>& joining,
                                       const std::optional<TightQuota>& quota) {
  std::vector<api::Problem> found;
  add_cannot_lead(seen, found);
  add_sealed(seen, joining, found);
  add_lost_quorum(seen, found);
  add_missing_pods(seen, quota, found);
  return found;
}

}  // namespace baokeeper::workload
