#include "hand_over_fsm.hpp"

#include "baokeeper/base/raft_timing.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::job {

PeerStep HandOverFsm::next(const PeerSurvey& survey) {
  if (survey.leader != seen_leading_) {
    seen_leading_ = survey.leader;
    seen_leading_since_ = survey.at;
  }
  if (const auto stranger = survey.stranger(from_, to_); !stranger.empty()) {
    return failed(Reason::StrangeVoter,
                  "server " + stranger +
                      " votes, but belongs neither to Blue nor to Green. Nothing was demoted");
  }
  const auto heirs = survey.voters_of(to_);
  if (heirs.size() < least_) {
    return failed(Reason::NotVoter,
                  "only " + std::to_string(heirs.size()) + " of the " + std::to_string(to_.size()) +
                      " servers that take over can vote");
  }
  auto standbys = survey.voters_of(from_);
  std::erase(standbys, survey.leader);
  if (!standbys.empty()) {
    return demote_next(survey, standbys);
  }
  return leads_from(survey) ? step_down(survey) : done(survey);
}

PeerStep HandOverFsm::demote_next(const PeerSurvey& survey, const Pods& standbys) {
  const auto next = std::ranges::find_if(
      standbys, [&](const auto& pod) { return !wishes_.pending(pod, survey.at); });
  if (next == standbys.end()) {
    return wait_for(Reason::NotTakenUp,
                    named(standbys) + (standbys.size() == 1 ? " was" : " were") +
                        " demoted, but still " + (standbys.size() == 1 ? "votes" : "vote"));
  }
  if (auto step = measured(survey)) {
    return *step;
  }
  return effect_or_wait(may(replication_.quorum(survey, wishes_), servers::Change::Demote, *next),
                        Reason::QuorumAtRisk);
}

PeerStep HandOverFsm::step_down(const PeerSurvey& survey) {
  const auto& own_words = survey.servers.at(survey.leader).leading_for;
  const auto seen = survey.at - seen_leading_since_;
  const auto leading = own_words ? std::chrono::nanoseconds(*own_words) : seen;
  const bool soon = leading < kBetweenStepDowns ||
                    (stepped_down_at_ && survey.at - *stepped_down_at_ < kBetweenStepDowns);
  constexpr std::chrono::seconds kTimeToStepDown{2};
  if (soon && leading >= kBetweenStepDowns && stepped_down_at_ &&
      survey.at - *stepped_down_at_ >= kTimeToStepDown) {
    return wait_for(
        Reason::WrongLeader,
        "server " + survey.leader + " still leads after a step-down; if that lasts, restart it");
  }
  if (soon) {
    return wait_for(Reason::WrongLeader,
                    "server " + survey.leader +
                        " leads, and is told to step down once the last election is a while ago");
  }
  if (step_downs_ == kMostStepDowns) {
    return failed(Reason::WrongLeader,
                  "server " + survey.leader + " leads again after " + std::to_string(step_downs_) +
                      " step-downs");
  }
  if (auto step = measured(survey)) {
    return *step;
  }
  return effect_or_wait(may(replication_.quorum(survey), servers::Change::StepDown, survey.leader),
                        Reason::QuorumAtRisk);
}

std::optional<PeerStep> HandOverFsm::measured(const PeerSurvey& survey) {
  // Once the other colour leads it only needs its quorum, which is looked at for every demotion.
  const bool everybody = leads_from(survey) && least_ == to_.size();
  if (everybody) {
    if (auto step = replication_.behind(survey, to_)) {
      return step;
    }
  }
  if (auto step = replication_.prove(survey)) {
    return step;
  }
  if (everybody) {
    return replication_.lacks(survey, to_);
  }
  servers::Quorum quorum = replication_.quorum(survey);
  std::erase_if(quorum.members, [](const auto& one) { return one.votes == servers::Known::No; });
  if (!could_stand_alone(quorum, to_)) {
    return wait_for(Reason::QuorumAtRisk,
                    "too few of " + named(to_) + " vote and follow server " + survey.leader);
  }
  return std::nullopt;
}

bool HandOverFsm::leads_from(const PeerSurvey& survey) const {
  return std::ranges::count(from_, survey.leader) > 0;
}

PeerStep HandOverFsm::done(const PeerSurvey& survey) const {
  return {.kind = PeerStep::Kind::Finish,
          .pod = {},
          .outcome = wishes_.any() || step_downs_ > 0 ? Outcome::Succeeded : Outcome::NothingToDo,
          .message = "server " + survey.leader + " leads, and the voters are exactly " +
                     named(survey.voters_of(to_))};
}

void HandOverFsm::answered(const PeerStep& step,
                           const Result<Done>& answer,
                           std::chrono::nanoseconds at) {
  if (step.kind == PeerStep::Kind::Demote) {
    wishes_.sent(step.pod, answer, at);
  } else if (answer.ok() || answer.error().kind != ErrorKind::Unreachable) {
    // Also an error that the server answered: it may have begun.
    ++step_downs_;
    stepped_down_at_ = at;
  }
}

}  // namespace baokeeper::job
