// The Jobs of a blue-green upgrade as they are rendered, and what is read of them in the store.
#include "../../../../src/operations/blue_green/jobs.hpp"
#include "blue_green_store.hpp"

#include <gmock/gmock.h>

namespace baokeeper::operations::blue_green {
namespace blue_green_jobs_test {

using testing::HasSubstr;
using State = JobView::State;

class BlueGreenJobs : public ColoursInStore {
 protected:
  void begin(BlueGreenPhase phase, MeshAction action) {
    Record now = in(phase, healthy());
    now.blue_green->job = action;
    now.blue_green->job_attempt = 2;
    now.blue_green->job_started_at = kNow;
    stands(now);
  }
  resources::Inputs inputs() const {
    resources::Inputs made{cluster, {"2.6.2", image_of("2.6.2")}, "baokeeper:test"};
    return made;
  }
  Object rendered() const {
    return as_made(resources::peer_job(inputs(),
                                       executor_attempt(*record.blue_green),
                                       executor_order(cluster, *record.blue_green)));
  }
  static Object as_made(resources::Desired job) {
    kube::make_at(job.body, {"metadata"})["uid"] = "uid-of-job";
    return std::move(job.body);
  }
  /// Its pod has ended with these words.
  void end(int code, const std::string& words, const Object& labels = api::base_labels("c")) {
    const Object terminated{{"exitCode", code}, {"message", words}};
    const Object container{{"name", "x"}, {"state", Object{{"terminated", terminated}}}};
    put(kube::kPods,
        {{"metadata", metadata("job-pod", labels, "uid-of-job")},
         {"status", Object{{"containerStatuses", json::array{container}}}}});
  }
  void end_with(job::Outcome outcome, job::Reason reason, const std::string& action) {
    job::JobResult result;
    result.operation = status().operation_id;
    result.action = action;
    result.outcome = outcome;
    result.reason = reason;
    result.message = "Words.";
    end(outcome == job::Outcome::Failed ? 1 : 0, job::to_termination_message(result));
  }
};

TEST_F(BlueGreenJobs, AreReadUnderTheNameThatTheyAreMadeWith) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  EXPECT_FALSE(observed().job) << "not made yet";
  put(kube::kJobs, rendered());
  ASSERT_TRUE(observed().job);
  EXPECT_EQ(observed().job->state, State::Running);
  EXPECT_EQ(observed().job->name, executor_name(cluster, status()));
  end_with(job::Outcome::Succeeded, job::Reason::None, "promote");
  EXPECT_EQ(observed().job->state, State::Succeeded);
  ++record.blue_green->job_attempt;
  EXPECT_FALSE(observed().job) << "of an earlier attempt";
}

TEST_F(BlueGreenJobs, KnowBothColoursByTheNamesOfTheirPods) {
  begin(BlueGreenPhase::DemotingBlue, MeshAction::Demote);
  const auto order = executor_order(cluster, status());
  EXPECT_EQ(order.action, "demote");
  EXPECT_THAT(order.blue, testing::ElementsAre("c-0", "c-1", "c-2"));
  EXPECT_THAT(
      order.green,
      testing::ElementsAre("c-" + kGreen + "-0", "c-" + kGreen + "-1", "c-" + kGreen + "-2"));
  EXPECT_EQ(order.remove, "");
  EXPECT_LT(seconds(order.timeout_seconds), row_of(BlueGreenPhase::DemotingBlue).job_time);
}

TEST_F(BlueGreenJobs, RemoveTheColourThatThePhaseIsAbout) {
  begin(BlueGreenPhase::Cleanup, MeshAction::RemovePeers);
  EXPECT_EQ(executor_order(cluster, status()).remove, "blue");
  EXPECT_THAT(executor_name(cluster, status()), HasSubstr("remove-peers-blue"));
  begin(BlueGreenPhase::RollbackCleanup, MeshAction::RemovePeers);
  EXPECT_EQ(executor_order(cluster, status()).remove, "green");
}

TEST_F(BlueGreenJobs, OfAnotherMakerAreNotBelieved) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  for (const auto* annotation : {"openbao.org/owner-uid",
                                 "openbao.org/upgrade-action",
                                 "openbao.org/upgrade-run-id",
                                 "openbao.org/upgrade-operation-id",
                                 "openbao.org/upgrade-green-revision"}) {
    Object job = rendered();
    kube::make_at(job, {"metadata", "annotations"})[annotation] = "another";
    put(kube::kJobs, job);
    end_with(job::Outcome::Succeeded, job::Reason::None, "promote");
    ASSERT_TRUE(observed().job);
    EXPECT_EQ(observed().job->state, State::Failed) << annotation;
    EXPECT_FALSE(observed().job->permanent) << "the next attempt has another name";
  }
}

TEST_F(BlueGreenJobs, ThatWereMadeAndAreGoneHaveFailed) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  memory.created.insert(executor_name(cluster, status()));
  ASSERT_TRUE(observed().job);
  EXPECT_EQ(observed().job->state, State::Failed);
  EXPECT_THAT(observed().job->message, HasSubstr("deleted"));
}

TEST_F(BlueGreenJobs, FailForGoodWhereNoAttemptCanHelp) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  put(kube::kJobs, rendered());
  const auto permanent = [&](job::Reason reason) {
    end_with(job::Outcome::Failed, reason, "promote");
    EXPECT_EQ(observed().job->state, State::Failed);
    return observed().job->permanent;
  };
  EXPECT_TRUE(permanent(job::Reason::OneWay));
  EXPECT_TRUE(permanent(job::Reason::OldData));
  EXPECT_TRUE(permanent(job::Reason::AlreadyVoter));
  EXPECT_FALSE(permanent(job::Reason::Timeout));
  EXPECT_FALSE(permanent(job::Reason::Unreachable));
  EXPECT_FALSE(permanent(job::Reason::NotSynced));
}

TEST_F(BlueGreenJobs, TellThatTheirRoleLacksRights) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  put(kube::kJobs, rendered());
  const auto lacks_rights = [&](job::Reason reason) {
    end_with(job::Outcome::Failed, reason, "promote");
    return observed().job->lacks_rights;
  };
  EXPECT_TRUE(lacks_rights(job::Reason::Forbidden));
  EXPECT_FALSE(observed().job->login_refused);
  EXPECT_FALSE(lacks_rights(job::Reason::LoginRefused));
  EXPECT_TRUE(observed().job->login_refused);
  EXPECT_FALSE(lacks_rights(job::Reason::ServerError));
}

TEST_F(BlueGreenJobs, TheWordsOfAnotherActionAreNotTheirs) {
  begin(BlueGreenPhase::Promoting, MeshAction::Promote);
  put(kube::kJobs, rendered());
  end_with(job::Outcome::Succeeded, job::Reason::None, "demote");
  EXPECT_EQ(observed().job->state, State::Running) << "until the Job itself says how it ended";
}

class BlueGreenHook : public BlueGreenJobs {
 protected:
  BlueGreenHook() {
    const Object hook{{"image", "tests:1"},
                      {"command", json::array{"/run"}},
                      {"args", json::array{"all"}},
                      {"timeoutSeconds", 60}};
    const Object verification{{"prePromotionHook", hook}};
    spec["upgrade"].as_object()["blueGreen"] = Object{{"verification", verification}};
    stands_in(BlueGreenPhase::Syncing);
    stands(after(record, note(Note::PrepareHook), observed()));
    stands(after(record, note(Note::CommitHook), observed()));
    for (const Side side : {Side::Blue, Side::Green}) {
      for (int ordinal = 0; ordinal < 3; ++ordinal) {
        memory.commits["uid-of-" + node_of(side, ordinal) + "/0/2027-01-16T03:01:00Z"] = 900;
      }
    }
    record.blue_green->synced_since = kNow - minutes(1);
  }
  Object hook_job() const {
    return as_made(resources::validation_hook_job(
        inputs(), status_now().operation_id, status_now().green.revision, *hook_of(cluster)));
  }
  const api::BlueGreenStatus& status_now() const { return *record.blue_green; }
};

TEST_F(BlueGreenHook, HasTheNameThatItsReceiptHas) {
  EXPECT_EQ(kube::key_of(hook_job()).name, status().hook->job);
  EXPECT_EQ(resources::validation_hook_hash(*hook_of(cluster)), status().hook->spec_hash);
}

TEST_F(BlueGreenHook, IsUnsentOnlyInTheProcessThatHasNotSentIt) {
  EXPECT_FALSE(observed().hook_unsent) << "another process stored the receipt";
  memory.hook_unsent = status().hook->job;
  EXPECT_TRUE(observed().hook_unsent);
  EXPECT_TRUE(is(decide(record, observed()), Act::CreateHookJob))
      << decide(record, observed()).reason;
  memory.hook_unsent = "of-another-receipt";
  EXPECT_FALSE(observed().hook_unsent);
  memory.hook_unsent = status().hook->job;
  record.blue_green->hook->stage = api::HookStage::Prepared;
  EXPECT_FALSE(observed().hook_unsent);
  record.blue_green->hook->stage = api::HookStage::Created;
  EXPECT_FALSE(observed().hook_unsent);
  record.blue_green->hook->stage = api::HookStage::Committed;
  record.blue_green->hook->operation_id = "bg-v2-00000000";
  EXPECT_FALSE(observed().hook_unsent);
}

TEST_F(BlueGreenHook, EndsWithItsExitCodeAndNothingElse) {
  put(kube::kJobs, hook_job());
  ASSERT_TRUE(observed().hook);
  EXPECT_EQ(observed().hook->uid, "uid-of-job");
  EXPECT_EQ(observed().hook->state, HookView::State::Running);
  end_with(job::Outcome::Succeeded, job::Reason::None, "validation-hook");
  EXPECT_EQ(observed().hook->state, HookView::State::Succeeded);
  end(3, R"({"outcome":"Succeeded"})");
  EXPECT_EQ(observed().hook->state, HookView::State::Failed);
}

TEST_F(BlueGreenHook, ThatWasNotMadeForThisReceiptIsNotThere) {
  for (const auto* annotation : {"openbao.org/validation-hook-hash",
                                 "openbao.org/owner-uid",
                                 "openbao.org/upgrade-run-id",
                                 "openbao.org/upgrade-green-revision"}) {
    Object job = hook_job();
    kube::make_at(job, {"metadata", "annotations"})[annotation] = "another";
    put(kube::kJobs, job);
    end(0, "");
    EXPECT_FALSE(observed().hook) << annotation;
  }
}

TEST_F(BlueGreenHook, ThatGoesBeforeItsEndWasSeenIsNotThere) {
  memory.created.insert(status().hook->job);
  EXPECT_FALSE(observed().hook);
  Object job = hook_job();
  kube::make_at(job, {"metadata"})["deletionTimestamp"] = "2027-01-16T03:01:00Z";
  put(kube::kJobs, job);
  EXPECT_FALSE(observed().hook);
}

}  // namespace blue_green_jobs_test
}  // namespace baokeeper::operations::blue_green
