// What the examiner of a rehearsal makes of two inventories, and what of that fits into its report.
#include "../../../src/job/rehearsal/judge.hpp"

#include "baokeeper/job/rehearsal_report.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/snapshot/graft.hpp"

#include <gtest/gtest.h>

namespace rehearsal_test {

using namespace baokeeper;
using api::CheckVerdict;
using inventory::Inventory;
using inventory::Kind;
using inventory::Part;

Inventory with_one(Kind kind, const std::string& place, const std::string& name, const char* fact) {
  Part part{kind, place};
  part.items[name]["digest"] = fact;
  part.count = 1;
  return {"", {part}};
}

std::vector<CheckVerdict> verdicts(const Inventory& before, const Inventory& after) {
  std::vector<CheckVerdict> all;
  for (const auto& finding : job::rehearsal::judge(before, after)) {
    all.push_back(finding.verdict);
  }
  return all;
}

TEST(RehearsalJudge, OnlyTheServersOwnPoliciesMayChange) {
  const auto changed = [](const char* name) {
    return verdicts(with_one(Kind::Policies, "team/", name, "a"),
                    with_one(Kind::Policies, "team/", name, "b"));
  };
  EXPECT_TRUE(changed("response-wrapping").empty());
  EXPECT_EQ(changed("default"), std::vector{CheckVerdict::Refused});
}

TEST(RehearsalJudge, LeasesThatExpireAreNoDifference) {
  const auto leases = [](std::int64_t count) {
    return Inventory{"", {{.kind = Kind::Leases, .place = "database/", .count = count}}};
  };
  EXPECT_TRUE(verdicts(leases(10), leases(3)).empty());
}

TEST(RehearsalJudge, OnlyAPolicyThatExpiresMayBeMissing) {
  Inventory before = with_one(Kind::Policies, "", "for-an-hour", "a");
  const Inventory after{"", {{Kind::Policies}}};
  EXPECT_EQ(verdicts(before, after), std::vector{CheckVerdict::Refused});
  before.parts.front().items["for-an-hour"][inventory::fact::kExpires] = "yes";
  EXPECT_TRUE(verdicts(before, after).empty());
}

TEST(RehearsalJudge, WhatCannotBeReadIsADifferenceOnlyIfItCouldBefore) {
  const Inventory read = with_one(Kind::Secrets, "kv/", "a", "1");
  const Inventory unread{"", {{Kind::Secrets, "kv/", "permission denied"}}};
  EXPECT_EQ(verdicts(unread, unread), std::vector{CheckVerdict::Unknown});
  EXPECT_EQ(verdicts(read, unread), std::vector{CheckVerdict::Refused});
}

TEST(RehearsalJudge, ASealedNamespaceIsNamedOnceAndAsAWhole) {
  const Inventory sealed{
      "", {{Kind::Engines, "s/", "it is sealed"}, {Kind::Policies, "s/", "it is sealed"}}};
  const auto findings = job::rehearsal::judge(sealed, sealed);
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_TRUE(findings.front().message.starts_with("Nothing in the namespace s/ could be read"));
}

TEST(RehearsalReport, ADifferenceSurvivesAnyNumberOfOtherFindings) {
  job::RehearsalReport report{.version = "2.7.2"};
  std::string long_words;
  for (int letters = 0; letters < 1000; ++letters) {
    long_words += "€";
  }
  report.findings.assign(500, {"Inventory", CheckVerdict::Unknown, "a" + long_words});
  report.findings.push_back({"Namespaces", CheckVerdict::Refused, "No."});
  const std::string text = job::to_termination_message(report);
  EXPECT_LE(text.size(), job::kMessageLimit);
  const auto findings = job::parse_rehearsal_report(text).value_or(job::RehearsalReport{}).findings;
  ASSERT_GT(findings.size(), 2U);
  EXPECT_EQ(findings.front(), report.findings.back());
  EXPECT_EQ(findings.back().verdict, CheckVerdict::Unknown);
}

TEST(RehearsalReport, OtherTextIsNone) {
  for (const char* text : {"", "{}", "panic", R"({"findings": []})"}) {
    EXPECT_EQ(job::parse_rehearsal_report(text), std::nullopt) << text;
  }
}

TEST(RehearsalCopy, GetsLeasesOnlyWhereItIsIsolated) {
  for (const char* lease : {"sys/expire/id/database/a", "namespaces/1234/sys/expire/id/a"}) {
    EXPECT_TRUE(snapshot::is_for_rehearsal(lease, true));
    EXPECT_FALSE(snapshot::is_for_rehearsal(lease, false));
  }
  EXPECT_TRUE(snapshot::is_for_rehearsal("auth/1234/role/a", false));
  EXPECT_FALSE(snapshot::is_for_rehearsal("core/audit", true));
  EXPECT_FALSE(snapshot::is_for_rehearsal("core/recovery-key", true));
}

}  // namespace rehearsal_test
