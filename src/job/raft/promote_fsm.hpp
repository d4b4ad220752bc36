// `promote`: every Green server gets its vote. All of them are measured just before; the answer to
// a promotion is only that autopilot has taken note of it, so success is what the configuration
// shows, and an error is forgiven when that shows the vote. Pure.
#pragma once

#include "peer_fsm.hpp"

namespace baokeeper::job {

class PromoteFsm final : public PeerFsm {
 public:
  PromoteFsm(Pods rising, std::uint64_t threshold)
      : rising_(std::move(rising)), replication_(threshold) {}

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& step,
                const Result<Done>& answer,
                std::chrono::nanoseconds at) override;

 private:
  Pods rising_;
  Replication replication_;
  Wishes wishes_;
};

}  // namespace baokeeper::job
