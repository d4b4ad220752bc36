// What one pass of a blue-green upgrade sees: taken from the stores and from the servers' own
// answers, immutable, values only. Decisions read this and the record (record.hpp) and nothing
// else. Something that was not asked, or did not answer, is absent: it never reads as good.
#pragma once

#include "../upgrade/observation.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/volumes/replacement.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::blue_green {

using api::Side;
using api::WallTime;
using servers::ClaimView;
using servers::RaftView;
using servers::ServerSet;
using servers::StatefulSetView;
using servers::Trouble;

/// The pre-promotion hook as spec has it.
struct HookWish {
  std::string hash;  // of image, command, args and timeout
  std::chrono::seconds timeout{300};
};

/// When a server drops old entries of its Raft log. The defaults are OpenBao's.
struct LogSettings {
  std::uint64_t trailing = 10240;
  std::uint64_t threshold = 8192;
  std::chrono::seconds interval{120};
};

/// What spec asks for.
struct Wish {
  std::string version;
  std::string image;      // full reference
  std::string raw_image;  // spec.image as it is written: it goes into the revision
  int replicas = 3;
  bool paused = false;
  bool blue_green = true;  // spec.upgrade.strategy
  bool snapshot_first = false;
  std::vector<std::string> skip_checks;
  bool auto_promote = true;
  int max_job_failures = 5;
  bool back_on_job_failure = true;
  bool back_on_hook_failure = true;
  std::chrono::seconds min_sync{0};
  std::optional<HookWish> hook;
  std::optional<std::chrono::seconds> hold;  // of retired volumes; nothing: until a person goes
  api::HandledRequests requests;             // as they stand in spec and in the annotation
  std::string ack;                           // spec.breakGlassAck
  std::string executor_role;                 // that Jobs log in with; "": there is none
  api::WantedVolumes volumes{};
  LogSettings log{};
};

/// The executor Job of status.blueGreen: its action and attempt.
struct JobView {
  enum class State { Running, Succeeded, Failed };
  State state = State::Running;
  bool permanent = false;  // Failed: more attempts end the same way
  std::string name;
  std::string message;          // a sentence: why it failed, or why it does not start
  bool login_refused = false;   // Failed: OpenBao did not let it in
  bool lacks_rights = false;    // Failed: its role may not do what it is for
  std::int64_t data_bytes = 0;  // Succeeded: what `measure` found
};

struct HookView {
  enum class State { Running, Succeeded, Failed };
  State state = State::Running;
  bool stuck = false;  // Running, but something keeps its container from starting
  std::string uid;
  std::string message;
};

/// Whether twice the servers fit: quota and nodes.
struct RoomView {
  bool enough = false;
  std::string message;  // what is missing
};

/// A Service that clients use, and whose servers its selector picks, as it was last seen.
struct ServiceView {
  std::string name;
  std::optional<Side> side;  // nothing: both, or neither
};

struct Observation : upgrade::BeforeStart {
  std::string cluster;  // name
  std::string namespace_;
  std::string cluster_uid;
  WallTime now{};
  WallTime watching_since{};             // when this leader of the operator first saw the cluster
  std::optional<WallTime> looked_again;  // when its objects were last read past the watches
  bool initialized = false;
  bool deleting = false;
  std::string spec_problem;  // why spec cannot work; "" when it can
  lock::Existence lock_holder = lock::Existence::Unknown;
  api::Colour serving;  // api::serving_colour(): Blue, also while there is no upgrade
  Wish wish;
  std::optional<api::Blocker> blocker;  // of an upgrade that is asked for and has not begun
  bool volumes_edited = false;  // an edit of spec.storage asks for other volumes than Blue's
  std::optional<api::Blocker> replacement_blocker;
  ServerSet blue;
  ServerSet green;
  std::optional<RaftView> raft;
  std::optional<std::vector<std::string>> versions_led;  // sys/version-history
  std::optional<JobView> job;
  std::optional<HookView> hook;
  /// This process stored the receipt as Committed and has not asked for the Job yet.
  bool hook_unsent = false;
  std::vector<ServiceView> services;
  std::map<std::string, bool> retired_volumes;  // by revision: whether any is still there
  std::optional<SnapshotJobReading> snapshot;
  // Asked in Preflight only.
  std::optional<RoomView> room;
};

/// spec and annotations as an upgrade reads them. `repository` is the image's where spec.image is
/// empty.
Wish wish_of(const api::Cluster& cluster, std::string_view repository);

}  // namespace baokeeper::operations::blue_green
