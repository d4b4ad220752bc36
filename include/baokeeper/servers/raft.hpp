// The only code that reads Raft's configuration and autopilot's state, and the only code that tells
// a leader to step down, demote or remove. Lifetime: clock and client outlive every call. Reactor
// thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/servers/quorum.hpp"

namespace baokeeper::servers {

/// For a caller that has nothing else to do meanwhile: a busy leader may be slow.
inline constexpr async::Duration kRaftPatience = std::chrono::seconds{5};

/// A server that says that it leads, and a login there.
struct Leader {
  std::string name;  // in Raft; "" where only the configuration can tell it
  bao::Endpoint at;
  bao::Token token;
};

/// The configuration that `pod` gave. Nothing where it does not name itself leader, and nobody
/// else: without a quorum, or after it was put off, a server shows a copy of its own. Where
/// autopilot is off, each wish is what is. Any other error leaves it unknown.
std::optional<RaftView> raft_view(const std::string& pod,
                                  const bao::RaftConfiguration& configuration,
                                  const Result<bao::AutopilotState>& autopilot);

/// Each of the two questions has `patience`. NoLeader where raft_view() has nothing.
async::Task<Result<RaftView>> read_raft(async::Clock& clock,
                                        bao::Client& bao,
                                        Leader leader,
                                        async::Duration patience);

/// Sends the step-down, the demotion or the removal that `permit` is for.
async::Task<Result<Done>> send_change(bao::Client& bao, Leader leader, Permit permit);

}  // namespace baokeeper::servers
