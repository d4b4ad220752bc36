// An executor Job and its pod as the store shows them, and what is made of them.
#include "../../../src/operations/job/job_reading.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/kube/resource.hpp"
#include "baokeeper/kube/strip.hpp"

#include <gtest/gtest.h>

namespace baokeeper::operations {
namespace job_reading_test {

namespace json = boost::json;
using JobReadingKind = JobReading::Kind;

const ExpectedJob kExpected{.name = "upgrade-c-step-down-1a2b3c4d-1",
                            .cluster_uid = "uid-c",
                            .action = "step-down",
                            .operation = "1a2b3c4d",
                            .run_id = "1a2b3c4d-1",
                            .created = true};

/// Identity is the store's, the rest is what strip() leaves.
kube::Object stored(const kube::Resource& resource, const kube::Object& object) {
  auto kept = kube::strip(resource, object);
  auto& metadata = kube::make_at(kept, {"metadata"});
  for (const auto* member : {"name", "uid", "ownerReferences"}) {
    if (const auto& value = kube::at(object, {"metadata", member}); !value.is_null()) {
      metadata[member] = value;
    }
  }
  return kept;
}

json::array controlled_by(std::string_view uid) {
  return {json::object{{"uid", uid}, {"controller", true}}};
}

json::object condition(std::string_view type, std::string_view words = "") {
  return {{"type", type}, {"status", "True"}, {"reason", "R"}, {"message", words}};
}

class JobReadingTest : public testing::Test {
 protected:
  JobReadingTest() {
    job = {{"metadata",
            json::object{{"name", kExpected.name},
                         {"uid", "uid-job"},
                         {"ownerReferences", controlled_by("uid-c")},
                         {"annotations",
                          json::object{{api::kOwnerUidAnnotation, "uid-c"},
                                       {api::kUpgradeActionAnnotation, "step-down"},
                                       {api::kUpgradeRunIdAnnotation, "1a2b3c4d-1"}}}}},
           {"spec", json::object{{"backoffLimit", 0}}},
           {"status", json::object{{"active", 1}}}};
    pod = {{"metadata",
            json::object{{"name", kExpected.name + "-x"},
                         {"uid", "uid-pod"},
                         {"creationTimestamp", "2026-11-23T08:00:00Z"},
                         {"ownerReferences", controlled_by("uid-job")}}},
           {"status", json::object{{"phase", "Pending"}}}};
  }

  JobReading read() {
    const auto kept = stored(kube::kJobs, job);
    std::vector<kube::Object> kept_pods;
    for (const auto& each : pods) {
      kept_pods.push_back(stored(kube::kPods, each));
    }
    return read_job(kExpected, &kept, kept_pods);
  }
  JobReading read_with_pod() {
    pods = {pod};
    return read();
  }
  void set_condition(json::object made) {
    kube::make_at(job, {"status"})["conditions"] = json::array{std::move(made)};
  }
  void set_state(std::string_view phase, json::object state) {
    auto& status = kube::make_at(pod, {"status"});
    status["phase"] = phase;
    status["containerStatuses"] = json::array{json::object{
        {"name", "upgrade-executor"}, {"image", "registry/b:1"}, {"state", std::move(state)}}};
  }
  void end(int code, std::string_view message, std::string_view reason = "Error") {
    set_state(code == 0 ? "Succeeded" : "Failed",
              {{"terminated",
                json::object{{"exitCode", code}, {"reason", reason}, {"message", message}}}});
  }
  void end_with(job::Outcome outcome, job::Reason reason, int code) {
    end(code, job::to_termination_message(result(outcome, reason)));
  }
  static job::JobResult result(job::Outcome outcome, job::Reason reason) {
    return {.operation = "1a2b3c4d",
            .action = "step-down",
            .outcome = outcome,
            .reason = reason,
            .message = "words"};
  }
  void expect(const JobReading& reading, JobReadingKind kind, std::string_view words) {
    EXPECT_EQ(static_cast<int>(reading.kind), static_cast<int>(kind)) << reading.sentence;
    EXPECT_NE(reading.sentence.find(words), std::string::npos) << reading.sentence;
    EXPECT_NE(reading.sentence.find(kExpected.name), std::string::npos) << reading.sentence;
  }

  kube::Object job;
  kube::Object pod;
  std::vector<kube::Object> pods;
};

TEST_F(JobReadingTest, ThatIsNotThere) {
  auto expected = kExpected;
  EXPECT_EQ(read_job(expected, nullptr, {}).kind, JobReadingKind::Deleted);
  EXPECT_TRUE(read_job(expected, nullptr, {}).over());
  expected.created = false;
  EXPECT_EQ(read_job(expected, nullptr, {}).kind, JobReadingKind::Absent);
  EXPECT_FALSE(read_job(expected, nullptr, {}).over());
}

TEST_F(JobReadingTest, ThatStarts) {
  expect(read(), JobReadingKind::Running, "no pod of it exists yet");
  expect(read_with_pod(), JobReadingKind::Running, "runs");
  set_state("Pending", {{"waiting", json::object{{"reason", "ContainerCreating"}}}});
  expect(read_with_pod(), JobReadingKind::Running, "runs");
  set_state("Running", {{"running", json::object{{"startedAt", "t"}}}});
  const auto running = read_with_pod();
  expect(running, JobReadingKind::Running, "runs");
  EXPECT_FALSE(running.over());
}

TEST_F(JobReadingTest, WhosePodIsRefused) {
  job["status"] = {{"startTime", "2027-01-01T00:00:00Z"}};
  expect(read(), JobReadingKind::CannotStart, "spec.jobResources");
  auto& uncounted = kube::make_at(job, {"status", "uncountedTerminatedPods"});
  expect(read(), JobReadingKind::CannotStart, "refuses its pod");
  uncounted["failed"] = json::array{"uid-pod"};
  EXPECT_EQ(read().kind, JobReadingKind::Running) << "it had a pod, which is gone";
  uncounted.clear();
  expect(read_with_pod(), JobReadingKind::Running, "runs");
}

TEST_F(JobReadingTest, ThatSucceeded) {
  set_condition(condition("Complete"));
  end_with(job::Outcome::Succeeded, job::Reason::None, 0);
  const auto done = read_with_pod();
  expect(done, JobReadingKind::Succeeded, "words");
  EXPECT_EQ(done.result, result(job::Outcome::Succeeded, job::Reason::None));
  EXPECT_TRUE(done.over());
}

TEST_F(JobReadingTest, IsBelievedAsSoonAsItsContainerHasEnded) {
  end_with(job::Outcome::NothingToDo, job::Reason::NotLeader, 0);
  const auto done = read_with_pod();
  expect(done, JobReadingKind::Succeeded, "words");
  ASSERT_TRUE(done.result);
  EXPECT_EQ(done.result->reason, job::Reason::NotLeader);
}

TEST_F(JobReadingTest, ThatFailedSaysItsReason) {
  set_condition(condition("Failed", "Job has reached the specified backoff limit"));
  end_with(job::Outcome::Failed, job::Reason::StillLeader, 2);
  const auto failed = read_with_pod();
  expect(failed, JobReadingKind::Failed, "words");
  ASSERT_TRUE(failed.result);
  EXPECT_EQ(failed.result->reason, job::Reason::StillLeader);
}

TEST_F(JobReadingTest, WhoseWordsAreOfAnotherRunIsNotBelieved) {
  set_condition(condition("Failed"));
  auto other = result(job::Outcome::Succeeded, job::Reason::None);
  other.operation = "ffffffff";
  end(0, job::to_termination_message(other));
  const auto another = read_with_pod();
  EXPECT_EQ(another.kind, JobReadingKind::Failed);
  EXPECT_FALSE(another.result);
  // A success with a bad exit code, and the other way round.
  end_with(job::Outcome::Succeeded, job::Reason::None, 2);
  EXPECT_FALSE(read_with_pod().result);
  end_with(job::Outcome::Failed, job::Reason::StillLeader, 0);
  EXPECT_FALSE(read_with_pod().result);
}

TEST_F(JobReadingTest, WithoutWordsTellsItsExitCode) {
  end(137, "", "OOMKilled");
  expect(read_with_pod(), JobReadingKind::Running, "runs");  // the Job has the last word
  set_condition(condition("Failed"));
  expect(read_with_pod(), JobReadingKind::Failed, "exit code 137 (OOMKilled)");
}

TEST_F(JobReadingTest, ThatSucceededAndWhosePodIsGone) {
  set_condition(condition("Complete"));
  const auto done = read();
  expect(done, JobReadingKind::Succeeded, "cannot be read");
  EXPECT_FALSE(done.result);
}

TEST_F(JobReadingTest, ThatNoNodeTakes) {
  kube::make_at(pod, {"status"})["conditions"] =
      json::array{json::object{{"type", "PodScheduled"},
                               {"status", "False"},
                               {"reason", "Unschedulable"},
                               {"message", "0/1 nodes are available"}}};
  const auto unscheduled = read_with_pod();
  expect(unscheduled, JobReadingKind::NeverScheduled, "0/1 nodes are available");
  EXPECT_FALSE(unscheduled.over());
}

TEST_F(JobReadingTest, WhoseImageCannotBePulled) {
  for (const auto* reason : {"ErrImagePull", "ImagePullBackOff", "InvalidImageName"}) {
    set_state("Pending", {{"waiting", json::object{{"reason", reason}, {"message", "not found"}}}});
    expect(read_with_pod(), JobReadingKind::CannotPull, "not found");
    expect(read_with_pod(), JobReadingKind::CannotPull, "registry/b:1");
  }
}

TEST_F(JobReadingTest, WhoseContainerCannotStart) {
  set_state("Pending",
            {{"waiting",
              json::object{{"reason", "CreateContainerConfigError"},
                           {"message", "secret \"c-tls-ca\" not found"}}}});
  expect(read_with_pod(), JobReadingKind::CannotStart, "c-tls-ca");
}

TEST_F(JobReadingTest, ThatTheNodePutOut) {
  auto& status = kube::make_at(pod, {"status"});
  status["phase"] = "Failed";
  status["reason"] = "Evicted";
  status["message"] = "The node was low on resource: memory";
  expect(read_with_pod(), JobReadingKind::Evicted, "low on resource");
  set_condition(condition("Failed"));
  expect(read_with_pod(), JobReadingKind::Evicted, "Evicted");
  EXPECT_TRUE(read_with_pod().over());
}

TEST_F(JobReadingTest, WhosePodWasDeleted) {
  set_condition(condition("Failed", "backoff limit"));
  expect(read(), JobReadingKind::Deleted, "pod was deleted");
}

TEST_F(JobReadingTest, ThatWasNotDoneInTime) {
  auto late = condition("Failed", "Job was active longer than specified deadline");
  late["reason"] = "DeadlineExceeded";
  set_condition(std::move(late));
  expect(read(), JobReadingKind::Failed, "not done in time");
}

TEST_F(JobReadingTest, ThatIsBeingDeleted) {
  kube::make_at(job, {"metadata"})["deletionTimestamp"] = "t";
  expect(read_with_pod(), JobReadingKind::Deleted, "being deleted");
  // What it said before counts.
  end_with(job::Outcome::Succeeded, job::Reason::None, 0);
  EXPECT_EQ(read_with_pod().kind, JobReadingKind::Succeeded);
}

TEST_F(JobReadingTest, OfSomebodyElseIsNeverBelieved) {
  set_condition(condition("Complete"));
  end_with(job::Outcome::Succeeded, job::Reason::None, 0);
  const auto good = job;
  for (const auto annotation :
       {api::kOwnerUidAnnotation, api::kUpgradeActionAnnotation, api::kUpgradeRunIdAnnotation}) {
    job = good;
    kube::make_at(job, {"metadata", "annotations"})[annotation] = "other";
    expect(read_with_pod(), JobReadingKind::NotOurs, "did not create it");
    EXPECT_FALSE(read_with_pod().result);
    kube::make_at(job, {"metadata", "annotations"}).erase(annotation);
    EXPECT_EQ(read_with_pod().kind, JobReadingKind::NotOurs);
  }
  job = good;
  kube::make_at(job, {"metadata"})["ownerReferences"] = controlled_by("uid-other");
  EXPECT_EQ(read_with_pod().kind, JobReadingKind::NotOurs);
  kube::make_at(job, {"metadata"}).erase("ownerReferences");
  EXPECT_EQ(read_with_pod().kind, JobReadingKind::NotOurs);
}

TEST_F(JobReadingTest, LooksAtItsOwnPodsOnlyAndAtTheNewest) {
  end_with(job::Outcome::Succeeded, job::Reason::None, 0);
  auto foreign = pod;
  kube::make_at(foreign, {"metadata"})["ownerReferences"] = controlled_by("uid-other");
  pods = {foreign};
  EXPECT_EQ(read().kind, JobReadingKind::Running);
  auto newer = pod;
  kube::make_at(newer, {"metadata"})["creationTimestamp"] = "2026-11-23T08:00:09Z";
  kube::make_at(newer, {"status"}).erase("containerStatuses");
  newer["status"].as_object()["phase"] = "Pending";
  pods = {newer, pod};
  EXPECT_EQ(read().kind, JobReadingKind::Running);
}

class HookReadingTest : public JobReadingTest {
 protected:
  HookReadingTest() {
    kube::make_at(job, {"metadata", "annotations"}) = {
        {api::kOwnerUidAnnotation, "uid-c"},
        {api::kUpgradeActionAnnotation, "validation-hook"},
        {api::kUpgradeRunIdAnnotation, "bg-v2-1"},
        {api::kHookHashAnnotation, "hash"}};
    expected.action = "validation-hook";
    expected.operation = expected.run_id = "bg-v2-1";
    expected.wordless = true;
    expected.identity = {{std::string(api::kHookHashAnnotation), "hash"}};
  }
  JobReading read_hook() {
    const auto kept = stored(kube::kJobs, job);
    return read_job(expected, &kept, {stored(kube::kPods, pod)});
  }

  ExpectedJob expected = kExpected;
};

TEST_F(HookReadingTest, OnlyTheExitCodeCounts) {
  expect(read_hook(), JobReadingKind::Running, "it runs");
  end(0, "no words of ours", "Completed");
  expect(read_hook(), JobReadingKind::Succeeded, "it succeeded");
  end(3, "anything");
  expect(read_hook(), JobReadingKind::Failed, "exit code 3");
  EXPECT_FALSE(read_hook().result);
}

TEST_F(HookReadingTest, BelievesNoWordsThatLookLikeOurs) {
  auto words = result(job::Outcome::Succeeded, job::Reason::None);
  words.operation = "bg-v2-1";
  words.action = "validation-hook";
  end(1, job::to_termination_message(words));
  const auto reading = read_hook();
  expect(reading, JobReadingKind::Failed, "exit code 1");
  EXPECT_FALSE(reading.result);
}

TEST_F(HookReadingTest, AfterItsPodTheJobTells) {
  set_condition(condition("Complete"));
  expect(read_hook(), JobReadingKind::Succeeded, "it succeeded");
  auto late = condition("Failed");
  late["reason"] = "DeadlineExceeded";
  set_condition(std::move(late));
  end(0, "", "Completed");
  expect(read_hook(), JobReadingKind::Failed, "not done in time");
}

TEST_F(HookReadingTest, OfOtherContentIsNotOurs) {
  expected.identity.begin()->second = "another hash";
  expect(read_hook(), JobReadingKind::NotOurs, "did not create it");
}

TEST_F(JobReadingTest, ASidecarNeitherHidesTheEndNorCountsAsTrouble) {
  const auto add_sidecar = [this](const json::object& state) {
    auto& status = kube::make_at(pod, {"status"});
    status["phase"] = "Running";
    auto& containers = status["containerStatuses"].as_array();
    containers.insert(containers.begin(), json::object{{"name", "istio-proxy"}, {"state", state}});
  };
  const json::object running{{"running", json::object{{"startedAt", "2026-11-23T08:00:00Z"}}}};
  set_state("Running", running);
  add_sidecar({{"waiting", json::object{{"reason", "CrashLoopBackOff"}}}});
  expect(read_with_pod(), JobReadingKind::Running, "it runs");
  end_with(job::Outcome::Succeeded, job::Reason{}, 0);
  add_sidecar(running);
  expect(read_with_pod(), JobReadingKind::Succeeded, "words");
  end(137, "", "OOMKilled");
  add_sidecar(running);
  expect(read_with_pod(), JobReadingKind::Failed, "exit code 137");
}

}  // namespace job_reading_test
}  // namespace baokeeper::operations
