// What an executor Job says at its end: one JSON object in its container's termination message,
// read by the operation that started it. Pure. It is the whole interface between the two, so its
// words are a closed set and an unknown one is not a result. Never a secret in it.
#pragma once

#include "baokeeper/base/snapshot_size.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::job {

enum class Outcome {
  Succeeded,
  NothingToDo,  // a success: what was asked for was the case already
  Failed,
};

/// Why an action failed, or found nothing to do.
enum class Reason {
  None,
  NotLeader,     // the named server is not the active one; nothing was sent
  BadInput,      // flags, token file or CA file cannot work
  LoginRefused,  // OpenBao refused the ServiceAccount's token, its role, or knows no such mount
  Forbidden,     // logged in, but the role's policy lacks a right
  Unreachable,   // the server gave no answer in time
  NoAnswer,      // the step-down may have been sent; who leads now is not known
  ServerError,   // the server answered with an error until the end
  StillLeader,   // the server was told to step down and leads all the same
  NobodyLeads,   // it stepped down, and no other server has become active
  // Of the actions that change who is in the Raft configuration, and who votes there.
  TwoLeaders,    // two servers say that they lead
  AlreadyVoter,  // a Green server leads or votes before its promotion, and that cannot be undone
  OldData,       // a server has data of before its removal, or of another cluster: it cannot join
  NotJoined,     // a server is not in the configuration
  NotVoter,      // a server that should vote already does not
  StrangeVoter,  // somebody votes who is of neither colour
  NoIndex,       // a server does not say how far it is
  NotSynced,     // a server lags behind too far, or nothing is replicated to it
  QuorumAtRisk,  // too few live voters that have caught up would be left
  NotTakenUp,    // the server said yes, and the configuration did not change
  IsLeader,      // the server to remove leads; it has to step down first
  BelowQuorum,   // fewer peers than a quorum of Blue are left: no way back by this
  OneWay,        // a newer version leads, and an older one cannot lead after it
  WrongLeader,   // leadership came back to the other colour again and again
  Timeout,       // none of these, and the time was over
  Interrupted,   // SIGTERM
};

struct JobResult {
  std::string operation;  // its id, as the Job was given it
  std::string action;     // "step-down"
  Outcome outcome = Outcome::Failed;
  Reason reason = Reason::None;
  std::string message;  // a sentence for people
  /// Of actions on the Raft configuration: the server that led at the last look, its applied index
  /// then, and how often leadership changed meanwhile. "" where no leader was seen.
  std::string leader = {};
  std::uint64_t leader_index = 0;
  std::uint64_t elections = 0;
  std::uint64_t data_bytes = 0;  // of `measure`

  bool succeeded() const { return outcome != Outcome::Failed; }
  bool operator==(const JobResult&) const = default;
};

std::string_view to_string(Outcome outcome);
std::string_view to_string(Reason reason);

/// Bytes that a kubelet keeps of a termination message.
inline constexpr std::size_t kMessageLimit = 4096;

/// What a report may say of a snapshot at most.
struct ReportLimits {
  std::uint64_t size = kLargestSnapshot;  // bytes
  std::size_t cluster_id = 128;
  std::size_t version = 64;
};

/// {"operation", "action", "outcome", "error", "message"}, and where a leader was seen "leader",
/// "leaderIndex" and "elections"; at most kMessageLimit bytes: the message is cut where it is
/// longer.
std::string to_termination_message(const JobResult& result);

/// Nothing when `text` is not such an object, or holds a word that is not in the sets above.
std::optional<JobResult> parse_termination_message(std::string_view text);

}  // namespace baokeeper::job
