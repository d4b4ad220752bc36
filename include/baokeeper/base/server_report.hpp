// What the program in a server's pod reports about its server, in annotations of that pod: only
// there can anybody see the server's log and its files. An annotation outlives the container, so
// each value begins with the time of the report. Values only.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper {

/// The server's setup after unsealing failed. The text is its error.
inline constexpr std::string_view kSetupErrorAnnotation = "openbao.org/setup-error";
/// The server got a snapshot from the leader while it was unsealed, and still has its old caches.
inline constexpr std::string_view kStaleCacheAnnotation = "openbao.org/stale-cache";
/// The text of that report from a program that follows kRestartAnnotation.
inline constexpr std::string_view kStaleUntilAsked = "caught up by a snapshot; restarts when asked";
/// The one annotation that the operator writes: the quorum holds without this server now, so its
/// container may end. The text is the report that it answers, and it counts for kRestartLasts.
inline constexpr std::string_view kRestartAnnotation = "openbao.org/restart";
inline constexpr std::chrono::seconds kRestartLasts{5};
/// The server calls itself healthy and does not serve. The text names the disk or the device.
inline constexpr std::string_view kNotServingAnnotation = "openbao.org/not-serving";
/// It led and was killed for that. This report also counts after the end of its container.
inline constexpr std::string_view kLeaderKilledAnnotation = "openbao.org/leader-killed";
/// The server has restarted inside its container at that time, which the pod's status cannot tell.
/// The text is like "3 in all, last after exit code 137", and counts for the whole pod.
inline constexpr std::string_view kServerRestartedAnnotation = "openbao.org/server-restarted";
/// The server cannot use its seal any more. The text is its error.
inline constexpr std::string_view kSealErrorAnnotation = "openbao.org/seal-error";
/// These pods do not answer its datagrams. The text is their names, with a blank between two.
inline constexpr std::string_view kSilentPeersAnnotation = "openbao.org/silent-peers";

/// The reason with which the leader's pod sets condition Ready of a silent server's pod to False.
inline constexpr std::string_view kUnreachableReason = "UnreachableFromLeader";

/// Needs no token, passes the audit devices, and takes no lock that a starting plugin holds, as
/// sys/internal/ui/mounts would.
inline constexpr std::string_view kAuditedPath = "identity/oidc/.well-known/openid-configuration";

/// The server ID for which a join challenge is asked, to see whether the seal still encrypts.
inline constexpr std::string_view kSealCheckId = "baokeeper-seal-check";

/// A server that has completed its setup answers GET sys/host-info in this namespace itself, with
/// 404. One that has not would forward the request, which is not allowed for that path: 400.
inline constexpr std::string_view kUnknownNamespace = "baokeeper-no-such-namespace";

/// The value of such an annotation.
std::string server_report(std::chrono::system_clock::time_point now, std::string_view text);

/// The text of `report`. Nothing where it is none, or is older than the container that runs since
/// `started_at` (RFC 3339, "" where none runs).
std::optional<std::string> reported_since(std::string_view report, std::string_view started_at);

/// The text of a kServerRestartedAnnotation, and its two numbers. Both are 0 of "".
std::string restarts_text(int count, int exit_code);
int restarts_in(std::string_view text);
int exit_code_in(std::string_view text);

/// When `request` was made, if it answers `report`. Both are values of annotations.
std::optional<std::chrono::system_clock::time_point> time_of_answer(std::string_view request,
                                                                    std::string_view report);

/// An error of a server as one line of ASCII that anybody may read: without the values of audit
/// options, tokens, and all of a URL but its host. At most 500 bytes.
std::string without_secrets(std::string_view error);

}  // namespace baokeeper
