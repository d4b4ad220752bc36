// `demote`: votes and leadership go from one colour to the other. The order is what keeps every
// moment safe: the standbys of the one lose their votes, then its leader steps down, then that one
// loses its vote too. Before each of these the voters that would be left are measured. Pure.
//
// A demotion is noted and taken up later, and the server that answered it does not look whether a
// quorum remains; so those that are noted count as both there and gone. A leader that led for less
// than twelve seconds is not told to step down: the one before it may still sit out its ten
// seconds, and if that were elected nobody would be active until they are over.
#pragma once

#include "peer_fsm.hpp"

namespace baokeeper::job {

class HandOverFsm final : public PeerFsm {
 public:
  /// `least`: so many of `to` must have a vote and follow before `from` loses any.
  HandOverFsm(Pods from, Pods to, std::size_t least, std::uint64_t threshold)
      : from_(std::move(from)), to_(std::move(to)), least_(least), replication_(threshold) {}

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& step,
                const Result<Done>& answer,
                std::chrono::nanoseconds at) override;

  static constexpr int kMostStepDowns = 4;

 private:
  PeerStep demote_next(const PeerSurvey& survey, const Pods& standbys);
  PeerStep step_down(const PeerSurvey& survey);
  /// Nothing when enough of `to` follow to lose a part of `from`.
  std::optional<PeerStep> measured(const PeerSurvey& survey);
  bool leads_from(const PeerSurvey& survey) const;
  PeerStep done(const PeerSurvey& survey) const;

  Pods from_;
  Pods to_;
  std::size_t least_;
  Replication replication_;
  Wishes wishes_;
  int step_downs_ = 0;
  std::optional<std::chrono::nanoseconds> stepped_down_at_;
  std::string seen_leading_;
  std::chrono::nanoseconds seen_leading_since_{};
};

}  // namespace baokeeper::job
