#include "decide_votes.hpp"

#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

using VoteRole = Vote::Role;

bool needs_promotion(const Vote& vote) {
  return vote.role == VoteRole::Voter && vote.in_raft && vote.barred;
}

bool needs_demotion(const Vote& vote) { return vote.role == VoteRole::NonVoter && !vote.barred; }

/// Autopilot is about to change its vote, and with it the size of the quorum.
bool is_changing(const Vote& vote) {
  return vote.in_raft && !vote.leads && vote.votes == vote.barred && (vote.votes || vote.caught_up);
}

/// The voter that is demoted next; null if none is.
const Vote* next_to_demote(const std::vector<Vote>& votes) {
  const Vote* next = nullptr;
  for (const Vote& vote : votes) {
    if (needs_demotion(vote) && vote.votes && (next == nullptr || !vote.caught_up)) {
      next = &vote;
    }
  }
  return std::ranges::any_of(votes, is_changing) ? nullptr : next;
}

std::vector<std::string> names_where(const std::vector<Vote>& votes, const auto& matches) {
  std::vector<std::string> names;
  for (const Vote& vote : votes) {
    if (vote.is_wrong() && matches(vote)) {
      names.push_back(vote.name);
    }
  }
  return names;
}

std::string vote_commands(const std::vector<Vote>& votes) {
  std::vector<std::string> commands;
  for (const std::string& name : names_where(votes, needs_promotion)) {
    commands.push_back("bao operator raft promote " + name);
  }
  for (const std::string& name : names_where(votes, needs_demotion)) {
    commands.push_back("bao operator raft demote " + name);
  }
  return fmt::format("{}", fmt::join(commands, "; "));
}

}  // namespace

bool Vote::is_wrong() const {
  return role == Role::Voter ? !votes || barred : role == Role::NonVoter && (votes || !barred);
}

servers::Verdict may_demote(servers::Quorum quorum,
                            const std::vector<Vote>& votes,
                            const std::string& name) {
  const bool helps = quorum.member(name).caught_up == servers::Known::Yes;
  for (const Vote& vote : votes) {
    if (helps && vote.role == VoteRole::NonVoter) {
      quorum.member(vote.name).will_vote = servers::Known::No;  // they all go in the end
    }
  }
  return may(std::move(quorum), servers::Change::Demote, name);
}

std::vector<VoteChange> decide_votes(const std::vector<Vote>& votes) {
  std::vector<VoteChange> changes;
  for (const Vote& vote : votes) {
    if (needs_promotion(vote) && (vote.votes || vote.caught_up)) {
      changes.push_back({vote.name, true});
    } else if (needs_demotion(vote) && !vote.votes) {
      changes.push_back({vote.name, false});
    }
  }
  if (const Vote* next = changes.empty() ? next_to_demote(votes) : nullptr) {
    changes.push_back({next->name, false});
  }
  return changes;
}

std::set<std::string> wrong_votes(const std::vector<Vote>& votes) {
  const auto names = names_where(votes, [](const Vote&) { return true; });
  return {names.begin(), names.end()};
}

api::Problem describe_votes(const std::vector<Vote>& votes, VoteObstacle obstacle) {
  std::vector<std::string> parts;
  const auto add = [&](const auto& matches, std::string_view state, std::string_view next = {}) {
    const auto names = names_where(votes, matches);
    if (!names.empty()) {
      parts.push_back(fmt::format("{}: {}.", state, fmt::join(names, ", ")));
    }
    if (!names.empty() && !next.empty() && obstacle == VoteObstacle::None) {
      parts.emplace_back(next);
    }
  };
  add([](const Vote& vote) { return !vote.in_raft; }, "These servers are not in Raft");
  add([](const Vote& vote) { return vote.role == VoteRole::Voter && vote.in_raft && !vote.barred; },
      "These servers do not vote yet",
      "Autopilot promotes each once it is healthy.");
  add(needs_promotion,
      "These servers should vote, but OpenBao lists them as non-voters",
      "The operator promotes each once it has caught up with the leader.");
  const bool missing = !parts.empty();
  add([](const Vote& vote) { return vote.role == VoteRole::NonVoter; },
      "These servers must not vote, but they do or are about to",
      "The operator demotes each when the quorum holds without it.");
  if (parts.empty()) {
    return {};
  }
  if (obstacle == VoteObstacle::SwitchOver) {
    parts.emplace_back(
        "The standby may be switching over, so the operator takes the votes back only after they "
        "have not changed for two minutes.");
  }
  const std::string commands = obstacle == VoteObstacle::Forbidden ? vote_commands(votes) : "";
  if (!commands.empty()) {
    parts.push_back(
        "The operator may not change votes. Give policy openbao-operator the capability update on "
        "sys/storage/raft/promote and sys/storage/raft/demote, or run these with a token of your "
        "own, one at a time and while the servers are up: " +
        commands);
  }
  return {missing ? Reason("VotersMissing") : Reason("UnexpectedVoter"),
          fmt::format("{}", fmt::join(parts, " ")),
          !commands.empty(),
          {}};
}

}  // namespace baokeeper::workload
