// A restore that was just made, beside a cluster of three servers that is well, for the tests of
// single decisions: each turn decides, does the act as a world without troubles would, and writes.
#pragma once

#include "../../../../src/operations/restore/decide.hpp"
#include "../../../../src/operations/restore/next_status.hpp"
#include "../../../../src/operations/restore/observe.hpp"
#include "restore_words.hpp"

#include "baokeeper/base/duration.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::restore {

using api::ExecutionStage;
using api::RestorePhase;
using job::RestoreFailure;
using JobKind = JobReading::Kind;

inline WallTime at(const char* text) { return parse_rfc3339(text).value(); }

inline servers::ClaimView claim_of_uid(std::string uid) {
  servers::ClaimView claim;
  claim.uid = std::move(uid);
  return claim;
}

inline Server server(int ordinal, bool active = false) {
  Server made;
  made.name = "c-" + std::to_string(ordinal);
  made.uid = "old-" + std::to_string(ordinal);
  made.running = made.answered = made.following = true;
  made.sealed = false;
  made.active = active;
  made.initialized = made.runs_spec_image = true;
  return made;
}

inline std::string pod_of(const Step& step) { return step.permit ? step.permit->server() : ""; }

class RestoreDecision : public testing::Test {
 protected:
  RestoreDecision() {
    restore.key = {"ns", "r"};
    restore.uid = words::kRestoreUid;
    restore.finalizers.emplace_back(api::kRestoreFinalizer);
    restore.spec =
        kube::parse_or_null(R"({"cluster": "c", "source": {"key": "a/b.snap"}})").as_object();
    seen.now = at("2027-01-16T03:00:00Z");
    seen.cluster = ClusterView{};
    seen.cluster->uid = words::kClusterUid;
    seen.servers = {server(0, true), server(1), server(2)};
    seen.peers = {
        {"c-0", true, true, true}, {"c-1", true, false, true}, {"c-2", true, false, true}};
    seen.login = Login::Works;
  }

  Step decided() const { return decide(restore, seen); }
  /// Its act done, its change written.
  Step go(Outcome outcome = {}) {
    const Step step = decided();
    if (outcome.kind == Outcome::Kind::Done) {
      perform(step);
    }
    restore.status = next_status(restore, step, outcome, seen);
    return step;
  }
  void perform(const Step& step) {
    switch (step.act) {
      case Act::TakeLock:
        take_lock();
        break;
      case Act::ReleaseLock:
        seen.cluster->lock.reset();
        break;
      case Act::Hold:
        seen.cluster->hold = restore.uid;
        break;
      case Act::PauseAndUnhold:
        seen.cluster->paused = true;
        seen.cluster->hold.clear();
        break;
      case Act::Unhold:
        seen.cluster->hold.clear();
        break;
      case Act::CreateJob:
        job_is(JobKind::Running);
        break;
      case Act::RestartServer:
        for (auto& each : seen.servers) {
          each.uid = each.name == pod_of(step) ? "new" : each.uid;
        }
        break;
      default:
        break;
    }
  }
  void take_lock() {
    const auto claim = claim_of(restore);
    seen.cluster->lock = api::OperationLock{
        claim.operation, claim.holder, claim.operation_id, claim.message, seen.now, seen.now};
  }
  void others_lock(const char* operation, const char* holder) {
    seen.cluster->lock = api::OperationLock{operation, holder, "x", "", seen.now, seen.now};
  }
  void job_is(JobKind kind) {
    seen.job.kind = kind;
    seen.job.sentence = "Job x: words";
    seen.job_uid = kind == JobKind::Absent || kind == JobKind::Deleted ? "" : words::job_uid(1);
  }
  void prepare() {
    go();
    ASSERT_EQ(go().change, Change::Prepare);
  }
  void commit() {
    prepare();
    ASSERT_EQ(go().act, Act::Hold);
    ASSERT_EQ(go().change, Change::Commit);
  }
  void create() {
    commit();
    ASSERT_EQ(go(with_uid(words::job_uid(1))).act, Act::CreateJob);
    ASSERT_EQ(stage(), ExecutionStage::Created);
  }
  void claim() {
    restore.status.submission_claim = api::SubmissionClaim{};
    restore.status.submission_claim->pod_uid = "u-pod-0";
  }
  void job_ends(std::optional<RestoreFailure> failure) {
    job_is(failure == RestoreFailure::None ? JobKind::Succeeded : JobKind::Failed);
    seen.report.reset();
    if (failure) {
      seen.report = words::report(*failure);
    }
  }
  void be_unknown() {
    create();
    claim();
    job_ends(std::nullopt);
    ASSERT_EQ(go().change, Change::Doubt);
  }
  void acknowledge(const char* word) {
    restore.annotations[std::string(api::kRestoreAcknowledgeAnnotation)] = restore.uid + "/" + word;
  }
  ExecutionStage stage() const { return restore.status.execution->stage; }
  std::string reason_of(std::string_view type) const {
    const auto* found = api::find(restore.status.conditions, type);
    return found == nullptr ? "" : found->reason;
  }
  void expect_failed(const char* reason) {
    const Step step = go();
    EXPECT_EQ(step.change, Change::Fail);
    EXPECT_EQ(step.reason, reason);
    EXPECT_EQ(restore.status.phase, RestorePhase::Failed);
    expect_lets_go();
  }
  void expect_lets_go() {
    for (int turn = 0; turn < 4 && !decided().wait; ++turn) {
      go();
      job_is(JobKind::Absent);
    }
    EXPECT_TRUE(decided().wait);
    EXPECT_TRUE(seen.cluster->hold.empty());
    EXPECT_FALSE(seen.cluster->lock && seen.cluster->lock->operation == api::kRestoreOperation);
  }

  api::Restore restore;
  Observation seen;
};

}  // namespace baokeeper::operations::restore
