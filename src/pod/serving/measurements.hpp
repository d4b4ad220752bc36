// What the watchdog's child processes do. Each blocks for as long as the disk or the server takes,
// and gives its result as text, which a pipe carries to the watchdog.
#pragma once

#include "server_files.hpp"

#include <string>
#include <string_view>

namespace baokeeper::pod {

/// How a result begins. One with neither word proves nothing.
inline constexpr std::string_view kPassed = "passed";
inline constexpr std::string_view kFailed = "failed ";

/// Writes and syncs a page in `directory`. Failed, with the error, where the file system is broken
/// or full. After the first line: the block device as "MAJOR MINOR".
std::string measure_disk(const std::string& directory);

/// The members of Raft, from the database in the data directory. Empty where it cannot be read.
std::vector<Member> members_in(const std::string& directory);
/// A line "VOTES NAME HOST" for each of them.
std::string list_members(const std::string& directory);

/// kPassed if one of them accepts a connection.
std::string measure_collectors(const std::vector<Target>& collectors);

/// Of a regular file, whether it can be appended to, and measure_disk() beside it. Of a pipe, it
/// returns once that has room, or its reader has taken anything. `was_on_disk`: at the last check.
/// A pipe in its place passes at once, so that the wait that follows is not put down to that disk.
std::string measure_audit_file(const std::string& file, bool was_on_disk);

/// A request without a token, which leaves an entry at every audit device and nothing in Raft.
std::string measure_request(const Target& server, std::chrono::milliseconds timeout);
/// Whether the same request gets an answer, which at a standby that forwards is the leader's.
bool reaches_leader(const Target& server, std::chrono::milliseconds timeout);

/// Asks the leader for a join challenge, which it encrypts with its seal and does not store.
std::string measure_seal(const Target& server);

/// "leader INDEX", "standby INDEX", "sealed", "throttled" by a rate limit quota, or "" of a server
/// that does not answer.
std::string measure_role(const Target& server);
/// Whether another server listens at `address` as `server` does here.
bool server_answers(Target server, std::string address, std::chrono::milliseconds timeout);

/// How many writes that block device has completed, as text; "" where it has no statistics. It
/// never blocks.
std::string completed_writes(std::string_view device);

}  // namespace baokeeper::pod
