// What a restore Job says in its container's termination message: whether the snapshot was sent to
// a server, what came of it, and why not where it was not. It is written anew at every step, and
// before the snapshot is sent it says that this is not known; so whatever kills the Job, what is
// left never says "not sent" of something that was. Read by the operation that started it. Pure. A
// closed set of words; an unknown one is not a report. Never a secret in it.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/job/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::job {

/// What failed, by the step of the Job. Its exit code follows from it and is part of the API.
enum class RestoreFailure {
  None,
  Config,        // flags, files or the target cannot work
  Login,         // OpenBao refused the login
  Leader,        // no server said that it leads
  Storage,       // the object store, or the scratch directory, did not give what was asked for
  Verification,  // the snapshot is damaged, or is not the one that was asked for
  Claim,         // the request does not, or no more, allow to send it, or the claim was not written
  Refused,       // the server refused the snapshot, and is unharmed
  NotRestored,   // the server took it, and has restored nothing
  Unverified,    // the server took it, and whether it restored it could not be seen
  Unknown,       // it was sent, at least in part, and what the server did is not known
};

/// "Config", …; "" for None.
std::string_view to_string(RestoreFailure failure);

/// 0 for None; 1 to 3, 5 and 6 mean what they mean of a snapshot Job; 4 Refused, 7 Claim, 8
/// NotRestored, 9 Unverified, 10 Unknown.
int exit_code(RestoreFailure failure);

/// The one request that replaces all data of the cluster.
enum class Submission {
  NotSent,   // not a byte of it has left, nor will
  Refused,   // the server said no, with words that mean that it did nothing
  Accepted,  // the server said yes, which it says before it has restored anything
  Unknown,   // it may have begun
};

/// "not-sent", "refused", "accepted", "unknown".
std::string_view to_string(Submission submission);

struct RestoreReport {
  std::string operation;  // UID of the OpenBaoRestore, as the Job was given it
  RestoreFailure failure = RestoreFailure::None;
  baokeeper::Reason reason;  // CamelCase, finer than `failure`; "" for none
  std::string message;       // a sentence for people
  Submission submission = Submission::NotSent;
  bool verified = false;  // the effect was seen; `message` says why where it was not

  // As far as it came to be known; "" and 0 before. After the submission all but the versions and
  // the cluster.
  std::string target;  // pod of the server that it is, or was, sent to
  std::string key;
  std::string digest;  // of the staged bytes: "sha256:" and 64 hex digits
  std::uint64_t size = 0;
  std::string cluster_id;        // as the restored server tells it
  std::string version;           // of that server
  std::string snapshot_version;  // of the server that the snapshot was taken from
  // Where the servers have no static key of the name that the snapshot needs: that name, and the
  // newest snapshot that they could open, if there is one.
  std::string missing_seal_key_id{};
  std::string readable_key{};
  std::string copy_of{};  // of a restore that has succeeded: the original that the manifest names
  std::string
      original_uid{};  // or the UID of the cluster that took the snapshot, which was no copy

  /// Accepted, and its effect verified.
  bool succeeded() const { return failure == RestoreFailure::None; }
  bool operator==(const RestoreReport&) const = default;
};

/// At most kMessageLimit bytes (result.hpp): sentences are cut where they are too long.
std::string to_termination_message(const RestoreReport& report);

/// Nothing when `text` is not such a report, contradicts itself or says something that cannot be: a
/// report that is not believed is no report. What was sent, then, is not known.
std::optional<RestoreReport> parse_restore_report(std::string_view text,
                                                  const ReportLimits& limits = {});

}  // namespace baokeeper::job
