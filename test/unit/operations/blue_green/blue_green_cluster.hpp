// Records and observations for tests of blue-green upgrades: a healthy cluster `c` at 2.6.2 whose
// spec asks for 2.7.2, at any phase, to be bent by each test.
#pragma once

#include "../../../../src/operations/blue_green/decisions/decide.hpp"
#include "../../../../src/operations/blue_green/next_status.hpp"
#include "../../../../src/operations/blue_green/phases.hpp"

#include <string>

namespace baokeeper::operations::blue_green {

using api::BlueGreenPhase;
using api::MeshAction;
using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;

inline const WallTime kNow{seconds(1'790'000'000)};

inline std::string image_of(const std::string& version) { return "openbao:" + version; }
inline const std::string kGreen = api::revision_of("2.7.2", "openbao:2.7.2", 3);

inline std::string node_of(Side side, int ordinal) {
  return api::workload_name("c", side == Side::Green ? kGreen : "") + "-" + std::to_string(ordinal);
}

inline ServerSet& view_of(Observation& seen, Side side) {
  return side == Side::Green ? seen.green : seen.blue;
}

/// `replicas` servers that run well, with their StatefulSet and volumes.
inline void run(Observation& seen, Side side, int replicas = 3) {
  const std::string version = side == Side::Green ? "2.7.2" : "2.6.2";
  ServerSet& view = view_of(seen, side);
  view.name = api::workload_name("c", side == Side::Green ? kGreen : "");
  StatefulSetView workload;
  workload.uid = "set";
  workload.image = image_of(version);
  workload.replicas = workload.ready_replicas = replicas;
  workload.ours = workload.status_is_current = true;
  view.stateful_set = workload;
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    servers::PodView pod;
    pod.name = node_of(side, ordinal);
    pod.ready = pod.running = true;
    view.pods[ordinal] = pod;
    servers::ServerView server;
    server.answered = server.initialized = true;
    server.sealed = false;
    server.version = version;
    server.applied_index = 1000;
    server.commit_after_start = 900;
    view.servers[ordinal] = server;
    ClaimView claim;
    claim.bound = claim.ours = true;
    view.claims[ordinal] = claim;
  }
}

/// Its servers are in Raft's configuration, with or without a vote.
inline void list(Observation& seen, Side side, bool voters, int replicas = 3) {
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    seen.raft->peers.push_back({node_of(side, ordinal), voters, false, voters});
  }
}

inline servers::Peer& peer_of(Observation& seen, Side side, int ordinal) {
  for (auto& peer : seen.raft->peers) {
    if (peer.name == node_of(side, ordinal)) {
      return peer;
    }
  }
  return seen.raft->peers.emplace_back();
}

inline void lead(Observation& seen, Side side, int ordinal) {
  for (const Side each : {Side::Blue, Side::Green}) {
    for (auto& [number, server] : view_of(seen, each).servers) {
      server.active = each == side && number == ordinal;
    }
  }
  seen.raft->read_from = node_of(side, ordinal);
  for (auto& peer : seen.raft->peers) {
    peer.leader = peer.name == seen.raft->read_from;
  }
}

inline void vote(Observation& seen, Side side, bool voters) {
  for (auto& peer : seen.raft->peers) {
    const bool green = peer.name.size() > 4;
    if (green == (side == Side::Green)) {
      peer.voter = voters;
      peer.wished = voters;
    }
  }
}

inline Observation healthy(int replicas = 3) {
  Observation seen;
  seen.cluster = "c";
  seen.cluster_uid = "u1";
  seen.now = kNow;
  seen.watching_since = kNow - hours(1);
  seen.looked_again = kNow;
  seen.initialized = true;
  seen.serving = {"", "2.6.2", image_of("2.6.2"), replicas};
  seen.wish.version = "2.7.2";
  seen.wish.executor_role = "openbao-operator-upgrade";
  seen.wish.image = seen.wish.raw_image = image_of("2.7.2");
  seen.wish.replicas = replicas;
  seen.raft.emplace();
  run(seen, Side::Blue, replicas);
  list(seen, Side::Blue, true, replicas);
  lead(seen, Side::Blue, 0);
  seen.versions_led = {"2.6.2"};
  seen.services = {{"c-public", Side::Blue}};
  seen.room = RoomView{true, {}};
  seen.autopilot = upgrade::AutopilotView{true, (replicas - 1) / 2};
  seen.login = upgrade::LoginView{true, {}};
  seen.seal_type = "static";
  seen.mounts.emplace();
  seen.config_keys.emplace();
  return seen;
}

/// Green runs beside Blue, without a vote and caught up.
inline Observation beside() {
  Observation seen = healthy();
  run(seen, Side::Green);
  list(seen, Side::Green, false);
  lead(seen, Side::Blue, 0);
  return seen;
}

/// Everybody votes, Blue leads.
inline Observation promoted() {
  Observation seen = beside();
  vote(seen, Side::Green, true);
  return seen;
}

/// Green leads and votes alone; clients still come to Blue.
inline Observation moved() {
  Observation seen = promoted();
  vote(seen, Side::Blue, false);
  lead(seen, Side::Green, 0);
  seen.versions_led = {"2.6.2", "2.7.2"};
  return seen;
}

inline Record idle_record() {
  Record record;
  record.release = api::Release{"2.6.2", image_of("2.6.2"), true};
  record.current_version = "2.6.2";
  return record;
}

inline Record after(const Record& record,
                    const Step& step,
                    const Observation& seen,
                    Outcome outcome = {}) {
  return next_status(record, step, outcome, seen);
}

inline Record started(const Observation& seen) {
  const Record record = idle_record();
  Outcome locked;
  locked.lock = lock::acquire({}, claim_of(record, seen), lock::Existence::Unknown, seen.now).lock;
  return after(record, act(Act::AcquireLock), seen, locked);
}

/// An upgrade in `phase`, with the lock held.
inline Record in(BlueGreenPhase phase, const Observation& seen) {
  Record record = started(seen);
  if (phase == BlueGreenPhase::RollingBack || phase == BlueGreenPhase::RollbackCleanup) {
    Step step;
    step.kind = Step::Kind::TakeBack;
    step.phase = phase;
    step.reason = Reason::from_text("JobFailed");
    step.message = "A Job failed.";
    return after(record, step, healthy());
  }
  return after(record, advance(phase), healthy());
}

inline bool is(const Step& step, Act act) {
  return step.kind == Step::Kind::Act && step.act == act;
}
inline bool is(const Step& step, Note note) {
  return step.kind == Step::Kind::Note && step.note == note;
}
inline bool goes_to(const Step& step, BlueGreenPhase phase) {
  return step.kind == Step::Kind::Advance && step.phase == phase;
}
inline bool takes_back(const Step& step, BlueGreenPhase phase) {
  return step.kind == Step::Kind::TakeBack && step.phase == phase;
}
inline bool waits(const Step& step, std::string_view reason) {
  return step.kind == Step::Kind::Wait && step.reason == reason;
}

}  // namespace baokeeper::operations::blue_green
