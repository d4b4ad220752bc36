// The gates before Green is made and before it is promoted: checks, snapshot, hook, and spec as an
// upgrade reads it.
#include "../../../../src/operations/blue_green/decisions/preflight.hpp"
#include "blue_green_cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_gates_test {

using enum api::BlueGreenPhase;
using api::HookStage;

api::CheckVerdict verdict_of(const Step& step, std::string_view name) {
  for (const auto& check : step.checks) {
    if (check.name == name) {
      return check.verdict;
    }
  }
  return api::CheckVerdict::Unknown;
}

// Seen in another operator: nothing is checked before it starts.
TEST(BlueGreenPreflight, RunsTheChecksOfARollingUpgradeToo) {
  auto seen = healthy();
  seen.wish.version = "2.5.0";
  seen.wish.image = image_of("2.5.0");
  const auto record = started(seen);
  const auto step = decide(record, seen);
  EXPECT_EQ(step.kind, Step::Kind::GiveUp);
  EXPECT_EQ(step.reason, "DowngradeBlocked");
  const auto next = after(record, step, seen);
  EXPECT_FALSE(next.lock);
  EXPECT_EQ(next.blue_green->failed_target->reason, "DowngradeBlocked");
  EXPECT_EQ(next.blue_green->checks.size(), step.checks.size()) << "they stay to be read";
}

// Seen in another operator: nothing is checked before it starts.
TEST(BlueGreenPreflight, WaitsForASickBlueServer) {
  auto seen = healthy();
  seen.blue.pods[1].ready = false;
  EXPECT_TRUE(waits(decide(started(seen), seen), "ClusterNotReady"));
}

TEST(BlueGreenPreflight, RefusesToMixVersionsAcross2_6) {
  auto seen = healthy();
  seen.serving.version = "2.5.3";
  auto record = idle_record();
  record.release->version = record.current_version = "2.5.3";
  Outcome locked;
  locked.lock = lock::acquire({}, claim_of(record, seen), lock::Existence::Unknown, seen.now).lock;
  record = after(record, act(Act::AcquireLock), seen, locked);
  EXPECT_EQ(decide(record, seen).reason, "BlueGreenVersionIncompatible");
}

TEST(BlueGreenPreflight, WaitsForRoomAndSaysWhatIsMissing) {
  auto seen = healthy();
  seen.room = RoomView{false, "The quota has room for 1 more pod; 3 are needed."};
  const auto step = decide(started(seen), seen);
  EXPECT_TRUE(waits(step, "NoRoomForGreen"));
  EXPECT_EQ(step.message, seen.room->message);
  seen.room.reset();
  EXPECT_TRUE(waits(decide(started(seen), seen), "NoRoomForGreen")) << "not known is not enough";
}

TEST(BlueGreenPreflight, APersonMayKnowBetterAboutRoomAndNothingElse) {
  auto seen = healthy();
  seen.room = RoomView{false, "The nodes are full."};
  seen.green.claims[2].ours = true;
  seen.wish.skip_checks = {"RoomForGreen", "GreenNamesFree"};
  const auto step = decide(started(seen), seen);
  EXPECT_EQ(verdict_of(step, "RoomForGreen"), api::CheckVerdict::Overridden);
  EXPECT_TRUE(waits(step, "GreenNameTaken"));
}

TEST(BlueGreenPreflight, SaysWhatWasNotLookedAt) {
  auto seen = healthy();
  seen.room = RoomView{true, "Only the quotas were looked at."};
  const auto step = decide(started(seen), seen);
  EXPECT_TRUE(goes_to(step, DeployingGreen));
  EXPECT_EQ(verdict_of(step, "RoomForGreen"), api::CheckVerdict::Passed);
  const auto& last = step.checks.at(step.checks.size() - 2);
  EXPECT_EQ(last.message, seen.room->message) << last.name;
}

TEST(BlueGreenPreflight, DoesNotBeginWhileBlueIsToRestart) {
  auto seen = healthy();
  seen.blue.stateful_set->update_revision = "c-2";
  for (auto& [ordinal, pod] : seen.blue.pods) {
    pod.revision = "c-2";
  }
  EXPECT_TRUE(is(decide(idle_record(), seen), Act::AcquireLock));
  EXPECT_TRUE(goes_to(decide(started(seen), seen), DeployingGreen));
  seen.blue.pods[1].revision = "c-1";
  const auto step = decide(started(seen), seen);
  EXPECT_TRUE(waits(step, "RestartInProgress"));
  EXPECT_NE(step.message.find("c-1 is to restart"), std::string::npos) << step.message;
  seen.blue.pods[1].revision = "c-2";
  seen.blue.stateful_set->status_is_current = false;
  EXPECT_TRUE(waits(decide(started(seen), seen), "RestartInProgress"));
  seen.blocker = api::report_of(api::State::RestartFirst, {});
  EXPECT_TRUE(waits(decide(idle_record(), seen), "RestartInProgress")) << "without the lock";
}

TEST(BlueGreenPreflight, NeverStartsOnVolumesThatAreThere) {
  auto seen = healthy();
  seen.green.claims[2].ours = true;
  EXPECT_TRUE(waits(decide(started(seen), seen), "GreenNameTaken"));
}

TEST(BlueGreenPreflight, NeedsARoleForItsJobs) {
  auto seen = healthy();
  seen.wish.executor_role.clear();
  const auto step = decide(started(seen), seen);
  EXPECT_EQ(step.reason, "ExecutorRoleMissing");
  EXPECT_EQ(verdict_of(step, "ExecutorRole"), api::CheckVerdict::Refused);
}

TEST(BlueGreenSnapshot, IsTakenBeforeGreenIsMade) {
  auto seen = healthy();
  seen.wish.snapshot_first = true;
  seen.snapshot_secrets.emplace();
  seen.next_snapshot = resources::SnapshotOrder{{"00000000", 1}, "pre-upgrade", "key", "job"};
  auto record = started(seen);
  EXPECT_TRUE(goes_to(decide(record, seen), Snapshot));
  record = after(record, advance(Snapshot), seen);
  const auto begin = decide(record, seen);
  ASSERT_TRUE(is(begin, Note::BeginSnapshot));
  record = after(record, begin, seen);
  EXPECT_EQ(record.blue_green->snapshot->job, "job");
  EXPECT_TRUE(is(decide(record, seen), Act::CreateSnapshotJob));
  seen.snapshot.emplace();
  seen.snapshot->job.kind = JobReading::Kind::Succeeded;
  job::SnapshotReport report;
  report.key = "key";
  report.size = 7;
  seen.snapshot->report = report;
  const auto finish = decide(record, seen);
  ASSERT_TRUE(is(finish, Note::FinishSnapshot)) << finish.message;
  record = after(record, finish, seen);
  EXPECT_TRUE(record.blue_green->snapshot->completed_at);
  EXPECT_TRUE(goes_to(decide(record, seen), DeployingGreen));
}

TEST(BlueGreenSnapshot, ThatNobodyWantsAnyMoreIsStopped) {
  auto seen = healthy();
  auto record = after(started(seen), advance(Snapshot), seen);
  record.blue_green->snapshot = api::UpgradeSnapshot{.attempts = 1, .job = "job", .key = "key"};
  seen.wish.requests.rollback = "1";
  EXPECT_TRUE(is(decide(record, seen), Act::DeleteSnapshotJob));
}

struct HookTest : testing::Test {
  HookTest() {
    seen.wish.hook = HookWish{"abc", seconds(300)};
    record = after(in(Syncing, healthy()), note(Note::Synced), seen);
  }
  Step step() { return decide(record, seen); }
  void go() { record = after(record, step(), seen); }
  void see(HookView::State state) { seen.hook = HookView{state, false, "u7", ""}; }

  Observation seen = beside();
  Record record;
};

TEST_F(HookTest, IsCommittedBeforeItsJobCanExist) {
  ASSERT_TRUE(is(step(), Note::PrepareHook));
  go();
  ASSERT_TRUE(is(step(), Note::CommitHook));
  go();
  seen.hook_unsent = true;
  ASSERT_TRUE(is(step(), Act::CreateHookJob));
  Outcome made;
  made.uid = "u7";
  record = after(record, step(), seen, made);
  EXPECT_EQ(record.blue_green->hook->stage, HookStage::Created);
  see(HookView::State::Running);
  EXPECT_TRUE(waits(step(), "ValidationHookRunning"));
  see(HookView::State::Succeeded);
  ASSERT_TRUE(is(step(), Note::FinishHook));
  go();
  EXPECT_TRUE(is(step(), Note::Announce));
  seen.hook.reset();
  EXPECT_TRUE(is(step(), Note::Announce)) << "its Job may be gone by now";
}

// Seen in another operator: the result of an earlier hook counts, or it runs twice.
TEST_F(HookTest, ThatMayHaveRunIsNeverRunAgainByItself) {
  go();
  go();
  seen.hook_unsent = false;  // another process committed it
  ASSERT_TRUE(is(step(), Note::LoseHook));
  seen.looked_again.reset();
  EXPECT_TRUE(is(step(), Act::LookAgain));
  seen.looked_again = kNow;
  go();
  EXPECT_EQ(record.blue_green->hook->stage, HookStage::Unknown);
  const auto stands = step();
  EXPECT_EQ(stands.kind, Step::Kind::Fail);
  EXPECT_EQ(stands.reason, "ValidationHookUnknown");
  go();
  seen.wish.requests.retry = "I know";
  ASSERT_TRUE(is(step(), Note::Retry));
  go();
  EXPECT_TRUE(is(step(), Note::PrepareHook));
}

TEST_F(HookTest, AnAnswerThatWasLostIsLookedFor) {
  go();
  go();
  seen.hook_unsent = true;
  Outcome lost;
  lost.kind = Outcome::Kind::Unknown;
  record = after(record, step(), seen, lost);
  seen.hook_unsent = false;
  see(HookView::State::Running);
  ASSERT_TRUE(is(step(), Note::RecordHook));
  go();
  EXPECT_EQ(record.blue_green->hook->job_uid, "u7");
  seen.hook->uid = "u8";  // somebody made another of its name
  EXPECT_TRUE(is(step(), Note::LoseHook));
}

TEST_F(HookTest, ThatFailsTakesTheUpgradeBackOrAsks) {
  go();
  go();
  see(HookView::State::Failed);
  go();
  go();
  EXPECT_TRUE(takes_back(step(), RollbackCleanup));
  EXPECT_EQ(step().reason, "ValidationHookFailed");
  seen.wish.back_on_hook_failure = false;
  EXPECT_EQ(step().kind, Step::Kind::Fail);
}

// Seen in another operator: the result of an earlier hook counts, or it runs twice.
TEST_F(HookTest, OfAnEarlierAttemptIsNoAnswer) {
  go();
  record.blue_green->hook->stage = HookStage::TerminalObserved;
  record.blue_green->hook->succeeded = true;
  record.blue_green->hook->operation_id = "bg-v2-ffffffff";
  EXPECT_TRUE(is(step(), Note::PrepareHook));
}

TEST(BlueGreenWish, HasTheDefaultsOfTheSchema) {
  auto cluster = api::parse_cluster(
      {{"metadata", {{"name", "c"}, {"namespace", "ns"}}},
       {"spec", {{"version", "2.7.2"}, {"upgrade", {{"strategy", "BlueGreen"}}}}}});
  ASSERT_TRUE(cluster.ok());
  const auto wish = wish_of(*cluster, "openbao/openbao");
  EXPECT_TRUE(wish.blue_green);
  EXPECT_TRUE(wish.auto_promote && wish.back_on_job_failure && wish.back_on_hook_failure);
  EXPECT_EQ(wish.max_job_failures, 5);
  EXPECT_EQ(wish.raw_image, "");
  EXPECT_EQ(wish.image, "openbao/openbao:2.7.2");
  EXPECT_FALSE(wish.hold) << "deletionPolicy is Retain";
}

TEST(BlueGreenWish, ReadsWhatSpecSays) {
  const kube::Object settings{
      {"autoPromote", false},
      {"maxJobFailures", 0},
      {"preUpgradeSnapshot", true},
      {"autoRollback", {{"enabled", false}}},
      {"retiredDataHold", "90m"},
      {"verification",
       {{"minSyncDuration", "5m"},
        {"prePromotionHook", {{"image", "check:1"}, {"timeoutSeconds", 60}}}}}};
  auto cluster = api::parse_cluster(
      {{"metadata",
        {{"name", "c"},
         {"namespace", "ns"},
         {"annotations", {{"openbao.org/force-rollback", "true"}}}}},
       {"spec",
        {{"version", "2.7.2"},
         {"breakGlassAck", "n"},
         {"deletionPolicy", "DeletePVCs"},
         {"upgrade",
          {{"strategy", "BlueGreen"},
           {"blueGreen", settings},
           {"requests", {{"promote", "p"}, {"rollback", "r"}, {"retry", "t"}}}}}}}});
  ASSERT_TRUE(cluster.ok());
  const auto wish = wish_of(*cluster, "openbao/openbao");
  EXPECT_FALSE(wish.auto_promote || wish.back_on_job_failure || wish.back_on_hook_failure);
  EXPECT_EQ(wish.max_job_failures, 5) << "0 is no number of attempts";
  EXPECT_TRUE(wish.snapshot_first);
  EXPECT_EQ(wish.hold, minutes(90));
  EXPECT_EQ(wish.min_sync, minutes(5));
  ASSERT_TRUE(wish.hook);
  EXPECT_EQ(wish.hook->timeout, seconds(60));
  EXPECT_EQ(wish.requests, (api::HandledRequests{"t", "p", "r", "true"}));
  EXPECT_EQ(wish.ack, "n");
}

}  // namespace blue_green_gates_test
}  // namespace baokeeper::operations::blue_green
