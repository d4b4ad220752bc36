#include "decide_votes.hpp"

#include "../ways.hpp"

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

Ways vote_commands(const std::vector<Vote>& votes) {
  Ways commands;
  for (const std::string& name : names_where(votes, needs_promotion)) {
    commands.push_back(way::run_bao("operator raft promote " + name));
  }
  for (const std::string& name : names_where(votes, needs_demotion)) {
    commands.push_back(way::run_bao("operator raft demote " + name));
  }
  return commands;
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
  const auto add = [&](const auto& matches, std::string_view state) {
    if (const auto names = names_where(votes, matches); !names.empty()) {
      parts.push_back(fmt::format("{} {}.", state, some_of(names)));
    }
  };
  add([](const Vote& vote) { return !vote.in_raft; }, "Raft does not list");
  add([](const Vote& vote) { return vote.role == VoteRole::Voter && vote.in_raft && !vote.barred; },
      "Autopilot has not yet given a vote to");
  add(needs_promotion, "OpenBao wrongly denies a vote to");
  const bool missing = !parts.empty();
  add([](const Vote& vote) { return vote.role == VoteRole::NonVoter; },
      "OpenBao wrongly allows a vote to");
  if (parts.empty()) {
    return {};
  }
  const auto wrong = names_where(votes, [](const Vote&) { return true; });
  Ways ways = obstacle == VoteObstacle::Forbidden ? vote_commands(votes) : Ways();
  const bool forbidden = !ways.empty();
  if (forbidden) {
    parts.emplace_back("The operator's policy does not let it change votes.");
    ways.push_back(way::create_login("Or, to give the operator that right"));
  } else if (obstacle == VoteObstacle::SwitchOver) {
    parts.emplace_back("The standby may be switching over, so the operator waits two minutes.");
    ways = {way::wait()};
  } else {
    if (std::ranges::any_of(votes, [](const Vote& vote) {
          return needs_promotion(vote) || needs_demotion(vote);
        })) {
      parts.emplace_back("The operator corrects that once it is safe.");
    }
    const bool is_one_away = std::ranges::any_of(votes, [](const Vote& vote) {
      return vote.role == VoteRole::Voter && (!vote.running || !vote.in_raft || !vote.caught_up);
    });
    ways = {is_one_away ? way::bring_back() : way::wait()};
  }
  return {.reason = missing ? Reason("VotersMissing") : Reason("UnexpectedVoter"),
          .message = fmt::format("{}", fmt::join(parts, " ")),
          .needs_person = forbidden,
          .ways = std::move(ways),
          .subjects = wrong};
}

}  // namespace baokeeper::workload
