// What the plugin gives the mover pod for an outage, and how it bears a kubectl that fails.
#include "kubectl/patient.hpp"
#include "move/vault/from_vault.hpp"
#include "played_kubectl.hpp"

#include <gtest/gtest.h>

namespace baokeeper::plugin::moving::outage_test {
namespace {

Object object(std::string_view text) { return json::parse(text).as_object(); }

bool has(const Object& whole, std::string_view part) {
  return json::serialize(whole).find(part) != std::string::npos;
}

struct MoveOutage : testing::Test {
  MoveOutage() {
    move.name = "bao";
    move.namespace_ = "new";
    move.mover_namespace = move.old.namespace_ = "old";
    move.mover_pod = "vault-mover";
    move.old.storage_path = "/vault/data/raft";
  }

  Stage stage;
  Request request;
  PatientKubectl kubectl{stage.world};
  World world = kubectl.world();
  Move move{world, request, "vault"};
  Object server = object(R"({"metadata": {"name": "vault-1"}, "spec": {"nodeName": "node-7",
    "securityContext": {"runAsUser": 1234, "fsGroup": 1000},
    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-vault-1"}},
                {"name": "tls", "secret": {"secretName": "vault-tls"}}],
    "containers": [{"name": "vault", "volumeMounts": [
      {"name": "data", "mountPath": "/vault/data", "subPath": "one"},
      {"name": "tls", "mountPath": "/vault/tls"}]}]}})");
};

TEST_F(MoveOutage, MayChangeOnlyObjectsThatItsOrderNames) {
  const Object order = object(R"({"old": {"statefulSet": "vault", "pods": ["vault-0"]},
    "cluster": {}, "services": [], "reader": {"pod": "vault-move-reader"}})");
  std::vector<std::string> unnamed;
  for (const Object& one : rights_for(move, order)) {
    EXPECT_FALSE(has(one, "secrets") || has(one, "\"services\"") || has(one, "Cluster\""));
    for (const auto& rule : kube::array_at(one, {"rules"})) {
      if (kube::array_at(rule.as_object(), {"resourceNames"}).empty()) {
        unnamed.push_back(kube::key_of(one).namespace_ + json::serialize(rule.at("verbs")));
      }
    }
  }
  EXPECT_EQ(unnamed, std::vector<std::string>{R"(new["list"])"});
}

TEST_F(MoveOutage, ReadsTheLeadersVolumeAsItsOwnerAndChangesNothingThere) {
  const auto pod = reader_pod(move, server, {}, std::chrono::seconds(600));
  ASSERT_TRUE(pod);
  for (const char* part : {R"("mountPath":"/vault","subPath":"one","readOnly":true)",
                           R"("value":"/vault/raft/vault.db")",
                           R"("runAsUser":1234)",
                           R"("activeDeadlineSeconds":600)",
                           "node-7",
                           "data-vault-1"}) {
    EXPECT_TRUE(has(*pod, part)) << part;
  }
  EXPECT_FALSE(has(*pod, "fsGroup") || has(*pod, "vault-tls"));
}

TEST_F(MoveOutage, SaysBeforehandWhichVolumeCannotBeRead) {
  const Object alone = object(R"({"spec": {"accessModes": ["ReadWriteOncePod"]}})");
  EXPECT_TRUE(reader_pod(move, server, alone, {}).error().message.ends_with("--address instead."));
  move.old.storage_path = "/tmp";
  EXPECT_FALSE(reader_pod(move, server, {}, {}));
}

TEST_F(MoveOutage, FindsAQuotaWithoutRoomBeforeAnythingStops) {
  move.old.storage = "raft";
  move.manifest = object(R"({"spec": {"replicas": 3, "storage": {"size": "10Gi"},
    "resources": {"requests": {"cpu": "250m"}}}})");
  stage.kubectl.answer("get resourcequotas", object(R"({"items": [
    {"metadata": {"name": "team"},
     "spec": {"hard": {"persistentvolumeclaims": "6", "requests.storage": "59Gi", "cpu": "1"}},
     "status": {"used": {"persistentvolumeclaims": "3", "requests.storage": "30Gi", "cpu": "250m"}}},
    {"spec": {"hard": {"pods": "0"}, "scopes": ["BestEffort"]}}]})"));
  const Findings found = check_room(move);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_TRUE(
      found[0].words.starts_with("ResourceQuota team has used 30Gi of 59Gi requests.storage, and "
                                 "the new servers need at least 30"));
}

TEST_F(MoveOutage, GoesBackPastAMinorityOfNewServersOnADeadNode) {
  vault_progress(move)[kReleased] = true;
  for (const char* words : {"get openbaocluster", "apply", "delete"}) {
    stage.kubectl.answer(words, Answer{});
  }
  stage.kubectl.answer("get statefulsets,pods", object(R"({"items": [{"kind": "Pod",
    "metadata": {"name": "bao-0", "deletionTimestamp": "2026-12-24T12:59:00Z"},
    "spec": {"nodeName": "node-7"}, "status": {"conditions": [
      {"type": "ContainersReady", "status": "True"},
      {"type": "Ready", "status": "False", "lastTransitionTime": "2026-12-24T12:58:00Z"}]}}]})"));
  vault_progress(move)["voters"] = 1;
  EXPECT_NE(remove_cluster(move).error().message.find("on node node-7"), std::string::npos);
  vault_progress(move)["voters"] = 3;
  EXPECT_TRUE(remove_cluster(move));
}

TEST_F(MoveOutage, GoesBackBeforeKubernetesHasNoticedThatNode) {
  vault_progress(move) = {{kReleased, true}, {"voters", 3}};
  for (const char* words : {"get openbaocluster", "apply", "delete"}) {
    stage.kubectl.answer(words, Answer{});
  }
  stage.kubectl.answer("get statefulsets,pods", object(R"({"items": [{"kind": "Pod",
    "metadata": {"name": "bao-0", "deletionTimestamp": "2026-12-24T12:59:00Z"},
    "status": {"conditions": [{"type": "Ready", "status": "True"}]}}]})"));
  EXPECT_TRUE(remove_cluster(move));
}

TEST_F(MoveOutage, AsksAgainAfterAnyFailureButARefusal) {
  for (const char* words : {"error: unexpected EOF",
                            "Error from server (InternalError): etcdserver: leader changed",
                            "error: You must be logged in to the server (Unauthorized)"}) {
    stage.kubectl.answer("exec", Answer{1, {}, words});
  }
  stage.kubectl.answer("exec", Object{{"running", true}});
  EXPECT_TRUE(run_step(move, "outage", {}));

  const Time before = stage.time;
  stage.kubectl.answer("get secret", forbidden("get", "secrets"));
  EXPECT_TRUE(read_object(move, "old", "secret", "a").is(ErrorKind::Invalid));
  EXPECT_EQ(stage.time, before);
  EXPECT_TRUE(read_object(move, "old", "pod", "a").is(ErrorKind::Unreachable));
  EXPECT_GE(stage.time - before, std::chrono::seconds(30));
}

TEST_F(MoveOutage, NeverDeletesAMoverPodThatMayBeAtWork) {
  move.begun = true;
  stop_mover(move);  // it does not answer
  stage.kubectl.answer("exec", Object{{"running", true}});
  stage.kubectl.answer("exec", Object{{"running", false}});
  stage.kubectl.answer("delete", Answer{});
  stop_mover(move);
  EXPECT_EQ(stage.kubectl.asked("delete"), "");
  stop_mover(move);
  EXPECT_NE(stage.kubectl.asked("delete"), "");
}

}  // namespace
}  // namespace baokeeper::plugin::moving::outage_test
