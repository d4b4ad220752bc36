// Decisions about restore tests, one by one: what the stories of the scenario tier show in a whole
// world.
#include "../../../src/operations/restore_test/decide.hpp"
#include "../../../src/operations/restore_test/next_status.hpp"
#include "../../../src/operations/restore_test/observe.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/resources/restore_test.hpp"
#include "baokeeper/schedule/decide_window.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::drill {
namespace drill_test {

using StepKind = Step::Kind;
using End = RestoreView::End;
using testing::HasSubstr;

constexpr const char* kSchedule = "0 4 * * 0";

WallTime at(const char* text) { return parse_rfc3339(text).value(); }

/// A cluster with a weekly test, a minute after one has come due.
class Drill : public testing::Test {
 protected:
  Drill() {
    seen.namespace_ = "ns";
    seen.cluster = "c";
    seen.cluster_uid = "u-1";
    seen.generation = 3;
    seen.now = at("2027-01-17T04:01:00Z");
    seen.spec.emplace();
    seen.spec->schedule = kSchedule;
    seen.spec->namespace_ = "drill";
    seen.spec->version = "2.6.2";
    auto& backup = record.backup;
    backup.last_backup_name = "ns/c/x.snap";
    backup.latest_snapshot = api::LatestSnapshot{"id-1", "2.6.2", 17400, "sha256:aa"};
    backup.successful_backups = 9;
    backup.restore_test.schedule_hash = schedule::schedule_hash(kSchedule);
    backup.restore_test.next_scheduled = at("2027-01-17T04:00:00Z");
  }

  api::RestoreTestStatus& test() { return record.backup.restore_test; }
  Step decided() const { return decide(record, seen); }
  void take(const Outcome& outcome = {}) { record = next_status(record, decided(), outcome, seen); }
  const api::Condition& said() {
    const auto* condition = api::find(test().conditions, "Passed");
    static const api::Condition none;
    return condition == nullptr ? none : *condition;
  }
  void count_backups(std::int64_t every) {
    seen.spec->schedule.clear();
    seen.spec->every_backups = every;
    test().next_scheduled.reset();
    test().schedule_hash.clear();
  }
  void begin() {
    ASSERT_EQ(decided().kind, StepKind::Begin);
    take();
    ASSERT_TRUE(test().active);
  }
  /// The restore exists, and the record knows it.
  void run() {
    begin();
    seen.key_placed = true;
    seen.restore.exists = true;
    seen.restore.ours = true;
    seen.restore.uid = "r-1";
    ASSERT_EQ(decided().kind, StepKind::Note);
    take();
    seen.key_owned = true;
    ASSERT_EQ(decided().kind, StepKind::Wait);
  }
  void expect_blocked(const char* reason, const char* words = "") {
    const Step step = decided();
    EXPECT_EQ(step.kind, StepKind::Blocked);
    EXPECT_EQ(step.reason, reason);
    EXPECT_THAT(step.message, HasSubstr(words));
    EXPECT_TRUE(step.message.ends_with('.') || step.message.ends_with("=ns")) << step.message;
    take();
    EXPECT_EQ(said().status, api::ConditionStatus::Unknown);
    EXPECT_EQ(said().reason, reason);
    EXPECT_FALSE(test().active);
  }
  void expect_failed(const char* reason, const char* words = "") {
    const Step step = decided();
    ASSERT_EQ(step.kind, StepKind::Record) << step.message;
    EXPECT_FALSE(step.passed);
    EXPECT_EQ(step.reason, reason);
    EXPECT_THAT(step.message, HasSubstr(words));
    take();
    EXPECT_FALSE(test().last->passed);
    EXPECT_TRUE(test().active) << "what is left of it is still to be cleared away";
    EXPECT_NE(decided().kind, StepKind::Record) << "the outcome is told once";
  }
  /// Until nothing is left.
  void clear() {
    if (seen.restore.exists) {
      ASSERT_EQ(decided().act, Act::RemoveRestore);
      seen.restore.deleting = true;
      ASSERT_EQ(decided().kind, StepKind::Wait) << "for its cluster to go";
      seen.restore = {};
    }
    ASSERT_EQ(decided().act, Act::RemoveKey);
    seen.key_removed = true;
    ASSERT_EQ(decided().kind, StepKind::Clear);
    take();
    EXPECT_FALSE(test().active);
  }

  Record record;
  Observation seen;
};

TEST_F(Drill, ADueWindowBeginsOneAndIsUsedUp) {
  begin();
  const auto& active = *test().active;
  EXPECT_EQ(active.key, "ns/c/x.snap");
  EXPECT_EQ(active.digest, "sha256:aa");
  EXPECT_EQ(active.size, 17400);
  EXPECT_EQ(active.cluster_id, "id-1");
  EXPECT_EQ(active.version, "2.6.2");
  EXPECT_EQ(active.namespace_, "drill");
  EXPECT_EQ(active.uid, "");
  EXPECT_EQ(test().next_scheduled, at("2027-01-24T04:00:00Z"));
  EXPECT_EQ(test().last_backup_count, 9);
  EXPECT_EQ(record.backup.restore_test_key(), "ns/c/x.snap") << "retention leaves it";
  EXPECT_FALSE(record.lock) << "the source is not held";
  EXPECT_EQ(said().reason, "InProgress");
}

TEST_F(Drill, ItsNameIsThatOfTheWindowAndTheSnapshot) {
  const auto name = decided().active->name;
  seen.now += std::chrono::minutes{5};
  EXPECT_EQ(decided().active->name, name);
  record.backup.last_backup_name = "ns/c/y.snap";
  EXPECT_NE(decided().active->name, name);
  seen.cluster = std::string(52, 'c');
  const auto longest = decided().active->name;
  EXPECT_LE((longest + "-unseal-key").size(), 63U);
  EXPECT_LE((longest + "-restore-serviceaccount").size(), 63U);
}

TEST_F(Drill, ANewScheduleRunsNothingAtOnce) {
  test() = {};
  const Step step = decided();
  EXPECT_EQ(step.kind, StepKind::Schedule);
  take();
  EXPECT_EQ(test().next_scheduled, at("2027-01-24T04:00:00Z"));
  EXPECT_EQ(said().reason, "NotTested");
  EXPECT_EQ(decided().kind, StepKind::Idle);
  EXPECT_EQ(decided().until, at("2027-01-24T04:00:00Z"));
}

TEST_F(Drill, AChangedScheduleIsReckonedAnew) {
  seen.spec->schedule = "0 5 * * *";
  EXPECT_EQ(decided().kind, StepKind::Schedule);
  take();
  EXPECT_EQ(test().next_scheduled, at("2027-01-17T05:00:00Z"));
}

TEST_F(Drill, MissedWindowsBecomeOne) {
  seen.now = at("2027-02-20T00:00:00Z");
  begin();
  EXPECT_EQ(test().next_scheduled, at("2027-02-21T04:00:00Z"));
}

TEST_F(Drill, BackupsAreCounted) {
  count_backups(3);
  test().last_backup_count = 7;
  EXPECT_EQ(decided().kind, StepKind::Schedule) << "that nothing was tested is said";
  take();
  EXPECT_EQ(decided().kind, StepKind::Idle);
  record.backup.successful_backups = 10;
  begin();
  EXPECT_EQ(test().last_backup_count, 10);
  EXPECT_FALSE(test().next_scheduled);
}

TEST_F(Drill, ObstaclesKeepItAway) {
  seen.obstacle = api::Problem{"NamespaceNotFound", "There is none."};
  expect_blocked("NamespaceNotFound");
  seen.watched = "ns";
  expect_blocked("NamespaceNotWatched", "spec.backup.restoreTest.namespace is drill");
  record.backup.latest_snapshot->version = "2.7.2";
  seen.spec->image = "mirror/openbao:2.6.2";
  expect_blocked("VersionMismatch", "clusterTemplate.image to 2.7.2");
  record.backup.latest_snapshot.reset();
  expect_blocked("NoSnapshot");
}

TEST_F(Drill, WhatIsInTheWayOfOneThatIsNotDueIsNotSaid) {
  seen.obstacle = api::Problem{"NamespaceNotFound", "There is none."};
  expect_blocked("NamespaceNotFound");
  seen.spec->schedule = "0 5 * * *";
  take();
  EXPECT_EQ(said().reason, "NotTested");
}

TEST_F(Drill, APausedClusterBeginsNone) {
  seen.paused = true;
  EXPECT_EQ(decided().kind, StepKind::Idle);
  seen.paused = false;
  seen.deleting = true;
  EXPECT_EQ(decided().kind, StepKind::Idle);
  seen.deleting = false;
  EXPECT_EQ(decided().kind, StepKind::Begin);
}

TEST_F(Drill, ItReportsARefusedFieldAndAnUnverifiedImage) {
  seen.unverified = "image x is not signed";
  EXPECT_EQ(decided().reason, "ImageVerificationFailed");
  seen.refused_field = "spec.backup.restoreTest.schedule is wrong.";
  EXPECT_EQ(decided().kind, StepKind::Blocked);
  EXPECT_EQ(decided().message, seen.refused_field);
}

TEST_F(Drill, ItWaitsForOtherOperationsWithoutAWarning) {
  seen.waits = true;
  EXPECT_EQ(decided().kind, StepKind::Idle);
  seen.waits = false;
  EXPECT_EQ(decided().kind, StepKind::Begin);
}

TEST_F(Drill, TheTemplateFollowsAnUpgrade) {
  auto& snapshot = *record.backup.latest_snapshot;
  snapshot.version = "2.7.2";
  EXPECT_THAT(decided().message, HasSubstr("still says 2.6.2"));
  begin();
  EXPECT_EQ(test().active->version, "2.7.2");
}

TEST_F(Drill, ATemplateThatIsAheadWaitsForTheBackup) {
  seen.spec->version = "2.7.2";
  expect_blocked("VersionMismatch", "wait for the first backup of 2.7.2");
  record.backup.latest_snapshot->version = "2.7.2";
  begin();
  EXPECT_THAT(test().conditions[0].message, testing::Not(HasSubstr("still says")));
}

TEST_F(Drill, TheSameVersionMayBeWrittenOtherwise) {
  seen.spec->version = "v2.6.2";
  seen.spec->image = "mirror/openbao:2.6.2";
  EXPECT_EQ(decided().kind, StepKind::Begin);
}

TEST_F(Drill, TheKeyIsThereBeforeTheRestoreAndIsOwnedByIt) {
  begin();
  EXPECT_EQ(decided().act, Act::PlaceKey);
  seen.key_placed = true;
  EXPECT_EQ(decided().act, Act::CreateRestore);
  seen.restore = {.exists = true, .ours = true, .uid = "r-1"};
  EXPECT_EQ(decided().kind, StepKind::Note);
  take();
  EXPECT_EQ(test().active->uid, "r-1");
  EXPECT_EQ(decided().act, Act::OwnKey);
}

TEST_F(Drill, AnotherSealNeedsNoKey) {
  seen.spec->static_seal = false;
  begin();
  EXPECT_EQ(decided().act, Act::CreateRestore);
}

TEST_F(Drill, AGoodOneIsTheProofAndIsClearedAway) {
  run();
  seen.now += std::chrono::seconds{90};
  seen.restore.end = End::Passed;
  const Step step = decided();
  EXPECT_EQ(step.kind, StepKind::Record);
  EXPECT_TRUE(step.passed);
  EXPECT_THAT(step.message, HasSubstr("as cluster id-1 of version 2.6.2"));
  EXPECT_THAT(step.message, HasSubstr("in 1m30s"));
  take();
  EXPECT_EQ(test().last_success, seen.now);
  EXPECT_EQ(said().status, api::ConditionStatus::True);
  EXPECT_EQ(decided().kind, StepKind::Wait) << "its cluster goes by itself";
  seen.restore.cleaned = true;
  clear();
  EXPECT_EQ(said().status, api::ConditionStatus::True);
  EXPECT_TRUE(test().last->passed);
}

TEST_F(Drill, AGoodOneMayBeLookedAtForAWhile) {
  seen.spec->cleanup_after = std::chrono::hours{2};
  run();
  seen.restore.end = End::Passed;
  take();
  seen.now += std::chrono::hours{2};
  EXPECT_EQ(decided().kind, StepKind::Wait);
  seen.now += kCleanupPatience;
  clear();
}

TEST_F(Drill, ABadOneSaysWhatTheRestoreSaid) {
  run();
  seen.restore.end = End::Failed;
  seen.restore.reason = "DigestMismatch";
  seen.restore.message = "The object is another one.";
  expect_failed("DigestMismatch", "another one");
  EXPECT_EQ(said().status, api::ConditionStatus::False);
  EXPECT_FALSE(test().last_success);
  clear();
  EXPECT_EQ(said().status, api::ConditionStatus::False) << "until one passes";
}

TEST_F(Drill, AnUnknownOutcomeIsNoProof) {
  run();
  seen.restore.end = End::Unknown;
  expect_failed("RestoreUnknown");
  clear();
}

TEST_F(Drill, ItEndsWhenItTakesTooLong) {
  run();
  EXPECT_EQ(decided().until, test().active->started_at + kPatience);
  seen.now = test().active->started_at + kPatience;
  seen.restore.message = "Job x waits.";
  expect_failed("DeadlineExceeded", "Job x waits.");
  clear();
}

TEST_F(Drill, ItEndsWhenNothingCanBeMade) {
  begin();
  take(refused("Namespace drill does not exist.", "NamespaceNotFound"));
  EXPECT_EQ(test().last->reason, "NamespaceNotFound");
  clear();
}

TEST_F(Drill, ALostAnswerIsAskedAgain) {
  begin();
  take({Outcome::Kind::Unknown, "the answer was lost"});
  EXPECT_FALSE(test().last);
  EXPECT_EQ(decided().act, Act::PlaceKey);
}

TEST_F(Drill, ItEndsWhenSomebodyDeletesTheRestore) {
  run();
  seen.restore = {};
  expect_failed("RestoreDeleted");
  clear();
}

TEST_F(Drill, ARestoreOfSomebodyElseIsLeftAlone) {
  begin();
  seen.restore = {.exists = true, .ours = false, .uid = "other"};
  expect_failed("RestoreNameTaken");
  EXPECT_EQ(decided().act, Act::RemoveKey);
  seen.key_removed = true;
  EXPECT_EQ(decided().kind, StepKind::Clear);
}

TEST_F(Drill, ItEndsWhenItIsNotWantedAnyMore) {
  run();
  const auto running = record;
  const auto wanted = seen;
  seen.spec.reset();
  expect_failed("Withdrawn", "was removed");
  EXPECT_EQ(said().status, api::ConditionStatus::Unknown) << "it says nothing of the snapshot";
  clear();
  EXPECT_EQ(decided().kind, StepKind::Forget);
  take();
  EXPECT_TRUE(test().conditions.empty());
  EXPECT_EQ(decided().kind, StepKind::Idle);

  record = running;
  seen = wanted;
  seen.spec->namespace_ = "elsewhere";
  expect_failed("Withdrawn", "namespace was changed");

  record = running;
  seen = wanted;
  seen.deleting = true;
  expect_failed("Withdrawn", "cluster was deleted");
}

TEST_F(Drill, APauseDoesNotStopOneThatRuns) {
  run();
  seen.paused = true;
  EXPECT_EQ(decided().kind, StepKind::Wait);
  seen.restore.end = End::Passed;
  EXPECT_TRUE(decided().passed);
}

TEST_F(Drill, AWithdrawnGoodOneIsNotKept) {
  run();
  seen.restore.end = End::Passed;
  take();
  ASSERT_EQ(decided().kind, StepKind::Wait);
  seen.spec.reset();
  EXPECT_EQ(decided().act, Act::RemoveRestore);
}

TEST_F(Drill, LongWordsAreCutAtACharacter) {
  run();
  seen.restore.end = End::Failed;
  seen.restore.reason = Reason::from_text(std::string(100, 'R'));
  seen.restore.message = std::string(508, 'x') + "äöü and more";
  take();
  EXPECT_EQ(test().last->reason.text().size(), 64U);
  EXPECT_LE(test().last->message.size(), 512U);
  EXPECT_TRUE(test().last->message.ends_with("x..."));
}

api::Cluster source() {
  api::Cluster cluster;
  cluster.key = {"ns", "c"};
  cluster.uid = "u-1";
  cluster.spec = kube::parse_or_null(R"({"backup": {
      "image": "mirror/baokeeper:1",
      "target": {"endpoint": "https://s", "bucket": "backups", "credentialsSecretRef": {"name": "rw"}},
      "restoreTest": {"namespace": "drill", "credentialsSecretRef": {"name": "ro"},
                      "cleanupAfterSeconds": 60, "everySuccessfulBackups": 1,
                      "clusterTemplate": {"version": "v2.6.2", "storage": {"size": "1Gi"}}}}})")
                     .as_object();
  return cluster;
}

api::ActiveRestoreTest a_test() {
  return {"drill", "c-drill-1", "", "ns/c/x.snap", "sha256:aa", 17400, "id-1", "2.6.2", {}};
}

TEST(RestoreOfATest, AsksForExactlyThisSnapshot) {
  const auto cluster = source();
  const auto made = resources::restore_test(cluster, *api::restore_test_spec(cluster), a_test());
  EXPECT_EQ(made.ref.text(), "OpenBaoRestore drill/c-drill-1");
  const auto& spec = kube::object_at(made.body, {"spec"});
  EXPECT_EQ(kube::canonical_text(spec),
            R"({"cleanupAfterSeconds":60,"cluster":"c-drill-1",)"
            R"("clusterTemplate":{"storage":{"size":"1Gi"},"version":"2.6.2"},"force":true,)"
            R"("image":"mirror/baokeeper:1",)"
            R"("source":{"expectedClusterID":"id-1","expectedDigest":"sha256:aa",)"
            R"("expectedSize":17400,"expectedVersion":"2.6.2","key":"ns/c/x.snap",)"
            R"("target":{"bucket":"backups","credentialsSecretRef":{"name":"ro"},)"
            R"("endpoint":"https://s"}},"targetLifecycle":"Disposable"})");
}

TEST(RestoreOfATest, IsKnownByItsAnnotationAlone) {
  const auto cluster = source();
  auto made = resources::restore_test(cluster, *api::restore_test_spec(cluster), a_test()).body;
  EXPECT_TRUE(view_restore(cluster, &made).ours);
  auto other = cluster;
  other.uid = "u-2";
  EXPECT_FALSE(view_restore(other, &made).ours);
  kube::make_at(made, {"status"})["phase"] = "Completed";
  EXPECT_EQ(view_restore(cluster, &made).end, End::Passed);
  EXPECT_EQ(view_restore(other, &made).end, End::None) << "nobody else's proof is ours";
  EXPECT_FALSE(view_restore(cluster, nullptr).exists);
}

TEST(RestoreOfATest, IsCleanWhenItsClusterIs) {
  const auto cluster = source();
  auto made = resources::restore_test(cluster, *api::restore_test_spec(cluster), a_test()).body;
  auto& status = kube::make_at(made, {"status"});
  status["phase"] = "Completed";
  for (const auto* cleanup : {"", "Pending"}) {
    status["target"] = kube::Object{{"reservedAt", "2027-01-17T04:00:00Z"}, {"cleanup", cleanup}};
    EXPECT_FALSE(view_restore(cluster, &made).cleaned) << cleanup;
  }
  for (const auto* cleanup : {"Complete", "Failed"}) {
    status["target"] = kube::Object{{"reservedAt", "2027-01-17T04:00:00Z"}, {"cleanup", cleanup}};
    EXPECT_TRUE(view_restore(cluster, &made).cleaned) << cleanup;
  }
}

TEST(KeyOfATest, CarriesTheKeyAndNothingElse) {
  const auto made = resources::restore_test_key(source(), a_test(), {{"key", "a2V5"}});
  EXPECT_EQ(made.ref.text(), "Secret drill/c-drill-1-unseal-key");
  EXPECT_EQ(kube::canonical_text(made.body.at("data")), R"({"key":"a2V5"})");
  EXPECT_EQ(kube::label_of(made.body, "openbao.org/cluster"), "c-drill-1");
  EXPECT_EQ(kube::annotation_of(made.body, "openbao.org/restore-test-of"), "ns/c/u-1");
}

}  // namespace drill_test
}  // namespace baokeeper::operations::drill
