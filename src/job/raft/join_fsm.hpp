// `join`: every Green server becomes a peer without a vote. One that came in by its own retry_join
// counts, and gets a moment to do so. A vote does not: it could be elected before it was measured.
// Where several servers join at once, autopilot now and then takes one that asked for no vote for a
// voter, and gives it its vote some seconds later; so it is over only when autopilot wants none of
// them to vote, and such a vote is taken back, as is one left from an earlier attempt. Only of a
// Green leader it is not: somebody has gone further than this. Pure.
#pragma once

#include "peer_fsm.hpp"

namespace baokeeper::job {

class JoinFsm final : public PeerFsm {
 public:
  JoinFsm(Pods joining, std::uint64_t threshold)
      : joining_(std::move(joining)), replication_(threshold) {}

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& step,
                const Result<Done>& answer,
                std::chrono::nanoseconds at) override;

 private:
  std::optional<PeerStep> bring_in(const PeerSurvey& survey, const std::string& pod);
  std::optional<PeerStep> clear_entry(const PeerSurvey& survey, const std::string& pod);

  std::optional<PeerStep> take_vote(const PeerSurvey& survey, const std::string& pod);
  std::optional<PeerStep> unwanted(const PeerSurvey& survey, const std::string& pod) const;
  PeerStep done() const;

  Pods joining_;
  Replication replication_;
  Wishes joins_;
  Wishes removals_;
  Wishes demotions_;
  std::set<std::string> voted_;
  std::map<std::string, std::chrono::nanoseconds> unlisted_since_;
  std::map<std::string, std::chrono::nanoseconds> empty_since_;  // listed, and without data
};

}  // namespace baokeeper::job
