#include "baokeeper/api/operation.hpp"

#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/blue_green.hpp"

#include <gtest/gtest.h>

#include <set>

namespace baokeeper::api {
namespace operation_test {

using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::seconds;

const WallTime kStart{seconds(1'790'000'000)};

UpgradeStatus full() {
  UpgradeStatus upgrade;
  upgrade.operation_id = "0a1b2c3d";
  upgrade.from_version = "2.6.2";
  upgrade.from_image = "openbao:2.6.2";
  upgrade.target_version = "2.7.2";
  upgrade.target_image = "openbao:2.7.2";
  upgrade.replicas = 3;
  upgrade.phase = UpgradePhase::Pods;
  upgrade.started_at = kStart;
  upgrade.phase_started_at = kStart + seconds(9);
  upgrade.paused = seconds(7);
  upgrade.paused_at = kStart + seconds(60);
  upgrade.mode = UpgradeMode::Replace;
  upgrade.mode_reason = "The init image differs.";
  upgrade.current_partition = 2;
  upgrade.completed_pods = {2, 0};
  upgrade.replaced_pods = {1};
  upgrade.current_pod = "c-1";
  upgrade.pod_started_at = kStart + seconds(20);
  upgrade.commit_target = 12345678901ULL;
  upgrade.commit_for = "uid/3";
  upgrade.attempt = 2;
  upgrade.step_down_pod = "c-2";
  upgrade.last_step_down = kStart + seconds(30);
  upgrade.step_downs = 1;
  upgrade.elections = 4;
  upgrade.leader = "c-0";
  upgrade.way_back = WayBack::Closed;
  upgrade.waiting_for = "c-1 to follow.";
  upgrade.waiting_since = kStart + seconds(40);
  upgrade.checks = {{"OneLeader", CheckVerdict::Passed, ""},
                    {"MountsSupported", CheckVerdict::Overridden, "ldap/ is gone."}};
  upgrade.snapshot = UpgradeSnapshot{.attempts = 2,
                                     .job = "upgrade-c-snapshot-0a1b2c3d-2",
                                     .key = "ns/c/pre-upgrade-x.snap",
                                     .started_at = kStart + seconds(2),
                                     .completed_at = kStart + seconds(5),
                                     .size = 17400,
                                     .digest = "sha256:aa",
                                     .failed_at = kStart + seconds(1),
                                     .failure_reason = "StoreFull",
                                     .failure_message = "The store is full."};
  upgrade.failure = UpgradeFailure{"PodNotReady", "c-1 does not start.", kStart + seconds(50)};
  return upgrade;
}

Cluster with_status(Object status) {
  Cluster cluster;
  cluster.status = std::move(status);
  return cluster;
}

TEST(UpgradeStatus, SurvivesJson) {
  EXPECT_EQ(upgrade_status(with_status({{"upgrade", to_json(full())}})), full());
}

TEST(UpgradeStatus, EveryPhaseAndVerdictSurvives) {
  for (int phase = 0; phase <= static_cast<int>(UpgradePhase::Done); ++phase) {
    UpgradeStatus upgrade = full();
    upgrade.phase = static_cast<UpgradePhase>(phase);
    upgrade.checks[0].verdict = static_cast<CheckVerdict>(phase % 4);
    EXPECT_FALSE(to_string(*upgrade.phase).empty());
    EXPECT_EQ(upgrade_status(with_status({{"upgrade", to_json(upgrade)}})), upgrade);
  }
}

TEST(UpgradeStatus, EmptyMembersAreLeftOut) {
  UpgradeStatus upgrade;
  upgrade.from_version = "2.6.2";
  upgrade.target_version = "2.7.2";
  const Object shown = to_json(upgrade);
  EXPECT_EQ(shown.size(), 5U) << kube::canonical_text(shown);
  EXPECT_TRUE(shown.contains("currentPartition")) << "the schema requires it, 0 too";
  EXPECT_EQ(upgrade_status(with_status({{"upgrade", shown}})), upgrade);
}

TEST(UpgradeStatus, EachMemberOfAWrongTypeReadsAsAbsent) {
  const Object whole = to_json(full());
  for (const auto& member : whole) {
    for (const kube::json::value& wrong :
         {kube::json::value(nullptr), kube::json::value(true), kube::json::value(-1.5)}) {
      Object bent = whole;
      bent[member.key()] = wrong;
      Object without = whole;
      without.erase(member.key());
      EXPECT_EQ(upgrade_status(with_status({{"upgrade", bent}})),
                upgrade_status(with_status({{"upgrade", without}})))
          << member.key();
    }
  }
}

TEST(UpgradeStatus, AnUnknownPhaseAndOtherOperatorsProgressReadAsNone) {
  const Cluster foreign = with_status(
      {{"upgrade",
        {{"fromVersion", "2.6.2"}, {"targetVersion", "2.7.2"}, {"currentPartition", 1}}}});
  ASSERT_TRUE(upgrade_status(foreign).has_value());
  EXPECT_FALSE(upgrade_status(foreign)->phase.has_value());
  EXPECT_EQ(upgrade_status(foreign)->current_partition, 1);
  EXPECT_FALSE(upgrade_status(with_status({{"upgrade", nullptr}})).has_value());
  EXPECT_FALSE(upgrade_status(with_status({{"upgrade", "text"}})).has_value());
}

TEST(OperationLock, SurvivesJson) {
  const OperationLock lock{
      "Upgrade", "openbaocluster/upgrade", "0a1b2c3d", "To 2.7.2.", kStart, kStart + seconds(9)};
  EXPECT_EQ(operation_lock(with_status({{"operationLock", to_json(lock)}})), lock);
}

TEST(OperationLock, NeedsOperationAndHolder) {
  EXPECT_FALSE(operation_lock(with_status({})).has_value());
  EXPECT_FALSE(operation_lock(with_status({{"operationLock", {{"operation", "Backup"}}}})));
  EXPECT_FALSE(
      operation_lock(with_status({{"operationLock", {{"operation", 7}, {"holder", "h"}}}})));
}

TEST(Pause, StopsTheClockAndIsLeftOutAfterwards) {
  UpgradeStatus upgrade = full();
  upgrade.paused = seconds(0);
  upgrade.paused_at.reset();
  EXPECT_EQ(counted_time(upgrade, kStart, kStart + seconds(10)), seconds(10));
  pause(upgrade, kStart + seconds(10));
  pause(upgrade, kStart + seconds(99));
  EXPECT_EQ(counted_time(upgrade, kStart, kStart + hours(5)), seconds(10));
  resume(upgrade, kStart + hours(1));
  resume(upgrade, kStart + hours(2));
  EXPECT_FALSE(upgrade.paused_at.has_value());
  EXPECT_EQ(counted_time(upgrade, kStart, kStart + hours(1) + seconds(5)), seconds(15));
}

TEST(Pause, NeverCostsASecondOfADeadline) {
  UpgradeStatus upgrade = full();
  upgrade.paused = seconds(0);
  upgrade.paused_at.reset();
  pause(upgrade, kStart + milliseconds(900));
  resume(upgrade, kStart + milliseconds(1900));
  EXPECT_EQ(upgrade.paused, seconds(2));
  EXPECT_EQ(counted_time(upgrade, kStart, kStart), seconds(0)) << "a clock that went back";
}

/// The phases that the schema lets status.<block>.phase be.
kube::json::array phases_in_schema(std::string_view block) {
  const auto crd = sim::read_yaml(golden::read_text("config/crd/openbaoclusters.yaml")).at(0);
  const auto& schema = kube::array_at(crd.as_object(), {"spec", "versions"})
                           .at(0)
                           .at_pointer("/schema/openAPIV3Schema/properties/status/properties");
  return kube::array_at(schema.as_object(), {block, "properties", "phase", "enum"});
}

template <class Phase>
void expect_in_schema(std::string_view block) {
  std::set<std::string> known;
  for (const auto& phase : phases_in_schema(block)) {
    known.emplace(phase.as_string());
  }
  for (int index = 0; !to_string(static_cast<Phase>(index)).empty(); ++index) {
    const std::string phase(to_string(static_cast<Phase>(index)));
    EXPECT_TRUE(known.contains(phase))
        << "config/crd/openbaoclusters.yaml lacks " << phase << " in status." << block << ".phase";
  }
}

TEST(Phases, AreInTheSchema) {
  expect_in_schema<UpgradePhase>("upgrade");
  expect_in_schema<BlueGreenPhase>("blueGreen");
}

}  // namespace operation_test
}  // namespace baokeeper::api
