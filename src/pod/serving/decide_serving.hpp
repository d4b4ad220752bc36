// Whether a server that calls itself healthy serves, and whether a leader that does not may be
// killed. Raft's heartbeats need neither a disk nor an audit device, so no election replaces such a
// leader. A slow server is not a hung one: every rule here asks for the absence of progress, too.
// Pure.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::pod {

using Elapsed = std::chrono::milliseconds;

/// A disk or a pipe that takes nothing for so long has failed.
inline constexpr std::chrono::seconds kTimeToFail{8};
/// Where a wait may be overload or a restore, and where nothing shows which device is to blame.
inline constexpr std::chrono::seconds kTimeToFailInDoubt{30};
/// So much later a leader is killed. The other servers check themselves meanwhile.
inline constexpr std::chrono::seconds kTimeToConfirm{4};
/// A server whose own disk has stalled offers to lead only so much later. Shared storage comes back
/// volume by volume, and the leader's gets as long as if it had stalled alone.
inline constexpr std::chrono::seconds kTimeAfterOwnStall = kTimeToFail + kTimeToConfirm;
/// After which a killed leader starts again at the latest: an election takes up to 24 s with
/// OpenBao's own timings.
inline constexpr std::chrono::seconds kTimeToSitOut{25};
inline constexpr std::chrono::minutes kBetweenKills{10};

/// Somewhere that the server writes to.
struct PlaceState {
  std::string name;        // in a sentence: "data volume data-vault-0"
  bool is_data = false;    // otherwise an audit file
  Elapsed waiting{};       // of our write that has not returned; zero where none is under way
  Elapsed failing{};       // since our writes end with `error`
  std::string error{};     // of the operating system
  bool disk_busy = false;  // its block device completes other writes
  bool disk_seen = false;  // there is a block device that would show them
  bool full = false;       // which `error` says
};

struct ServingState {
  std::vector<PlaceState> places;
  std::string network_devices{};  // the audit devices that are no files, with a comma between two
  Elapsed request_waiting{};      // of our request that passes the audit devices
  Elapsed request_failing{};      // since such requests end with "internal error"
  bool answers = true;      // sys/leader does, which it does not while a restore locks the server
  bool applies = false;     // its Raft index has moved lately
  bool ending = false;      // it was sent SIGTERM or SIGKILL, and may have closed its port
  Elapsed behind{};         // since it has lacked entries of the leader, and has applied none
  bool has_applied = true;  // anything since it started
  bool forwards = false;    // every request, so none passes its own audit devices
};

struct Fault {
  std::string cause;   // a clause that names the disk or the device
  bool hangs = false;  // the server would not end at SIGTERM
  bool confirmed = false;
  bool answers_reads = false;
  bool needs_kill = true;  // a leader would keep its lead with it
  bool is_behind = false;  // it lacks writes of the leader
};

std::optional<Fault> find_fault(const ServingState& state);

/// What speaks for and against killing a leader with a confirmed fault.
struct Succession {
  bool allowed = true;  // by spec.probes.hungLeader
  int voters = 0;       // the leader among them; 0 where they are not known
  int able = 0;         // other voters that have just passed their own checks
  bool seal_fails = false;
  std::optional<Elapsed> since_kill{};  // of any server of the cluster
};

/// A clause for status; "" where the leader may be killed.
std::string why_not_killed(const Succession& succession);

}  // namespace baokeeper::pod
