#include "remove_fsm.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

// A server that was slow to answer has its chance; one that is dead does not come back in it.
constexpr std::chrono::seconds kRiskPatience{10};

}  // namespace

PeerStep RemoveFsm::next(const PeerSurvey& survey) {
  if (std::ranges::count(leaving_, survey.leader) > 0) {
    return failed(
        Reason::IsLeader,
        "server " + survey.leader + " leads, so it cannot be removed. Nothing was removed");
  }
  const auto listed = survey.peers_of(leaving_);
  if (listed.empty()) {
    return {.kind = PeerStep::Kind::Finish,
            .pod = {},
            .outcome = wishes_.any() ? Outcome::Succeeded : Outcome::NothingToDo,
            .message = named(leaving_) + (leaving_.size() == 1 ? " is" : " are") +
                       " not in the Raft configuration"};
  }
  for (const auto& pod : listed) {
    if (wishes_.pending(pod, survey.at)) {
      return wait_for(Reason::NotTakenUp,
                      "server " + pod + " was removed, but is still in the Raft configuration");
    }
  }
  const auto& pod = listed.front();
  if (survey.votes(pod)) {
    if (auto step = risk(survey, pod)) {
      return *step;
    }
  }
  return effect(PeerStep::Kind::RemovePeer, pod);
}

std::optional<PeerStep> RemoveFsm::risk(const PeerSurvey& survey, const std::string& pod) {
  if (auto step = replication_.prove(survey)) {
    return step;
  }
  if (keeps_quorum(survey, replication_.live(survey), {pod})) {
    at_risk_since_.reset();
    return std::nullopt;
  }
  at_risk_since_ = at_risk_since_.value_or(survey.at);
  auto sentence = "server " + pod + " cannot be removed: too few live voters would be left";
  return survey.at - *at_risk_since_ < kRiskPatience
             ? wait_for(Reason::QuorumAtRisk, std::move(sentence))
             : failed(Reason::QuorumAtRisk, std::move(sentence));
}

void RemoveFsm::answered(const PeerStep& step,
                         const Result<Done>& answer,
                         std::chrono::nanoseconds at) {
  wishes_.sent(step.pod, answer, at);
}

}  // namespace baokeeper::job
