#include "../../../src/workload/seal/decide_seal_change.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace seal_change_test {

TEST(SealChange, AHalfMovedVolumeIsKnownByTheWordsOfItsServer) {
  // What OpenBao 2.7.2 answered in the chaos story.
  constexpr std::string_view kRefusal =
      "invalid key: failed to verify recovery key: failed to decrypt encrypted stored keys: "
      "unknown key id for data: `v1`";
  const Observation seen = healthy();
  EXPECT_TRUE(is_half_moved(seen, {}, kRefusal));
  EXPECT_FALSE(is_half_moved(seen, {}, "invalid key: recovery key does not match"));
}

kube::Object transit_key(std::string_view name) {
  return {{"type", "transit"}, {"transit", kube::Object{{"keyName", name}}}};
}

TEST(SealChange, NoMoveBeginsWhileStatusHasOnlyTheType) {
  Observation seen = healthy();
  seen.cluster.spec["unseal"] = transit_key("b");
  status::WorkloadStatus status;
  status.initialized = true;
  status.seal = "transit";
  EXPECT_EQ(decide_seal_change(seen, status).kind, SealDecision::Kind::Keep);
  status.seal_key_location = "key_name=a";
  EXPECT_NE(decide_seal_change(seen, status).kind, SealDecision::Kind::Keep);
}

TEST(SealChange, AThirdKeyCountsOnlyWhileNoServerHasOpenedWithTheSecond) {
  using Kind = SealDecision::Kind;
  Observation seen = healthy();
  seen.cluster.spec["unseal"] = transit_key("c");
  status::WorkloadStatus status;
  status.initialized = true;
  status.seal = "transit";
  status.seal_key_location = "key_name=a";
  status.seal_change = api::SealChange{true, transit_key("a"), transit_key("b"), {}};
  seen.stateful_set->update_revision = "both";
  seen.pods.at(2).revision = "both";
  EXPECT_EQ(decide_seal_change(seen, status).kind, Kind::Wait) << "c-2 could lead at any time";
  seen.stateful_set->update_revision = "edited since";
  EXPECT_EQ(decide_seal_change(seen, status).kind, Kind::Wait);
  seen.pods.at(2).ready = false;
  EXPECT_EQ(decide_seal_change(seen, status).kind, Kind::Wait) << "it is unsealed all the same";
  seen.servers.at(2).sealed = true;
  EXPECT_EQ(decide_seal_change(seen, status).kind, Kind::Correct);
  seen.stateful_set->status_is_current = false;
  EXPECT_EQ(decide_seal_change(seen, status).kind, Kind::Wait) << "the revisions are not known";
}

}  // namespace seal_change_test
}  // namespace baokeeper::workload
