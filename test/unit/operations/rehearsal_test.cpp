// What a rehearsal decides in the cases that no story reaches.
#include "../../../src/operations/rehearsal/decide.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace rehearsal_test {

using namespace baokeeper;
using namespace baokeeper::operations::rehearsal;
using api::CheckVerdict;
using api::RehearsalPhase;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr WallTime kBegan{seconds{1'800'000'000}};

/// The copy runs the target, and the examiner is in its last stage.
struct Rehearsal : testing::Test {
  Rehearsal() {
    status.phase = RehearsalPhase::Upgrading;
    status.from_version = "2.6.2";
    status.from_image = "bao:2.6.2";
    status.target_version = "2.7.2";
    status.target_image = "bao:2.7.2";
    status.phase_started_at = kBegan;
    status.before = {seconds{60}, 100 << 20};
    seen.now = kBegan + seconds{30};
    seen.watching_since = kBegan;
    seen.running = {"2.6.2", "bao:2.6.2"};
    seen.asked = {"2.7.2", "bao:2.7.2"};
    seen.target = Target{"2.7.2", "bao:2.7.2", ""};
    pod.uid = "third";
    pod.running = true;
    pod.started_at = format_rfc3339(kBegan + seconds{5});
    examiner.proven_pod = "first";
    examiner.reports.assign(2, {.version = "2.6.2"});
  }

  void report(std::vector<api::UpgradeCheck> findings = {}) {
    examiner.reports.push_back({"", "2.7.2", kBegan + seconds{25}, 900 << 20, std::move(findings)});
  }
  Step step() {
    copy.pod = pod;
    seen.copy = copy;
    seen.examiner = examiner;
    return decide(status, seen);
  }
  api::RehearsalStatus next() { return step().next.value_or(api::RehearsalStatus{}); }

  api::RehearsalStatus status;
  Observation seen;
  CopyView copy{.initialized = true, .asked_for_target = true, .runs_target = true};
  servers::PodView pod;
  ExaminerView examiner;
};

TEST_F(Rehearsal, NineTimesTheMemoryIsOnlyReported) {
  report();
  EXPECT_EQ(next().reason, "RehearsalPassed");
  EXPECT_EQ(next().message,
            "A copy of the data leads with 2.7.2, and nothing differs. Its start time is 20 s "
            "(before: 60 s), and its memory 900 MiB (before: 100 MiB).");
}

TEST_F(Rehearsal, WhatCouldNotBeReadIsNotGreen) {
  report({{"Inventory", CheckVerdict::Unknown, "The policies in a/ could not be read before."}});
  EXPECT_EQ(next().phase, RehearsalPhase::Passed);
  EXPECT_EQ(next().reason, "RehearsalIncomplete");
}

TEST_F(Rehearsal, AKillForMemoryOutweighsAGoodReport) {
  report();
  pod.end_reason = "OOMKilled";
  pod.memory_limit = "1Gi";
  EXPECT_EQ(next().reason, "RehearsalTargetFails");
  EXPECT_NE(next().message.find("1Gi in spec.resources"), std::string::npos);
}

TEST_F(Rehearsal, AKillOfTheOldVersionSaysNothingOfTheTarget) {
  pod.end_reason = "OOMKilled";
  copy.runs_target = false;
  EXPECT_EQ(next().reason, "RehearsalNotPossible");
}

TEST_F(Rehearsal, OneCrashAndWhatTheNodeCausesAreChance) {
  pod.restarts = 1;
  EXPECT_EQ(next().phase, RehearsalPhase::Upgrading);
  pod.restarts = 2;
  EXPECT_EQ(next().reason, "RehearsalTargetFails");
  pod.ended_by_node = true;
  EXPECT_EQ(next().phase, RehearsalPhase::Upgrading);
}

TEST_F(Rehearsal, AReportOfAnEarlierStartPassesNothing) {
  report();
  pod.started_at = format_rfc3339(kBegan + seconds{28});
  EXPECT_EQ(next().phase, RehearsalPhase::Failed);
  pod.started_at = format_rfc3339(kBegan + seconds{5});
  copy.runs_target = false;
  EXPECT_EQ(next().phase, RehearsalPhase::Failed);
}

TEST_F(Rehearsal, TheTimeToLeadGrowsWithTheOldStartAndNeedsAnOperator) {
  seen.now = kBegan + minutes{12};
  EXPECT_EQ(next().phase, RehearsalPhase::Upgrading);
  seen.now = kBegan + minutes{13};
  EXPECT_EQ(next().message, "With 2.7.2, the copy did not come to lead within 13 min.");
  seen.watching_since = kBegan + minutes{12};
  EXPECT_EQ(next().phase, RehearsalPhase::Upgrading);
}

TEST_F(Rehearsal, ACopyThatGetsOutAfterItsRestartEndsIt) {
  seen.isolation.finding = operations::restore::IsolationView::Finding::Open;
  EXPECT_EQ(next().reason, "NetworkPolicyNotEnforced");
}

TEST_F(Rehearsal, AnEvictedExaminerIsNoResult) {
  examiner.lost = true;
  EXPECT_EQ(next().reason, "RehearsalNotPossible");
}

TEST_F(Rehearsal, APassBelongsToOneImageAndOneAttempt) {
  status.phase = RehearsalPhase::Passed;
  EXPECT_EQ(next(), status);
  seen.retry = "again";
  EXPECT_EQ(next().phase, RehearsalPhase::Checking);
  seen.retry.clear();
  seen.target = Target{"2.7.2", "other:2.7.2", ""};
  EXPECT_EQ(next().target_image, "other:2.7.2");
  seen.target.reset();
  seen.asked = seen.running;
  EXPECT_EQ(step().next, std::nullopt);
}

}  // namespace rehearsal_test
