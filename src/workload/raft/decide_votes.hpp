// Who is promoted or demoted, so that every server of spec.replicas votes and nobody else does.
// Pure.
//
// OpenBao keeps a list of non-voters in its data, and autopilot makes the Raft configuration follow
// it: it demotes whoever is listed, except the leader, and promotes everybody else. A snapshot
// brings back the list of its time. Only `promote` and `demote` change it; remove-peer and a new
// join do not. Neither call protects the quorum:
//
// - A server gets a vote only when it has caught up. One that still votes keeps its vote at once.
// - A voter is demoted only after the promotions, one at a time, those that are down first, and
//   only if the gate finds a quorum among the cluster's own servers, too.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// A server that is in the Raft configuration, or should be.
struct Vote {
  enum class Role {
    Voter,     // one of spec.replicas
    NonVoter,  // of the standby, a read replica, or unknown
    Either,    // a shrink or a blue-green upgrade decides about it
  };
  std::string name;
  Role role = Role::NonVoter;
  bool in_raft = true;
  bool votes = false;
  bool barred = false;  // it is on the list of non-voters
  bool leads = false;
  bool running = false;  // its pod is one of spec.replicas, and its server has started
  bool caught_up = false;
  bool of_peer = false;  // it belongs to spec.standby.peer

  /// Its vote is not as it should be, or autopilot is about to change that.
  bool is_wrong() const;
};

struct VoteChange {
  std::string name;
  bool promote = false;

  bool operator==(const VoteChange&) const = default;
};

/// Whether `name` may be demoted, in a `quorum` of which `votes` are the members.
servers::Verdict may_demote(servers::Quorum quorum,
                            const std::vector<Vote>& votes,
                            const std::string& name);

/// What is sent next. Empty: nothing is wrong, or it has to wait.
std::vector<VoteChange> decide_votes(const std::vector<Vote>& votes);

std::set<std::string> wrong_votes(const std::vector<Vote>& votes);

/// What keeps the operator from changing votes.
enum class VoteObstacle { None, SwitchOver, Forbidden };

/// Who is wrong, and what happens next or what a person has to run. No reason: nobody is.
api::Problem describe_votes(const std::vector<Vote>& votes, VoteObstacle obstacle);

}  // namespace baokeeper::workload
