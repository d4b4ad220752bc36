// What people ask for, at every moment, and what a person is asked.
#include "../../../../src/operations/blue_green/decisions/decide_requests.hpp"
#include "blue_green_cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_requests_test {

using enum api::BlueGreenPhase;

Observation asking(Observation seen, std::string rollback) {
  seen.wish.requests.rollback = std::move(rollback);
  return seen;
}

Record closed(Record record) {
  record.blue_green->way_back = api::WayBack::Closed;
  return record;
}

TEST(Rollback, GoesAsFarBackAsThePhaseNeeds) {
  EXPECT_EQ(decide(in(Preflight, healthy()), asking(healthy(), "1")).kind, Step::Kind::GiveUp);
  for (const auto phase : {DeployingGreen, JoiningMesh, Syncing}) {
    EXPECT_TRUE(takes_back(decide(in(phase, healthy()), asking(beside(), "1")), RollbackCleanup));
  }
  for (const auto phase : {Promoting, DemotingBlue}) {
    EXPECT_TRUE(takes_back(decide(in(phase, healthy()), asking(promoted(), "1")), RollingBack));
  }
}

TEST(Rollback, IsAnsweredWithWhatIsLeftPastThePointOfNoReturn) {
  for (const auto phase : {Promoting, DemotingBlue, Cleanup}) {
    auto record = closed(in(phase, healthy()));
    record.blue_green->snapshot =
        api::UpgradeSnapshot{.attempts = 1, .key = "pre-upgrade.snap", .completed_at = kNow};
    const auto seen = asking(moved(), "1");
    const auto step = decide(record, seen);
    ASSERT_TRUE(is(step, Note::RefuseRollback)) << api::to_string(phase);
    EXPECT_NE(step.message.find("pre-upgrade.snap"), std::string::npos) << step.message;
    EXPECT_NE(step.message.find("loses every write since"), std::string::npos);
    record = after(record, step, seen);
    EXPECT_EQ(record.handled.rollback, "1");
    EXPECT_FALSE(is(decide(record, seen), Note::RefuseRollback)) << "once";
  }
}

// Seen in another operator: it is taken back when Blue has left, or cannot lead any more.
TEST(Rollback, TheFirstLeadershipOfGreenIsThePointWhateverThePhaseSays) {
  auto seen = asking(promoted(), "1");
  lead(seen, Side::Green, 0);
  EXPECT_TRUE(is(decide(in(Promoting, healthy()), seen), Note::RefuseRollback));
  seen = asking(promoted(), "1");
  seen.versions_led = {"2.6.2", "2.7.2"};  // it has led and leads no more
  EXPECT_TRUE(is(decide(in(Promoting, healthy()), seen), Note::RefuseRollback));
}

TEST(Rollback, BetweenImagesOfOneVersionThePointIsTheFirstBlueServerThatLeaves) {
  auto record = in(Cleanup, healthy());
  record.blue_green->blue.version = "2.7.2";
  const auto seen = asking(moved(), "1");
  EXPECT_TRUE(takes_back(decide(record, seen), RollingBack));
  Step begin = note(Note::BeginJob);
  begin.action = MeshAction::RemovePeers;
  record = after(record, begin, moved());
  EXPECT_EQ(record.blue_green->way_back, api::WayBack::Closed);
  EXPECT_TRUE(is(decide(record, seen), Note::RefuseRollback));
}

TEST(Rollback, StopsTheJobThatIsUnderWayFirst) {
  Step begin = note(Note::BeginJob);
  begin.action = MeshAction::Promote;
  auto record = after(in(Promoting, healthy()), begin, healthy());
  const auto seen = asking(beside(), "1");
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Act::DeleteJob));
  EXPECT_EQ(after(record, step, seen).handled.rollback, "") << "not answered before it is done";
  record = after(record, step, seen);
  EXPECT_EQ(record.blue_green->job_failures, 0) << "it did not fail";
  EXPECT_TRUE(takes_back(decide(record, seen), RollingBack));
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.handled.rollback, "1");
}

// Seen in another operator: a request acts on the next upgrade too.
TEST(ForceRollback, AValueActsOnce) {
  auto seen = beside();
  seen.wish.requests.force_rollback = "true";
  auto record = in(Syncing, healthy());
  const auto step = decide(record, seen);
  ASSERT_TRUE(takes_back(step, RollbackCleanup));
  record = after(record, step, seen);
  EXPECT_EQ(record.handled.force_rollback, "true");
  auto next = in(Syncing, healthy());
  next.handled = record.handled;
  EXPECT_FALSE(takes_back(decide(next, seen), RollbackCleanup)) << "the next upgrade is not hit";
  seen.wish.requests.force_rollback = "false";
  EXPECT_TRUE(is(decide(next, seen), Note::AcknowledgeRequests));
}

TEST(Requests, WithoutAnUpgradeAreAnswered) {
  auto seen = asking(healthy(), "1");
  seen.wish.requests.promote = "2";
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  const auto step = decide(idle_record(), seen);
  ASSERT_TRUE(is(step, Note::AcknowledgeRequests));
  const auto record = after(idle_record(), step, seen);
  EXPECT_EQ(record.handled, seen.wish.requests);
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Idle);
}

TEST(Requests, OfARollingUpgradeAreAnsweredButItsRetry) {
  auto seen = asking(healthy(), "1");
  seen.wish.requests.promote = "2";
  seen.wish.requests.retry = "3";
  seen.wish.blue_green = false;
  auto record = idle_record();
  record.upgrade.emplace();
  record.upgrade->from_version = "2.6.1";
  auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::RefuseRollback));
  EXPECT_NE(step.message.find("set spec.version back to 2.6.1"), std::string::npos) << step.message;
  record = after(record, step, seen);
  step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::AcknowledgeRequests));
  record = after(record, step, seen);
  EXPECT_EQ(record.handled, (api::HandledRequests{"", "2", "1", ""}));
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Idle);
}

TEST(Requests, APromoteAtAnotherTimeIsAnsweredAndForgotten) {
  auto seen = beside();
  seen.wish.requests.promote = "now";
  auto record = in(JoiningMesh, healthy());
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::AcknowledgeRequests));
  EXPECT_EQ(after(record, step, seen).handled.promote, "now");
}

// Seen in another operator: a hold that nobody sees.
TEST(Promotion, ThatIsManualWaitsWithoutTheLockAndWithoutADeadline) {
  auto seen = beside();
  seen.wish.auto_promote = false;
  auto record = in(Syncing, seen);
  ASSERT_TRUE(record.blue_green->manual_promotion);
  record = after(record, note(Note::Synced), seen);
  auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Act::ReleaseLock));
  record = after(record, step, seen);
  EXPECT_FALSE(record.lock);
  EXPECT_EQ(record.blue_green->waiting_reason, "AwaitingPromotion");
  seen.now += hours(100);
  seen.looked_again = seen.now;
  EXPECT_TRUE(waits(decide(record, seen), "AwaitingPromotion"));
  // A backup has the lock: it is waited for, and nothing of the approval is lost.
  record.lock = api::OperationLock{"Backup", "openbaocluster/backup"};
  EXPECT_TRUE(waits(decide(record, seen), "AwaitingPromotion"));
  seen.wish.requests.promote = "yes";
  EXPECT_TRUE(waits(decide(record, seen), "OperationLockBlocked"));
  record.lock.reset();
  step = decide(record, seen);
  ASSERT_TRUE(is(step, Act::AcquireLock));
  Outcome locked;
  locked.lock = lock::acquire({}, claim_of(record, seen), lock::Existence::Unknown, seen.now).lock;
  record = after(record, step, seen, locked);
  EXPECT_EQ(record.blue_green->phase, Syncing) << "the same upgrade goes on";
  step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::ApprovePromotion));
  record = after(record, step, seen);
  EXPECT_EQ(record.handled.promote, "yes");
  auto behind = seen;
  behind.green.servers[0].applied_index = 0;
  EXPECT_TRUE(is(decide(record, behind), Note::Unsynced)) << "measured again all the same";
  behind = seen;
  for (auto& [ordinal, server] : behind.blue.servers) {
    server.applied_index += 101;
  }
  EXPECT_TRUE(is(decide(record, behind), Note::Unsynced)) << "a voter would hold up every commit";
  EXPECT_TRUE(is(decide(record, seen), Note::Announce));
}

// Seen in another operator: setting the version back deletes Green in any phase.
TEST(Drift, TakesBackWhileThatIsPossible) {
  auto other = beside();
  other.wish.version = "2.7.3";
  EXPECT_EQ(decide(in(Preflight, healthy()), other).reason, "VersionMismatch");
  EXPECT_TRUE(takes_back(decide(in(Syncing, healthy()), other), RollbackCleanup));
  other = promoted();
  other.wish.version = "2.6.2";
  other.wish.image = image_of("2.6.2");
  // Weakness 3: never by deleting Green at once.
  EXPECT_TRUE(takes_back(decide(in(Promoting, healthy()), other), RollingBack));
  EXPECT_TRUE(takes_back(decide(in(DemotingBlue, healthy()), other), RollingBack));
  auto past = moved();
  past.wish = other.wish;
  EXPECT_TRUE(goes_to(decide(in(DemotingBlue, healthy()), past), Cleanup));
}

// Seen in another operator: scaling looks like another revision.
TEST(Drift, ANumberOfReplicasIsNone) {
  // Weakness 14: they are frozen, and the servers are scaled when it is over.
  auto seen = beside();
  seen.wish.replicas = 5;
  EXPECT_TRUE(is(decide(in(Syncing, healthy()), seen), Note::Synced));
}

// Seen in another operator: a failed target is started again for ever, with the lock held.
TEST(FailedTarget, IsStartedAgainByARequestOrAChangeOnly) {
  auto record = idle_record();
  record.blue_green.emplace().phase = Idle;
  record.blue_green->failed_target =
      api::FailedTarget{"2.7.2", image_of("2.7.2"), kGreen, "GreenPodBroken", "It crashes.", kNow};
  auto seen = healthy();
  EXPECT_TRUE(waits(decide(record, seen), "GreenPodBroken"));
  auto other = seen;
  other.wish.version = "2.7.3";
  EXPECT_TRUE(is(decide(record, other), Note::ForgetTarget));
  seen.wish.requests.retry = "again";
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::Retry));
  record = after(record, step, seen);
  EXPECT_EQ(record.handled.retry, "again");
  EXPECT_TRUE(is(decide(record, seen), Act::AcquireLock));
}

TEST(Lock, ThatIsLostStopsEverythingWhereItIs) {
  auto record = in(DemotingBlue, healthy());
  record.lock = api::OperationLock{"Restore", "openbaorestore/r"};
  EXPECT_TRUE(waits(decide(record, asking(promoted(), "1")), "OperationLockBlocked"));
  record.lock.reset();
  EXPECT_TRUE(is(decide(record, promoted()), Act::AcquireLock));
}

TEST(Phase, ThatNobodyKnowsIsLeftAlone) {
  auto record = in(Cleanup, healthy());
  record.blue_green->phase.reset();
  record.blue_green->unknown_phase = "Dancing";
  EXPECT_TRUE(waits(decide(record, moved()), "PhaseUnknown"));
  EXPECT_EQ(after(record, decide(record, moved()), moved()).blue_green->unknown_phase, "Dancing");
}

/// A rollback whose repair has failed too often.
Record beyond_repair(const Observation& seen) {
  auto record = in(RollingBack, healthy());
  record.blue_green->job_failures = seen.wish.max_job_failures;
  record.blue_green->last_job_failure = "upgrade-c-repair-consensus-5";
  return record;
}

// Seen in another operator: the steps for a person name pods that do not exist; the nonce can be
// guessed.
TEST(BreakGlass, IsEnteredWithANonceAndStepsForThisCluster) {
  const auto seen = promoted();
  auto record = beyond_repair(seen);
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Act::EnterBreakGlass));
  EXPECT_EQ(step.reason, "RollbackConsensusRepairFailed");
  std::string all;
  int number = 0;
  for (const auto& words : step.steps) {
    EXPECT_TRUE(words.starts_with(std::to_string(++number) + ". ")) << words;
    all += words + "\n";
  }
  EXPECT_NE(all.find("job/upgrade-c-repair-consensus-5"), std::string::npos) << all;
  EXPECT_NE(all.find("raft promote c-2"), std::string::npos) << all;
  EXPECT_NE(all.find("raft demote c-" + kGreen + "-0"), std::string::npos) << all;
  EXPECT_FALSE(after(record, step, seen).break_glass) << "not without a nonce";
  Outcome drawn;
  drawn.nonce = "00112233445566778899aabbccddeeff";
  record = after(record, step, seen, drawn);
  ASSERT_TRUE(record.break_glass && record.break_glass->active);
  EXPECT_TRUE(waits(decide(record, seen), "BreakGlassRequired"));
}

TEST(BreakGlass, IsLeftByItsNonceAlone) {
  auto seen = promoted();
  auto record = beyond_repair(seen);
  Outcome drawn;
  drawn.nonce = "00112233445566778899aabbccddeeff";
  record = after(record, decide(record, seen), seen, drawn);
  seen.wish.ack = "00112233445566778899aabbccddeef";  // almost
  const auto refused = decide(record, seen);
  ASSERT_TRUE(is(refused, Note::RefuseAck));
  record = after(record, refused, seen);
  EXPECT_TRUE(waits(decide(record, seen), "BreakGlassRequired")) << "answered once";
  seen.wish.ack = drawn.nonce;
  record = after(record, decide(record, seen), seen);
  EXPECT_FALSE(record.break_glass->active);
  EXPECT_EQ(record.blue_green->rollback_attempt, 1);
  EXPECT_EQ(record.blue_green->job_failures, 0);
  EXPECT_TRUE(is(decide(record, seen), Note::BeginJob)) << "it goes on where it stood";
  // The same value does not open the next one.
  record.blue_green->job_failures = seen.wish.max_job_failures;
  drawn.nonce = "ffeeddccbbaa99887766554433221100";
  record = after(record, decide(record, seen), seen, drawn);
  EXPECT_TRUE(record.break_glass->active);
  EXPECT_TRUE(waits(decide(record, seen), "BreakGlassRequired"));
}

TEST(Deletion, StopsEverything) {
  auto seen = promoted();
  seen.deleting = true;
  EXPECT_EQ(decide(in(Promoting, healthy()), seen).kind, Step::Kind::Idle);
}

}  // namespace blue_green_requests_test
}  // namespace baokeeper::operations::blue_green
