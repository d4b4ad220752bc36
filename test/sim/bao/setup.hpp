// Why the setup after unsealing fails on a simulated server. Such a server still answers health
// with 429, follows and votes, and never becomes active. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>

namespace baokeeper::sim {

struct Server;

struct SetupFailure {
  std::string error;  // as OpenBao logs it
  /// A standby skips what only the leader does, such as enabling a new audit device or registering
  /// a plugin: these errors show only when the server wins an election.
  bool only_as_leader = false;
};

/// Failures that a story asks for, by what has them: servers of that version, or with that text in
/// their configuration, or whose key ends with it.
using SetupFailures = std::map<std::string, SetupFailure>;

/// With its configuration and the data as it is now. REQUIRES: it is unsealed
std::optional<SetupFailure> setup_failure(const Server& server);

/// It answers no read itself.
bool fails_as_standby(const Server& server);

}  // namespace baokeeper::sim
