#include "sync_fsm.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

constexpr int kLooks = 2;

}  // namespace

PeerStep SyncFsm::next(const PeerSurvey& survey) {
  const auto listed = survey.peers_of(followers_);
  if (listed.size() < followers_.size()) {
    held_ = 0;
    return wait_for(Reason::NotJoined,
                    "only " + std::to_string(listed.size()) + " of " +
                        std::to_string(followers_.size()) +
                        " servers are in the Raft configuration");
  }
  if (auto step = replication_.behind(survey, followers_)) {
    held_ = 0;
    return *step;
  }
  if (auto step = replication_.prove(survey)) {
    return *step;
  }
  if (auto step = replication_.lacks(survey, followers_)) {
    held_ = 0;
    return *step;
  }
  if (++held_ < kLooks) {
    return wait_for(Reason::NotSynced, named(followers_) + " follow; the Job looks once more");
  }
  std::uint64_t most = 0;
  for (const auto& pod : followers_) {
    most = std::max(most, survey.lag(pod).value_or(0));
  }
  return {.kind = PeerStep::Kind::Finish,
          .pod = {},
          .outcome = Outcome::Succeeded,
          .message = named(followers_) + " follow server " + survey.leader + " at index " +
                     std::to_string(survey.leader_index()) + ", at most " + std::to_string(most) +
                     " entries behind"};
}

}  // namespace baokeeper::job
