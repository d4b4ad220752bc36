// `remove-peers`: servers of one colour leave the Raft configuration, by their exact ids, one after
// the other. Refused of the one that leads, which would hang afterwards, and where too few live
// voters would be left; the server itself looks at neither. Pure.
#pragma once

#include "peer_fsm.hpp"

namespace baokeeper::job {

class RemoveFsm final : public PeerFsm {
 public:
  RemoveFsm(Pods leaving, std::uint64_t threshold)
      : leaving_(std::move(leaving)), replication_(threshold) {}

  PeerStep next(const PeerSurvey& survey) override;
  void answered(const PeerStep& step,
                const Result<Done>& answer,
                std::chrono::nanoseconds at) override;

 private:
  Pods leaving_;
  Replication replication_;
  Wishes wishes_;
  std::optional<std::chrono::nanoseconds> at_risk_since_;
};

}  // namespace baokeeper::job
