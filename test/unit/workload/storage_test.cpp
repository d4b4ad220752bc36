#include "../../../src/workload/storage/decide_storage.hpp"
#include "observations.hpp"
#include "ways_of.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace storage_test {

using StorageDecisionKind = StorageDecision::Kind;

ClaimView claim(std::string size, std::string storage_class = "fast") {
  ClaimView view;
  view.name = "data-c-0";
  view.capacity = size;
  view.request = std::move(size);
  view.storage_class = std::move(storage_class);
  return view;
}

api::Cluster asks_for(std::string_view storage_class) {
  api::Cluster cluster = make_cluster(true);
  kube::make_at(cluster.spec, {"storage"})["storageClassName"] = storage_class;
  return cluster;
}

TEST(Storage, GrowsAndIsSettledAtTheSameSize) {
  EXPECT_EQ(decide_storage(make_cluster(true), claim("512Mi")).kind, StorageDecisionKind::Grow);
  EXPECT_EQ(decide_storage(make_cluster(true), claim("1024Mi")).kind, StorageDecisionKind::Settled);
}

TEST(Storage, ALargerVolumeIsNamedWithItsSize) {
  const auto decision = decide_storage(make_cluster(true), claim("2Gi"));
  EXPECT_EQ(decision.reason, "StorageShrinkNotSupported");
  EXPECT_EQ(ways_of(decision.ways),
            (std::vector<std::string>{R"(EditSpec spec.storage.size "2Gi")", "Replace"}));
}

TEST(Storage, WhatWasAskedForByMistakeIsTakenBackToALittleMoreThanThereIs) {
  ClaimView mistyped = claim("1Ti");  // make_cluster() asks for 1Gi
  mistyped.capacity = "512Mi";
  EXPECT_EQ(decide_storage(make_cluster(true), mistyped).kind, StorageDecisionKind::TakeBack);
  EXPECT_EQ(decide_storage(make_cluster(true), mistyped).size, "1Gi");
  mistyped.capacity = "1Gi";
  EXPECT_EQ(decide_storage(make_cluster(true), mistyped).size, "1073741825");
  mistyped.request = "1073741825";
  EXPECT_EQ(decide_storage(make_cluster(true), mistyped).kind, StorageDecisionKind::Settled);
  mistyped.capacity = "2Gi";  // whoever provides volumes rounds up
  EXPECT_EQ(decide_storage(make_cluster(true), mistyped).kind, StorageDecisionKind::Settled);
  mistyped.request = "1Ti";
  const auto smaller = decide_storage(make_cluster(true), mistyped);
  EXPECT_EQ(smaller.reason, "StorageShrinkNotSupported");
  EXPECT_EQ(smaller.ways.at(0), way::set("spec.storage.size", "2Gi"));
}

TEST(Storage, AClaimThatNeverHadAVolumeIsMadeAnew) {
  ClaimView pending = claim("1Gi", "fst");
  pending.capacity = "";
  pending.never_bound = true;
  EXPECT_EQ(decide_storage(asks_for("fast"), pending).kind, StorageDecisionKind::MakeAnew);
  EXPECT_EQ(decide_storage(asks_for("fst"), pending).kind, StorageDecisionKind::Settled);
  pending.request = "1Ti";
  EXPECT_EQ(decide_storage(asks_for("fst"), pending).kind, StorageDecisionKind::MakeAnew);
}

TEST(Storage, AClaimThatIsBeingRestoredIsLeftAlone) {
  ClaimView pending = claim("1073741825", "fst");  // a byte more, since a request was taken back
  pending.capacity = "";
  pending.never_bound = true;
  EXPECT_EQ(decide_storage(asks_for("fst"), pending).kind, StorageDecisionKind::Settled);
  EXPECT_EQ(decide_storage(asks_for("fast"), pending).kind, StorageDecisionKind::MakeAnew);
  pending.is_filled = true;
  EXPECT_EQ(decide_storage(asks_for("fast"), pending).kind, StorageDecisionKind::Settled);
  pending.request = "2Gi";
  EXPECT_EQ(decide_storage(asks_for("fast"), pending).kind, StorageDecisionKind::Settled);
}

TEST(Storage, AVolumeThatCannotGrowIsNamedWithWhatItHas) {
  ClaimView failed = claim("1Gi");
  failed.capacity = "512Mi";
  failed.resize_failed = true;
  const auto decision = decide_storage(make_cluster(true), failed);
  EXPECT_EQ(decision.reason, "StorageResizeFailed");
  EXPECT_EQ(decision.ways.at(0), way::set("spec.storage.size", "512Mi"));
}

TEST(Storage, AnotherClassIsNamedUnlessOneOfThemIsTheDefault) {
  const auto decision = decide_storage(asks_for("slow"), claim("1Gi"));
  EXPECT_EQ(decision.reason, "StorageClassChangeNotSupported");
  EXPECT_EQ(decision.ways.at(0), way::set("spec.storage.storageClassName", "fast"));
  EXPECT_EQ(decide_storage(asks_for("fast"), claim("1Gi")).kind, StorageDecisionKind::Settled);
  EXPECT_EQ(decide_storage(asks_for("slow"), claim("1Gi", "")).kind, StorageDecisionKind::Settled);
  EXPECT_EQ(decide_storage(make_cluster(true), claim("1Gi")).kind, StorageDecisionKind::Settled);
}

TEST(Storage, AVolumeThatWaitsForItsPodAsksForARestart) {
  ClaimView waiting = claim("1Gi");
  waiting.resize_needs_restart = true;
  const auto decision = decide_storage(make_cluster(true), waiting);
  EXPECT_EQ(decision.reason, "StorageRestartRequired");
  EXPECT_EQ(decision.ways, Ways{way::restart()});
}

TEST(Storage, AServerThatIsFullStartsAgainWithTheLargerVolume) {
  ClaimView grown = claim("1Gi");
  grown.resize_needs_restart = true;
  PodView pod = make_pod(1);
  EXPECT_EQ(decide_storage(make_cluster(true), grown, &pod).reason, "StorageRestartRequired")
      << "one that serves is restarted when a person says so";
  pod.ready = false;
  EXPECT_EQ(decide_storage(make_cluster(true), grown, &pod).kind, StorageDecisionKind::Report);
  pod.waiting_reason = "CrashLoopBackOff";
  EXPECT_EQ(decide_storage(make_cluster(true), grown, &pod).kind, StorageDecisionKind::Remount);
}

}  // namespace storage_test
}  // namespace baokeeper::workload
