#include "join_fsm.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

// A server that was just listed has no data for a moment; ten seconds longer where the leader still
// dials another address of the same name.
constexpr std::chrono::seconds kEntryWithoutServer{15};
// One that joins by itself is listed within a second. Two joins of one server at once are no use.
constexpr std::chrono::seconds kJoinsByItself{3};

}  // namespace

PeerStep JoinFsm::next(const PeerSurvey& survey) {
  if (std::ranges::count(joining_, survey.leader) > 0) {
    return failed(Reason::AlreadyVoter,
                  "server " + survey.leader + " became leader before it was promoted");
  }
  std::optional<PeerStep> waiting;
  for (const auto& pod : joining_) {
    auto step = survey.peer(pod) == nullptr ? bring_in(survey, pod)
                : survey.votes(pod)         ? take_vote(survey, pod)
                                            : clear_entry(survey, pod);
    if (step && step->kind != PeerStep::Kind::Wait) {
      return *step;
    }
    waiting = waiting ? waiting : step;
  }
  return waiting ? *waiting : done();
}

PeerStep JoinFsm::done() const {
  const bool effect = joins_.any() || removals_.any() || demotions_.any();
  auto message = named(joining_) + " joined without a vote";
  if (!voted_.empty()) {
    message += "; one was taken back from " + named({voted_.begin(), voted_.end()});
  }
  return {.kind = PeerStep::Kind::Finish,
          .pod = {},
          .outcome = effect ? Outcome::Succeeded : Outcome::NothingToDo,
          .message = std::move(message)};
}

std::optional<PeerStep> JoinFsm::take_vote(const PeerSurvey& survey, const std::string& pod) {
  voted_.insert(pod);
  if (demotions_.pending(pod, survey.at)) {
    return wait_for(Reason::AlreadyVoter, "server " + pod + " was demoted, but still votes");
  }
  if (auto step = replication_.prove(survey)) {
    return step;
  }
  return effect_or_wait(may(replication_.quorum(survey, demotions_), servers::Change::Demote, pod),
                        Reason::AlreadyVoter);
}

/// For one that the configuration lacks.
std::optional<PeerStep> JoinFsm::bring_in(const PeerSurvey& survey, const std::string& pod) {
  const auto& view = survey.servers.at(pod);
  empty_since_.erase(pod);
  if (!view.answers) {
    unlisted_since_.erase(pod);
    return wait_for(Reason::NotJoined, "server " + pod + " does not answer: " + view.error);
  }
  if (view.unsealed) {
    return failed(Reason::OldData,
                  "server " + pod +
                      " has old data, from before its removal or from another cluster, and "
                      "cannot join with it. It needs an empty volume");
  }
  if (view.initialized) {
    return wait_for(Reason::NotJoined,
                    "server " + pod + " is sealed and not in the Raft configuration");
  }
  const auto since = unlisted_since_.try_emplace(pod, survey.at).first->second;
  if (survey.at - since < kJoinsByItself) {
    return wait_for(Reason::NotJoined, "server " + pod + " has not joined by itself yet");
  }
  if (joins_.pending(pod, survey.at)) {
    return wait_for(
        Reason::NotJoined,
        "server " + pod + " was told to join, but is not in the Raft configuration yet");
  }
  return effect(PeerStep::Kind::Join, pod);
}

/// For one that is in it without a vote. An entry whose server stays without data is of an earlier
/// life of it.
std::optional<PeerStep> JoinFsm::clear_entry(const PeerSurvey& survey, const std::string& pod) {
  const auto& view = survey.servers.at(pod);
  if (!view.answers || view.initialized) {
    empty_since_.erase(pod);
    return unwanted(survey, pod);
  }
  const auto since = empty_since_.try_emplace(pod, survey.at).first->second;
  if (survey.at - since < kEntryWithoutServer || removals_.pending(pod, survey.at)) {
    return wait_for(Reason::NotJoined,
                    "server " + pod + " is in the Raft configuration, but has no data yet");
  }
  return effect_or_wait(may(replication_.quorum(survey), servers::Change::RemovePeer, pod),
                        Reason::NotJoined);
}

/// Nothing once autopilot wants it to stay without a vote.
std::optional<PeerStep> JoinFsm::unwanted(const PeerSurvey& survey, const std::string& pod) const {
  const std::optional<bool> wished = survey.peer(pod)->wished;
  if (!wished) {
    return wait_for(Reason::NotJoined, "autopilot does not know server " + pod + " yet");
  }
  if (*wished) {
    return wait_for(
        Reason::AlreadyVoter,
        "autopilot is about to give server " + pod + " a vote, which will be taken back");
  }
  return std::nullopt;
}

void JoinFsm::answered(const PeerStep& step,
                       const Result<Done>& answer,
                       std::chrono::nanoseconds at) {
  auto& wishes = step.kind == PeerStep::Kind::Join     ? joins_
                 : step.kind == PeerStep::Kind::Demote ? demotions_
                                                       : removals_;
  wishes.sent(step.pod, answer, at);
}

}  // namespace baokeeper::job
