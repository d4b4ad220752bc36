// What each phase does, and what it refuses to go on with.
#include "blue_green_cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_phases_test {

using enum api::BlueGreenPhase;

Observation later(Observation seen, seconds time) {
  seen.now += time;
  seen.looked_again = seen.now;
  return seen;
}

Record with_job(BlueGreenPhase phase, const Observation& seen) {
  Step begin = note(Note::BeginJob);
  begin.action = *row_of(phase).job;
  return after(in(phase, seen), begin, healthy());
}

JobView ended(JobView::State state, std::string message = {}) {
  JobView job;
  job.state = state;
  job.name = "upgrade-c-promote-1";
  job.message = std::move(message);
  return job;
}

TEST(BlueGreenStart, FreezesWhatBlueIsAndWhatGreenWillBe) {
  const auto seen = healthy();
  EXPECT_TRUE(is(decide(idle_record(), seen), Act::AcquireLock));
  const auto status = *started(seen).blue_green;
  EXPECT_EQ(status.phase, Preflight);
  EXPECT_EQ(status.blue, (api::Colour{"", "2.6.2", image_of("2.6.2"), 3}));
  EXPECT_EQ(status.green, (api::Colour{kGreen, "2.7.2", image_of("2.7.2"), 3}));
  EXPECT_TRUE(status.operation_id.starts_with("bg-v2-"));
}

TEST(BlueGreenStart, LeavesARollingUpgradeAlone) {
  auto seen = healthy();
  seen.wish.blue_green = false;
  EXPECT_EQ(decide(idle_record(), seen).kind, Step::Kind::Idle);
  auto record = idle_record();
  record.upgrade.emplace();
  EXPECT_EQ(decide(record, healthy()).kind, Step::Kind::Idle);
}

TEST(BlueGreenStart, WorksWithOneServer) {
  const auto seen = healthy(1);
  const auto record = started(seen);
  EXPECT_TRUE(goes_to(decide(record, seen), DeployingGreen));
}

// Seen in another operator: a Job for each phase, needed or not.
TEST(BlueGreenPhases, GoOneAfterTheOtherWithoutAJobWhereNoneIsNeeded) {
  EXPECT_TRUE(goes_to(decide(in(Preflight, healthy()), healthy()), DeployingGreen));
  EXPECT_TRUE(waits(decide(in(DeployingGreen, healthy()), healthy()), "GreenNotReady"));
  EXPECT_TRUE(goes_to(decide(in(DeployingGreen, healthy()), beside()), JoiningMesh));
  EXPECT_TRUE(goes_to(decide(in(JoiningMesh, healthy()), beside()), Syncing));
}

TEST(Joining, AServerThatDoesNotJoinByItselfIsToldTo) {
  auto seen = beside();
  seen.raft->peers.pop_back();
  const auto record = in(JoiningMesh, healthy());
  EXPECT_TRUE(waits(decide(record, seen), "GreenNotJoined"));
  const auto step = decide(record, later(seen, seconds(21)));
  EXPECT_TRUE(is(step, Note::BeginJob));
  EXPECT_EQ(step.action, MeshAction::Join);
}

// Seen in another operator: a Green server that crashes deletes Green in any phase.
TEST(Deploying, ABrokenImageEndsTheAttemptAtOnce) {
  auto seen = beside();
  seen.green.pods[1].ready = seen.green.pods[1].running = false;
  seen.green.pods[1].waiting_reason = "ImagePullBackOff";
  const auto step = decide(in(DeployingGreen, healthy()), seen);
  EXPECT_TRUE(takes_back(step, RollbackCleanup));
  EXPECT_EQ(step.reason, "GreenPodBroken");
  // Weakness 2: not once it votes.
  vote(seen, Side::Green, true);
  for (const auto phase : {Promoting, DemotingBlue, Cleanup}) {
    EXPECT_FALSE(takes_back(decide(in(phase, healthy()), seen), RollbackCleanup));
  }
}

TEST(Deploying, AnImageOfAnotherVersionEndsTheAttempt) {
  auto seen = beside();
  seen.green.servers[0].version = "2.7.1";
  EXPECT_EQ(decide(in(DeployingGreen, healthy()), seen).reason, "ImageVersionMismatch");
}

// Seen in another operator: a phase lasts for ever, and backups wait for it.
TEST(Deploying, HasADeadline) {
  const auto step = decide(in(DeployingGreen, healthy()), later(healthy(), minutes(11)));
  EXPECT_TRUE(takes_back(step, RollbackCleanup));
  EXPECT_EQ(step.reason, "GreenNotReady");
}

TEST(Deadlines, AreReadFromTheServerFirstAndNeverCountAPause) {
  const auto record = in(DeployingGreen, healthy());
  auto seen = later(healthy(), minutes(11));
  seen.looked_again.reset();
  EXPECT_TRUE(is(decide(record, seen), Act::LookAgain));
  auto paused = healthy();
  paused.wish.paused = true;
  auto standing = after(record, decide(record, paused), paused);
  EXPECT_TRUE(standing.blue_green->paused_at);
  paused.now += hours(5);
  EXPECT_TRUE(waits(decide(standing, paused), "Paused"));
  paused.wish.paused = false;
  standing = after(standing, decide(standing, paused), paused);
  EXPECT_TRUE(waits(decide(standing, paused), "GreenNotReady"));
}

TEST(Syncing, MeasuresEachServersOwnIndexAgainWhateverWasMeasuredBefore) {
  auto record = in(Syncing, healthy());
  auto seen = beside();
  EXPECT_TRUE(is(decide(record, seen), Note::Synced));
  record = after(record, decide(record, seen), seen);
  EXPECT_TRUE(is(decide(record, seen), Note::Announce));
  seen.green.servers[2].applied_index = 800;
  EXPECT_TRUE(is(decide(record, seen), Note::Unsynced));
}

// Seen in another operator: lag is measured once, or not at all.
TEST(Syncing, WithoutAnIndexThereIsNoPromotion) {
  auto record = in(Syncing, healthy());
  auto seen = beside();
  seen.green.servers[1].commit_after_start.reset();
  EXPECT_TRUE(is(decide(record, seen), Act::MakeCommit));
  seen.green.servers.erase(1);
  EXPECT_TRUE(waits(decide(record, seen), "HealthCheckFailed"));
  seen = beside();
  seen.raft.reset();
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait);
}

TEST(Syncing, LastsForMinSyncDuration) {
  auto record = in(Syncing, healthy());
  auto seen = beside();
  seen.wish.min_sync = minutes(5);
  record = after(record, note(Note::Synced), seen);
  const auto step = decide(record, seen);
  EXPECT_TRUE(waits(step, "GreenNotSynced"));
  EXPECT_EQ(step.until, kNow + minutes(5));
  EXPECT_TRUE(is(decide(record, later(seen, minutes(6))), Note::Announce));
}

TEST(Syncing, PromotesOnlyWhenBlueCouldBeDemotedAtOnce) {
  auto seen = beside();
  auto record = after(in(Syncing, healthy()), note(Note::Synced), seen);
  record = after(record, note(Note::Announce), seen);
  EXPECT_TRUE(goes_to(decide(record, seen), Promoting));
  seen.blue.pods[2].ready = false;
  EXPECT_TRUE(waits(decide(record, seen), "PodNotReady"));
}

TEST(Syncing, BetweenImagesOfOneVersionNothingIsAnnounced) {
  auto seen = beside();
  auto record = after(in(Syncing, healthy()), note(Note::Synced), seen);
  record.blue_green->blue.version = record.blue_green->green.version;
  EXPECT_TRUE(goes_to(decide(record, seen), Promoting));
}

TEST(Syncing, AVoteThatNobodyGaveIsTakenBackBeforeAPersonIsAsked) {
  auto seen = beside();
  auto record = after(in(Syncing, healthy()), note(Note::Synced), seen);
  record.blue_green->manual_promotion = true;
  EXPECT_TRUE(is(decide(record, seen), Act::ReleaseLock));
  peer_of(seen, Side::Green, 1).wished.reset();  // autopilot has not seen it yet
  EXPECT_TRUE(waits(decide(record, seen), "VotersNotSettled"));
  peer_of(seen, Side::Green, 1).wished = true;
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.blue_green->phase, JoiningMesh);
  EXPECT_TRUE(is(decide(record, seen), Note::BeginJob));
  peer_of(seen, Side::Green, 1).wished = false;
  EXPECT_TRUE(goes_to(decide(record, seen), Syncing));
}

TEST(Syncing, AGreenServerThatLeadsBeforeItsTimeLeavesOneDirection) {
  auto seen = beside();
  peer_of(seen, Side::Green, 0).voter = true;
  const auto record = in(Syncing, healthy());
  EXPECT_TRUE(goes_to(decide(record, seen), JoiningMesh));
  lead(seen, Side::Green, 0);
  const auto step = decide(record, seen);
  EXPECT_TRUE(goes_to(step, Promoting));
  EXPECT_FALSE(step.announce.empty());
}

TEST(Jobs, AreBelievedOnlyWhereTheConfigurationShowsIt) {
  const auto record = with_job(Promoting, healthy());
  auto seen = beside();
  EXPECT_TRUE(is(decide(record, seen), Act::CreateJob));
  seen.job = ended(JobView::State::Succeeded);
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait);
  const auto late = later(seen, minutes(3));
  const auto repeated = after(record, decide(record, late), late);
  EXPECT_EQ(repeated.blue_green->phase, Promoting);
  EXPECT_EQ(repeated.blue_green->job_failures, 0);
  EXPECT_TRUE(is(decide(repeated, beside()), Note::BeginJob));
  auto many = record;
  many.blue_green->job_attempt = 12;
  EXPECT_EQ(decide(many, later(seen, minutes(1))).kind, Step::Kind::Wait);
  EXPECT_TRUE(is(decide(many, late), Note::FailJob));
  vote(seen, Side::Green, true);
  EXPECT_TRUE(is(decide(record, seen), Note::FinishJob));
  // A wish of autopilot's to take the vote back is no vote.
  peer_of(seen, Side::Green, 1).wished = false;
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait);
}

// Seen in another operator: lag is measured once, or not at all.
TEST(Jobs, MeasureAgainBeforeTheyAreMade) {
  auto seen = beside();
  seen.green.servers[0].applied_index = 0;
  EXPECT_TRUE(waits(decide(with_job(Promoting, healthy()), seen), "NotFollowing"));
  seen = promoted();
  seen.green.servers[0].applied_index = 0;
  EXPECT_TRUE(waits(decide(with_job(DemotingBlue, healthy()), seen), "NotFollowing"));
}

TEST(Jobs, ANewProcessMakesTheCommitThatItMeasuresWithFirst) {
  const auto without = [](Observation seen) {
    for (auto* view : {&seen.blue, &seen.green}) {
      for (auto& [ordinal, server] : view->servers) {
        server.commit_after_start.reset();
      }
    }
    return seen;
  };
  EXPECT_TRUE(is(decide(in(Promoting, healthy()), without(beside())), Act::MakeCommit));
  EXPECT_TRUE(is(decide(with_job(Promoting, healthy()), without(beside())), Act::MakeCommit));
  EXPECT_TRUE(is(decide(with_job(DemotingBlue, healthy()), without(promoted())), Act::MakeCommit));
}

TEST(Jobs, OneThatNobodySeesIsDeletedBeforeItCountsAsFailed) {
  const auto record = with_job(Promoting, healthy());
  const auto late = later(beside(), minutes(3));
  const auto step = decide(record, late);
  EXPECT_TRUE(is(step, Act::DeleteJob));
  Outcome unknown;
  unknown.kind = Outcome::Kind::Unknown;
  EXPECT_TRUE(after(record, step, late, unknown).blue_green->job);
  const auto next = after(record, step, late);
  EXPECT_FALSE(next.blue_green->job);
  EXPECT_EQ(next.blue_green->job_failures, 1);
}

TEST(Jobs, TakeTheUpgradeBackAfterMaxJobFailures) {
  auto seen = beside();
  seen.wish.max_job_failures = 2;
  auto record = in(Promoting, healthy());
  for (int failure = 0; failure < 2; ++failure) {
    const auto begin = decide(record, seen);
    ASSERT_TRUE(is(begin, Note::BeginJob));
    record = after(record, begin, seen);
    auto failed = seen;
    failed.job = ended(JobView::State::Failed, "It failed.");
    record = after(record, decide(record, failed), failed);
  }
  EXPECT_EQ(record.blue_green->job_attempt, 2);
  EXPECT_TRUE(takes_back(decide(record, seen), RollingBack));
  seen.wish.back_on_job_failure = false;
  const auto step = decide(record, seen);
  EXPECT_EQ(step.kind, Step::Kind::Fail);
  record = after(record, step, seen);
  EXPECT_TRUE(waits(decide(record, seen), "PromotionFailed"));
  seen.wish.requests.retry = "again";
  EXPECT_TRUE(is(decide(record, seen), Note::Retry));
  record = after(record, decide(record, seen), seen);
  EXPECT_FALSE(record.blue_green->failure);
  EXPECT_TRUE(is(decide(record, seen), Note::BeginJob));
}

TEST(Demoting, SaysWhenTheLeaderSteppedDown) {
  auto record = with_job(DemotingBlue, healthy());
  record = after(record, decide(record, promoted()), promoted());
  EXPECT_FALSE(record.blue_green->last_step_down);
  const auto seen = later(moved(), seconds(7));
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.blue_green->elections, 1);
  EXPECT_EQ(record.blue_green->last_step_down, seen.now);
}

// Seen in another operator: a demotion that failed is not noticed.
TEST(Demoting, EndsWithExactlyGreenAsVotersAndAGreenLeader) {
  const auto record = in(DemotingBlue, healthy());
  EXPECT_TRUE(is(decide(record, promoted()), Note::BeginJob));
  auto seen = moved();
  EXPECT_TRUE(goes_to(decide(record, seen), Cleanup));
  peer_of(seen, Side::Blue, 2).voter = true;
  EXPECT_FALSE(goes_to(decide(record, seen), Cleanup));
  seen = moved();
  peer_of(seen, Side::Blue, 2).wished = true;  // autopilot is about to give it back
  EXPECT_FALSE(goes_to(decide(record, seen), Cleanup));
  seen = moved();
  seen.raft->peers.push_back({"c-30", true, false, true});  // is no server of Blue
  EXPECT_FALSE(goes_to(decide(record, seen), Cleanup));
}

// Seen in another operator: clients are moved before Green leads, or after Blue has left Raft.
TEST(Cleanup, MovesTheServicesBeforeAnyBlueServerLeavesRaft) {
  auto record = in(Cleanup, healthy());
  auto seen = moved();
  auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::SwitchTraffic));
  EXPECT_EQ(step.side, Side::Green);
  record = after(record, step, seen);
  EXPECT_TRUE(waits(decide(record, seen), "TrafficNotMoved"));
  seen.services = {{"c-public", Side::Green}, {"c-acme", Side::Blue}};
  EXPECT_TRUE(waits(decide(record, later(seen, seconds(9))), "TrafficNotMoved"));
  seen.services = {{"c-public", Side::Green}, {"c-acme", Side::Green}};
  EXPECT_TRUE(waits(decide(record, seen), "TrafficNotMoved")) << "connections drain";
  step = decide(record, later(seen, seconds(9)));
  ASSERT_TRUE(is(step, Note::BeginJob));
  EXPECT_EQ(step.action, MeshAction::RemovePeers);
}

TEST(Cleanup, RemovesTheStatefulSetAndHoldsTheVolumes) {
  auto seen = later(moved(), seconds(60));
  seen.services = {{"c-public", Side::Green}};
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name.size() < 5; });
  auto record = in(Cleanup, healthy());
  Step traffic = note(Note::SwitchTraffic);
  traffic.side = Side::Green;
  record = after(record, traffic, moved());
  auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::BeginRemoval));
  record = after(record, step, seen);
  EXPECT_EQ(record.blue_green->way_back, api::WayBack::Closed);
  EXPECT_TRUE(is(decide(record, seen), Act::DeleteWorkload));
  seen.blue.stateful_set.reset();
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait) << "its pods end";
  seen.blue.pods.clear();
  step = decide(record, seen);
  ASSERT_EQ(step.kind, Step::Kind::Done);
  seen.wish.hold = hours(24);
  record = after(record, step, seen);
  EXPECT_EQ(record.release, (api::Release{"2.7.2", image_of("2.7.2"), true}));
  EXPECT_EQ(record.current_version, "2.7.2");
  EXPECT_FALSE(record.lock);
  const auto& status = *record.blue_green;
  EXPECT_EQ(status.phase, Idle);
  EXPECT_EQ(status.blue_revision, kGreen);
  ASSERT_EQ(status.retired.size(), 1U);
  EXPECT_EQ(status.retired[0].revision, "");
  EXPECT_EQ(status.retired[0].delete_after, seen.now + hours(24));
}

TEST(Cleanup, LeavesAStatefulSetThatIsNotOursAlone) {
  auto seen = later(moved(), seconds(60));
  seen.services = {{"c-public", Side::Green}};
  std::erase_if(seen.raft->peers, [](const auto& peer) { return peer.name.size() < 5; });
  seen.blue.stateful_set->ours = false;
  auto record = in(Cleanup, healthy());
  record.blue_green->traffic = Side::Green;
  record.blue_green->removing = Side::Blue;
  EXPECT_TRUE(waits(decide(record, seen), "WorkloadNotOwned"));
}

// Seen in another operator: dead peers and volumes are left behind.
TEST(RetiredVolumes, GoAfterTheirHoldAndNeverAsTheLastCopy) {
  auto seen = healthy();
  seen.wish.version = "2.6.2";
  seen.wish.image = image_of("2.6.2");
  seen.retired_volumes = {{"0123456789abcdef", true}};
  auto record = idle_record();
  record.blue_green.emplace().phase = Idle;
  record.blue_green->retired = {
      {"0123456789abcdef", "2.6.1", image_of("2.6.1"), 3, kNow - hours(25), kNow - hours(1)}};
  EXPECT_TRUE(is(decide(record, seen), Act::DeleteVolumes));
  auto sick = seen;
  sick.blue.servers[1].applied_index = 0;
  EXPECT_EQ(decide(record, sick).kind, Step::Kind::Idle);
  auto young = record;
  young.blue_green->retired[0].delete_after.reset();
  EXPECT_EQ(decide(young, seen).kind, Step::Kind::Idle) << "kept until a person deletes them";
  seen.retired_volumes = {{"0123456789abcdef", false}};
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::ForgetRetired));
  EXPECT_TRUE(after(record, step, seen).blue_green->retired.empty());
  // One that serves again is not retired.
  seen.serving.revision = "0123456789abcdef";
  seen.retired_volumes = {{"0123456789abcdef", true}};
  EXPECT_TRUE(is(decide(record, seen), Note::ForgetRetired));
}

TEST(RollingBack, MakesBlueTheVotersBeforeAnythingOfGreenGoes) {
  const auto record = in(RollingBack, healthy());
  const auto step = decide(record, promoted());
  ASSERT_TRUE(is(step, Note::BeginJob));
  EXPECT_EQ(step.action, MeshAction::RepairConsensus);
  EXPECT_TRUE(goes_to(decide(record, beside()), RollbackCleanup));
}

TEST(RollingBack, MovesTheServicesBackFirst) {
  auto record = in(RollingBack, healthy());
  record.blue_green->traffic = Side::Green;
  auto seen = promoted();
  seen.services = {{"c-public", Side::Green}};
  const auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::SwitchTraffic));
  EXPECT_EQ(step.side, Side::Blue);
  record = after(record, step, seen);
  EXPECT_TRUE(waits(decide(record, seen), "TrafficNotMoved"));
}

TEST(RollingBack, GoesForwardOnceGreenHasLed) {
  auto seen = promoted();
  lead(seen, Side::Green, 1);
  const auto step = decide(in(RollingBack, healthy()), seen);
  EXPECT_TRUE(goes_to(step, Promoting));
  const auto next = after(in(RollingBack, healthy()), step, seen);
  EXPECT_EQ(next.blue_green->way_back, api::WayBack::Closed);
  EXPECT_EQ(next.blue_green->rollback_reason, "");
}

// Seen in another operator: the cleanup of a rollback removes Blue.
TEST(RollbackCleanup, RemovesGreenAndNothingElse) {
  auto record = in(RollbackCleanup, healthy());
  auto seen = beside();
  EXPECT_TRUE(is(decide(record, seen), Note::BeginJob));
  seen = healthy();
  run(seen, Side::Green);
  auto step = decide(record, seen);
  ASSERT_TRUE(is(step, Note::BeginRemoval));
  EXPECT_EQ(step.side, Side::Green);
  record = after(record, step, seen);
  step = decide(record, seen);
  EXPECT_TRUE(is(step, Act::DeleteWorkload));
  EXPECT_EQ(step.side, Side::Green);
  seen.green.stateful_set.reset();
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::Wait) << "pods may use the volumes";
  seen.green.pods.clear();
  step = decide(record, seen);
  ASSERT_TRUE(is(step, Act::DeleteVolumes));
  EXPECT_EQ(step.revision, kGreen);
  for (auto& [ordinal, claim] : seen.green.claims) {
    claim.ours = false;
  }
  EXPECT_EQ(decide(record, seen).kind, Step::Kind::GiveUp) << "not provably ours: they stay";
  seen.green.claims.clear();
  step = decide(record, seen);
  ASSERT_EQ(step.kind, Step::Kind::GiveUp);
  record = after(record, step, seen);
  EXPECT_FALSE(record.lock);
  EXPECT_EQ(record.blue_green->failed_target->reason, "JobFailed");
  EXPECT_TRUE(waits(decide(record, healthy()), "JobFailed")) << "not started again by itself";
}

TEST(RollbackCleanup, GoesBackToRepairWhereGreenVotes) {
  EXPECT_TRUE(goes_to(decide(in(RollbackCleanup, healthy()), promoted()), RollingBack));
}

}  // namespace blue_green_phases_test
}  // namespace baokeeper::operations::blue_green
