// Records and observations for upgrade tests: a healthy cluster at 2.6.2 whose spec asks for 2.7.2,
// at any phase, to be bent by each test.
#pragma once

#include "../../../../src/operations/rolling/decide.hpp"
#include "../../../../src/operations/rolling/next_status.hpp"

#include <string>

namespace baokeeper::operations::upgrade {

using api::UpgradePhase;
using std::chrono::minutes;
using std::chrono::seconds;

inline const WallTime kNow{seconds(1'790'000'000)};

inline std::string image_of(const std::string& version) { return "openbao:" + version; }

/// `replicas` servers at 2.6.2 that run well; server `leader` leads.
inline Observation healthy(int replicas = 3, int leader = 0) {
  Observation seen;
  seen.cluster = seen.name = "c";
  seen.cluster_uid = "u1";
  seen.now = kNow;
  seen.watching_since = kNow - minutes(60);
  seen.looked_again = kNow;
  seen.initialized = true;
  seen.wish.version = "2.7.2";
  seen.wish.image = image_of("2.7.2");
  seen.wish.replicas = replicas;
  StatefulSetView set;
  set.replicas = set.ready_replicas = set.updated_replicas = replicas;
  set.current_revision = set.update_revision = "r1";
  set.image = image_of("2.6.2");
  set.status_is_current = true;
  seen.difference = TemplateDifference::None;
  seen.stateful_set = set;
  seen.raft.emplace();
  seen.raft->read_from = seen.pod_name(leader);
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    PodView pod;
    pod.name = seen.pod_name(ordinal);
    pod.uid = "pod-" + std::to_string(ordinal);
    pod.node = "node-" + std::to_string(ordinal % 2);
    pod.revision = "r1";
    pod.image = image_of("2.6.2");
    pod.ready = pod.running = pod.runs_spec_image = true;
    seen.pods.emplace(ordinal, pod);
    ServerView server;
    server.answered = server.initialized = true;
    server.sealed = false;
    server.active = ordinal == leader;
    server.version = "2.6.2";
    server.applied_index = 100;
    server.commit_after_start = 90;
    seen.servers.emplace(ordinal, server);
    seen.claims.emplace(ordinal, ClaimView{.bound = true});
    seen.raft->peers.push_back({seen.pod_name(ordinal), true, ordinal == leader, true});
  }
  seen.autopilot = AutopilotView{true, (replicas - 1) / 2};
  seen.versions_led = {"2.6.2"};
  seen.login = LoginView{true, ""};
  seen.seal_type = "static";
  seen.mounts = std::vector<MountView>{{"", "kv/", "secret", "kv"}};
  seen.config_keys = std::vector<std::string>{"listener", "storage"};
  return seen;
}

inline Record idle_record() {
  Record record;
  record.release = api::Release{"2.6.2", image_of("2.6.2"), true};
  record.current_version = "2.6.2";
  return record;
}

/// An upgrade under way in `phase`, with the lock held; the template is accepted from Pods on.
inline Record running(const Observation& seen, UpgradePhase phase = UpgradePhase::Preflight) {
  Record record = idle_record();
  Outcome locked;
  const lock::Claim claim = claim_of(record, seen);
  locked.lock = lock::acquire({}, claim, lock::Existence::Unknown, seen.now).lock;
  record = next_status(record, act(Act::AcquireLock), locked, seen);
  if (phase > UpgradePhase::AcceptTemplate) {
    record = next_status(record, act(Act::AcceptRelease), {}, seen);
  }
  if (phase != UpgradePhase::Preflight) {
    record = next_status(record, advance(phase), {}, seen);
  }
  return record;
}

/// The StatefulSet carries the target, held back from every pod; its image is on every node.
inline Observation accepted(int replicas = 3, int leader = 0) {
  Observation seen = healthy(replicas, leader);
  seen.stateful_set->image = image_of("2.7.2");
  seen.stateful_set->update_revision = "r2";
  seen.stateful_set->partition = replicas;
  seen.difference = TemplateDifference::OnlyImage;
  seen.pulls["node-0"] = {WorkView::State::Succeeded, false, "2.7.2", ""};
  seen.pulls["node-1"] = seen.pulls["node-0"];
  return seen;
}

/// The pod runs the target and its server is back.
inline void update(Observation& seen, int ordinal) {
  PodView& pod = seen.pods.at(ordinal);
  pod.revision = "r2";
  pod.image = image_of("2.7.2");
  ++pod.restarts;
  seen.servers.at(ordinal).version = "2.7.2";
  seen.stateful_set->partition = std::min(seen.stateful_set->partition, ordinal);
}

inline void lead(Observation& seen, int leader) {
  for (auto& [ordinal, server] : seen.servers) {
    server.active = ordinal == leader;
  }
  for (auto& peer : seen.raft->peers) {
    peer.leader = peer.name == seen.pod_name(leader);
  }
  seen.raft->read_from = seen.pod_name(leader);
}

inline void break_pod(Observation& seen, int ordinal) {
  PodView& pod = seen.pods.at(ordinal);
  pod.ready = pod.running = false;
  pod.waiting_reason = "CrashLoopBackOff";
  pod.last_exit = 1;
  pod.last_words = "unknown wrapper: awskms";
  seen.servers.at(ordinal) = ServerView{};
}

/// decide() and next_status() with an outcome.
inline Record after(const Record& record, const Step& step, const Observation& seen) {
  return next_status(record, step, {}, seen);
}

}  // namespace baokeeper::operations::upgrade
