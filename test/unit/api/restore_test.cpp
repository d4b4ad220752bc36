// OpenBaoRestore: what is read and written, what is refused, and what keeps one from beginning.

#include "baokeeper/api/restore.hpp"

#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

namespace baokeeper::api {
namespace restore_test {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const WallTime kStart{seconds(1'790'000'000)};

Object json_of(const std::string& text) { return kube::parse_or_null(text).as_object(); }

constexpr auto kWorking = R"(
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata: {name: back, namespace: team, uid: u1, generation: 1}
spec:
  cluster: demo
  jwtAuthRole: restore
  source:
    key: team/demo/2026-01-15T03-00-00Z-1a2b3c4d.snap
    target: {bucket: snapshots, endpoint: "https://s3.example.org"}
)";

Restore restore_of(const std::string& yaml) {
  return parse_restore(sim::read_yaml(yaml).at(0).as_object()).value();
}

/// Lays the members of `change` (YAML) over the working spec, and "target" and "source" over
/// theirs; null removes one.
Restore changed(const std::string& change) {
  Restore restore = restore_of(kWorking);
  const auto lay = [](Object& over, const Object& members) {
    for (const auto& member : members) {
      over[member.key()] = member.value();
    }
  };
  const auto source = [&]() -> Object& { return restore.spec["source"].as_object(); };
  const auto documents = sim::read_yaml(change);
  for (const auto& member : documents.at(0).as_object()) {
    if (member.key() == "source") {
      lay(source(), member.value().as_object());
    } else if (member.key() == "target") {
      lay(source()["target"].as_object(), member.value().as_object());
    } else {
      restore.spec[member.key()] = member.value();
    }
  }
  return restore;
}

Cluster healthy() {
  Cluster cluster;
  cluster.key = {"team", "demo"};
  cluster.spec["profile"] = "Development";
  cluster.status["initialized"] = true;
  return cluster;
}

std::vector<std::string> words(const std::vector<FieldProblem>& problems) {
  std::vector<std::string> texts;
  for (const auto& problem : problems) {
    texts.push_back(problem.message);
    EXPECT_TRUE(problem.message.starts_with(problem.path)) << problem.message;
  }
  return texts;
}

std::vector<std::string> reasons(const std::vector<FieldProblem>& problems) {
  std::vector<std::string> texts;
  for (const auto& problem : problems) {
    texts.push_back(problem.reason);
  }
  return texts;
}

TEST(Restore, IsRead) {
  const auto restore = changed(R"(
force: true
overrideOperationLock: true
source: {expectedDigest: d, expectedSize: 7, expectedClusterID: i, expectedVersion: v}
)");
  EXPECT_EQ(restore.key, (ObjectKey{"team", "back"}));
  EXPECT_EQ(restore.uid, "u1");
  EXPECT_EQ(restore.cluster(), (ClusterKey{"team", "demo"}));
  EXPECT_TRUE(restore.force());
  EXPECT_TRUE(restore.override_lock());
  RestoreSource source{.key = "team/demo/2026-01-15T03-00-00Z-1a2b3c4d.snap",
                       .expected_digest = "d",
                       .expected_size = 7,
                       .expected_cluster_id = "i",
                       .expected_version = "v"};
  source.target.bucket = "snapshots";
  source.target.endpoint = "https://s3.example.org";
  EXPECT_EQ(restore.source(), source);
  EXPECT_EQ(restore_holder(restore), "openbaorestore/back");
  EXPECT_FALSE(parse_restore(json_of(R"({"metadata":{"name":"x"}})")).ok());
}

RestoreStatus full_status() {
  RestoreStatus status{
      .phase = RestorePhase::Unknown,
      .message = "Nobody can tell.",
      .start_time = kStart,
      .completion_time = kStart + seconds(9),
      .snapshot_key = "team/demo/x.snap",
      .snapshot_size = 12345678901,
      .execution = RestoreExecution{.operation_id = "u1",
                                    .stage = ExecutionStage::TerminalObserved,
                                    .target_uid = "u2",
                                    .job_name = "restore-back",
                                    .job_uid = "u3",
                                    .prepared_at = kStart + seconds(1),
                                    .committed_at = kStart + seconds(2),
                                    .created_at = kStart + seconds(3),
                                    .result = ExecutionResult::Failed,
                                    .terminal_observed_at = kStart + seconds(4),
                                    .follow_through_completed_at = kStart + seconds(5)},
      .restart = RestoreRestart{.pods = {{"demo-0", "p0", "s"}, {"demo-1", "p1", "s"}},
                                .completed_at = kStart + seconds(6)},
      .target = RestoreTarget{.reserved_at = kStart,
                              .uid = "u4",
                              .data_claim_uid = "u5",
                              .bootstrap_cluster_id = "i",
                              .applied_at = kStart + seconds(7),
                              .cleanup = "Pending"},
      .administrator_disposition = Disposition::Abandon};
  set_condition(status.conditions,
                {.type = "RestoreComplete",
                 .status = ConditionStatus::False,
                 .reason = "RestoreFailed",
                 .message = "It failed."},
                1,
                "2026-11-28T00:00:00Z");
  return status;
}

SubmissionClaim full_claim() {
  return {.pod_uid = "p",
          .target_pod_name = "demo-0",
          .target_pod_uid = "p0",
          .target_pod_ip = "10.0.0.7",
          .target_container_id = "containerd://x",
          .digest = "sha256:x",
          .size = 17'000,
          .claimed_at = kStart + seconds(8)};
}

RestoreStatus read_back(Object status) {
  Object object = json_of(R"({"metadata":{"name":"back","namespace":"team"}})");
  object["status"] = std::move(status);
  return parse_restore(std::move(object)).value().status;
}

TEST(RestoreStatus, SurvivesJson) {
  EXPECT_EQ(read_back(to_json(full_status())), full_status());
  EXPECT_EQ(read_back({}), RestoreStatus{});
  EXPECT_TRUE(to_json(RestoreStatus{}).empty());
}

// It is the Job's to write: two writers would be a way to send a snapshot twice.
TEST(RestoreStatus, TheClaimIsReadAndNotWritten) {
  auto status = full_status();
  status.submission_claim = full_claim();
  Object object = to_json(status);
  EXPECT_FALSE(object.contains("submissionClaim"));
  object["submissionClaim"] = to_json(full_claim());
  EXPECT_EQ(read_back(object), status);
}

TEST(RestoreStatus, IsWrittenInFieldsOfTheSchema) {
  const auto paths = golden::read_text("test/crd/paths.txt");
  Object object = to_json(full_status());
  object["submissionClaim"] = to_json(full_claim());
  for (const auto& member : object) {
    const auto path = "OpenBaoRestore status." + std::string(member.key());
    EXPECT_THAT(paths, HasSubstr(path + " "));
    if (const auto* inner = member.value().if_object()) {
      for (const auto& field : *inner) {
        EXPECT_THAT(paths, HasSubstr(path + "." + std::string(field.key()) + " "));
      }
    }
  }
}

TEST(RestoreStatus, EveryWordIsRead) {
  for (const auto phase : {RestorePhase::Pending,
                           RestorePhase::Validating,
                           RestorePhase::Running,
                           RestorePhase::Completed,
                           RestorePhase::Failed,
                           RestorePhase::Unknown}) {
    const auto status =
        read_back(json_of(R"({"phase":")" + std::string(to_string(phase)) + R"("})"));
    EXPECT_EQ(status.phase, phase);
    EXPECT_EQ(status.finished(), phase == RestorePhase::Completed || phase == RestorePhase::Failed);
  }
  for (const auto* stage : {"Prepared",
                            "Committed",
                            "Created",
                            "TerminalObserved",
                            "FollowThroughComplete",
                            "Unknown"}) {
    const auto status =
        read_back(json_of(R"({"execution":{"stage":")" + std::string(stage) + R"("}})"));
    EXPECT_EQ(to_string(status.execution->stage), stage);
  }
}

// Fail closed: what cannot be read may have run.
TEST(RestoreStatus, AStageThatNobodyKnowsIsUnknown) {
  EXPECT_EQ(read_back(json_of(R"({"execution":{}})")).execution->stage, ExecutionStage::Unknown);
  EXPECT_EQ(read_back(json_of(R"({"execution":{"stage":"Later"}})")).execution->stage,
            ExecutionStage::Unknown);
  EXPECT_TRUE(read_back(json_of(R"({"submissionClaim":{}})")).submission_claim);
  EXPECT_FALSE(read_back(json_of(R"({"execution":null})")).execution);
}

TEST(RestoreAcknowledgement, IsOfThisVeryRestore) {
  Restore restore = restore_of(kWorking);
  const auto said = [&](const std::string& word) {
    restore.annotations[std::string(kRestoreAcknowledgeAnnotation)] = word;
    return restore.acknowledged();
  };
  EXPECT_EQ(restore.acknowledged(), std::nullopt);
  EXPECT_EQ(said("u1/Resume"), Disposition::Resume);
  EXPECT_EQ(said("u1/Abandon"), Disposition::Abandon);
  for (const auto* word :
       {"", "Resume", "u2/Resume", "u1/resume", "u1/", "u1", "u1/Resume ", "u11/Resume"}) {
    EXPECT_EQ(said(word), std::nullopt) << word;
  }
  restore.uid.clear();
  EXPECT_EQ(said("/Resume"), std::nullopt);
}

TEST(RestoreJobSettings, LogsInWithARoleOrAToken) {
  Cluster cluster = healthy();
  EXPECT_EQ(restore_role(restore_of(kWorking), cluster), "restore");
  const auto without = changed("{jwtAuthRole: null, tokenSecretRef: {name: token}}");
  EXPECT_EQ(restore_role(without, cluster), "");
  EXPECT_EQ(restore_token_secret(without, cluster), "token");
  cluster.spec["selfInit"] = json_of(R"({"enabled":true,"oidc":{"enabled":true}})");
  EXPECT_EQ(restore_role(without, cluster), "openbao-operator-restore");
  EXPECT_EQ(restore_token_secret(without, cluster), "");
  cluster.spec["restore"] = json_of(R"({"jwtAuthRole":"mine"})");
  EXPECT_EQ(restore_role(without, cluster), "mine");
}

TEST(RestoreJobSettings, RunsOurImage) {
  Cluster cluster = healthy();
  EXPECT_EQ(restore_image(restore_of(kWorking), cluster, "ours:1"), "ours:1");
  cluster.spec["backup"] = json_of(R"({"image":"mirror/baokeeper:1"})");
  EXPECT_EQ(restore_image(restore_of(kWorking), cluster, "ours:1"), "mirror/baokeeper:1");
  EXPECT_EQ(restore_image(changed("image: x/openbao-backup:1"), cluster, "ours:1"),
            "mirror/baokeeper:1");
  EXPECT_EQ(restore_image(changed("image: x/baokeeper:2"), cluster, "ours:1"), "x/baokeeper:2");
}

TEST(RestoreRules, WhatWorksIsAccepted) {
  for (const std::string change : {"{}",
                                   "force: true",
                                   "{force: true, overrideOperationLock: true}",
                                   "source: {expectedSize: 5497558138880}",
                                   "{targetLifecycle: '', cleanupAfterSeconds: 0}",
                                   "target: {provider: gcs}"}) {
    EXPECT_THAT(words(validate(changed(change))), IsEmpty()) << change;
  }
  const auto digest = "source: {expectedDigest: 'sha256:" + std::string(64, 'a') + "'}";
  EXPECT_THAT(words(validate(changed(digest))), IsEmpty());
}

struct Refusal {
  std::string change;
  const char* path;
  const char* words;
};

void PrintTo(const Refusal& refusal, std::ostream* out) { *out << refusal.change; }

class RefusedRestore : public testing::TestWithParam<Refusal> {};

TEST_P(RefusedRestore, NamesTheFieldAndSaysWhatToChange) {
  const auto problems = validate(changed(GetParam().change));
  ASSERT_EQ(problems.size(), 1U) << testing::PrintToString(words(problems));
  EXPECT_EQ(problems[0].path, GetParam().path);
  EXPECT_THAT(problems[0].message, HasSubstr(GetParam().words));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    RefusedRestore,
    testing::Values(
        Refusal{"cluster: null", "spec.cluster", "is needed"},
        Refusal{"cluster: [demo]", "spec.cluster", "must be a string"},
        Refusal{"source: {key: 5}", "spec.source.key", "must be a string"},
        Refusal{"target: {bucket: 5}", "spec.source.target.bucket", "must be a string"},
        Refusal{"cluster: A/b", "spec.cluster", "must be"},
        Refusal{"overrideOperationLock: true", "spec.overrideOperationLock", "needs spec.force"},
        Refusal{"source: {key: null}", "spec.source.key", "is needed"},
        Refusal{"source: {key: /a/b.snap}", "spec.source.key", "without a / in front"},
        Refusal{"source: {key: a/../b.snap}", "spec.source.key", "the whole key"},
        Refusal{"source: {expectedDigest: sha256:x}", "spec.source.expectedDigest", "64 lower"},
        Refusal{
            "source: {expectedSize: -1}", "spec.source.expectedSize", "from 1 to 5497558138880"},
        Refusal{"source: {expectedSize: 5497558138881}", "spec.source.expectedSize", "from 1 to"},
        Refusal{"source: {expectedVersion: '" + std::string(65, 'v') + "'}",
                "spec.source.expectedVersion",
                "at most 64"},
        Refusal{"source: {expectedClusterID: '" + std::string(129, 'i') + "'}",
                "spec.source.expectedClusterID",
                "at most 128"},
        Refusal{"target: {bucket: a/b}", "spec.source.target.bucket", "belongs into pathPrefix"},
        Refusal{
            "target: {endpoint: 'https://127.0.0.1'}", "spec.source.target.endpoint", "link-local"},
        Refusal{"clusterTemplate: 5", "spec.clusterTemplate", "must be an object"},
        Refusal{"targetLifecycle: Retain", "spec.targetLifecycle", "needs clusterTemplate"},
        Refusal{"cleanupAfterSeconds: 5", "spec.cleanupAfterSeconds", "needs clusterTemplate"},
        Refusal{"dryRun: true", "spec.dryRun", "this release does not know the field"},
        Refusal{"force: 'yes'", "spec.force", "must be true or false"}));

TEST(RestoreRules, EveryFieldOfTheSchemaIsKnown) {
  std::istringstream lines(golden::read_text("test/crd/paths.txt"));
  int seen = 0;
  for (std::string kind, path, type; lines >> kind >> path && std::getline(lines, type);) {
    // Members of the template's lists are looked at as those of a cluster.
    if (kind != "OpenBaoRestore" || !path.starts_with("spec.") ||
        path.find("[]") != std::string::npos) {
      continue;
    }
    ++seen;
    Restore restore = restore_of(kWorking);
    Object* at = &restore.spec;
    std::string rest = path.substr(std::string("spec.").size());
    for (auto dot = rest.find('.'); dot != std::string::npos; dot = rest.find('.')) {
      auto& member = (*at)[rest.substr(0, dot)];
      at = member.is_object() ? &member.get_object() : &member.emplace_object();
      rest = rest.substr(dot + 1);
    }
    (*at)[rest] = kube::json::array{1};
    const auto problems = validate(restore);
    EXPECT_THAT(problems, Not(IsEmpty())) << path << " of a wrong type";
    for (const auto& problem : problems) {
      EXPECT_THAT(problem.message, Not(HasSubstr("does not know the field"))) << path;
    }
  }
  EXPECT_GT(seen, 100);
}

TEST(RestoreObstacles, AHealthyClusterHasNone) {
  const auto cluster = healthy();
  EXPECT_THAT(restore_obstacles(restore_of(kWorking), &cluster), IsEmpty());
}

TEST(RestoreObstacles, ThereMustBeACluster) {
  EXPECT_THAT(reasons(restore_obstacles(restore_of(kWorking), nullptr)),
              ElementsAre("ClusterNotFound"));
  auto cluster = healthy();
  cluster.deleting = true;
  EXPECT_THAT(reasons(restore_obstacles(changed("force: true"), &cluster)),
              ElementsAre("ClusterNotFound"));
}

TEST(RestoreObstacles, SomeYieldToForce) {
  auto cluster = healthy();
  cluster.status = {};
  EXPECT_THAT(reasons(restore_obstacles(restore_of(kWorking), &cluster)),
              ElementsAre("ClusterNotInitialized"));
  EXPECT_THAT(restore_obstacles(changed("force: true"), &cluster), IsEmpty());
  cluster.status =
      json_of(R"({"initialized":true,"upgrade":{"fromVersion":"2.6.2","targetVersion":"2.7.2"}})");
  EXPECT_THAT(reasons(restore_obstacles(restore_of(kWorking), &cluster)),
              ElementsAre("UpgradeInProgress"));
}

TEST(RestoreObstacles, ThereMustBeALogin) {
  const auto cluster = healthy();
  EXPECT_THAT(words(restore_obstacles(changed("{jwtAuthRole: null, force: true}"), &cluster)),
              ElementsAre(HasSubstr("set jwtAuthRole")));
  EXPECT_THAT(
      restore_obstacles(changed("{jwtAuthRole: null, tokenSecretRef: {name: t}}"), &cluster),
      IsEmpty());
}

TEST(RestoreObstacles, AHardenedClusterAsksForMore) {
  auto cluster = healthy();
  cluster.spec["profile"] = "Hardened";
  EXPECT_THAT(reasons(restore_obstacles(changed("force: true"), &cluster)),
              ElementsAre("NetworkEgressRulesRequired"));
  cluster.spec["network"] = json_of(R"({"egressRules":[{}]})");
  EXPECT_THAT(restore_obstacles(restore_of(kWorking), &cluster), IsEmpty());
  EXPECT_THAT(words(restore_obstacles(changed("target: {insecureSkipVerify: true}"), &cluster)),
              ElementsAre(HasSubstr("must be false for Hardened")));
}

}  // namespace restore_test
}  // namespace baokeeper::api
