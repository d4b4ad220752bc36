#include "baokeeper/job/snapshot_report.hpp"

#include "baokeeper/job/result.hpp"

#include <boost/json.hpp>
#include <gtest/gtest.h>

namespace baokeeper::job {
namespace snapshot_report_test {

namespace json = boost::json;

SnapshotReport success() {
  return {.operation = "0badcafe",
          .key = "ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap",
          .cluster_id = "5f6b4a3c-0000-4000-8000-000000000000",
          .version = "2.7.2",
          .size = 17'000,
          .digest = "sha256:" + std::string(64, 'a'),
          .index = 70,
          .duration = std::chrono::milliseconds(1234),
          .deleted_count = 2,
          .deleted = {"ns/c/a.snap", "ns/c/b.snap"},
          .retention_problem = "The store is slow."};
}

json::object success_object() { return json::parse(to_termination_message(success())).as_object(); }

SnapshotReport failure(SnapshotFailure kind) {
  return {
      .operation = "0badcafe", .failure = kind, .reason = "StoreFull", .message = "It is full."};
}

TEST(SnapshotReport, WhatIsWrittenIsRead) {
  EXPECT_EQ(parse_snapshot_report(to_termination_message(success())), success());
  for (int code = 1; code <= 6; ++code) {
    const auto report = failure(static_cast<SnapshotFailure>(code));
    EXPECT_FALSE(to_string(report.failure).empty()) << code;
    EXPECT_EQ(parse_snapshot_report(to_termination_message(report)), report) << code;
  }
}

// Scripts of people read them.
TEST(SnapshotReport, ExitCodesAreThoseOfTheApi) {
  EXPECT_EQ(exit_code(SnapshotFailure::None), 0);
  EXPECT_EQ(exit_code(SnapshotFailure::Config), 1);
  EXPECT_EQ(exit_code(SnapshotFailure::Login), 2);
  EXPECT_EQ(exit_code(SnapshotFailure::Leader), 3);
  EXPECT_EQ(exit_code(SnapshotFailure::Snapshot), 4);
  EXPECT_EQ(exit_code(SnapshotFailure::Storage), 5);
  EXPECT_EQ(exit_code(SnapshotFailure::Verification), 6);
}

TEST(SnapshotReport, FitsHoweverMuchThereIsToSay) {
  auto report = success();
  report.operation = std::string(500, '\x01');
  report.reason = baokeeper::Reason::from_text(std::string(500, 'R'));
  report.message = std::string(5000, '\x01');
  report.retention_problem = std::string(5000, '\x01');
  report.key = std::string(1024, '"');
  report.cluster_id = std::string(128, 'i');
  report.version = std::string(64, 'v');
  report.deleted.assign(500, "ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap");
  report.deleted_count = report.deleted.size();
  const auto text = to_termination_message(report);
  EXPECT_LE(text.size(), kMessageLimit);
  const auto read = parse_snapshot_report(text);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->digest, report.digest);
  EXPECT_EQ(read->deleted_count, 500U);
  EXPECT_LT(read->deleted.size(), 500U) << "those for which there is no room are only counted";
}

TEST(SnapshotReport, KeepsTheWayOutAtTheEndOfALongSentence) {
  SnapshotReport report;
  report.operation = "1a2b3c4d";
  report.failure = SnapshotFailure::Storage;
  report.reason = "AccessDenied";
  report.message = "cannot store " + std::string(400, 'k') + ": needed: s3:PutObject";
  const auto read = parse_snapshot_report(to_termination_message(report));
  ASSERT_TRUE(read);
  EXPECT_EQ(read->message, report.message);
}

TEST(SnapshotReport, EveryMemberOfASuccessIsNeeded) {
  for (const auto* name : {"operation",
                           "action",
                           "error",
                           "reason",
                           "message",
                           "key",
                           "clusterID",
                           "version",
                           "size",
                           "digest",
                           "index"}) {
    auto object = success_object();
    object.erase(name);
    EXPECT_FALSE(parse_snapshot_report(json::serialize(object))) << name;
    object[name] = json::object{};
    EXPECT_FALSE(parse_snapshot_report(json::serialize(object))) << name;
  }
}

TEST(SnapshotReport, WhatCannotBeIsNotBelieved) {
  const std::pair<const char*, json::value> wrong[] = {
      {"action", "step-down"},
      {"error", "Disk"},
      {"reason", "two words"},
      {"reason", json::value(std::string(65, 'R'))},
      {"size", 0},
      {"size", -5},
      {"size", 2.5},
      {"size", json::value(kLargestSnapshot + 1)},
      {"digest", json::value("sha256:" + std::string(64, 'A'))},
      {"digest", json::value(std::string(64, 'a'))},
      {"digest", json::value("sha512:" + std::string(64, 'a'))},
      {"index", 0},
      {"durationMs", -1},
      {"clusterID", json::value(std::string(129, 'i'))},
      {"clusterID", ""},
      {"clusterID", "a\nb"},
      {"version", json::value(std::string(65, 'v'))},
      {"key", json::value(std::string(1025, 'k'))},
      {"key", "with a blank"},
      {"deleted", "ns/c/a.snap"},
      {"deleted", json::array{1}},
      {"deletedCount", 1},
      {"deletedCount", "2"}};
  for (const auto& [name, value] : wrong) {
    auto object = success_object();
    object[name] = value;
    EXPECT_FALSE(parse_snapshot_report(json::serialize(object))) << name << " " << value;
  }
  auto largest = success_object();
  largest["size"] = kLargestSnapshot;
  EXPECT_TRUE(parse_snapshot_report(json::serialize(largest)));
  EXPECT_FALSE(parse_snapshot_report(json::serialize(largest), {.size = 1 << 30}));
}

TEST(SnapshotReport, AFailureHasASentenceAndNoSnapshot) {
  auto silent = failure(SnapshotFailure::Storage);
  silent.message.clear();
  EXPECT_FALSE(parse_snapshot_report(to_termination_message(silent)));
  auto both = success_object();
  both["error"] = "Storage";
  both["message"] = "It is full.";
  EXPECT_FALSE(parse_snapshot_report(json::serialize(both)));
}

TEST(SnapshotReport, OtherTextsAreNone) {
  EXPECT_FALSE(parse_snapshot_report(""));
  EXPECT_FALSE(parse_snapshot_report("[]"));
  EXPECT_FALSE(parse_snapshot_report("panic: out of memory"));
  const auto text = to_termination_message(success());
  EXPECT_FALSE(parse_snapshot_report(text + std::string(kMessageLimit, ' ')));
  for (std::size_t size = 0; size < text.size(); ++size) {
    EXPECT_FALSE(parse_snapshot_report(text.substr(0, size))) << size;
  }
}

}  // namespace snapshot_report_test
}  // namespace baokeeper::job
