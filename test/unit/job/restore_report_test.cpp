#include "baokeeper/job/restore_report.hpp"

#include <boost/json.hpp>
#include <gtest/gtest.h>

namespace baokeeper::job {
namespace restore_report_test {

namespace json = boost::json;

constexpr int kFailures = 10;

RestoreReport success() {
  return {.operation = "0badcafe",
          .message = "The snapshot is restored.",
          .submission = Submission::Accepted,
          .verified = true,
          .target = "c-0",
          .key = "ns/c/2025-01-15T03-00-00Z-1a2b3c4d.snap",
          .digest = "sha256:" + std::string(64, 'a'),
          .size = 17'000,
          .cluster_id = "5f6b4a3c-0000-4000-8000-000000000000",
          .version = "2.7.2",
          .snapshot_version = "2.6.2"};
}

Submission submission_of(RestoreFailure failure) {
  switch (failure) {
    case RestoreFailure::Refused:
      return Submission::Refused;
    case RestoreFailure::None:
    case RestoreFailure::NotRestored:
    case RestoreFailure::Unverified:
      return Submission::Accepted;
    case RestoreFailure::Unknown:
      return Submission::Unknown;
    default:
      return Submission::NotSent;
  }
}

RestoreReport failure(RestoreFailure kind) {
  auto report = success();
  report.failure = kind;
  report.submission = submission_of(kind);
  report.verified = false;
  report.reason = "StoreFull";
  report.message = "It is full.";
  return report;
}

json::object object_of(const RestoreReport& report) {
  return json::parse(to_termination_message(report)).as_object();
}

TEST(RestoreReport, WhatIsWrittenIsRead) {
  EXPECT_EQ(parse_restore_report(to_termination_message(success())), success());
  for (int kind = 1; kind <= kFailures; ++kind) {
    const auto report = failure(static_cast<RestoreFailure>(kind));
    EXPECT_FALSE(to_string(report.failure).empty()) << kind;
    EXPECT_EQ(parse_restore_report(to_termination_message(report)), report) << kind;
  }
}

// Scripts of people read them.
TEST(RestoreReport, ExitCodesAreThoseOfTheApi) {
  const int codes[] = {0, 1, 2, 3, 5, 6, 7, 4, 8, 9, 10};
  for (int kind = 0; kind <= kFailures; ++kind) {
    EXPECT_EQ(exit_code(static_cast<RestoreFailure>(kind)), codes[kind]) << kind;
  }
}

TEST(RestoreReport, FitsHoweverMuchThereIsToSay) {
  auto report = failure(RestoreFailure::Unknown);
  report.operation = std::string(64, '\x01');
  report.reason = baokeeper::Reason::from_text(std::string(64, 'R'));
  report.message = std::string(5000, '\x01');
  report.key = std::string(1024, '"');
  report.target = std::string(253, 'p');
  report.cluster_id = std::string(128, 'i');
  report.version = std::string(64, 'v');
  report.snapshot_version = std::string(64, 's');
  const auto text = to_termination_message(report);
  EXPECT_LE(text.size(), kMessageLimit);
  const auto read = parse_restore_report(text);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->digest, report.digest);
  EXPECT_EQ(read->submission, Submission::Unknown);
}

TEST(RestoreReport, EveryMemberIsNeeded) {
  for (const auto& member : object_of(success())) {
    if (member.key() == "size" || member.key() == "snapshotVersion") {
      continue;
    }
    auto object = object_of(success());
    object.erase(member.key());
    EXPECT_FALSE(parse_restore_report(json::serialize(object))) << member.key();
    object[member.key()] = json::object{};
    EXPECT_FALSE(parse_restore_report(json::serialize(object))) << member.key();
  }
}

// Of everything in a report what was sent matters most.
TEST(RestoreReport, EachFailureComesWithOneSubmission) {
  for (int kind = 0; kind <= kFailures; ++kind) {
    for (const auto submission :
         {Submission::NotSent, Submission::Refused, Submission::Accepted, Submission::Unknown}) {
      const auto as = static_cast<RestoreFailure>(kind);
      auto report = as == RestoreFailure::None ? success() : failure(as);
      report.submission = submission;
      EXPECT_EQ(parse_restore_report(to_termination_message(report)).has_value(),
                submission == submission_of(as))
          << kind << " " << to_string(submission);
    }
  }
}

TEST(RestoreReport, OnlyASuccessIsVerified) {
  auto report = success();
  report.verified = false;
  EXPECT_FALSE(parse_restore_report(to_termination_message(report)));
  report = failure(RestoreFailure::Unverified);
  report.verified = true;
  EXPECT_FALSE(parse_restore_report(to_termination_message(report)));
}

TEST(RestoreReport, BeforeTheSubmissionLittleMayBeKnown) {
  auto report = failure(RestoreFailure::Storage);
  report.target = report.digest = report.cluster_id = report.version = report.snapshot_version = "";
  report.size = 0;
  EXPECT_EQ(parse_restore_report(to_termination_message(report)), report);
  report.failure = RestoreFailure::Unknown;
  report.submission = Submission::Unknown;
  EXPECT_FALSE(parse_restore_report(to_termination_message(report)));
}

TEST(RestoreReport, WhatCannotBeIsNotBelieved) {
  const std::pair<const char*, json::value> wrong[] = {
      {"action", "snapshot"},
      {"error", "Disk"},
      {"reason", "TwoWords"},  // of a success
      {"reason", "two words"},
      {"message", ""},
      {"submission", "sent"},
      {"verified", "true"},
      {"target", ""},
      {"target", "c 0"},
      {"size", 0},
      {"size", -5},
      {"size", 2.5},
      {"size", json::value(kLargestSnapshot + 1)},
      {"digest", json::value("sha256:" + std::string(64, 'A'))},
      {"digest", json::value(std::string(64, 'a'))},
      {"clusterID", json::value(std::string(129, 'i'))},
      {"clusterID", ""},
      {"version", json::value(std::string(65, 'v'))},
      {"snapshotVersion", "a\nb"},
      {"key", json::value(std::string(1025, 'k'))},
      {"key", "with a blank"}};
  for (const auto& [name, value] : wrong) {
    auto object = object_of(success());
    object[name] = value;
    EXPECT_FALSE(parse_restore_report(json::serialize(object))) << name << " " << value;
  }
}

TEST(RestoreReport, OtherTextsAreNone) {
  EXPECT_FALSE(parse_restore_report(""));
  EXPECT_FALSE(parse_restore_report("[]"));
  EXPECT_FALSE(parse_restore_report("panic: out of memory"));
  const auto text = to_termination_message(success());
  EXPECT_FALSE(parse_restore_report(text + std::string(kMessageLimit, ' ')));
  for (std::size_t size = 0; size < text.size(); ++size) {
    EXPECT_FALSE(parse_restore_report(text.substr(0, size))) << size;
  }
}

}  // namespace restore_report_test
}  // namespace baokeeper::job
