#include "../../../src/operations/backup/missing_since.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::backup {
namespace missing_since_test {

constexpr std::string_view kDaily = "0 3 * * *";

api::WallTime at(std::string_view text) { return parse_rfc3339(text).value(); }

std::string since(const api::BackupStatus& backup, std::string_view schedule = kDaily) {
  const auto found = missing_since(schedule, backup);
  return found ? format_rfc3339(*found) : "nothing";
}

TEST(MissingSince, IsTheFirstTimeAfterTheLastGoodOne) {
  api::BackupStatus backup;
  backup.last_backup = at("2027-01-15T03:00:20Z");
  backup.consecutive_failures = 3;
  backup.last_attempt_scheduled = at("2027-01-18T03:00:00Z");
  backup.next_scheduled = at("2027-01-19T03:00:00Z");
  EXPECT_EQ(since(backup), "2027-01-16T03:00:00Z");
}

TEST(MissingSince, IsTheFirstOfThoseThatFailedWhereNoneWasGood) {
  api::BackupStatus backup;
  backup.last_attempt_scheduled = at("2027-01-18T03:00:00Z");
  backup.next_scheduled = at("2027-01-19T03:00:00Z");
  backup.consecutive_failures = 1;
  EXPECT_EQ(since(backup), "2027-01-18T03:00:00Z");
  backup.consecutive_failures = 4;  // one backup and its retries
  EXPECT_EQ(since(backup), "2027-01-18T03:00:00Z");
  backup.consecutive_failures = 9;
  EXPECT_EQ(since(backup), "2027-01-16T03:00:00Z");
  backup.last_failure_reason = "BucketMissing";  // which is not retried
  backup.consecutive_failures = 3;
  EXPECT_EQ(since(backup), "2027-01-16T03:00:00Z");
  backup.consecutive_failures = 1000;  // looks back for no longer than an alert needs
  EXPECT_EQ(since(backup), "2026-12-26T03:00:00Z");
}

TEST(MissingSince, IsTheNextOneWhereNoneWasTried) {
  api::BackupStatus backup;
  EXPECT_EQ(since(backup), "nothing");
  backup.next_scheduled = at("2027-01-19T03:00:00Z");
  EXPECT_EQ(since(backup), "2027-01-19T03:00:00Z");
  EXPECT_EQ(since(backup, "no schedule"), "nothing");
}

}  // namespace missing_since_test
}  // namespace baokeeper::operations::backup
