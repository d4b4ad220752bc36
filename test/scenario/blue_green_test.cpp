// What the stories of blue-green upgrades (stories/blue_green) do not tell: what one costs
// and what is audited.
#include "scenario/stage.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <utility>

namespace baokeeper::scenario {
namespace blue_green_test {

constexpr const char* kCluster = R"(cluster c {"spec": {"upgrade": {"strategy": "BlueGreen"}, )"
                                 R"("selfInit": {"enabled": true, "oidc": {"enabled": true}}}})";

/// The event types of the audit lines among `lines`, in order; of phases which one was entered.
std::vector<std::string> audited(const std::vector<std::string>& lines) {
  std::vector<std::string> types;
  for (const auto& line : lines) {
    const auto value = kube::parse_or_null(line);
    if (!value.is_object() || kube::text_at(value.get_object(), {"audit"}) != "true") {
      continue;
    }
    const auto phase = kube::text_at(value.get_object(), {"phase_to"});
    types.emplace_back(phase.empty() ? kube::text_at(value.get_object(), {"event_type"}) : phase);
  }
  return types;
}

TEST(BlueGreen, IsAuditedFromItsLockToItsEnd) {
  Stage stage;
  ASSERT_EQ(stage.perform(kCluster), "");
  std::vector<std::string> lines;
  telemetry::capture(&lines);
  stage.perform("version c 2.7.2");
  stage.perform("until c colours over");
  telemetry::capture(nullptr);
  EXPECT_THAT(audited(lines),
              testing::ElementsAre("OperationLockAcquired",
                                   "UpgradeStarted",
                                   "Preflight",
                                   "DeployingGreen",
                                   "JoiningMesh",
                                   "Syncing",
                                   "Promoting",
                                   "DemotingBlue",
                                   "Cleanup",
                                   "WorkloadDeleted",
                                   "UpgradeCompleted",
                                   "Idle",
                                   "OperationLockReleased"));
}

TEST(BlueGreen, CostsFewRequests) {
  Stage stage;
  ASSERT_EQ(stage.perform(kCluster), "");
  const std::size_t before = stage.world().life().api.requests();
  const auto trace = stage.perform("version c 2.7.2") + stage.perform("until c colours over");
  ASSERT_NE(trace.find("UpgradeComplete"), std::string::npos) << trace;
  EXPECT_LE(stage.world().life().api.requests() - before, 120U);
}

TEST(BlueGreen, ReadsTheTemplateOfBlueOnceWhileItsPodsEnd) {
  int reads = 0;
  Stage stage;
  ASSERT_EQ(stage.perform(kCluster), "");
  stage.perform("version c 2.7.2");
  const auto is_in_cleanup = [&] {
    const auto cluster = stage.world().object(kube::kOpenBaoClusters, "c");
    return kube::text_at(cluster, {"status", "blueGreen", "phase"}) == "Cleanup";
  };
  ASSERT_TRUE(stage.wait(is_in_cleanup, std::chrono::minutes(5)));
  stage.world().life().api.faults = [&reads](const sim::Call& call) {
    reads += call.write == 0 && call.request.ref.key.name == "c-accepted" ? 1 : 0;
    return std::optional<sim::Fault>();
  };
  EXPECT_THAT(stage.perform("until c colours over"), testing::HasSubstr("UpgradeComplete"));
  EXPECT_LE(reads, 1);
}

TEST(BlueGreen, TakenBackBeforeItsJobWasAskedForWaitsForNone) {
  Stage stage;
  ASSERT_EQ(stage.perform(kCluster), "");
  stage.perform("version c 2.7.2");
  const auto is_begun = [&] {
    const auto cluster = stage.world().object(kube::kOpenBaoClusters, "c");
    return kube::text_at(cluster, {"status", "blueGreen", "jobAction"}) == "promote";
  };
  ASSERT_TRUE(stage.wait(is_begun, std::chrono::minutes(5)));
  stage.perform("ask c rollback 1");
  stage.perform("run 20s");
  EXPECT_THAT(stage.perform("colours c"), testing::HasSubstr("no upgrade; version 2.6.2"));
}

/// A rollback begins and ends while a workload pass waits for its first write of `slow`.
void overtake_a_pass(Stage& stage, const kube::Resource& slow) {
  ASSERT_EQ(stage.perform(kCluster), "");
  bool waits = false;
  const auto is_slow = [&](const sim::Call& call) {
    const bool found =
        call.write != 0 && call.request.ref.resource == slow && call.request.ref.key.name != "c";
    waits = waits || found;
    return found;
  };
  auto& faults = stage.world().life().api.faults;
  const auto before = std::exchange(
      faults, sim::when(is_slow, sim::Fault::arrive_late(std::chrono::seconds(5)), 1));
  stage.perform("version c 2.7.2");
  EXPECT_TRUE(stage.wait([&] { return waits; }, std::chrono::minutes(1)));
  faults = before;
  stage.perform("ask c rollback 1");
  stage.perform("run 1m");
  EXPECT_THAT(stage.perform("colours c"), testing::HasSubstr("no upgrade; version 2.6.2"));
  EXPECT_EQ(stage.perform("objects StatefulSet"), "StatefulSet c\n");
}

TEST(BlueGreen, OvertakenPassDoesNotCreateGreen) {
  Stage stage;
  overtake_a_pass(stage, kube::kSecrets);
  stage.perform("ask c retry 1");
  stage.perform("run 3m");
  EXPECT_THAT(stage.perform("colours c"), testing::HasSubstr("no upgrade; version 2.7.2"));
}

TEST(BlueGreen, OvertakenCreationOfGreenIsUndone) {
  Stage stage;
  overtake_a_pass(stage, kube::kStatefulSets);
}

}  // namespace blue_green_test
}  // namespace baokeeper::scenario
