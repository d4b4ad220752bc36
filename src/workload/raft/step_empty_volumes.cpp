// Lets servers in that wait in front of an empty volume: tells those that are named, and for a
// server that lost its volume takes its old peer out of Raft first. See decide_empty_volume.hpp.
#include "../bootstrap/accept_loss.hpp"
#include "../health/decide_trouble.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "ask_gate.hpp"
#include "decide_empty_volume.hpp"
#include "decide_members.hpp"
#include "read_peers.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// The kubelet reads the ConfigMap anew for a pod that changes; else the server would wait for it
/// up to a minute longer.
async::Task<void> tell_admitted(Pass& pass, PodView pod) {
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pod.uid;
  kube::make_at(metadata, {"annotations"})[api::kAdmittedAnnotation] =
      format_rfc3339(pass.services.clock.wall_now());
  const auto written = co_await pass.patch(pass.ref(kube::kPods, pod.name), std::move(patch));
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

async::Task<void> repair_empty_volume(Pass& pass, std::string name, bool joins) {
  const auto read = co_await read_peers(pass);
  PeerRemoval removal{read.ok(), false, read ? "" : read.error().message};
  if (read && servers::find_peer(pass.observe().peers, name) != nullptr) {
    removal = co_await remove_peer(pass, name, "EmptyVolume");
    if (removal.gone) {
      pass.event(
          !api::is_replacing(pass.cluster),
          "EmptyVolume",
          "Repair",
          fmt::format("{} lost its volume. Its old entry has left Raft{}.",
                      name,
                      joins ? "; it joins as a new server and gets all data from the others" : ""));
    }
  }
  pass.memory.raft.peers.clear();
  if (removal.gone && joins) {
    pass.memory.raft.admitted.insert(name);
    pass.memory.raft.votes.newcomer = name;
    pass.outdated = true;  // the ConfigMap says it, then the pod is told
  }
  if (removal.gone || !joins) {
    co_return;
  }
  const Reason reason =
      read && !removal.refused ? Reason("VoterWithoutData") : Reason("JoinWaitsForLeader");
  if (removal.refused || pass.debounce(reason, name + reason, kTroublePatience, "EmptyVolume")) {
    pass.problem(degrading(
        reason,
        fmt::format("{} lost its volume, and cannot join until its old entry has left Raft: {}",
                    name,
                    excerpt(removal.why, 170)),
        !read ? ways_to_read_peers(read.error())
              : Ways{removal.refused ? way::create_login() : way::bring_back()},
        {name}));
  }
  pass.poll_after(std::chrono::seconds{removal.refused ? 60 : 2});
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
    return !seen.stateful_set || ready_pod(seen, name) != nullptr;
  });
  const bool lost = !api::follows_peer(pass.cluster) && is_everything_lost(seen);
  if (!api::follows_peer(pass.cluster)) {
    co_await ask_about_loss(pass, lost);
  }
  if (const auto& from = pass.workload.restore_from;
      !from.stage.empty() && from.made_with.empty()) {
    pass.requeue_after(async::Duration::zero());  // the loss was accepted, and a snapshot comes
    co_return Next::Stop;
  }
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      const EmptyVolume next = decide_empty_volume(seen, *set, pod);
      if (next != EmptyVolume::Nothing && !lost && !pass.outdated &&
          !pass.error) {  // one at a time
        co_await repair_empty_volume(pass, pod.name, next == EmptyVolume::Joins);
      }
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
