#include "../../../src/workload/decide_seal_change.hpp"
#include "observations.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace seal_change_test {

TEST(SealChange, AHalfMovedVolumeIsGivenUpOnlyWhileTheOthersHaveTheData) {
  // What OpenBao 2.7.2 answered in the chaos story.
  constexpr std::string_view kRefusal =
      "invalid key: failed to verify recovery key: failed to decrypt encrypted stored keys: "
      "unknown key id for data: `v1`";
  using Kind = MembershipDecision::Kind;
  Observation seen = healthy();
  EXPECT_TRUE(is_half_moved(seen, kRefusal));
  EXPECT_FALSE(is_half_moved(seen, "invalid key: recovery key does not match"));

  const PodView stopped = seen.pods.at(2);
  seen.servers.at(2).sealed = true;
  seen.peers = {{"c-0", true, true}, {"c-1", true, false}, {"c-2", true, false}};
  EXPECT_EQ(decide_half_moved(seen, stopped).kind, Kind::ReplaceVolume);
  seen.peers.at(1).voter = false;
  EXPECT_EQ(decide_half_moved(seen, stopped).kind, Kind::Report) << "no quorum would be left";
  seen.peers.clear();
  EXPECT_EQ(decide_half_moved(seen, stopped).kind, Kind::Report) << "nobody knows who votes";
}

}  // namespace seal_change_test
}  // namespace baokeeper::workload
