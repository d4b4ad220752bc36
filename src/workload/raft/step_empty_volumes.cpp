// Lets servers in that wait in front of an empty volume: tells those that are named, and for a
// server that lost its volume takes its old peer out of Raft first. See decide_empty_volume.hpp.
#include "../bootstrap/accept_loss.hpp"
#include "../health/decide_trouble.hpp"
#include "../steps.hpp"
#include "decide_empty_volume.hpp"
#include "read_peers.hpp"
#include "remove_peer.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using EmptyVolumeKind = EmptyVolumeDecision::Kind;

/// The kubelet reads the ConfigMap anew for a pod that changes; else the server would wait for it
/// up to a minute longer.
async::Task<void> tell_admitted(Pass& pass, PodView pod) {
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pod.uid;
  kube::make_at(metadata, {"annotations"})[api::kAdmittedAnnotation] =
      format_rfc3339(pass.services.clock.wall_now());
  kube::Ref ref = pass.ref(kube::kPods, pod.name);
  kube::WriteOptions options{std::string(status::kWorkloadManager), {}, false, false};
  const auto written =
      co_await pass.services.api.merge_patch(std::move(ref), std::move(patch), std::move(options));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "Pod " + pod.name + " could not be told that it may start");
  }
}

/// How long a new server takes to answer at most. One that was not told, because the operator
/// ended, waits longer.
constexpr std::chrono::seconds kTimeToAnswer{5};

/// It was named for later, and its time has come.
bool awaits_its_turn(const Observation& seen, const PodView& pod) {
  const auto started = parse_rfc3339(pod.started_at);
  const auto server = seen.servers.find(pod.ordinal);
  const bool answers = server != seen.servers.end() && server->second.answered;
  return pod.found_no_data && pod.running && !pod.ready && !answers && started &&
         seen.now - *started > kTimeToAnswer;
}

/// A rollback ends only when every server of Blue votes, so one that lost its volume has to join.
/// The same goes for the last phases of a replacement of one volume.
bool goes_back_to_blue(const api::Cluster& cluster) {
  const auto colours = api::blue_green_colours(cluster);
  return colours && colours->phase >= api::BlueGreenPhase::RollingBack;
}

/// Nobody joins while a run moves votes to Green, and the run may be waiting for this very server.
void report_kept_out(Pass& pass, const Observation& seen) {
  const auto colours = api::blue_green_colours(pass.cluster);
  if (!colours || colours->phase >= api::BlueGreenPhase::Cleanup) {
    return;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.waits_for_name && !seen.named.contains(pod.name)) {
      pass.problem("VoterWithoutData",
                   fmt::format("The volume of {} is empty, and it cannot join while votes move.{}",
                               pod.name,
                               rollback_advice(seen)));
    }
  }
}

void admit(Pass& pass, const std::string& name) {
  pass.memory.raft.admitted.insert(name);
  pass.outdated = true;  // the ConfigMap says it, then the pod is told
}

/// The old peer goes by its exact id, and its absence is read back from the leader.
async::Task<void> remove_old_peer(Pass& pass, std::string name) {
  const PeerRemoval removal = co_await remove_peer(pass, name, "EmptyVolume");
  if (!removal.gone) {
    pass.problem("JoinWaitsForLeader",
                 fmt::format("The volume of {} is empty, and its old entry is still in Raft{}{}.",
                             name,
                             removal.why.empty() ? "" : ": ",
                             removal.why));
    pass.poll_after(removal.refused ? std::chrono::seconds{60} : std::chrono::seconds{2});
    co_return;
  }
  pass.event(
      !api::is_replacing(pass.cluster),
      "EmptyVolume",
      "Repair",
      fmt::format("{} lost its volume. Its old entry has left Raft; it joins as a new server "
                  "and gets all data from the others.",
                  name));
  admit(pass, name);
}

async::Task<void> let_in(Pass& pass, int ordinal) {
  EmptyVolumeDecision decision = decide_empty_volume(pass.observe(), ordinal);
  std::string unknown;
  if (decision.kind == EmptyVolumeKind::ReadPeers) {
    unknown = co_await read_peers(pass);
    decision = decide_empty_volume(pass.observe(), ordinal);
  }
  if (decision.kind == EmptyVolumeKind::Nothing) {
    co_return;
  }
  std::string name = pass.observe().pods.at(ordinal).name;
  if (decision.kind == EmptyVolumeKind::Admit) {
    admit(pass, name);
  } else if (decision.kind == EmptyVolumeKind::RemovePeer) {
    co_await remove_old_peer(pass, std::move(name));
  } else {
    const bool unread = decision.kind == EmptyVolumeKind::ReadPeers;
    const Reason reason = unread ? "JoinWaitsForLeader" : decision.reason;
    if (pass.debounce(reason, name + reason, kTroublePatience, "EmptyVolume")) {
      pass.problem(reason,
                   unread ? fmt::format("The volume of {} is empty, and the operator cannot see "
                                        "whether the server may start on it: {}.",
                                        name,
                                        unknown)
                          : decision.message);
    }
    pass.poll_after(std::chrono::seconds{5});
  }
}

}  // namespace

async::Task<Next> step_named(Pass& pass) {
  const Observation& seen = pass.observe();
  const std::set<std::string> called = std::exchange(pass.memory.raft.called, {});
  std::vector<PodView> waiting;
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      const bool waits =
          pod.waits_for_name || called.contains(pod.name) || awaits_its_turn(seen, pod);
      if (waits && !pod.admitted && !pod.deleting && seen.named.contains(pod.name)) {
        waiting.push_back(pod);
      }
    }
  }
  for (PodView& pod : waiting) {
    PodView told = std::move(pod);
    co_await tell_admitted(pass, std::move(told));
  }
  co_return Next::Continue;
}

async::Task<Next> step_empty_volumes(Pass& pass) {
  const Observation& seen = pass.observe();
  std::erase_if(pass.memory.raft.admitted, [&](const std::string& name) {
    return std::any_of(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
      return entry.second.name == name && entry.second.ready;
    });
  });
  const bool lost = is_everything_lost(seen);
  co_await ask_about_loss(pass, lost);
  if (const auto& from = pass.workload.restore_from;
      !from.stage.empty() && from.made_with.empty()) {
    pass.requeue_after(async::Duration::zero());  // the loss was accepted, and a snapshot comes
    co_return Next::Stop;
  }
  if (lost || !pass.workload.initialized) {
    co_return Next::Continue;
  }
  if (!votes_as_ever(pass.cluster) && !goes_back_to_blue(pass.cluster)) {
    report_kept_out(pass, pass.observe());
    co_return Next::Continue;
  }
  pass.memory.raft.peers.clear();
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.waits_for_name && !pass.outdated && !pass.error) {  // one at a time
      co_await let_in(pass, ordinal);
    }
  }
  pass.memory.raft.peers.clear();
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
