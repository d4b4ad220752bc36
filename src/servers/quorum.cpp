#include "baokeeper/servers/quorum.hpp"

#include "baokeeper/servers/seal_failure.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::servers {
namespace {

using enum Known;

bool takes_part(const RaftMember& one) {
  return one.runs == Yes && one.stays && one.caught_up == Yes;
}

bool may_vote(const RaftMember& one) { return one.votes != No || one.will_vote != No; }

bool holds_quorum(const RaftMember& one) {
  return takes_part(one) && one.votes == Yes && one.will_vote == Yes;
}

bool is_missed(const RaftMember& one) { return !takes_part(one) && may_vote(one); }

bool may_keep_data(const RaftMember& one) { return one.keeps_volume && one.has_data != No; }

bool can_take_over(const RaftMember& one) {
  return !one.leads && holds_quorum(one) && one.can_append != No && one.node_lives != No;
}

/// Names the first other server that the quorum cannot count on.
Verdict too_few_without(const Quorum& quorum, std::string_view server) {
  const auto lacks = [&](Reason reason, std::string_view name, std::string_view what) {
    return Verdict{
        {}, std::move(reason), fmt::format("The quorum needs {} while {} {}.", server, name, what)};
  };
  for (const RaftMember& one : quorum.members) {
    if (one.name != server && is_missed(one)) {
      return lacks("NotFollowing",
                   one.name,
                   one.node_lives == No           ? "is on a node that does not respond"
                   : one.runs == No || !one.stays ? "is down"
                                                  : "does not follow the leader");
    }
  }
  for (const RaftMember& one : quorum.members) {
    if (one.name != server && one.listed == Yes && !holds_quorum(one)) {
      return lacks(kAwaitsVote, one.name, "has no vote, or may lose it");
    }
  }
  return {{}, kAwaitsVote, fmt::format("Too few servers vote for a quorum without {}.", server)};
}

/// `without`: the quorum as the change leaves it.
std::optional<Verdict> refuse_unless_quorum(const Quorum& without, std::string_view server) {
  // Without the votes nobody knows whom the quorum can spare, so all others have to be there.
  const bool all_needed = without.votes == Quorum::Votes::Assumed &&
                          std::ranges::any_of(without.members, [server](const RaftMember& one) {
                            return one.name != server && is_missed(one);
                          });
  return has_quorum(without) && !all_needed ? std::nullopt
                                            : std::optional(too_few_without(without, server));
}

/// A server that is about to lose its volume takes part now, and would not come back. Where the
/// others have no quorum, no copy of the data goes. `leaves`: `server` is not one of them.
std::optional<Verdict> refuse_unless_volumes_stay(const Quorum& quorum,
                                                  std::string_view server,
                                                  bool leaves) {
  int margin = 0;
  std::string_view loser;
  for (const RaftMember& one : quorum.members) {
    if (may_vote(one) && !(leaves && one.name == server)) {
      margin += may_keep_data(one) ? 1 : -1;
      loser = one.keeps_volume ? loser : one.name;
    }
  }
  if (margin > 0 || loser.empty()) {
    return std::nullopt;
  }
  return Verdict{{},
                 "VolumesDeleted",
                 fmt::format("The quorum needs {} while {} is about to lose its volume.",
                             server,
                             loser == server ? "it" : loser)};
}

Verdict votes_unread() { return {{}, "LeaderUnknown", "No leader has said who votes."}; }

std::optional<Verdict> refuse_restart(Quorum quorum, std::string_view server) {
  RaftMember& target = quorum.member(server);
  if (!may_vote(target)) {
    return std::nullopt;
  }
  target.stays = false;
  return quorum.votes == Quorum::Votes::Unread ? votes_unread()
                                               : refuse_unless_quorum(quorum, server);
}

bool is_outage_due(const Quorum& quorum, Ground outage, std::string_view server) {
  const auto other_is_missed = [server](const RaftMember& one) {
    return one.name != server && is_missed(one);
  };
  const bool too_few = quorum.wanted <= 2 && std::ranges::count_if(quorum.members, may_vote) <= 2 &&
                       std::ranges::none_of(quorum.members, other_is_missed);
  return (outage == Ground::TooFewServers && too_few) ||
         (outage == Ground::NoService && quorum.serves == No) || outage == Ground::OtherData;
}

std::optional<Verdict> refuse_step_down(Quorum quorum, std::string_view server) {
  RaftMember& target = quorum.member(server);
  if (!target.leads) {
    return Verdict{{}, "LeaderUnknown", fmt::format("{} does not lead.", server)};
  }
  target.stays = target.stays && target.can_append != No;
  if (std::ranges::none_of(quorum.members, can_take_over)) {
    return Verdict{{},
                   kAwaitsVote,
                   fmt::format("No voter could lead in the place of {}: none has caught up, has "
                               "room, and is on a node that responds.",
                               server)};
  }
  return has_quorum(quorum) ? std::nullopt : std::optional(too_few_without(quorum, server));
}

/// Every change but a restart needs a leader, whose log has all that was ever acknowledged.
std::optional<Verdict> refuse_change(Quorum quorum, Change change, std::string_view server) {
  RaftMember& target = quorum.member(server);
  const bool changes_votes = change == Change::Demote || change == Change::RemovePeer;
  if (quorum.votes == Quorum::Votes::Unread ||
      std::ranges::count(quorum.members, true, &RaftMember::leads) != 1 ||
      (quorum.votes == Quorum::Votes::Assumed && changes_votes)) {
    return votes_unread();
  }
  if (change == Change::StepDown) {
    return refuse_step_down(std::move(quorum), server);
  }
  if (target.leads || (change == Change::Retire && target.listed != No)) {
    return Verdict{
        {},
        "VotersNotSettled",
        fmt::format(
            "{} {}.", server, target.leads ? "leads" : "is still in the Raft configuration")};
  }
  // The repair of a server that is down or empty must go on.
  const bool drops_copy = change == Change::Retire ||
                          (change != Change::Demote && target.runs == Yes && target.has_data != No);
  if (auto refusal = drops_copy && target.keeps_volume
                         ? refuse_unless_volumes_stay(quorum, server, true)
                         : std::nullopt) {
    return refusal;
  }
  if (changes_votes ? target.votes == No : !may_vote(target)) {
    return std::nullopt;
  }
  if (changes_votes) {
    target.votes = target.will_vote = No;
  } else if (target.has_data != No) {
    return Verdict{{},
                   "VotersNotSettled",
                   fmt::format("{} votes, and its pod has not found its volume empty.", server)};
  }
  target.stays = false;
  return refuse_unless_quorum(quorum, server);
}

}  // namespace

RaftMember& Quorum::member(std::string_view name) {
  const auto found = std::ranges::find(members, name, &RaftMember::name);
  if (found != members.end()) {
    return *found;
  }
  const Known listed = votes == Votes::Unread ? Unknown : No;
  return members.emplace_back(RaftMember{
      .name = std::string(name), .listed = listed, .votes = listed, .will_vote = listed});
}

bool has_quorum(const Quorum& quorum) {
  return std::ranges::count_if(quorum.members, holds_quorum) >
         std::ranges::count_if(quorum.members, is_missed);
}

bool could_stand_alone(Quorum quorum, const std::vector<std::string>& servers) {
  Quorum alone;
  for (const std::string& name : servers) {
    RaftMember& one = alone.members.emplace_back(quorum.member(name));
    one.stays &= one.listed == Yes;
    one.votes = one.will_vote = Yes;
  }
  return has_quorum(alone);
}

Verdict may(Quorum quorum, Change change, std::string_view server, const Outages& outages) {
  const RaftMember target = quorum.member(server);
  const Verdict safe{Permit(change, server, Ground::Safe)};
  if (change != Change::Restart) {
    return refuse_change(std::move(quorum), change, server).value_or(safe);
  }
  if (target.runs != No && target.has_data != No &&
      std::ranges::none_of(quorum.members, may_keep_data)) {
    return {{},
            "VolumesDeleted",
            "No server keeps its volume when its pod ends. Follow VolumeBeingDeleted."};
  }
  const auto refusal = refuse_restart(quorum, server);
  const bool takes_volume = refusal && !target.keeps_volume && target.has_data != No;
  if (auto lasting =
          takes_volume ? refuse_unless_volumes_stay(quorum, server, false) : std::nullopt) {
    return *lasting;  // this outage would not end
  }
  if (target.runs == No) {
    return safe;  // it costs nothing, and may be the cure
  }
  if (target.can_unseal == No) {
    return {{}, "SealNotAnswering", std::string(kWaitsForSeal)};
  }
  const bool together = std::ranges::count(outages, Ground::OtherData) > 0;
  for (const Ground outage : refusal || together ? outages : Outages()) {
    if (is_outage_due(quorum, outage, server)) {
      return {Permit(change, server, outage)};
    }
  }
  return refusal.value_or(safe);
}

std::optional<Verdict> is_hopeless(Quorum quorum,
                                   Change change,
                                   std::string_view server,
                                   const Outages& outages) {
  for (RaftMember& one : quorum.members) {
    if (one.runs == Yes || (one.runs == Unknown && one.node_lives != No)) {
      one.runs = one.caught_up = Yes;
    }
  }
  Verdict verdict = may(std::move(quorum), change, server, outages);
  return verdict.permit ? std::nullopt : std::optional(std::move(verdict));
}

std::string Permit::outage() const {
  const std::string_view why =
      ground_ == Ground::TooFewServers ? "one or two servers have no quorum while one restarts"
      : ground_ == Ground::NoService   ? "no leader serves clients anyway"
      : ground_ == Ground::OtherData   ? "the restored data needs all servers to restart together"
                                       : "";
  return why.empty() ? "" : fmt::format("{} restarts without a quorum, because {}.", server_, why);
}

}  // namespace baokeeper::servers
