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
  Observation seen = healthy();
  seen.pods.at(2).ready = false;
  const PodView stopped = seen.pods.at(2);
  EXPECT_NE(half_moved(seen, stopped, kRefusal).find("Delete PersistentVolumeClaim data-c-2"),
            std::string::npos);
  EXPECT_EQ(half_moved(seen, stopped, "invalid key: recovery key does not match"), "");
  seen.pods.at(1).ready = false;
  EXPECT_EQ(half_moved(seen, stopped, kRefusal), "") << "no majority would be left";
}

}  // namespace seal_change_test
}  // namespace baokeeper::workload
