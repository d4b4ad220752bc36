// What status says of an upgrade, for each state that its record can be in.
#include "../../../src/workload/report/upgrade_facts.hpp"

#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace upgrade_facts_test {

using State = status::Upgrade::State;

status::Upgrade facts(const std::string& spec, const std::string& status, bool refused = false) {
  const std::string text =
      R"({"metadata": {"namespace": "ns", "name": "c", "uid": "u"}, "spec": )" + spec +
      R"(, "status": )" + status + "}";
  const auto cluster = api::parse_cluster(kube::parse_or_null(text).get_object()).value();
  return upgrade_facts(cluster, "openbao", refused);
}

constexpr const char* kRelease =
    R"("initialized": true, "release": {"version": "2.6.2", "image": "openbao:2.6.2"})";

std::string status_with(const std::string& more = {}) {
  return std::string("{") + kRelease + (more.empty() ? "" : ", " + more) + "}";
}

TEST(UpgradeFacts, NothingToSayWhereSpecAndServersAgreeOrTheUpgradeBeginsRightNow) {
  EXPECT_EQ(facts(R"({"version": "2.6.2"})", status_with()).state, State::None);
  EXPECT_EQ(facts(R"({"version": "2.7.2"})", status_with()).state, State::None);
  EXPECT_EQ(facts(R"({"version": "2.7.2"})", "{}").state, State::None) << "not made yet";
}

struct Reason {
  const char* spec;
  const char* status;  // more of it
  bool refused;
  const char* words;
};

TEST(UpgradeFacts, AnUpgradeThatHasNotBegunSaysWhy) {
  const Reason reasons[] = {
      {R"({"version": "2.7.2", "paused": true})", "", false, "spec.paused"},
      {R"({"version": "2.7.2"})", "", true, "Degraded"},
      {R"({"version": "2.7.2"})",
       R"("operationLock": {"operation": "Restore", "holder": "openbaorestore/r"})",
       false,
       "the cluster is being restored"},
      {R"({"version": "2.6.2", "image": "mine:1", "paused": true})", "", false, "mine:1"},
  };
  for (const auto& row : reasons) {
    const auto upgrade = facts(row.spec, status_with(row.status), row.refused);
    EXPECT_EQ(upgrade.state, State::Waiting) << row.words;
    EXPECT_NE(upgrade.message.find(row.words), std::string::npos) << upgrade.message;
  }
}

TEST(UpgradeFacts, WithTwoColoursItBeginsAfterTheRestartsThatAreUnderWay) {
  const auto while_restarting = [](const std::string& spec) {
    const std::string text =
        R"({"metadata": {"namespace": "ns", "name": "c", "uid": "u"}, "spec": )" + spec +
        R"(, "status": )" + status_with() + "}";
    const auto cluster = api::parse_cluster(kube::parse_or_null(text).get_object()).value();
    return upgrade_facts(cluster, "openbao", false, {.restart_pending = true});
  };
  const auto waits =
      while_restarting(R"({"version": "2.7.2", "upgrade": {"strategy": "BlueGreen"}})");
  EXPECT_EQ(waits.state, State::Waiting);
  EXPECT_NE(waits.message.find("first restarts its servers"), std::string::npos) << waits.message;
  EXPECT_EQ(while_restarting(R"({"version": "2.7.2"})").state, State::None);
  EXPECT_EQ(while_restarting(R"({"version": "2.6.2", "upgrade": {"strategy": "BlueGreen"}})").state,
            State::None);
}

TEST(UpgradeFacts, WhoHasTheLockAndSinceWhen) {
  const std::string lock =
      R"("operationLock": {"operation": "Backup", "holder": "openbaocluster/backup",
         "acquiredAt": "2026-11-28T03:00:00Z", "message": "Nightly."})";
  const auto upgrade = facts(R"({"version": "2.7.2"})", status_with(lock));
  EXPECT_EQ(upgrade.lock_reason, "HeldByBackup");
  EXPECT_EQ(upgrade.lock_message,
            "The upgrade waits. The cluster has been reserved for a backup since "
            "2026-11-28T03:00:00Z. Nightly.");
  EXPECT_EQ(facts(R"({"version": "2.6.2"})", status_with(lock)).lock_reason, "")
      << "nobody wants it";
  const std::string own =
      R"("operationLock": {"operation": "Upgrade", "holder": "openbaocluster/upgrade"})";
  EXPECT_EQ(facts(R"({"version": "2.7.2"})", status_with(own)).lock_reason, "");
}

TEST(UpgradeFacts, UnderWayPausedAndStopped) {
  const std::string begun = R"("fromVersion": "2.6.2", "targetVersion": "2.7.2")";
  const auto with = [&](const std::string& more) {
    return facts(R"({"version": "2.7.2"})", status_with("\"upgrade\": {" + begun + more + "}"));
  };
  EXPECT_EQ(with("").state, State::Running);
  const auto paused =
      with(R"(, "pausedAt": "2026-11-28T03:00:00Z", "waitingFor": "spec.paused is set.")");
  EXPECT_EQ(paused.state, State::Paused);
  EXPECT_NE(paused.message.find("spec.paused is set."), std::string::npos);
  const auto failed =
      with(R"(, "failure": {"reason": "PodNotReady", "message": "c-2 does not start."})");
  EXPECT_EQ(failed.state, State::Failed);
  EXPECT_EQ(failed.reason, "PodNotReady");
  EXPECT_EQ(failed.degraded_reason, "PodNotReady");
  EXPECT_NE(failed.message.find("c-2 does not start."), std::string::npos);
}

/// An upgrade from 2.6.2 to `target` that has stopped, while spec asks for `wanted`.
status::Upgrade stopped(const std::string& wanted,
                        const std::string& target,
                        const std::string& more) {
  return facts(R"({"version": ")" + wanted + R"("})",
               status_with(R"("upgrade": {"fromVersion": "2.6.2", "targetVersion": ")" + target +
                           R"(", )" + more + "}"));
}

TEST(UpgradeFacts, AStopOffersOnlyWhatCanHelp) {
  using api::Remedy;
  const std::string late = R"("failure": {"reason": "PodNotReady"})";
  const auto open = stopped("2.7.2", "2.7.2", late).ways;
  ASSERT_EQ(open.size(), 2U);
  EXPECT_EQ(open[0].action, Remedy::Retry);
  EXPECT_EQ(open[1].action, Remedy::Rollback);
  EXPECT_EQ(stopped("2.7.2", "2.7.2", late + R"(, "wayBack": "Closed")").ways,
            std::vector{open[0]});
  EXPECT_EQ(
      stopped(
          "2.7.2",
          "2.7.2",
          R"("failure": {"reason": "ClusterNotReady"}, "checks": [{"name": "PodsReady", "verdict": "Refused"}])")
          .ways.at(0)
          .action,
      Remedy::Wait);
}

TEST(UpgradeFacts, WhereOnlyAnotherVersionHelpsTheWayNamesIt) {
  const auto version = [](const status::Upgrade& upgrade) {
    EXPECT_EQ(upgrade.ways.size(), 1U);
    EXPECT_EQ(upgrade.ways.at(0).subject, "spec.version");
    return upgrade.ways.at(0).value;
  };
  const std::string refused = R"("wayBack": "Closed", "failure": {"reason": "RevertRefused"})";
  EXPECT_EQ(version(stopped("2.6.1", "2.6.1", R"("failure": {"reason": "DowngradeBlocked"})")),
            R"("2.6.2")");
  EXPECT_EQ(version(stopped("2.6.2", "2.7.2", refused)), R"("2.7.2")");
  EXPECT_EQ(version(stopped("2.6.2", "2.6.2", refused)), "") << "status does not know who has led";
}

TEST(UpgradeFacts, ALongCauseIsCut) {
  const auto upgrade = stopped("2.7.2",
                               "2.7.2",
                               R"("failure": {"reason": "PodNotReady", "message": "c-2 ends. )" +
                                   std::string(900, 'x') + R"("})");
  EXPECT_EQ(upgrade.message, "The upgrade to 2.7.2 has stopped: c-2 ends.");
}

}  // namespace upgrade_facts_test
}  // namespace baokeeper::workload
