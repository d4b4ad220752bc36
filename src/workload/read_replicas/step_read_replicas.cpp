// Starts, restarts, mends and removes read replicas: the effects of decide_read_replicas.hpp. A
// settled one is asked once after each start and on the slow pass.
#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../objects/live_set.hpp"
#include "../raft/ask_gate.hpp"
#include "../raft/read_peers.hpp"
#include "../raft/replace_volume.hpp"
#include "../read_again.hpp"
#include "../rollout/restart_pod.hpp"
#include "../steps.hpp"
#include "read_replica_facts.hpp"
#include "read_replica_objects.hpp"

#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using ReadKind = ReadReplicaStep::Kind;

/// For what no watch tells: a server that does not come in, a leader, a login.
constexpr std::chrono::seconds kLookAtReplicas{5};

/// Whether the Raft configuration has to tell if each server belongs to the cluster.
bool is_in_doubt(const Pass& pass, const ReadReplicas& seen) {
  return pass.full || pass.memory.read_replicas.in_doubt ||
         std::ranges::any_of(seen.pods, [&pass](const auto& entry) {
           const PodView& pod = entry.second;
           return servers::may_answer(pod) &&
                  (!pod.ready || !pass.memory.read_replicas.checked.contains(pod.start()));
         });
}

async::Task<std::map<int, ServerView>> ask_replicas(Pass& pass, std::map<int, PodView> pods) {
  servers::Endpoints endpoints;
  for (const auto& [ordinal, pod] : pods) {
    if (servers::may_answer(pod)) {
      endpoints.emplace(ordinal, pass.endpoint(pod));
    }
  }
  Services& services = pass.services;
  const servers::Sources sources{services.context, services.clock, services.api, services.bao, {}};
  co_return co_await servers::ask_non_voters(sources, std::move(endpoints));
}

/// After the servers have answered: one that was unsealed then, and is not listed now, is out.
async::Task<void> learn_peers(Pass& pass, ReadReplicas& seen) {
  pass.memory.raft.peers.clear();
  Result<Done> read = Done{};
  if (seen.leader) {
    read = co_await read_peers(pass);
  }
  seen.peers = std::exchange(pass.memory.raft.peers, {});
  seen.without_peers = pass.timed_out("ReadReplicaPeers", read ? "" : "unread", kTroublePatience);
  ReadReplicaMemory& memory = pass.memory.read_replicas;
  if (seen.peers.empty() && !seen.without_peers) {
    memory.in_doubt = true;
    co_return;
  }
  memory.asked = true;
  memory.unlisted = seen.without_peers;
  memory.in_raft.clear();
  memory.one_votes = false;
  for (const servers::Peer& peer : seen.peers) {
    if (api::is_read_replica(pass.cluster, peer.name)) {
      memory.in_raft.insert(peer.name);
      if (peer.voter) {
        memory.in_doubt = true;
        memory.one_votes = running_replicas(seen) > 0;
        pass.memory.raft.votes.basis = 0;  // step_votes reads them at once
      }
    }
  }
  for (const auto& [ordinal, server] : seen.servers) {
    const PodView& pod = seen.pods.at(ordinal);
    if (server.answered && (seen.without_peers || memory.in_raft.contains(pod.name))) {
      memory.checked.insert(pod.start());
    }
  }
}

async::Task<void> remove_entry(Pass& pass, std::string name) {
  const PeerRemoval removal = co_await remove_peer(pass, name, "ReadReplica");
  pass.memory.raft.peers.clear();
  if (!removal.gone) {
    pass.facts.read_replicas.work =
        fmt::format("{} has ended, and is still in Raft. {}", name, removal.why);
    pass.memory.read_replicas.in_doubt = true;
    co_return;
  }
  pass.memory.read_replicas.in_raft.erase(name);
  pass.event(
      false,
      "ServerRemoved",
      "Shrink",
      fmt::format("Read replica {} was removed from Raft, and its volume is deleted.", name));
  pass.requeue_after({});
}

async::Task<void> scale(Pass& pass, ReadReplicas seen, ReadReplicaStep step, bool may_render) {
  const int running = running_replicas(seen);
  if (step.ordinal < running && seen.stateful_set) {
    co_await stop_read_replicas(pass, *seen.stateful_set, step.ordinal);
    if (!step.why.empty() && !pass.error) {
      pass.event(false, "ReadReplicasStopped", "Shrink", std::move(step.why));
    }
    co_return;
  }
  const bool free = co_await are_claim_names_free(pass, running, step.ordinal);
  if (free && may_render) {
    co_await write_read_replicas(pass, step.ordinal);
  }
}

async::Task<void> perform(Pass& pass, ReadReplicas seen, ReadReplicaStep step, bool may_render) {
  const bool is_asked = co_await is_spec_current(pass);
  if (!is_asked) {
    co_return;
  }
  if (step.kind == ReadKind::Scale) {
    co_await scale(pass, std::move(seen), std::move(step), may_render);
  } else if (step.kind == ReadKind::RemoveVolume) {
    const ClaimView claim = seen.claims.at(step.ordinal);
    const PodView named{.name = seen.pod_name(step.ordinal)};
    const GateAnswer gate = co_await ask_gate(pass, servers::Change::EmptyVolume, named);
    if (!gate.permit) {
      pass.facts.read_replicas.work = gate.message;
      co_return;
    }
    if (!step.why.empty()) {
      pass.event(
          true,
          "VolumeReplaced",
          "Repair",
          fmt::format(
              "{} PersistentVolumeClaim {} is replaced by an empty one.", step.why, claim.name));
    }
    pass.memory.read_replicas.in_doubt = true;  // its entry in Raft is next
    co_await remove_volume(pass, *gate.permit, claim, "ReadReplica");
  } else if (step.kind == ReadKind::RemovePeer) {
    pass.memory.read_replicas.in_doubt = true;  // there may be more
    co_await remove_entry(pass, seen.pod_name(step.ordinal));
  } else if (step.kind == ReadKind::Restart) {
    const PodView pod = seen.pods.at(step.ordinal);
    co_await try_restart(pass, api::Action::Repair, pod, std::move(step.why));
    co_await read_again(pass, pass.ref(kube::kPods, pod.name));  // the next one waits for it
  } else {
    co_await remove_read_replicas(pass);
  }
}

std::string work_of(const ReadReplicas& seen, const ReadReplicaStep& step) {
  if (step.kind == ReadKind::None || !step.why.empty()) {
    return step.why;
  }
  return step.kind == ReadKind::Scale && step.ordinal > running_replicas(seen)
             ? "New read replicas start."
             : "Read replicas that were stopped are removed.";
}

/// Their StatefulSet gets a new release's template at once, but a pod restarts only for what spec
/// asks. Revisions are compared, because an admission webhook may rewrite the pods' images.
void note_older_replicas(Pass& pass, const ReadReplicas& seen) {
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool stays_behind = seen.pods_get.in_place && seen.stateful_set &&
                              pod.settings == seen.pods_get.settings &&
                              pod.revision != seen.stateful_set->update_revision;
    if (stays_behind || pod.of_another) {
      pass.facts.older_servers.push_back(pod.name);
    }
  }
}

}  // namespace

async::Task<Next> step_read_replicas(Pass& pass) {
  if (!has_read_replicas(pass) || !pass.cluster.release()) {
    co_return Next::Continue;
  }
  pass.read_replicas.reconciled = true;
  ReadReplicas seen = see_read_replicas(pass);
  const bool may_render = seen.stopped_for.empty() && !seen.frozen && pass.objects.rendered &&
                          !pass.objects.held_back && prerequisites_met(pass);
  ReadTemplate pods_get;
  const int running = running_replicas(seen);
  if (may_render && running > 0 && (running <= seen.wanted || !seen.stateful_set)) {
    pods_get = co_await write_read_replicas(pass, running);
    seen = see_read_replicas(pass);
  }
  seen.pods_get = pods_get;
  note_older_replicas(pass, seen);
  const Observation& voters = pass.observe();
  if (const auto leaders = servers::active_servers({&voters, &voters.green}); leaders.size() == 1) {
    seen.leader = leaders.front().view();
  }

  ReadReplicaMemory& memory = pass.memory.read_replicas;
  const bool doubt = seen.stopped_for.empty() && is_in_doubt(pass, seen);
  memory.in_doubt = false;
  if (doubt) {
    memory.checked.clear();
    seen.servers = co_await ask_replicas(pass, seen.pods);
  }
  if (doubt || decide_read_replicas(seen).needs_peers) {
    co_await learn_peers(pass, seen);
  }
  const ReadReplicaStep step = decide_read_replicas(seen);
  pass.facts.read_replicas.work = work_of(seen, step);
  for (api::Problem& problem : read_replica_problems(seen)) {
    memory.in_doubt = memory.in_doubt || problem.needs_person;  // or it would be forgotten
    pass.problem(std::move(problem));
  }
  const bool is_awaited = step.needs_peers && step.kind == ReadKind::None;
  memory.in_doubt = memory.in_doubt || is_awaited;
  const bool all_ready =
      std::ranges::all_of(seen.pods, [](const auto& entry) { return entry.second.ready; });

  // Clients go to the voters before the last read replica ends.
  co_await write_read_service(pass, !one_serves(seen, step));
  if (step.kind != ReadKind::None && !pass.error) {
    co_await perform(pass, std::move(seen), step, may_render);
  }
  if (memory.in_doubt || !all_ready || step.kind != ReadKind::None) {
    pass.poll_after(kLookAtReplicas);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
