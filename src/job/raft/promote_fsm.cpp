#include "promote_fsm.hpp"

#include <algorithm>

namespace baokeeper::job {

PeerStep PromoteFsm::next(const PeerSurvey& survey) {
  Pods missing;
  Pods voteless;
  for (const auto& pod : rising_) {
    if (survey.peer(pod) == nullptr) {
      missing.push_back(pod);
    } else if (!survey.keeps_vote(pod)) {
      voteless.push_back(pod);
    }
  }
  if (!missing.empty()) {
    return failed(Reason::NotJoined,
                  named(missing) + " cannot be promoted, because the Raft configuration lacks " +
                      (missing.size() == 1 ? "it" : "them"));
  }
  if (voteless.empty()) {
    return {.kind = PeerStep::Kind::Finish,
            .pod = {},
            .outcome = wishes_.any() ? Outcome::Succeeded : Outcome::NothingToDo,
            .message = named(rising_) + " can vote"};
  }
  const auto next = std::ranges::find_if(
      voteless, [&](const auto& pod) { return !wishes_.pending(pod, survey.at); });
  if (next == voteless.end()) {
    return wait_for(Reason::NotTakenUp,
                    named(voteless) + (voteless.size() == 1 ? " was" : " were") +
                        " promoted, but cannot vote yet");
  }
  if (auto step = replication_.behind(survey, rising_)) {
    return *step;
  }
  if (auto step = replication_.prove(survey)) {
    return *step;
  }
  if (auto step = replication_.lacks(survey, rising_)) {
    return *step;
  }
  // A live server that gets a vote never takes a quorum away where there is one.
  if (!has_quorum(replication_.quorum(survey))) {
    return wait_for(Reason::QuorumAtRisk, "too few voters follow server " + survey.leader);
  }
  return effect(PeerStep::Kind::Promote, *next);
}

void PromoteFsm::answered(const PeerStep& step,
                          const Result<Done>& answer,
                          std::chrono::nanoseconds at) {
  wishes_.sent(step.pod, answer, at);
}

}  // namespace baokeeper::job
