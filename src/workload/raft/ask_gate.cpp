#include "ask_gate.hpp"

#include "../seal/seal_health.hpp"
#include "following.hpp"
#include "read_votes.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using servers::Change;
using servers::Known;
using servers::Quorum;

struct Question {
  Change change{};
  PodView pod;
  servers::Outages outages;
  bool no_key_opens_it = false;
  Known can_unseal = Known::Unknown;
  bool assumes_votes = false;
};

Quorum view_for(const Pass& pass, const Question& question) {
  const Observation& seen = pass.observe();
  Quorum quorum = quorum_in(seen, question.assumes_votes);
  // The watch may not show yet what was done a moment ago.
  constexpr std::chrono::seconds kTimeToShow{30};
  const RaftMemory& memory = pass.memory.raft;
  const bool is_recent = pass.services.clock.now() < memory.taken_down_at + kTimeToShow;
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      quorum.member(pod.name).stays &= !is_recent || !pod.has_start(memory.taken_down);
    }
  }
  servers::RaftMember& target = quorum.member(question.pod.name);
  target.can_unseal = question.can_unseal;
  if (question.change == Change::Restart && !question.pod.running) {
    target.runs = Known::No;  // of a read replica, the view knows only what the leader says
  }
  if (question.no_key_opens_it) {
    target.has_data = Known::No;
  }
  return quorum;
}

servers::Verdict judge_question(const Pass& pass, const Question& question) {
  return may(view_for(pass, question), question.change, question.pod.name, question.outages);
}

/// Votes that cannot be read are taken to be as spec says, because a restart may be what cures
/// that. Not so where they were wrong when they were read last.
bool may_assume_votes(Pass& pass, const Result<Done>& read, const std::string& server) {
  constexpr std::chrono::seconds kWaitForAnswer{30};
  const bool is_late = pass.timed_out("VotesAsked", read ? "" : server, kWaitForAnswer);
  return !read && (is_late || is_lasting(read.error())) &&
         pass.memory.raft.votes.problem.reason.empty();
}

async::Task<GateAnswer> ask_with_votes(Pass& pass, Question question) {
  const auto leader = co_await reach_leader(pass);
  const auto read = co_await read_peers(pass, leader);
  question.assumes_votes = may_assume_votes(pass, read, question.pod.name);
  auto verdict = judge_question(pass, question);
  const auto hopeless =
      is_hopeless(view_for(pass, question), question.change, question.pod.name, question.outages);
  // What was measured before counts for nothing where a vote is at stake.
  const bool is_at_stake = view_for(pass, question).member(question.pod.name).votes != Known::No;
  if (!hopeless && (is_at_stake || !verdict.permit)) {
    const auto measured = co_await measure_servers(pass, leader);
    verdict = measured ? judge_question(pass, question)
                       : servers::Verdict{
                             {},
                             "LeaderUnknown",
                             as_sentence("A test write failed: " + measured.error().message)};
  }
  verdict = hopeless.value_or(verdict);
  if (!read && !verdict.permit && !question.assumes_votes) {
    verdict.message = fmt::format("The operator cannot see who votes: {}.", read.error().message);
  }
  pass.rollout.waits_for_vote |= verdict.reason == servers::kAwaitsVote;
  pass.memory.raft.peers.clear();
  co_return GateAnswer{std::move(verdict), leader};
}

}  // namespace

async::Task<GateAnswer> ask_gate(
    Pass& pass, Change change, PodView pod, servers::Outages outages, bool no_key_opens_it) {
  pass.memory.raft.peers.clear();
  Question question{change, std::move(pod), std::move(outages), no_key_opens_it};
  if (change == Change::Restart) {
    question.can_unseal = servers::known(!co_await restart_waits_for_seal(pass, question.pod));
    auto verdict = judge_question(pass, question);
    if (verdict.permit || question.can_unseal == Known::No) {
      co_return GateAnswer{std::move(verdict)};
    }
  }
  co_return co_await ask_with_votes(pass, std::move(question));
}

async::Task<PeerRemoval> remove_peer(Pass& pass, std::string id, Reason reason) {
  const PodView named{.name = id};
  const GateAnswer gate = co_await ask_gate(pass, Change::RemovePeer, named);
  if (!gate.permit) {
    co_return PeerRemoval{false, false, gate.message};
  }
  const auto removed = co_await send_change(pass.services.bao, *gate.leader, *gate.permit);
  const auto read = co_await read_peers(pass, gate.leader);
  if (read && servers::find_peer(pass.observe().peers, id) == nullptr) {
    pass.audit("PeerRemoved", {{"peer", id}, {"reason", reason}});
    co_return PeerRemoval{true, false, {}};
  }
  co_return PeerRemoval{false,
                        !removed && !is_transient(removed.error().kind),
                        as_sentence(!removed ? removed.error().message
                                    : !read  ? read.error().message
                                             : "The leader still lists it")};
}

bool is_step_down_due(Pass& pass) {
  const async::Duration wait = pass.memory.raft.next_step_down - pass.services.clock.now();
  if (wait > async::Duration::zero()) {
    pass.requeue_after(wait);
  }
  return wait <= async::Duration::zero();
}

async::Task<HandOver> step_down(Pass& pass, PodView leader, Reason reason, async::Duration pause) {
  if (!is_step_down_due(pass)) {
    co_return HandOver::NotNow;
  }
  pass.poll_after(std::chrono::seconds{1});
  const GateAnswer gate = co_await ask_gate(pass, servers::Change::StepDown, leader);
  if (!gate.leader && !is_transient(gate.leader.error().kind)) {
    co_return HandOver::Refused;
  }
  if (!gate.leader || !gate.permit) {
    co_return HandOver::NotNow;
  }
  const auto done = co_await send_change(pass.services.bao, *gate.leader, *gate.permit);
  if (done.is(ErrorKind::Cancelled)) {
    co_return HandOver::NotNow;
  }
  pass.memory.raft.next_step_down = pass.services.clock.now() + pause;
  pass.audit("StepDown", {{"pod", leader.name}, {"reason", reason}});
  // Without an answer it may have stepped down: who leads is looked up.
  co_return done.is(ErrorKind::Forbidden) ? HandOver::Refused : HandOver::Asked;
}

}  // namespace baokeeper::workload
