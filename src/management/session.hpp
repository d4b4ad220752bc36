// The login of spec.management: how it is used, created, kept working and given up. Only the leader
// is asked, because a standby may show what was there a moment ago. Reactor thread only.
#pragma once

#include "pass.hpp"

namespace baokeeper::management {

struct Session {
  bao::Endpoint leader;
  bao::Token token;
};

Outcome no_leader(const api::Cluster& cluster);

/// Nothing, and the pass is stopped, where nobody leads or the login is refused. A missing login is
/// created if the operator has a root token.
async::Task<std::optional<Session>> open_session(Pass& pass);

/// Gives a JWT mount the API server's signing keys, if it has others.
async::Task<Result<Done>> follow_keys(Pass& pass, std::string mount);

/// For spec.management.enabled: false.
async::Task<void> give_up_login(Pass& pass);

}  // namespace baokeeper::management
