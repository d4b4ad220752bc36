// Start, retry, retarget, revert, pause: what a person asks for.
#include "../../../../src/operations/rolling/progress.hpp"
#include "../../../../src/operations/upgrade/preflight.hpp"
#include "upgrade_cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::upgrade {
namespace upgrade_requests_test {

using api::WayBack;

api::OperationLock backup_lock() {
  return {"Backup", "openbaocluster/backup", "0b0b0b0b", "Scheduled.", kNow, kNow};
}

/// An upgrade that stopped in Pods, its lock released.
Record stopped(const Observation& seen, const std::string& reason = "PodNotReady") {
  Record record = running(seen, UpgradePhase::Pods);
  record.upgrade->failure =
      api::UpgradeFailure{Reason::from_text(reason), "It stopped.", kNow - minutes(9)};
  record.lock.reset();
  return record;
}

TEST(UpgradeStart, TakesTheLockFirstAndBeginsWithIt) {
  const Observation seen = healthy();
  const Step step = decide(idle_record(), seen);
  ASSERT_EQ(step.act, Act::AcquireLock);
  const Record record = running(seen);
  EXPECT_EQ(record.upgrade->phase, UpgradePhase::Preflight);
  EXPECT_EQ(record.upgrade->from_version, "2.6.2");
  EXPECT_EQ(record.upgrade->target_version, "2.7.2");
  EXPECT_EQ(record.upgrade->current_partition, 3);
  EXPECT_EQ(record.upgrade->operation_id.size(), 8U);
  EXPECT_EQ(record.upgrade->operation_id, record.lock->operation_id);
  EXPECT_EQ(record.release, idle_record().release) << "no template changes before it is accepted";
}

TEST(UpgradeStart, OnlyWhenSpecDiffersAndNothingHoldsItBack) {
  const std::vector<std::pair<const char*, void (*)(Observation&)>> reasons{
      {"same",
       [](Observation& seen) {
         seen.wish = healthy().wish, seen.wish.version = "2.6.2",
         seen.wish.image = image_of("2.6.2");
       }},
      {"paused", [](Observation& seen) { seen.wish.paused = true; }},
      {"blue-green", [](Observation& seen) { seen.wish.rolling = false; }},
      {"not initialized", [](Observation& seen) { seen.initialized = false; }},
      {"deleting", [](Observation& seen) { seen.deleting = true; }},
      {"refused", [](Observation& seen) { seen.spec_problem = "spec.backup: not here"; }},
      {"break glass", [](Observation& seen) { seen.held_by_person = true; }}};
  for (const auto& [name, bend] : reasons) {
    Observation seen = healthy();
    bend(seen);
    EXPECT_EQ(decide(idle_record(), seen).kind, StepKind::Idle) << name;
  }
}

TEST(UpgradeStart, LeavesABlueGreenUpgradeItsLockAndItsRequests) {
  Observation seen = healthy();
  Record record = running(seen);
  record.upgrade.reset();
  record.blue_green.emplace().phase = api::BlueGreenPhase::Promoting;
  EXPECT_EQ(decide(record, seen).kind, StepKind::Idle);
  record.blue_green.reset();
  seen.wish.rolling = false;
  seen.wish.retry_token = "again";
  EXPECT_EQ(decide(record, seen).kind, StepKind::Idle);
}

TEST(UpgradeStart, AnImageAloneIsAnUpgradeToo) {
  Observation seen = healthy();
  seen.wish.version = "2.6.2";
  seen.wish.image = "mirror/openbao:2.6.2";
  EXPECT_EQ(decide(idle_record(), seen).act, Act::AcquireLock);
}

TEST(UpgradeStart, BeginsFromWhatWasAcceptedLastWhereCurrentVersionIsBehind) {
  Observation seen = healthy();
  Record record = idle_record();
  record.current_version = "2.6.1";
  seen.wish.version = "2.6.1";
  seen.wish.image = image_of("2.6.1");
  record.upgrade = begun(record, seen);
  EXPECT_EQ(record.upgrade->from_version, "2.6.2");
  EXPECT_EQ(preflight(record, seen).reason, "DowngradeBlocked");
}

TEST(UpgradeStart, ALockOfAnotherIsWaitedForAndNamed) {
  Record record = idle_record();
  record.lock = backup_lock();
  const Step step = decide(record, healthy());
  EXPECT_EQ(step.kind, StepKind::Wait);
  EXPECT_EQ(step.reason, "OperationLockBlocked");
  EXPECT_NE(step.message.find("for a backup"), std::string::npos);
  Observation gone = healthy();
  gone.lock_holder = lock::Existence::Gone;
  EXPECT_EQ(decide(record, gone).act, Act::AcquireLock);
}

TEST(UpgradeStart, ALeftoverLockIsReleased) {
  Observation seen = healthy();
  const Record begun = running(seen);
  Record record = idle_record();
  record.lock = begun.lock;
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  const Step step = decide(record, seen);
  ASSERT_EQ(step.act, Act::ReleaseLock);
  EXPECT_FALSE(after(record, step, seen).lock);
}

TEST(UpgradeLock, LostInTheMiddleStopsTheUpgrade) {
  const Observation seen = accepted();
  Record record = running(seen, UpgradePhase::Pods);
  record.lock = backup_lock();
  const Step step = decide(record, seen);
  EXPECT_EQ(step.kind, StepKind::Fail);
  EXPECT_EQ(step.reason, "OperationLockLost");
  EXPECT_EQ(after(record, step, seen).lock, backup_lock()) << "another's lock is left alone";
  record.lock.reset();
  EXPECT_EQ(decide(record, seen).act, Act::AcquireLock);
}

TEST(UpgradeLock, BeforeThePreflightIsOverItIsOnlyWaitedFor) {
  Record record = running(healthy());
  record.lock = backup_lock();
  EXPECT_EQ(decide(record, healthy()).reason, "OperationLockBlocked");
}

// A table of progress, versions, failed and retry pending.
TEST(UpgradeRetry, TheTable) {
  Observation seen = accepted();
  const Record failed = stopped(seen);
  EXPECT_EQ(decide(failed, seen).kind, StepKind::Wait) << "set, equal, failed, no retry: wait";
  EXPECT_EQ(decide(failed, seen).reason, "PodNotReady");
  seen.wish.retry_token = "again";
  const Step retry = decide(failed, seen);
  ASSERT_EQ(retry.kind, StepKind::Note) << "set, equal, failed, retry: retry";
  ASSERT_EQ(retry.note, Note::Retry);
  const Record next = after(failed, retry, seen);
  EXPECT_EQ(next.handled.retry, "again");
  EXPECT_FALSE(next.upgrade->failure);
  EXPECT_NE(next.upgrade->operation_id, failed.upgrade->operation_id);
  EXPECT_EQ(next.upgrade->phase, UpgradePhase::Preflight);
  EXPECT_EQ(decide(next, seen).act, Act::AcquireLock);

  const Record going = running(seen, UpgradePhase::Pods);
  const Step stray = decide(going, seen);
  ASSERT_EQ(stray.note, Note::AcknowledgeRetry) << "set, equal, not failed: acknowledged";
  EXPECT_EQ(after(going, stray, seen).handled.retry, "again");
  Observation idle = healthy();
  idle.wish.version = "2.6.2";
  idle.wish.image = image_of("2.6.2");
  idle.wish.retry_token = "again";
  EXPECT_EQ(decide(idle_record(), idle).note, Note::AcknowledgeRetry) << "nil, equal";
  Record answered = idle_record();
  answered.handled.retry = "again";
  EXPECT_EQ(decide(answered, idle).kind, StepKind::Idle) << "acts once";
}

TEST(UpgradeRetry, ALongTokenIsKeptByItsDigestAndActsOnce) {
  Observation seen = accepted();
  seen.wish.retry_token = std::string(1024, 'x');
  const Record next = after(stopped(seen), decide(stopped(seen), seen), seen);
  EXPECT_LE(next.handled.retry.size(), 256U);
  Record again = stopped(seen);
  again.handled.retry = next.handled.retry;
  EXPECT_EQ(decide(again, seen).kind, StepKind::Wait);
}

TEST(UpgradeRetarget, ForwardDropsTheTargetAndKeepsWhereItCameFrom) {
  Observation seen = accepted();
  Record record = running(seen, UpgradePhase::Pods);
  seen.wish.version = "2.7.3";
  seen.wish.image = image_of("2.7.3");
  EXPECT_EQ(decide(record, seen).act, Act::DeletePullPods);
  seen.pulls.clear();
  const Step step = decide(record, seen);
  ASSERT_EQ(step.kind, StepKind::Retarget);
  const Record next = after(record, step, seen);
  EXPECT_EQ(next.upgrade->target_version, "2.7.3");
  EXPECT_EQ(next.upgrade->from_version, "2.6.2");
  EXPECT_EQ(next.upgrade->phase, UpgradePhase::Preflight);
  EXPECT_EQ(next.release->version, "2.7.2") << "until the new one is accepted";
}

struct Back {
  bool untouched, led, known;
  StepKind kind;
  const char* what;
};

TEST(UpgradeRevert, AsLongAsNoServerOfTheNewVersionHasLed) {
  for (const Back& row : {Back{true, false, true, StepKind::Note, "nothing touched: abandoned"},
                          Back{false, false, true, StepKind::Retarget, "open: walked back"},
                          Back{false, true, true, StepKind::Fail, "led: refused"},
                          Back{false, false, false, StepKind::Wait, "not known: asked again"}}) {
    Observation seen = accepted();
    seen.pulls.clear();
    Record record = running(seen, row.untouched ? UpgradePhase::PullImage : UpgradePhase::Pods);
    seen.wish.version = "2.6.2";
    seen.wish.image = image_of("2.6.2");
    seen.versions_led = {"2.6.2"};
    if (row.led) {
      seen.versions_led->push_back("2.7.2");
    }
    if (!row.known) {
      seen.versions_led.reset();
    }
    const Step step = decide(record, seen);
    EXPECT_EQ(step.kind, row.kind) << row.what;
    if (row.untouched) {
      EXPECT_EQ(step.note, Note::Abandon);
      EXPECT_FALSE(after(record, step, seen).upgrade);
      EXPECT_FALSE(after(record, step, seen).lock);
    }
    if (row.led) {
      EXPECT_EQ(step.reason, "RevertRefused");
      const Record refused = after(record, step, seen);
      EXPECT_EQ(refused.upgrade->way_back, WayBack::Closed);
      EXPECT_FALSE(refused.lock);
      EXPECT_EQ(decide(refused, seen).kind, StepKind::Wait) << "said once";
      seen.wish.version = "2.7.2";
      seen.wish.image = image_of("2.7.2");
      EXPECT_EQ(decide(refused, seen).note, Note::Retry) << "goes on without a token";
    }
  }
}

TEST(UpgradeRevert, WithNobodyToAskWhatWasSeenCounts) {
  Observation seen = accepted(1);
  seen.pulls.clear();
  Record record = running(seen, UpgradePhase::Pods);
  break_pod(seen, 0);
  seen.raft.reset();
  seen.versions_led.reset();
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  EXPECT_EQ(decide(record, seen).kind, StepKind::Retarget);
  record.upgrade->way_back = WayBack::Closed;
  EXPECT_EQ(decide(record, seen).reason, "RevertRefused");
}

TEST(UpgradeRevert, StopsWhenTheNewVersionComesToLeadMeanwhile) {
  Observation seen = accepted();
  seen.pulls.clear();
  update(seen, 2);
  Record record = running(seen, UpgradePhase::Pods);
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  record = after(record, decide(record, seen), seen);
  ASSERT_EQ(record.upgrade->target_version, "2.6.2");
  record.lock->operation_id = record.upgrade->operation_id;
  EXPECT_NE(decide(record, seen).kind, StepKind::Fail);
  lead(seen, 2);
  const Step step = decide(record, seen);
  ASSERT_EQ(step.kind, StepKind::Fail);
  EXPECT_EQ(step.reason, "RevertRefused");
  record = after(record, step, seen);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "no retry by itself: it would fail again";
  seen.wish.version = "2.7.2";
  seen.wish.image = image_of("2.7.2");
  EXPECT_EQ(decide(record, seen).kind, StepKind::Retarget) << "forward it goes";
}

TEST(UpgradePause, StopsTheClockInEveryPhase) {
  for (int phase = 0; phase < static_cast<int>(UpgradePhase::Done); ++phase) {
    Observation seen =
        static_cast<UpgradePhase>(phase) > UpgradePhase::AcceptTemplate ? accepted() : healthy();
    seen.wish.paused = true;
    Record record = running(seen, static_cast<UpgradePhase>(phase));
    const Step pause = decide(record, seen);
    ASSERT_EQ(pause.note, Note::Pause) << phase;
    record = after(record, pause, seen);
    seen.now += std::chrono::hours(5);
    EXPECT_EQ(decide(record, seen).reason, "Paused") << phase;
    seen.wish.paused = false;
    const Step go = decide(record, seen);
    ASSERT_EQ(go.note, Note::Resume) << phase;
    record = after(record, go, seen);
    EXPECT_NE(decide(record, seen).kind, StepKind::Fail) << phase << ": the pause counted";
  }
}

TEST(UpgradePause, ASpecThatIsRefusedStopsTheClockToo) {
  Observation seen = accepted();
  seen.spec_problem = "spec.backup: not here";
  Record record = running(seen, UpgradePhase::Pods);
  record = after(record, decide(record, seen), seen);
  ASSERT_TRUE(record.upgrade->paused_at.has_value());
  seen.now += std::chrono::hours(5);
  const Step held = decide(record, seen);
  EXPECT_EQ(held.reason, "SpecRefused");
  EXPECT_NE(held.message.find("spec.backup: not here"), std::string::npos) << held.message;
  seen.spec_problem.clear();
  EXPECT_EQ(decide(record, seen).note, Note::Resume);
}

TEST(UpgradePause, AFailedOneIsNotTriedAgainWithASpecThatIsRefused) {
  Observation seen = healthy();
  Record record = running(seen);
  record = after(record, fail("PodNotReady", "No."), seen);
  seen.wish.retry_token = "again";
  seen.spec_problem = "spec.backup: not here";
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait);
  seen.spec_problem.clear();
  EXPECT_EQ(decide(record, seen).note, Note::Retry);
}

TEST(UpgradeReplicas, AFailedOneThatTouchedNothingTakesTheNewNumberWithARetry) {
  Observation seen = healthy();
  Record record = running(seen);
  record = after(record, fail("ClusterNotReady", "No."), seen);
  seen.wish.replicas = 5;
  seen.wish.retry_token = "again";
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.upgrade->replicas, 5);
}

TEST(UpgradeReplicas, AChangeWaitsUntilItEnds) {
  Observation seen = accepted();
  const Record record = running(seen, UpgradePhase::Pods);
  seen.wish.replicas = 5;
  EXPECT_EQ(decide(record, seen), decide(record, accepted()));
}

TEST(UpgradeForeign, ProgressOfAnotherOperatorBeginsAgainAtThePreflight) {
  Observation seen = healthy();
  Record record = idle_record();
  record.upgrade.emplace();
  record.upgrade->from_version = "2.6.2";
  record.upgrade->target_version = "2.7.2";
  record.upgrade->current_partition = 1;
  ASSERT_EQ(decide(record, seen).act, Act::AcquireLock);
  Outcome locked;
  locked.lock = lock::acquire({}, claim_of(record, seen), {}, seen.now).lock;
  record = next_status(record, act(Act::AcquireLock), locked, seen);
  const Step step = decide(record, seen);
  ASSERT_EQ(step.kind, StepKind::Retarget);
  record = after(record, step, seen);
  EXPECT_EQ(record.upgrade->replicas, 3);
  EXPECT_EQ(record.upgrade->from_image, image_of("2.6.2"));
}

}  // namespace upgrade_requests_test
}  // namespace baokeeper::operations::upgrade
