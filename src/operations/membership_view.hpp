// What a cluster's servers said of themselves and of Raft (membership.hpp). Values only.
#pragma once

#include "baokeeper/servers/judge.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations {

/// The outcome of a login that was tried. The sentence never holds a secret.
struct LoginView {
  bool ok = false;
  std::string error;
  bool missing = false;  // there is none: waiting does not help
};

struct Membership {
  std::map<int, servers::ServerView> servers;  // by ordinal
  std::optional<LoginView> login;
  std::optional<servers::RaftView> raft;
  bool raft_withheld = false;  // the login works, and may not read who votes
  std::optional<std::vector<std::string>> versions_led;
};

}  // namespace baokeeper::operations
