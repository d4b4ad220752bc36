// Keeps the votes as spec says (decide_votes.hpp), and keeps the cluster from being Ready while
// they are not.
//
// Votes are read before a cluster becomes Ready after a server has started or an operation has
// ended, during a restore, while a restart or an upgrade waits, and again and again while they are
// wrong. Otherwise they are read at a resync, with the login that reads the mounts, and only if the
// leader's index has moved: every change of a vote is a Raft write. So an idle cluster costs
// nothing.
#include "../health/active_server.hpp"
#include "../health/decide_trouble.hpp"
#include "../login/recovery_login.hpp"
#include "../login/shared_login.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "change_votes.hpp"
#include "read_peers.hpp"
#include "read_votes.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

constexpr Reason kCheckingVotes = "CheckingVotes";
constexpr Reason kNotInCluster = "ServerNotInCluster";
/// Autopilot waits for serverStabilizationTime, and a new server has to copy the data first.
constexpr std::chrono::minutes kTimeToGetVote{5};

/// Changes with everything after which the votes are in doubt, or can be read again. Never 0.
std::uint64_t vote_basis(const Pass& pass, const Observation& seen) {
  std::uint64_t hash = fnv1a(pass.workload.login_keys, 1 + wanted_voters(seen));
  for (const auto& [ordinal, pod] : seen.pods) {
    hash = fnv1a(pod.started_at, fnv1a(pod.uid, hash));
  }
  return hash | 1U;
}

bool is_upgrading(const api::Cluster& cluster) {
  using enum api::State;
  return std::ranges::any_of(std::array{RollingChecks, RollingUpgrade, BlueGreenChecks, BlueGreen},
                             [&](api::State state) { return api::is_in(state, cluster); });
}

/// True once when the checks before an upgrade or a replacement take long, or a rolling upgrade or
/// a restart waits long for one thing. The votes may be the cause, and the next resync too late.
bool checks_take_long(Pass& pass) {
  constexpr std::chrono::seconds kUsualChecks{15};
  const bool checks = api::is_in(api::State::RollingChecks, pass.cluster) ||
                      api::is_in(api::State::BlueGreenChecks, pass.cluster);
  std::string awaited(text_at(pass.cluster.status, schema::kStatus.upgrade.waitingFor));
  awaited += pass.rollout.restart_waits;
  for (const auto& [ordinal, pod] : pass.observe().pods) {
    awaited += awaited.empty() || !pod.ready ? "" : pod.name;  // only a Ready one is missed in Raft
  }
  return pass.timed_out("Checks", checks ? "running" : awaited, kUsualChecks) &&
         pass.memory.timers.first_attempt("Checks");
}

api::Condition stored_readiness(const Pass& pass) {
  return api::read_condition(pass.cluster.status, api::condition::kReady)
      .value_or(api::Condition{});
}

/// A new process goes on from status, so that a start of the operator logs in nowhere.
void inherit_votes(Pass& pass, const Observation& seen) {
  VoteMemory& memory = pass.memory.raft.votes;
  for (const Reason& reason : {Reason("VotersMissing"), Reason("UnexpectedVoter")}) {
    if (const api::Problem* stored = pass.problems.reported(reason, "")) {
      memory.problem = *stored;
    }
  }
  if (stored_readiness(pass).status == api::ConditionStatus::True) {
    memory.basis = vote_basis(pass, seen);
  }
}

/// Whether only the votes may stand between the cluster and Ready.
bool is_otherwise_settled(const Pass& pass, const Observation& seen) {
  for (int ordinal = 0; ordinal < api::serving_colour(pass.cluster).replicas; ++ordinal) {
    if (!runs_server(seen, ordinal)) {
      return false;
    }
  }
  const bool restarts = rollout_pending(seen) || is_upgrading(pass.cluster);
  return !restarts || stored_readiness(pass).reason == kCheckingVotes;
}

void note_unreadable_votes(Pass& pass, const Error& error, std::uint64_t basis) {
  VoteMemory& memory = pass.memory.raft.votes;
  const bool lasting = is_lasting(error);
  if (lasting) {
    pass.memory.timers.reset("VotesUnread");
  } else {
    pass.poll_after(std::chrono::seconds{1});
    if (!pass.timed_out("VotesUnread", "unread", kTroublePatience)) {
      return;
    }
  }
  memory.was_read = true;
  memory.basis = api::is_in(api::State::Restoring, pass.cluster) ? 0 : basis;
  memory.unreadable = fmt::format(
      "The operator cannot see who votes in Raft, because {}. Check that with bao operator raft "
      "list-peers, and correct it with bao operator raft promote or demote.",
      error.kind == ErrorKind::NotFound ? "it has no login"
      : lasting                         ? "OpenBao refuses its login or its request"
                                        : "its requests fail");
  if (!memory.problem.reason.empty()) {
    pass.poll_after(std::chrono::minutes{1});  // for the login that shows that it is over
  }
}

/// It is down or still starts, which the pod tells, and will get its vote by itself.
bool is_only_away(const Vote& vote) {
  return vote.role == Vote::Role::Voter && !vote.running && !vote.barred;
}

void note_read_votes(Pass& pass, const std::vector<Vote>& votes, VoteObstacle obstacle) {
  VoteMemory& memory = pass.memory.raft.votes;
  memory.wrong = wrong_votes(votes);
  memory.outsiders.clear();
  bool matters = false;
  memory.only_joining = true;
  for (const Vote& vote : votes) {
    if (!vote.is_wrong() || is_only_away(vote)) {
      continue;
    }
    matters = true;
    memory.only_joining =
        memory.only_joining && vote.role == Vote::Role::Voter && vote.in_raft && !vote.barred;
    if (!vote.in_raft) {
      memory.outsiders.push_back(vote.name);
    }
  }
  memory.problem = matters ? describe_votes(votes, obstacle) : api::Problem{};
}

async::Task<void> check_votes(Pass& pass, PodView leader, std::uint64_t index) {
  VoteMemory& memory = pass.memory.raft.votes;
  const std::uint64_t basis = vote_basis(pass, pass.observe());
  const auto login = co_await shared_login(pass, pass.endpoint(leader), index);
  const servers::Leader asked{
      leader.name, pass.endpoint(leader), login ? login->token : bao::Token()};
  const auto read =
      co_await read_peers(pass, login ? Result<servers::Leader>(asked) : login.error());
  // A step before this one may have logged in, and so have moved the index.
  memory.index = std::max(index, pass.login.index_before.value_or(0));
  if (!read) {
    note_unreadable_votes(pass, read.error(), basis);
    co_return;
  }
  const std::vector<Vote> votes = votes_in(pass.observe(), false);
  pass.memory.timers.reset("VotesUnread");
  memory.was_read = true;
  memory.unreadable.clear();
  VoteObstacle obstacle = co_await change_votes(pass, asked, votes);
  pass.memory.raft.peers.clear();
  // Nothing is sent while the server is down, which does not mean that it would be allowed now.
  if (obstacle == VoteObstacle::None && memory.problem.needs_person &&
      decide_votes(votes).empty() && wrong_votes(votes) == memory.wrong) {
    obstacle = VoteObstacle::Forbidden;
  }
  note_read_votes(pass, votes, obstacle);
  const bool restoring = api::is_in(api::State::Restoring, pass.cluster);
  memory.basis = memory.wrong.empty() && !restoring ? basis : 0;
  if (memory.problem.reason.empty() && !restoring) {
    memory.restored = false;
    co_return;
  }
  pass.login.keep = true;
  pass.poll_after(obstacle == VoteObstacle::Forbidden ? std::chrono::seconds{30}
                                                      : std::chrono::seconds{1});
}

void report_wrong_votes(Pass& pass) {
  const VoteMemory& memory = pass.memory.raft.votes;
  const api::Problem& problem = memory.problem;
  const bool only_outsiders =
      !memory.outsiders.empty() && memory.outsiders.size() == memory.wrong.size();
  const bool lasts =
      pass.debounce(only_outsiders           ? kNotInCluster
                    : problem.reason.empty() ? Reason("VotersMissing")
                                             : problem.reason,
                    problem.reason.empty() ? ""
                    : memory.only_joining  ? "joining"
                                           : "wrong",
                    memory.only_joining ? async::Duration(kTimeToGetVote) : kTroublePatience,
                    "Votes");
  if (lasts) {
    for (const std::string& name : memory.outsiders) {
      pass.problem(degrading(kNotInCluster,
                             fmt::format("Raft no longer lists {}, so its data is old. It needs an "
                                         "empty volume to join again.",
                                         name),
                             {way::wipe(name, "The other servers have all data")},
                             {name}));
    }
  } else if (!memory.was_read) {
    pass.problems.unknown(kNotInCluster);
  }
  if (problem.needs_person || (lasts && !only_outsiders)) {
    api::Problem told = problem;
    if (!memory.unreadable.empty()) {
      told.message = "The votes in Raft were wrong, and the operator cannot read them any more.";
      told.ways = {way::create_login("To let the operator read and change the votes")};
    }
    pass.problem(std::move(told));
  }
}

}  // namespace

async::Task<Next> step_votes(Pass& pass) {
  VoteMemory& memory = pass.memory.raft.votes;
  const Observation& seen = pass.observe();
  const bool first = !std::exchange(memory.begun, true);
  // A restore sends nothing while a read replica runs, and none is stopped while one votes.
  const bool held =
      pass.held && !(pass.read_replicas.reconciled && pass.memory.read_replicas.one_votes);
  if (held || !pass.workload.initialized || !keeps_votes(pass.cluster)) {
    memory = {.begun = true, .restored = pass.held && keeps_votes(pass.cluster)};
    pass.memory.timers.reset("Votes");
    pass.memory.timers.reset("VotesUnread");
    co_return Next::Continue;
  }
  if (first) {
    inherit_votes(pass, seen);
  }
  memory.restored = memory.restored || api::is_in(api::State::Restoring, pass.cluster);
  const auto leader = active_pod(seen);
  const auto answer = leader ? seen.servers.find(leader->ordinal) : seen.servers.end();
  const bool login_comes =
      awaits_rebinding(pass) && !pass.problems.is_reported("RestoredLoginMissing");
  if (answer != seen.servers.end() && answer->second.active && !login_comes) {
    const std::uint64_t index = answer->second.applied_index;
    skip_keyring_write(pass, index);
    const bool in_doubt = memory.basis != vote_basis(pass, seen);
    const bool retries = pass.asked && !memory.unreadable.empty();  // there may be a login now
    const int newcomer = servers::ordinal_of(memory.newcomer, seen.name).value_or(-1);
    const bool has_joined = !memory.newcomer.empty() &&
                            (runs_server(seen, newcomer) || !seen.claims.contains(newcomer));
    const bool awaited = checks_take_long(pass) || pass.rollout.waits_for_vote || has_joined;
    if (awaited || !memory.problem.reason.empty() || pass.memory.timers.is_running("VotesUnread") ||
        (in_doubt && (memory.restored || pass.problems.is_reported(kNotInCluster) ||
                      is_otherwise_settled(pass, seen))) ||
        (pass.full && !first && (index != memory.index || pass.login.index_before || retries))) {
      co_await check_votes(pass, *leader, index);
    }
    if (has_joined && memory.problem.reason.empty() &&
        !pass.memory.timers.is_running("VotesUnread")) {
      memory.newcomer.clear();
      pass.requeue_after(std::chrono::seconds{1});  // for the disruption budget
    }
  }
  report_wrong_votes(pass);
  co_return Next::Continue;
}

void note_votes(Pass& pass) {
  VoteMemory& memory = pass.memory.raft.votes;
  if (!pass.workload.initialized || !keeps_votes(pass.cluster)) {
    return;
  }
  if (pass.facts.paused) {
    memory.basis = 0;  // people pause a cluster to work on it by hand
  }
  status::Votes& facts = pass.facts.votes;
  facts.unreadable = memory.unreadable;
  facts.inherited = !memory.was_read;
  if (!memory.problem.reason.empty()) {
    facts.wrong = memory.problem;
    facts.wrong.needs_person = facts.wrong.needs_person || !memory.outsiders.empty();
    if (memory.only_joining) {
      facts.wrong.reason = "ServersJoining";
    }
  }
  // A cluster that is Ready stays so until a read shows otherwise.
  if (facts.wrong.reason.empty() && memory.basis != vote_basis(pass, pass.observe()) &&
      stored_readiness(pass).status != api::ConditionStatus::True) {
    facts.wrong = {kCheckingVotes,
                   api::is_in(api::State::Restoring, pass.cluster)
                       ? "A restore has not ended, and may still change who votes in Raft."
                       : "The operator is reading who votes in Raft.",
                   false,
                   {}};
  }
}

}  // namespace baokeeper::workload
