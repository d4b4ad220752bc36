// `wait-synced`: until every Green server has nearly all that the leader has, twice in a row, and
// receives what is committed meanwhile. Its own index counts, not what autopilot thinks of it.
// Pure.
#pragma once

#include "peer_fsm.hpp"

namespace baokeeper::job {

class SyncFsm final : public PeerFsm {
 public:
  SyncFsm(Pods followers, std::uint64_t threshold)
      : followers_(std::move(followers)), replication_(threshold) {}

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& /*step*/,
                const Result<Done>& /*answer*/,
                std::chrono::nanoseconds /*at*/) override {}

 private:
  Pods followers_;
  Replication replication_;
  int held_ = 0;
};

}  // namespace baokeeper::job
