#include "decide_read_replicas.hpp"

#include "../health/decide_trouble.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../storage/decide_storage.hpp"
#include "../ways.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/edited_volumes.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using ReadKind = ReadReplicaStep::Kind;

/// A server joins and unseals within ten seconds of its start.
constexpr std::chrono::minutes kTimeToComeIn{1};

ReadReplicaStep waiting(std::string why, bool needs_peers = false) {
  return {ReadKind::None, 0, std::move(why), needs_peers};
}

bool is_listed(const ReadReplicas& seen, int ordinal) {
  return servers::find_peer(seen.peers, seen.pod_name(ordinal)) != nullptr;
}

const servers::Peer* one_that_votes(const ReadReplicas& seen) {
  const auto found = std::ranges::find_if(seen.peers, [&seen](const servers::Peer& peer) {
    return peer.voter && servers::ordinal_of(peer.name, seen.name);
  });
  return found == seen.peers.end() ? nullptr : &*found;
}

/// The volume of an earlier cluster of this name may hold other data, unless Raft lists its server.
bool may_remove(const ReadReplicas& seen, int ordinal) {
  return seen.cluster.has_uid(seen.claims.at(ordinal).owner_uid) || is_listed(seen, ordinal);
}

const ServerView* answer_of(const ReadReplicas& seen, int ordinal) {
  const auto found = seen.servers.find(ordinal);
  return found != seen.servers.end() && found->second.answered ? &found->second : nullptr;
}

bool is_outsider(const ReadReplicas& seen, int ordinal) {
  const ServerView* server = answer_of(seen, ordinal);
  return server != nullptr && server->initialized && !server->sealed && !seen.peers.empty() &&
         !is_listed(seen, ordinal);
}

bool has_our_data(const ReadReplicas& seen, int ordinal) {
  return seen.leader && seen.leader->cluster_id == seen.servers.at(ordinal).cluster_id;
}

bool had_time(const ReadReplicas& seen, const PodView& pod) {
  const auto started = parse_rfc3339(pod.started_at);
  return started && seen.now - *started >= kTimeToComeIn;
}

/// Volumes that nobody can make as they were asked for, and spec asks for others by now.
bool begins_anew(const ReadReplicas& seen) {
  // So do those that an edit has outdated, once the voters have shown that the data fits.
  if (!seen.voters_replace && seen.leader &&
      servers::has_edited_volumes(api::wanted_volumes(seen.cluster), seen)) {
    return true;
  }
  const bool mistaken = std::ranges::any_of(seen.claims, [&seen](const auto& entry) {
    return decide_storage(seen.cluster, entry.second).kind == StorageDecision::Kind::MakeAnew;
  });
  return mistaken &&
         std::ranges::none_of(seen.pods, [](const auto& entry) { return entry.second.ready; });
}

/// What is left of servers from `running` up. Nothing: nothing that is ours to remove.
std::optional<ReadReplicaStep> clear_away(const ReadReplicas& seen, int running) {
  for (const auto& [ordinal, claim] : seen.claims) {
    if (ordinal < running || claim.deleting || seen.pods.contains(ordinal)) {
      continue;
    }
    if (!seen.leader) {
      return waiting(
          fmt::format("PersistentVolumeClaim {} stays until a server leads.", claim.name));
    }
    if (seen.peers.empty() && !seen.without_peers) {
      return waiting("The operator reads the Raft configuration.", true);
    }
    if (may_remove(seen, ordinal)) {
      return ReadReplicaStep{ReadKind::RemoveVolume, ordinal};
    }
  }
  for (const servers::Peer& peer : seen.peers) {
    const auto ordinal = servers::ordinal_of(peer.name, seen.name);
    if (ordinal && *ordinal >= running && !seen.pods.contains(*ordinal)) {
      return ReadReplicaStep{ReadKind::RemovePeer, *ordinal};
    }
  }
  return std::nullopt;
}

std::optional<ReadReplicaStep> mend(const ReadReplicas& seen, int running) {
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto claim = seen.claims.find(ordinal);
    if (ordinal >= running || pod.deleting || claim == seen.claims.end()) {
      continue;
    }
    if (claim->second.deleting) {
      if (pod.node.empty()) {
        continue;  // the next pod already, which holds nothing
      }
      return ReadReplicaStep{
          ReadKind::Restart, ordinal, fmt::format("{} restarts with an empty volume.", pod.name)};
    }
    if (is_outsider(seen, ordinal) && has_our_data(seen, ordinal)) {
      return ReadReplicaStep{
          ReadKind::RemoveVolume,
          ordinal,
          fmt::format("{} is not in Raft any more, so it would answer with old data.", pod.name)};
    }
    const ServerView* server = answer_of(seen, ordinal);
    if (server != nullptr && !server->initialized && had_time(seen, pod) &&
        is_listed(seen, ordinal) && (!pod.found_no_data || pod.restarts > 0)) {
      return ReadReplicaStep{
          ReadKind::RemoveVolume,
          ordinal,
          fmt::format("{} stopped while it was joining, and cannot join with its volume.",
                      pod.name)};
    }
  }
  return std::nullopt;
}

std::optional<ReadReplicaStep> restart_next(const ReadReplicas& seen, int running) {
  const PodView* next = nullptr;
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool outdated = pod.settings != seen.pods_get.settings || runs_other_configuration(pod);
    if (outdated && ordinal < running && !pod.deleting && (next == nullptr || next->ready)) {
      next = &pod;
    }
  }
  if (seen.pods_get.settings.empty() || next == nullptr) {
    return std::nullopt;
  }
  if (!seen.pods_get.in_place) {
    return waiting("The read replicas get new settings.");
  }
  for (int ordinal = 0; ordinal < running && next->ready; ++ordinal) {
    const auto other = seen.pods.find(ordinal);
    if (other == seen.pods.end() || !other->second.ready) {
      return waiting(
          fmt::format("{} restarts when {} is Ready.", next->name, seen.pod_name(ordinal)));
    }
  }
  return ReadReplicaStep{ReadKind::Restart,
                         next->ordinal,
                         fmt::format("{} restarts with the new settings.", next->name),
                         next->ready};
}

/// Of one that is on its way in or out, and has no trouble so far; "" where there is none.
std::string on_its_way(const ReadReplicas& seen, int running) {
  for (int ordinal = 0; ordinal < running; ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    if (pod == seen.pods.end() || pod->second.deleting ||
        (!pod->second.ready && seen.now - pod->second.created_at < kTimeToComeIn)) {
      return fmt::format("{} starts.", seen.pod_name(ordinal));
    }
  }
  const bool ends = !seen.pods.empty() && seen.pods.rbegin()->first >= running;
  return ends ? fmt::format("{} ends.", seen.pods.rbegin()->second.name) : std::string();
}

ReadReplicaStep decide_growth(const ReadReplicas& seen, int running) {
  int free = running;
  while (free < seen.wanted && !seen.claims.contains(free) && !seen.pods.contains(free)) {
    ++free;
  }
  if (free == running) {
    return waiting(
        fmt::format("{} starts when its old pod and volume are gone.", seen.pod_name(running)));
  }
  return seen.leader ? ReadReplicaStep{ReadKind::Scale, free}
                     : waiting("They start when a server leads.");
}

api::Problem why_it_does_not_run(const ReadReplicas& seen, PodView pod, const Reason& reason) {
  if (auto volume = volume_awaited(pod, seen, "spec.readReplicas.storage")) {
    return std::move(*volume);
  }
  if (reason == "ImagePullBackOff") {
    pod.waiting_message.clear();  // a registry has other words at every try
  }
  api::Problem problem = pod_problem(pod, reason);
  for (api::WayOut& out : problem.ways) {
    if (out.subject.starts_with("spec.resources") || out.subject == "spec.scheduling") {
      out = way::edit("spec.readReplicas", "If it has settings of its own, or else " + out.subject);
    }
  }
  if (reason == "Unschedulable" && pod.waiting_message.find("affinity") != std::string::npos) {
    problem.ways.push_back(
        way::wipe(pod.name, "If the node or zone of its volume is gone for good"));
  }
  return problem;
}

}  // namespace

int running_replicas(const ReadReplicas& seen) {
  int left = 0;
  for (const auto& [ordinal, pod] : seen.pods) {
    left = pod.deleting ? left : ordinal + 1;
  }
  return seen.stateful_set ? seen.stateful_set->replicas : left;
}

ReadReplicaStep decide_read_replicas(const ReadReplicas& seen) {
  const int running = running_replicas(seen);
  if (one_that_votes(seen) != nullptr) {
    return {};  // until step_votes has demoted it
  }
  if (seen.restoring && running > 0 &&
      (!seen.leader || (seen.peers.empty() && !seen.without_peers))) {
    // The next election may need one of them, and no restore works without a leader anyway.
    return waiting("They stop for the restore when a leader has confirmed that none votes.", true);
  }
  if (!seen.stopped_for.empty()) {
    const std::string why = fmt::format("The read replicas are stopped {}.", seen.stopped_for);
    return running > 0 ? ReadReplicaStep{ReadKind::Scale, 0, why, true}
                       : waiting(seen.wanted > 0 ? why : std::string());
  }
  if (seen.frozen) {
    return {};
  }
  const int wanted = begins_anew(seen) ? 0 : seen.wanted;
  if (running > wanted) {
    return {ReadKind::Scale, wanted, {}, true};
  }
  if (auto step = clear_away(seen, running)) {
    return *step;
  }
  if (auto step = mend(seen, running)) {
    return *step;
  }
  const bool some_end = !seen.pods.empty() && seen.pods.rbegin()->first >= running;
  if (running == 0 && seen.stateful_set && !some_end &&
      (wanted == 0 || !claims_are_as_wanted(seen.cluster, *seen.stateful_set))) {
    // It is the last to go, because it tells the operator to look for entries in Raft.
    return seen.peers.empty() && !seen.without_peers
               ? waiting("The operator reads the Raft configuration.", true)
               : ReadReplicaStep{ReadKind::RemoveAll};
  }
  if (running < wanted) {
    return decide_growth(seen, running);
  }
  if (auto step = restart_next(seen, running)) {
    return *step;
  }
  return waiting(on_its_way(seen, running));
}

bool one_serves(const ReadReplicas& seen, const ReadReplicaStep& step) {
  const int stay = step.kind == ReadKind::Scale ? step.ordinal : running_replicas(seen);
  const bool one_goes = step.kind == ReadKind::Restart || step.kind == ReadKind::RemoveVolume;
  return std::ranges::any_of(seen.pods, [&](const auto& entry) {
    return entry.second.ready && entry.first < stay && !(one_goes && entry.first == step.ordinal);
  });
}

std::vector<api::Problem> read_replica_problems(const ReadReplicas& seen) {
  std::vector<api::Problem> found;
  const auto blocked = [&found](std::string message, api::WayOut out) {
    found.push_back(stalling("ReadReplicasBlocked", std::move(message), {std::move(out)}));
  };
  const int running = running_replicas(seen);
  if (running < seen.wanted && seen.claims.contains(running) && !seen.claims.at(running).deleting &&
      (!seen.peers.empty() || seen.without_peers) && !may_remove(seen, running)) {
    const std::string& claim = seen.claims.at(running).name;
    blocked(fmt::format("A read replica cannot start, because PVC {} is from an earlier cluster of "
                        "this name and may hold its data.",
                        claim),
            way::remove("pvc/" + claim, "If you do not need that data"));
  }
  const auto mended = mend(seen, running);
  for (const auto& [ordinal, pod] : seen.pods) {
    if (mended && mended->ordinal == ordinal) {
      continue;
    }
    const ServerView* server = answer_of(seen, ordinal);
    api::Problem problem;
    if (const Reason reason = pod_trouble(pod, seen.now); !reason.empty()) {
      problem = why_it_does_not_run(seen, pod, reason);
    } else if (is_outsider(seen, ordinal) && seen.leader && !has_our_data(seen, ordinal)) {
      blocked(fmt::format("Read replica {} answers with the data of another cluster.", pod.name),
              way::wipe(pod.name, "If you do not need that data"));
    } else if (server != nullptr && had_time(seen, pod) && !server->initialized) {
      problem.message = fmt::format(
          "{} cannot reach the leader to join it. Check DNS, and ports 8200 and 8201 between the "
          "pods.",
          pod.name);
      problem.ways = {way::repair(), way::read_log(pod.name)};
    } else if (server != nullptr && had_time(seen, pod) && server->sealed) {
      problem.message = fmt::format("Read replica {} stays sealed.", pod.name);
      problem.ways = {way::read_log(pod.name),
                      way::wipe(pod.name, "To let it join again with an empty volume")};
    }
    const bool told =
        std::ranges::count(found, Reason("ReadReplicaNotReady"), &api::Problem::reason) > 0;
    if (!problem.message.empty() && !told) {  // as a rule the others have the same trouble
      found.push_back(degrading(
          "ReadReplicaNotReady", std::move(problem.message), std::move(problem.ways), {pod.name}));
    }
  }
  return found;
}

}  // namespace baokeeper::workload
