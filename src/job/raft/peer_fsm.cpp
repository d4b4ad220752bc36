#include "peer_fsm.hpp"

#include <utility>

namespace baokeeper::job {

PeerStep wait_for(Reason reason, std::string message) {
  return {.kind = PeerStep::Kind::Wait, .pod = {}, .reason = reason, .message = std::move(message)};
}

PeerStep failed(Reason reason, std::string message) {
  return {
      .kind = PeerStep::Kind::Finish, .pod = {}, .reason = reason, .message = std::move(message)};
}

PeerStep effect(PeerStep::Kind kind, std::string pod) {
  return {.kind = kind, .pod = std::move(pod), .message = {}};
}

PeerStep effect_or_wait(servers::Verdict verdict, Reason reason) {
  if (!verdict.permit) {
    verdict.message.pop_back();
    return wait_for(reason, std::move(verdict.message));
  }
  const servers::Change change = verdict.permit->change();
  PeerStep step = effect(change == servers::Change::StepDown ? PeerStep::Kind::StepDown
                         : change == servers::Change::Demote ? PeerStep::Kind::Demote
                                                             : PeerStep::Kind::RemovePeer,
                         verdict.permit->server());
  step.permit = std::move(verdict.permit);
  return step;
}

void Wishes::sent(const std::string& pod, const Result<Done>& answer, std::chrono::nanoseconds at) {
  const bool maybe_taken = answer.ok() || answer.error().kind == ErrorKind::Unknown ||
                           answer.error().kind == ErrorKind::Timeout;
  until_[pod] = at + (maybe_taken ? kPatience : kAfterRefusal);
}

bool Wishes::pending(const std::string& pod, std::chrono::nanoseconds now) const {
  const auto found = until_.find(pod);
  return found != until_.end() && now < found->second;
}

std::optional<PeerStep> Replication::prove(const PeerSurvey& survey) {
  if (mark_ && survey.at - marked_at_ < kFresh) {
    return std::nullopt;
  }
  mark_ = survey.leader_index();
  marked_at_ = survey.at;
  return effect(PeerStep::Kind::Commit, survey.leader);
}

bool Replication::reaches(const PeerSurvey& survey, const std::string& pod) const {
  return survey.follows(pod, mark_.value_or(0), threshold_);
}

servers::Quorum Replication::quorum(const PeerSurvey& survey, const Wishes& demotions) const {
  servers::Quorum quorum = servers::quorum_of({}, survey.peers);
  for (servers::RaftMember& member : quorum.members) {
    member.runs = member.caught_up =
        reaches(survey, member.name) ? servers::Known::Yes : servers::Known::Unknown;
    if (demotions.pending(member.name, survey.at)) {
      member.will_vote = servers::Known::No;
    }
  }
  return quorum;
}

std::optional<PeerStep> Replication::behind(const PeerSurvey& survey, const Pods& pods) const {
  for (const auto& pod : pods) {
    const auto& view = survey.servers.at(pod);
    if (!view.answers || !view.unsealed) {
      return wait_for(
          Reason::NotSynced,
          "server " + pod + (view.answers ? " is sealed" : " does not answer: " + view.error));
    }
    const auto lag = survey.lag(pod);
    if (!lag) {
      return wait_for(Reason::NoIndex,
                      "server " + pod + " does not say how much of the data it has");
    }
    if (*lag > threshold_) {
      return wait_for(Reason::NotSynced,
                      "server " + pod + " is " + std::to_string(*lag) + " entries behind server " +
                          survey.leader);
    }
  }
  return std::nullopt;
}

std::optional<PeerStep> Replication::lacks(const PeerSurvey& survey, const Pods& pods) const {
  if (auto step = behind(survey, pods)) {
    return step;
  }
  for (const auto& pod : pods) {
    if (!reaches(survey, pod)) {
      return wait_for(
          Reason::NotSynced,
          "server " + pod + " gets no new data from server " + survey.leader + " at the moment");
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::job
