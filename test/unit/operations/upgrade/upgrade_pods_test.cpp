// The walk over the pods, and what comes before and after it.
#include "../../../../src/operations/rolling/decide_phases.hpp"
#include "../../../../src/operations/upgrade/between_versions.hpp"
#include "upgrade_cluster.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations::upgrade {
namespace upgrade_pods_test {

using api::UpgradeMode;
using api::WayBack;

Record in_pods(const Observation& seen) { return running(seen, UpgradePhase::Pods); }

/// Pod 2 was patched and its server is up, with a commit made for it at 100.
Record with_pod_2_in_flight(Observation& seen) {
  Record record = after(in_pods(seen), decide(in_pods(seen), seen), seen);
  update(seen, 2);
  record.upgrade->commit_for = seen.pods.at(2).start();
  record.upgrade->commit_target = 100;
  return record;
}

TEST(Walk, TheHighestOrdinalIsPatchedFirst) {
  const Observation seen = accepted();
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.act, Act::PatchPodInPlace);
  EXPECT_EQ(step.ordinal, 2);
  EXPECT_EQ(step.image, image_of("2.7.2"));
  EXPECT_EQ(step.revision, "r2");
  const Record next = after(in_pods(seen), step, seen);
  EXPECT_EQ(next.upgrade->current_partition, 2);
  EXPECT_EQ(next.upgrade->current_pod, "c-2");
  Record unknown = next_status(in_pods(seen), step, {Outcome::Kind::Unknown, "no answer"}, seen);
  EXPECT_EQ(unknown.upgrade->waiting_for, "c-2 gets 2.7.2. Tried again after: no answer.");
  unknown.upgrade->waiting_for.clear();
  unknown.upgrade->waiting_since.reset();
  EXPECT_EQ(unknown, in_pods(seen)) << "a lost answer changes no progress";
}

TEST(Walk, ATimeoutQuotesOnlyTheErrorOfThePendingAction) {
  Observation seen = accepted();
  const Record record = in_pods(seen);
  seen.now += minutes(11);
  seen.looked_again = seen.now;
  seen.failed_action = FailedAction{action_key(act_on(Act::PatchPodInPlace, 2)), "no answer"};
  EXPECT_EQ(decide(record, seen).message,
            "Timed out after 10 min: c-2 gets 2.7.2. Tried again after: no answer.");
  seen.failed_action->key = action_key(act_on(Act::PatchPodInPlace, 1));
  EXPECT_EQ(decide(record, seen).message, "Timed out after 10 min: c-2 gets 2.7.2.");
}

TEST(Walk, PodsWhoseImageAWebhookChoseAreReplaced) {
  Observation seen = accepted();
  seen.pods.at(2).image = "mirror.example/openbao:2.6.2";
  Record record = running(seen, UpgradePhase::AcceptTemplate);
  record = next_status(record, act(Act::AcceptRelease), {}, seen);
  EXPECT_EQ(decide(record, seen).mode, UpgradeMode::Replace);

  seen = accepted();
  record = with_pod_2_in_flight(seen);
  seen.pods.at(2).image = "mirror.example/openbao:2.7.2";
  EXPECT_EQ(decide(record, seen).note, Note::CompletePod);
}

TEST(Walk, ReplaceLowersThePartition) {
  const Observation seen = accepted();
  Record record = in_pods(seen);
  record.upgrade->mode = UpgradeMode::Replace;
  const Step step = decide(record, seen);
  EXPECT_EQ(step.act, Act::LowerPartition);
  EXPECT_EQ(step.partition, 2);
}

TEST(Walk, NoAddressGoesAwayJustAfterAnotherCameBack) {
  Observation seen = accepted();
  Record record = in_pods(seen);
  record.upgrade->mode = UpgradeMode::Replace;
  seen.pods.at(1).ready_since = kNow - std::chrono::milliseconds(300);
  const Step step = decide(record, seen);
  EXPECT_EQ(step.kind, StepKind::Wait);
  EXPECT_EQ(step.until, kNow + std::chrono::milliseconds(700));
  seen.now = *step.until;
  EXPECT_EQ(decide(record, seen).act, Act::LowerPartition);
  seen.now = kNow;
  record.upgrade->mode = UpgradeMode::InPlace;
  EXPECT_EQ(decide(record, seen).act, Act::PatchPodInPlace) << "it keeps its address";
}

TEST(Walk, ACommitIsMadeWhileAServerWaitsForAWordOfItsLeader) {
  Observation seen = accepted();
  Record record = with_pod_2_in_flight(seen);
  seen.pods.at(2).ready = false;
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait);
  record.upgrade->commit_for = "an earlier start";
  EXPECT_EQ(decide(record, seen).act, Act::MakeCommit);
}

TEST(Walk, ARefusedPatchFallsBackWithTheReason) {
  const Observation seen = accepted();
  const Record record = in_pods(seen);
  const Record next =
      next_status(record, decide(record, seen), {Outcome::Kind::Refused, "denied by p"}, seen);
  EXPECT_EQ(next.upgrade->mode, UpgradeMode::Replace);
  EXPECT_NE(next.upgrade->mode_reason.find("denied by p"), std::string::npos);
  EXPECT_EQ(decide(next, seen).act, Act::LowerPartition);
}

TEST(Walk, NoServerIsTakenDownWhileAnotherIsNotBack) {
  const std::vector<std::pair<const char*, void (*)(Observation&)>> troubles{
      {"gone", [](Observation& seen) { seen.pods.erase(1); }},
      {"not Ready", [](Observation& seen) { seen.pods.at(1).ready = false; }},
      {"deleting", [](Observation& seen) { seen.pods.at(1).deleting = true; }},
      {"silent", [](Observation& seen) { seen.servers.at(1).answered = false; }},
      {"sealed", [](Observation& seen) { seen.servers.at(1).sealed = true; }},
      {"no voter", [](Observation& seen) { seen.raft->peers[1].voter = false; }},
      {"behind", [](Observation& seen) { seen.servers.at(1).applied_index = 80; }},
      {"far behind", [](Observation& seen) { seen.servers.at(0).applied_index = 5000; }},
      {"no configuration", [](Observation& seen) { seen.raft.reset(); }},
      {"no leader", [](Observation& seen) { seen.servers.at(0).active = false; }},
      {"two leaders", [](Observation& seen) { seen.servers.at(1).active = true; }},
      {"another leader in the configuration",
       [](Observation& seen) { seen.raft->peers[0].leader = false; }}};
  for (const auto& [name, bend] : troubles) {
    Observation seen = accepted();
    bend(seen);
    const Step step = decide(in_pods(seen), seen);
    EXPECT_EQ(step.kind, StepKind::Wait) << name;
    EXPECT_FALSE(step.reason.empty()) << name;
    EXPECT_FALSE(step.message.empty()) << name;
    EXPECT_TRUE(step.until) << name;
  }
}

TEST(Walk, WithoutACommitToMeasureWithOneIsMade) {
  Observation seen = accepted();
  seen.servers.at(1).commit_after_start.reset();
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.act, Act::MakeCommit);
  EXPECT_EQ(step.ordinal, 1);
}

TEST(Walk, ReadyIsNotBack) {
  Observation seen = accepted();
  Record record = with_pod_2_in_flight(seen);
  EXPECT_EQ(decide(record, seen).note, Note::CompletePod);
  record.upgrade->commit_target = 101;
  EXPECT_EQ(decide(record, seen).reason, "NotFollowing");
  record.upgrade->commit_for = "an earlier start";
  EXPECT_EQ(decide(record, seen).act, Act::MakeCommit) << "a commit for an earlier start";
}

TEST(Walk, AnOldPodThatIsStillReadyIsNotUpgraded) {
  Observation seen = accepted();
  Record record = after(in_pods(seen), decide(in_pods(seen), seen), seen);
  seen.stateful_set->partition = 2;
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "old revision";
  seen.pods.at(2).revision = "r2";
  seen.pods.at(2).image = image_of("2.7.2");
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "old container still answers with 2.6.2";
}

TEST(Walk, ALostAnswerOfAPatchIsSeenInThePod) {
  Observation seen = accepted();
  update(seen, 2);
  seen.stateful_set->partition = 3;
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.act, Act::LowerPartition);
  EXPECT_EQ(step.partition, 2);
}

TEST(Walk, AStaleTemplateIsWaitedFor) {
  Observation seen = accepted();
  seen.stateful_set->image = image_of("2.6.2");
  EXPECT_EQ(decide(in_pods(seen), seen).reason, "TemplateNotRendered");
  seen = accepted();
  seen.stateful_set->status_is_current = false;
  EXPECT_EQ(decide(in_pods(seen), seen).reason, "TemplateNotRendered");
}

TEST(Walk, APodOnANodeWithoutTheImageGetsItFirst) {
  Observation seen = accepted();
  seen.pods.at(2).node = "node-9";
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.act, Act::CreatePullPod);
  EXPECT_EQ(step.node, "node-9");
}

TEST(Walk, ABrokenPodOfTheOldTemplateIsReplacedOnce) {
  Observation seen = accepted();
  break_pod(seen, 1);
  Record record = in_pods(seen);
  const Step step = decide(record, seen);
  ASSERT_EQ(step.act, Act::DeletePod);
  EXPECT_EQ(step.ordinal, 1);
  record = after(record, step, seen);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait);
}

TEST(Walk, ABrokenPodOfTheNewTemplateStopsWithItsWordsAndIsTakenBack) {
  for (const auto mode : {UpgradeMode::InPlace, UpgradeMode::Replace}) {
    Observation seen = accepted();
    Record record = with_pod_2_in_flight(seen);
    seen.pulls.clear();
    record.upgrade->mode = mode;
    break_pod(seen, 2);
    const Step step = decide(record, seen);
    ASSERT_EQ(step.kind, StepKind::Fail);
    EXPECT_EQ(step.reason, "PodNotReady");
    EXPECT_NE(step.message.find("CrashLoopBackOff"), std::string::npos);
    EXPECT_NE(step.message.find("unknown wrapper: awskms"), std::string::npos);
    record = after(record, step, seen);
    EXPECT_EQ(record.upgrade->current_partition, 3);
    EXPECT_TRUE(record.lock) << "until the pod is taken back";
    EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "the partition first";
    seen.stateful_set->partition = 3;
    const Step back = decide(record, seen);
    if (mode == UpgradeMode::InPlace) {
      ASSERT_EQ(back.act, Act::PatchPodInPlace);
      EXPECT_EQ(back.image, image_of("2.6.2"));
      EXPECT_EQ(back.revision, "r1");
    } else {
      ASSERT_EQ(back.act, Act::DeletePod);
    }
    record = after(record, back, seen);
    seen.pods.at(2).revision = "r1";
    const Step release = decide(record, seen);
    ASSERT_EQ(release.act, Act::ReleaseLock);
    record = after(record, release, seen);
    EXPECT_FALSE(record.lock);
    EXPECT_TRUE(record.upgrade->current_pod.empty());
    EXPECT_EQ(record.upgrade->failure->reason, "PodNotReady");
  }
}

TEST(Walk, WithoutAWayBackABrokenPodIsLeft) {
  Observation seen = accepted();
  Record record = with_pod_2_in_flight(seen);
  seen.pulls.clear();
  record.upgrade->way_back = WayBack::Closed;
  break_pod(seen, 2);
  const Step step = decide(record, seen);
  EXPECT_EQ(step.kind, StepKind::Fail);
  record = after(record, step, seen);
  EXPECT_EQ(record.upgrade->current_partition, 2);
  EXPECT_FALSE(record.lock) << "released in the same write";
}

TEST(Walk, TheDeadlineIsOfEachPodAndNeedsAFreshLook) {
  Observation seen = accepted();
  Record record = with_pod_2_in_flight(seen);
  record.upgrade->commit_target = 101;
  record.upgrade->started_at = record.upgrade->phase_started_at = kNow - minutes(300);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait);
  record.upgrade->pod_started_at = kNow - minutes(10);
  const Step late = decide(record, seen);
  EXPECT_EQ(late.kind, StepKind::Fail);
  EXPECT_EQ(late.reason, "NotFollowing");
  seen.looked_again = kNow - seconds(31);
  EXPECT_EQ(decide(record, seen).act, Act::LookAgain) << "a watch may have lost an event";
  seen.looked_again = kNow;
  record.upgrade->paused = seconds(30);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "pauses do not count";
  record.upgrade->paused = seconds(0);
  seen.watching_since = kNow - seconds(59);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "nobody had looked";
}

TEST(Walk, TheLastStepBeforeTheNewVersionLeadsIsAnnounced) {
  Observation seen = accepted();
  update(seen, 2);
  update(seen, 1);
  Record record = in_pods(seen);
  record.upgrade->current_partition = 1;
  const Step step = decide(record, seen);
  EXPECT_EQ(step.act, Act::PatchPodInPlace);
  EXPECT_EQ(step.ordinal, 0);
  EXPECT_NE(step.announce.find("only a restore"), std::string::npos);
  lead(seen, 2);
  EXPECT_TRUE(decide(record, seen).announce.empty()) << "it was crossed by itself";
  EXPECT_EQ(after(record, step, seen).upgrade->way_back, WayBack::Closed);
}

TEST(Walk, AMinorityOfTheNewVersionThatLeadsMakesItHurry) {
  Observation seen = accepted(5);
  update(seen, 4);
  lead(seen, 4);
  Record record = in_pods(seen);
  record.upgrade->current_partition = 4;
  EXPECT_TRUE(must_hurry(record, seen));
  seen.servers.at(1).sealed = true;
  const Step step = decide(record, seen);
  EXPECT_EQ(step.act, Act::PatchPodInPlace) << "one server with trouble of its own";
  EXPECT_FALSE(step.announce.empty());
  seen.servers.at(2).sealed = true;
  EXPECT_EQ(decide(record, seen).reason, "NotFollowing") << "never below quorum";
  lead(seen, 0);
  seen.servers.at(2).sealed = false;
  EXPECT_EQ(decide(record, seen).reason, "HealthCheckFailed") << "polite with an old leader";
}

TEST(Walk, OneReplicaSaysThatThereIsAnOutage) {
  Observation seen = accepted(1);
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.act, Act::PatchPodInPlace);
  EXPECT_NE(step.announce.find("outage"), std::string::npos);
}

TEST(HandOverRule, MeasuredVersionsHandOverOnSigterm) {
  EXPECT_EQ(hand_over_of("2.5.5"), HandOver::Sigterm);
  EXPECT_EQ(hand_over_of("2.6.2"), HandOver::Sigterm);
  EXPECT_EQ(hand_over_of("v2.7.2"), HandOver::Sigterm);
  for (const char* version : {"2.4.4", "2.8.0", "3.0.0", "", "latest"}) {
    EXPECT_EQ(hand_over_of(version), HandOver::StepDownJob) << version;
  }
}

TEST(HandOverRule, AnotherVersionsLeaderStepsDownIfSomebodyCanFollow) {
  Observation seen = accepted(3, 2);
  for (auto& [ordinal, server] : seen.servers) {
    server.version = "2.4.1";
  }
  const Step step = decide(in_pods(seen), seen);
  EXPECT_EQ(step.note, Note::BeginStepDown);
  EXPECT_EQ(step.ordinal, 2);
  seen.servers.at(2).version = "2.8.0";
  EXPECT_FALSE(has_successor(seen, 2, 3));
  seen.wish.version = "2.8.0";
  Record record = in_pods(seen);
  EXPECT_EQ(decide(record, seen).act, Act::PatchPodInPlace);
}

TEST(StepDown, IsAskedOfALeaderWhoseProgramWouldKillItAtOnce) {
  Observation seen = accepted(3, 2);
  seen.pods.at(2).of_another = true;
  Record record = in_pods(seen);
  const Step step = decide(record, seen);
  EXPECT_EQ(step.act, Act::StepDown);
  EXPECT_EQ(step.ordinal, 2);
  record = after(record, step, seen);
  EXPECT_EQ(record.upgrade->step_downs, 1);
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "it leads still";
  record.upgrade->attempt = 5;
  EXPECT_EQ(decide(record, seen).act, Act::PatchPodInPlace) << "not for ever";
  lead(seen, 1);
  EXPECT_EQ(decide(in_pods(seen), seen).act, Act::PatchPodInPlace) << "it does not lead";
}

TEST(StepDown, NeverTwoWithin12Seconds) {
  Observation seen = healthy(3, 2);
  Record record = running(seen, UpgradePhase::PlaceLeader);
  record.upgrade->last_step_down = kNow - seconds(11);
  const Step early = decide(record, seen);
  EXPECT_EQ(early.kind, StepKind::Wait);
  EXPECT_EQ(early.until, kNow + seconds(1));
  seen.now += seconds(1);
  EXPECT_EQ(decide(record, seen).note, Note::BeginStepDown);
}

TEST(StepDown, IsPersistedBeforeItsJobExistsAndEndsBeforeAnythingElse) {
  Observation seen = healthy(3, 2);
  Record record = running(seen, UpgradePhase::PlaceLeader);
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.upgrade->step_down_pod, "c-2");
  EXPECT_EQ(record.upgrade->attempt, 1);
  EXPECT_EQ(decide(record, seen).act, Act::CreateStepDownJob);
  seen.step_down = WorkView{};
  EXPECT_EQ(decide(record, seen).reason, "StepDownTimeout");
  Observation late = seen;
  late.now += seconds(60);
  const Step remove = decide(record, late);
  EXPECT_EQ(remove.act, Act::DeleteStepDownJob);
  EXPECT_EQ(after(record, remove, late).upgrade->step_downs, 1) << "it may have happened";
  seen.step_down->state = WorkView::State::Succeeded;
  lead(seen, 0);
  const Step end = decide(record, seen);
  ASSERT_EQ(end.note, Note::FinishStepDown);
  record = after(record, end, seen);
  EXPECT_EQ(record.upgrade->step_downs, 1);
  EXPECT_EQ(record.upgrade->elections, 1);
  EXPECT_EQ(record.upgrade->last_step_down, kNow);
}

TEST(StepDown, NeverForAServerThatDoesNotLead) {
  Observation seen = healthy(3, 2);
  Record record = running(seen, UpgradePhase::PlaceLeader);
  record = after(record, decide(record, seen), seen);
  lead(seen, 1);
  EXPECT_EQ(decide(record, seen).note, Note::FinishStepDown);
}

TEST(Placing, AfterTwoTriesItGoesOnAndSaysSo) {
  Observation seen = healthy(3, 2);
  Record record = running(seen, UpgradePhase::PlaceLeader);
  record.upgrade->attempt = 2;
  const Step step = decide(record, seen);
  EXPECT_EQ(step.kind, StepKind::Advance);
  EXPECT_EQ(step.phase, UpgradePhase::AcceptTemplate);
  EXPECT_FALSE(step.announce.empty());
}

TEST(Pull, TheImageIsAskedForItsVersion) {
  Observation seen = healthy();
  const Record record = running(seen, UpgradePhase::PullImage);
  EXPECT_EQ(decide(record, seen).act, Act::CreatePullPod);
  seen.pulls["node-0"] = seen.pulls["node-1"] = {WorkView::State::Succeeded, false, "2.7.2", ""};
  EXPECT_EQ(decide(record, seen).phase, UpgradePhase::AcceptTemplate) << "0 leads: not placed";
  seen.pulls["node-1"].version = "2.7.1";
  EXPECT_EQ(decide(record, seen).reason, "ImageVersionMismatch");
  seen.wish.skip_checks = {"ImageMatchesVersion"};
  EXPECT_EQ(decide(record, seen).kind, StepKind::Advance);
  seen.pulls["node-1"] = {WorkView::State::Failed, true, "", "ErrImagePull."};
  EXPECT_EQ(decide(record, seen).reason, "ImagePullFailed");
  seen.pulls["node-1"] = {WorkView::State::Failed, false, "", "The node is full."};
  EXPECT_EQ(decide(record, seen).note, Note::FallBack) << "the node's fault";
}

TEST(Accept, TheModeFollowsWhatDiffers) {
  Observation seen = accepted();
  Record record = running(seen, UpgradePhase::AcceptTemplate);
  EXPECT_EQ(decide(record, seen).act, Act::AcceptRelease);
  record = after(record, decide(record, seen), seen);
  EXPECT_EQ(record.release->version, "2.7.2");
  EXPECT_TRUE(record.release->fast_raft_timings) << "kept";
  EXPECT_EQ(decide(record, seen).mode, UpgradeMode::InPlace);
  seen.difference = TemplateDifference::Other;
  seen.difference_text = "the init image.";
  EXPECT_EQ(decide(record, seen).mode, UpgradeMode::Replace);
  EXPECT_NE(decide(record, seen).message.find("the init image"), std::string::npos);
  seen.difference = TemplateDifference::OnlyImage;
  seen.wish.pod_update = PodUpdate::Replace;
  EXPECT_EQ(decide(record, seen).mode, UpgradeMode::Replace);
  seen.stateful_set->partition = 2;
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait) << "not held back yet";
}

TEST(Finish, OneWriteEndsItAll) {
  Observation seen = accepted();
  seen.pulls.clear();
  for (const int ordinal : {2, 1, 0}) {
    update(seen, ordinal);
  }
  const Record record = running(seen, UpgradePhase::Converge);
  EXPECT_EQ(decide(record, seen).reason, "NotConverged") << "currentRevision";
  seen.stateful_set->current_revision = "r2";
  const Step step = decide(record, seen);
  ASSERT_EQ(step.kind, StepKind::Done);
  const Record next = after(record, step, seen);
  EXPECT_FALSE(next.upgrade);
  EXPECT_FALSE(next.lock);
  EXPECT_EQ(next.current_version, "2.7.2");
  seen.servers.at(1).version = "2.6.2";
  EXPECT_EQ(decide(record, seen).kind, StepKind::Wait);
}

}  // namespace upgrade_pods_test
}  // namespace baokeeper::operations::upgrade
