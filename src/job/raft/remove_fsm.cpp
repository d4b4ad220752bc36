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
  if (auto step = survey.votes(pod) ? replication_.prove(survey) : std::nullopt) {
    return *step;
  }
  PeerStep step = effect_or_wait(may(replication_.quorum(survey), servers::Change::RemovePeer, pod),
                                 Reason::QuorumAtRisk);
  at_risk_since_ = step.permit ? std::nullopt : std::optional(at_risk_since_.value_or(survey.at));
  return survey.at - at_risk_since_.value_or(survey.at) < kRiskPatience
             ? step
             : failed(Reason::QuorumAtRisk, std::move(step.message));
}

void RemoveFsm::answered(const PeerStep& step,
                         const Result<Done>& answer,
                         std::chrono::nanoseconds at) {
  wishes_.sent(step.pod, answer, at);
}

}  // namespace baokeeper::job
