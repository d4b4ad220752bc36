// The rules that rolling upgrades, blue-green upgrades and moves share.
#include "../../../src/operations/move_in/step.hpp"
#include "../../../src/operations/phased/deadline.hpp"
#include "../../../src/operations/phased/pause.hpp"
#include "../../../src/operations/phased/preflight.hpp"
#include "../../../src/operations/phased/progress.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::phased {
namespace phased_test {

using namespace std::chrono_literals;
using api::CheckVerdict;
using enum DeadlineState;
using Kind = PreflightResult::Kind;

constexpr api::WallTime kStart{1'790'000'000s};

TEST(PhasedProgress, ARepeatedWaitKeepsItsStartTime) {
  api::Progress progress;
  wait_for(progress, "PodNotReady", "c-0 is not Ready.", kStart + 900ms);
  wait_for(progress, "PodNotReady", "c-0 is not Ready.", kStart + 5s);
  EXPECT_EQ(progress.waiting_since, kStart);
  wait_for(progress, "PodNotReady", "c-1 is not Ready.", kStart + 6s);
  EXPECT_EQ(progress.waiting_since, kStart + 6s);
  wait_for(progress, "ClusterNotReady", "c-1 is not Ready.", kStart + 7s);
  EXPECT_EQ(progress.waiting_since, kStart + 7s);
  stop_waiting(progress);
  EXPECT_EQ(progress, api::Progress{});
}

TEST(PhasedProgress, ANewPhaseKeepsOnlyAPauseThatHasNotEnded) {
  api::Progress progress{.paused = 30s, .paused_at = kStart};
  wait_for(progress, "PodNotReady", "c-0 is not Ready.", kStart);
  start_phase(progress, kStart + 1500ms);
  EXPECT_EQ(progress, (api::Progress{.phase_started_at = kStart + 1s, .paused_at = kStart}));
}

TEST(PhasedPause, IsRecordedBeforeTheWaitAndEndedBeforeTheNextStep) {
  using move_in::Note;
  const auto next = decide_pause<move_in::Step>;
  const api::Progress paused{.paused_at = kStart};
  EXPECT_FALSE(next({}, false, ""));
  EXPECT_EQ(next({}, true, ""), note(Note::Pause));
  EXPECT_EQ(next({}, false, "No seal."), note(Note::Pause));
  EXPECT_EQ(next(paused, true, "No seal."), move_in::wait("Paused", "spec.paused is set."));
  EXPECT_EQ(next(paused, false, "No seal."),
            move_in::wait("SpecRefused", "spec cannot work: No seal."));
  EXPECT_EQ(next(paused, false, ""), note(Note::Resume));
}

TEST(PhasedDeadline, PausesDoNotCount) {
  const Deadline deadline{.start = kStart, .timeout = 120s};
  api::Progress progress;
  api::pause(progress, kStart + 10s);
  EXPECT_EQ(check_deadline(progress, deadline, kStart + 1h), NotReached);
  api::resume(progress, kStart + 1h);
  const auto end = kStart + 1h + 110s;
  EXPECT_EQ(check_deadline(progress, deadline, end - 1s), NotReached);
  EXPECT_EQ(check_deadline(progress, deadline, end), Exceeded);
  EXPECT_EQ(requeue_at(progress, deadline, end + 1s), end);
  EXPECT_EQ(requeue_at(progress, deadline, end - 1s), end - 1s);
}

TEST(PhasedDeadline, ARestartedOperatorGetsAMinute) {
  const auto restart = kStart + 1h;
  const Deadline deadline{kStart, 120s, Grace{.watching_since = restart}};
  EXPECT_EQ(check_deadline({}, deadline, restart + 59s), NotReached);
  EXPECT_EQ(check_deadline({}, deadline, restart + 60s), RefreshCache);
  EXPECT_EQ(requeue_at({}, deadline, std::nullopt), restart + 60s);
}

TEST(PhasedDeadline, APendingActionGetsAMinute) {
  const Deadline deadline{kStart, 120s, Grace{.action_pending = true}};
  EXPECT_EQ(check_deadline({}, deadline, kStart + 179s), NotReached);
  EXPECT_EQ(check_deadline({}, deadline, kStart + 180s), RefreshCache);
}

TEST(PhasedDeadline, ATimeoutNeedsAFreshCache) {
  const Deadline deadline{kStart, 120s, Grace{.cache_refreshed_at = kStart + 90s}};
  EXPECT_EQ(check_deadline({}, deadline, kStart + 120s), Exceeded);
  EXPECT_EQ(check_deadline({}, deadline, kStart + 121s), RefreshCache);
}

TEST(PhasedDeadline, EachSnapshotAttemptHasItsOwnTimeout) {
  const api::Progress progress{.phase_started_at = kStart};
  EXPECT_EQ(snapshot_timeout_start(progress, {.failed_at = kStart - 5s}), kStart);
  EXPECT_EQ(snapshot_timeout_start(progress, {.started_at = kStart + 5s}), kStart + 5s);
  EXPECT_EQ(snapshot_timeout_start(progress, {.started_at = kStart, .failed_at = kStart + 9s}),
            kStart + 9s);
}

TEST(PhasedPreflight, OnlyAFailedOverridableCheckIsSkipped) {
  const std::vector<std::string> skipped{"Skipped"};
  const auto verdict = [&](const CheckPolicy& check, CheckVerdict found) {
    PreflightResult result;
    add_finding(result, check, {found, ""}, skipped, Precedence::FirstFailure);
    return std::pair(result.checks.at(0).verdict, result.kind);
  };
  using enum CheckVerdict;
  EXPECT_EQ(verdict({.name = "Skipped", .overridable = true}, Refused),
            std::pair(Overridden, Kind::Passed));
  EXPECT_EQ(verdict({.name = "Skipped", .overridable = true}, Passed),
            std::pair(Passed, Kind::Passed));
  EXPECT_EQ(verdict({.name = "Skipped"}, Refused), std::pair(Refused, Kind::Refused));
  EXPECT_EQ(verdict({.name = "Other", .overridable = true}, Unknown),
            std::pair(Unknown, Kind::Waiting));
}

TEST(PhasedPreflight, PrecedenceChoosesTheFailureToReport) {
  const auto reported = [](Precedence precedence) {
    PreflightResult result;
    for (const CheckPolicy& check : {CheckPolicy{.reason = "ClusterNotReady", .transient = true},
                                     CheckPolicy{.reason = "SealRemoved"},
                                     CheckPolicy{.reason = "MountsRemoved"}}) {
      add_finding(result, check, {CheckVerdict::Refused, ""}, {}, precedence);
    }
    return std::pair(result.kind, result.reason);
  };
  EXPECT_EQ(reported(Precedence::FirstFailure),
            std::pair(Kind::Waiting, Reason("ClusterNotReady")));
  EXPECT_EQ(reported(Precedence::FirstRefusal), std::pair(Kind::Refused, Reason("SealRemoved")));
}

}  // namespace phased_test
}  // namespace baokeeper::operations::phased
