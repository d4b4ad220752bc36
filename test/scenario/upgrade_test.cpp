// What the stories of upgrades (stories/upgrade) do not tell: what an upgrade costs, what is
// audited, and what it is like on another platform.
#include "scenario/stage.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::scenario {
namespace upgrade_test {

using namespace std::chrono_literals;
namespace json = boost::json;

TEST(Upgrade, CostsFewRequests) {
  Stage stage;
  ASSERT_EQ(stage.perform("cluster c"), "");
  stage.perform("run 1m");
  stage.world().forget_trace();
  const std::size_t before = stage.world().life().api.requests();
  const auto trace = stage.perform("version c 2.7.2") + stage.perform("until c upgrade over");
  ASSERT_NE(trace.find("UpgradeComplete"), std::string::npos) << trace;
  // Events are not among them here; three nodes pull, where the node of bench/ is one.
  // Three of them write the new version into the record on the PVCs, and one is for reading who
  // votes afterwards.
  EXPECT_LE(stage.world().life().api.requests() - before, 36U);
  const auto writes = stage.world().writes();
  const auto of_status = std::count_if(writes.begin(), writes.end(), [](const auto& write) {
    return write.subresource == "status";
  });
  EXPECT_LE(of_status, 12);
}

TEST(Upgrade, ReadsVolumesAgainBeforeItGivesUpOnOne) {
  Stage stage;
  ASSERT_EQ(stage.perform("cluster c"), "");
  // The watch says that a volume is pending, and loses the event which says that it is bound.
  stage.world().life().api.drop_event = [](const kube::WatchEvent& event, std::size_t) {
    return kube::text_at(event.object, {"status", "phase"}) == "Bound";
  };
  ASSERT_TRUE(stage.world().server.edit(
      {kube::kPersistentVolumeClaims, {"ns", "data-c-2"}},
      [](kube::Object& claim) { kube::make_at(claim, {"status"})["phase"] = "Pending"; },
      "status",
      "somebody"));
  stage.perform("run 1s");
  stage.perform("version c 2.7.2");
  EXPECT_THAT(stage.perform("until c upgrade over"), testing::HasSubstr("UpgradeComplete"));
}

TEST(Upgrade, KeepsWaitingWhenTheClockOfItsNodeIsSetAhead) {
  Stage stage;
  ASSERT_EQ(stage.perform("cluster c"), "");
  stage.perform("cut-off c-1");
  stage.perform("version c 2.7.2");
  stage.perform("run 70s");
  stage.world().operator_clock.error = 1h;
  EXPECT_THAT(stage.perform("run 50s"), testing::Not(testing::HasSubstr("UpgradeFailed")));
  // The clock stays ahead and the server stays cut off, so the time limit still ends the wait.
  EXPECT_THAT(stage.perform("run 1m"), testing::HasSubstr("UpgradeFailed"));
}

/// The event types of the audit lines among `lines`, in order.
std::vector<std::string> audited(const std::vector<std::string>& lines) {
  std::vector<std::string> types;
  for (const auto& line : lines) {
    const auto value = kube::parse_or_null(line);
    if (value.is_object() && kube::text_at(value.get_object(), {"audit"}) == "true") {
      types.emplace_back(kube::text_at(value.get_object(), {"event_type"}));
    }
  }
  return types;
}

TEST(Upgrade, IsAuditedFromItsLockToItsEnd) {
  Stage stage;
  const std::string self_init = R"("selfInit": {"enabled": true, "oidc": {"enabled": true}})";
  ASSERT_EQ(stage.perform(R"(cluster c {"spec": {"version": "2.8.1", )" + self_init + "}}"), "");
  std::vector<std::string> lines;
  telemetry::capture(&lines);
  stage.perform("version c 2.8.2");
  stage.perform("until c upgrade over");
  stage.perform("version c 2.8.1");
  stage.perform("until c upgrade Failed");
  telemetry::capture(nullptr);
  EXPECT_THAT(audited(lines),
              testing::ElementsAre("OperationLockAcquired",
                                   "UpgradeStarted",
                                   "StepDown",
                                   "StepDownCompleted",
                                   "UpgradeCompleted",
                                   "OperationLockReleased",
                                   "OperationLockAcquired",
                                   "UpgradeStarted",
                                   "UpgradeFailed",
                                   "OperationLockReleased"));
}

TEST(Upgrade, IsAuditedWithTheSnapshotBeforeIt) {
  Stage stage;
  stage.perform("credentials s3 accessKeyId secretAccessKey");
  const std::string self_init = R"("selfInit": {"enabled": true, "oidc": {"enabled": true}})";
  const std::string target = R"({"endpoint": "https://store.example:9000", "bucket": "backups", )"
                             R"("credentialsSecretRef": {"name": "s3"}})";
  ASSERT_EQ(
      stage.perform(R"(cluster c {"spec": {"upgrade": {"preUpgradeSnapshot": true}, )" + self_init +
                    R"(, "backup": {"schedule": "0 3 * * *", "target": )" + target + "}}}"),
      "");
  stage.perform("store-fails Put Before StoreFull");
  std::vector<std::string> lines;
  telemetry::capture(&lines);
  stage.perform("version c 2.7.2");
  stage.perform("until c upgrade over");
  telemetry::capture(nullptr);
  EXPECT_THAT(audited(lines),
              testing::ElementsAre("OperationLockAcquired",
                                   "UpgradeStarted",
                                   "PreUpgradeSnapshotJobCreated",
                                   "PreUpgradeSnapshotFailed",
                                   "PreUpgradeSnapshotRetry",
                                   "PreUpgradeSnapshotCompleted",
                                   "UpgradeCompleted",
                                   "OperationLockReleased"));
}

/// There each namespace has user ids of its own, and a pod that names another is refused.
TEST(Upgrade, NamesNoUserInItsPodsOnOpenShift) {
  Stage stage;
  World& world = stage.world();
  world.server.is_openshift = true;
  world.options.detect_platform = true;
  stage.perform("restart-operator");
  ASSERT_EQ(stage.perform("cluster c"), "");
  stage.perform("version c 2.7.2");
  kube::Object pull;
  ASSERT_TRUE(stage.wait(
      [&] {
        for (const auto& object : world.server.store().list(kube::kPods, World::kNamespace)) {
          if (kube::key_of(*object).name.find("-pull-") != std::string::npos) {
            pull = *object;
          }
        }
        return !pull.empty();
      },
      5min));
  EXPECT_FALSE(kube::object_at(pull, {"spec", "securityContext"}).contains("runAsUser"))
      << json::serialize(pull);
  const auto trace = stage.perform("until c upgrade over");
  EXPECT_NE(trace.find("UpgradeComplete"), std::string::npos) << trace;
}

}  // namespace upgrade_test
}  // namespace baokeeper::scenario
