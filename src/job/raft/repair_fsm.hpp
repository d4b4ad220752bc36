// `repair-consensus`, the way back: Blue servers get their votes again, then votes and leadership
// go from Green to Blue. Refused where fewer Blue peers than a quorum of Blue are left, and where a
// newer minor version leads: an older one cannot become active on its data. Pure.
#pragma once

#include "hand_over_fsm.hpp"
#include "peer_fsm.hpp"

namespace baokeeper::job {

class RepairFsm final : public PeerFsm {
 public:
  /// `patience`: how long it waits for Blue servers beyond their quorum.
  RepairFsm(Pods blue, Pods green, std::uint64_t threshold, std::chrono::nanoseconds patience);

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& step,
                const Result<Done>& answer,
                std::chrono::nanoseconds at) override;

 private:
  std::optional<PeerStep> refusal(const PeerSurvey& survey) const;
  std::optional<PeerStep> promote(const PeerSurvey& survey);
  std::size_t quorum() const { return servers::majority_of(blue_.size()); }

  Pods blue_;
  Pods green_;
  Replication replication_;
  std::chrono::nanoseconds patience_;
  HandOverFsm hand_over_;
  Wishes wishes_;
};

}  // namespace baokeeper::job
