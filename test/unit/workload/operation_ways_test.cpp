// The ways out of failed backups and restores, and the notices of what lasts.
#include "../../../src/workload/report/backup_facts.hpp"
#include "../../../src/workload/report/lasting_notices.hpp"
#include "../../../src/workload/report/restore_facts.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::workload {
namespace operation_ways_test {

using api::Remedy;
using Remedies = std::vector<Remedy>;

api::WallTime at_minute(int minute) {
  return parse_rfc3339(fmt::format("2027-01-15T08:{:02}:00Z", minute)).value();
}

api::Cluster with_status(std::string_view status,
                         std::string_view more_backup = "",
                         std::string_view annotations = "") {
  const std::string text = fmt::format(
      R"({{"metadata": {{"namespace": "ns", "name": "c", "uid": "u", "annotations": {{{}}}}},
          "spec": {{"backup": {{"schedule": "0 3 * * *"{}}}}}, "status": {{"initialized": true, {}}}}})",
      annotations,
      more_backup,
      status);
  return api::parse_cluster(kube::parse_or_null(text).get_object()).value();
}

Remedies remedies(const std::optional<api::Problem>& problem) {
  Remedies all;
  for (const api::WayOut& way : problem.value().ways) {
    all.push_back(way.action);
  }
  return all;
}

Remedies after_failures(int count, std::string_view reason, std::string_view more_backup = "") {
  const std::string status = fmt::format(
      R"("backup": {{"consecutiveFailures": {}, "lastFailureReason": "{}",
                    "lastFailureTime": "2027-01-15T08:00:00Z"}})",
      count,
      reason);
  return remedies(backup_problem(with_status(status, more_backup), at_minute(0), true));
}

TEST(BackupWays, WaitingIsAdvisedOnlyWhileARetryIsComing) {
  EXPECT_EQ(after_failures(1, "BackupStorage"), (Remedies{Remedy::Wait, Remedy::Backup}));
  EXPECT_EQ(after_failures(4, "BackupStorage"), Remedies{Remedy::Backup});
  EXPECT_EQ(after_failures(1, "BucketMissing"), Remedies{Remedy::Backup});
  EXPECT_EQ(after_failures(1, "BackupJobNotScheduled"),
            (Remedies{Remedy::EditSpec, Remedy::Backup}));
}

TEST(BackupWays, ANewLoginComesFirstOnlyIfTheOperatorsOwnIsRefusedAgain) {
  EXPECT_EQ(after_failures(1, "LoginRefused"), (Remedies{Remedy::Backup, Remedy::CreateLogin}));
  EXPECT_EQ(after_failures(2, "LoginRefused"), (Remedies{Remedy::CreateLogin, Remedy::Backup}));
  EXPECT_EQ(after_failures(2, "LoginRefused", R"(, "jwtAuthRole": "mine")"),
            Remedies{Remedy::Backup});
}

TEST(RestoreWays, AHoldWithoutItsRestoreIsRemoved) {
  const auto cluster =
      with_status(R"("phase": "Running")", "", R"("openbao.org/restore-hold": "gone")");
  const auto problem = restore_problem(cluster, restore_facts(cluster, {}), {});
  ASSERT_EQ(remedies(problem), Remedies{Remedy::Annotate});
  EXPECT_EQ(problem.value().ways[0].subject, "openbao.org/restore-hold");
  EXPECT_EQ(problem.value().ways[0].value, "");
}

std::string noticed(const api::Cluster& cluster, int minute) {
  std::string reasons;
  for (const api::Problem& notice : lasting_notices(cluster, at_minute(minute))) {
    reasons += notice.reason.text();
  }
  return reasons;
}

TEST(LastingNotices, ABackupThatStaysBlocked) {
  const auto cluster = with_status(R"("backup": {"blocked": {"reason": "OperationLockBlocked",
      "message": "Somebody has the lock.", "since": "2027-01-15T08:00:00Z"}})");
  EXPECT_EQ(noticed(cluster, 29), "");
  EXPECT_EQ(noticed(cluster, 30), "BackupBlocked");
}

TEST(LastingNotices, ARestoreTestThatFailedWhileTestsAreWanted) {
  const auto ended = [](std::string_view reason) {
    return fmt::format(R"("backup": {{"restoreTest": {{"last": {{"name": "t", "namespace": "ns",
        "outcome": "Failed", "reason": "{}", "finishedAt": "2027-01-15T08:00:00Z"}}}}}})",
                       reason);
  };
  constexpr std::string_view kWanted = R"(, "restoreTest": {"schedule": "0 4 * * *"})";
  EXPECT_EQ(noticed(with_status(ended("DeadlineExceeded"), kWanted), 0), "RestoreTestFailed");
  EXPECT_EQ(noticed(with_status(ended("Withdrawn"), kWanted), 0), "");
  EXPECT_EQ(noticed(with_status(ended("DeadlineExceeded")), 0), "");
}

TEST(LastingNotices, ARestoreTestThatStaysBlocked) {
  const auto cluster = with_status(
      R"("backup": {"restoreTest": {"nextScheduledTest": "2027-01-15T08:00:00Z", "conditions": [
          {"type": "Passed", "status": "Unknown", "reason": "NamespaceNotFound", "message": "No."}]}})",
      R"(, "restoreTest": {"schedule": "0 8 * * *"})");
  EXPECT_EQ(noticed(cluster, 29), "");
  EXPECT_EQ(noticed(cluster, 30), "RestoreTestBlocked");
}

TEST(LastingNotices, ARefusedSwitchOverUntilItsAnnotationGoes) {
  constexpr std::string_view kRefused = R"("standby": {"phase": "Following", "message": "No."})";
  EXPECT_EQ(noticed(with_status(kRefused, "", R"("openbao.org/switch-over": "1")"), 0),
            "SwitchOverRefused");
  EXPECT_EQ(noticed(with_status(kRefused), 0), "");
}

}  // namespace operation_ways_test
}  // namespace baokeeper::workload
