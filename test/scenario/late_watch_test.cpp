// Watches of different kinds are not ordered: the operator may hear of a claim before it hears of
// the pod that changed first. It must not warn anybody on the word of the faster watch alone.
#include "scenario/stage.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::scenario {
namespace late_watch_test {

using testing::HasSubstr;
using testing::Not;

void delay_pod_events(Stage& stage) {
  stage.world().life().api.latency.event = [](const kube::Resource& kind) {
    return std::chrono::seconds{kind == kube::kPods ? 3 : 0};
  };
}

TEST(LateWatch, NobodyIsBlamedForAVolumeThatTheOperatorReplaces) {
  Stage stage;
  stage.perform("create c");
  delay_pod_events(stage);
  stage.world().life().api.latency.answer = std::chrono::milliseconds{10};
  stage.perform("spoil init-answer");
  const auto told = stage.perform("until c Running");
  EXPECT_THAT(told, HasSubstr("VolumeReplaced"));
  EXPECT_THAT(told, Not(HasSubstr("VolumeBeingDeleted")));
}

TEST(LateWatch, NobodyIsToldToDeleteAPodThatIsAlreadyDeleted) {
  Stage stage;
  ASSERT_EQ(stage.perform("cluster c"), "");
  delay_pod_events(stage);
  stage.world().server.remove({kube::kPersistentVolumeClaims, {"ns", "data-c-1"}});
  stage.world().server.remove({kube::kPods, {"ns", "c-1"}});
  const auto told = stage.perform("run 3m");
  EXPECT_THAT(told, HasSubstr("EmptyVolume"));
  EXPECT_THAT(told, Not(HasSubstr("VolumeBeingDeleted")));
}

}  // namespace late_watch_test
}  // namespace baokeeper::scenario
