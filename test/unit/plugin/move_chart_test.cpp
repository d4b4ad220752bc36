// The pure parts of a move from OpenBao's chart: the interim server, and what the command makes of
// a cluster's status and of the release's Services and policies.
#include "import/readers/hcl_reader.hpp"
#include "move/files/interim.hpp"
#include "move/files/raft_config.hpp"
#include "move/join/admission.hpp"
#include "move/join/move_from.hpp"
#include "move/join/standing.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace baokeeper::plugin::moving::chart_test {
namespace {

using kube::object_at;
using kube::text_at;

Object parsed(std::string_view text) { return json::parse(text).as_object(); }

json::value below(const Object& object, std::string_view pointer) {
  return json::value(object).at_pointer(pointer);
}

bool mentions(const Object& object, std::string_view words) {
  return json::serialize(object).find(words) != std::string::npos;
}

Object with_raft_read(std::string_view text, bool vault = false) {
  const auto read = chart::read_hcl(files::with_raft(text, "/d/raft", "one", vault).value_or("?"));
  return read ? *read : Object{{"error", read.error().message}};
}

TEST(RaftConfig, ReplacesTheStorageAndKeepsTheRest) {
  const Object raft =
      parsed(R"({"raft": {"path": "/d/raft", "node_id": "one", "performance_multiplier": "1",
                          "max_entry_size": "67108864"}})");
  for (const char* storage : {R"(storage "file" { path = "/d" })",
                              R"(backend file { path = "/d/}" /* } */ })",
                              "storage \"file\" {\n # }\n path = \"\\\"}\"\n}",
                              R"(storage = { file = { path = "/d" } })",
                              R"("storage" "pebbledb" {} ha_storage "consul" { a = "b" })"}) {
    const Object read = with_raft_read(std::string("ui = true\ncluster_name = \"storage\"\n") +
                                       storage + "\nseal \"transit\" { storage = \"HOST_IP\" }\n");
    Object wanted = parsed(
        R"({"ui": true, "cluster_name": "storage", "seal": {"transit": {"storage": "HOST_IP"}}})");
    wanted["storage"] = raft;
    EXPECT_EQ(read, wanted) << storage;
  }
  EXPECT_EQ(with_raft_read(R"({"ui": true, "storage": [{"file": {}}], "ha_storage": {}})"),
            (Object{{"ui", true}, {"storage", raft}}));
}

TEST(RaftConfig, FindsNoStorageInCommentsOrOtherFiles) {
  for (const char* text : {"",
                           "# storage \"file\" {}\n// storage\n/* storage {} */",
                           "a = <<END\nstorage \"file\" {}\nEND\n",
                           R"({"ui": true})",
                           "a = \"never closed\\"}) {
    EXPECT_EQ(files::with_raft(text, "/d", "one", false), std::nullopt) << text;
  }
}

TEST(RaftConfig, GivesVaultItsMlockSettingOnce) {
  EXPECT_EQ(with_raft_read("storage \"file\" {}", true)["disable_mlock"], true);
  EXPECT_EQ(with_raft_read("disable_mlock = false storage \"file\" {}", true)["disable_mlock"],
            false);
  EXPECT_FALSE(with_raft_read("storage \"file\" {}").contains("disable_mlock"));
}

files::Release standalone() {
  files::Release release;
  release.old.storage = "file";
  release.old.storage_path = "/openbao/data";
  release.old.namespace_ = "old";
  release.old.stateful_set = "bao";
  release.stateful_set = parsed(R"({"metadata": {"name": "bao", "namespace": "old"}, "spec": {
    "serviceName": "bao-internal", "selector": {"matchLabels": {"component": "server"}},
    "volumeClaimTemplates": [{"metadata": {"name": "data"}}, {"metadata": {"name": "audit"}}],
    "template": {"metadata": {"labels": {"component": "server", "team": "a", "mesh": "on"}}, "spec": {
      "affinity": {"podAntiAffinity": {}},
      "volumes": [{"name": "config", "configMap": {"name": "bao-config"}}],
      "containers": [{"name": "openbao", "command": ["/bin/sh", "-ec"], "args": ["bao server"],
        "env": [{"name": "BAO_CLUSTER_ADDR", "value": "x"}, {"name": "BAO_RAFT_NODE_ID", "value": "y"}],
        "livenessProbe": {}, "lifecycle": {"postStart": {}},
        "volumeMounts": [{"name": "data", "mountPath": "/openbao/data"},
                         {"name": "audit", "mountPath": "/openbao/audit"},
                         {"name": "config", "mountPath": "/openbao/config"}]}]}}}})");
  release.pod = parsed(R"({"spec": {"nodeName": "node-7"}})");
  release.services = {parsed(R"({"spec": {"selector": {"team": "a"}}})"),
                      parsed(R"({"spec": {"selector": {"mesh": "on", "team": "b"}}})")};
  release.configs = {parsed(R"({"kind": "ConfigMap", "metadata": {"name": "bao-config"},
                                "data": {"a.hcl": "storage \"file\" {}", "notes": "storage"}})")};
  return release;
}

Object& pod_spec(files::Release& release) {
  return kube::make_at(release.stateful_set, {"spec", "template", "spec"});
}

files::Interim planned(const files::Release& release) {
  const auto interim =
      files::plan_interim(release, parsed(R"({"spec": {"storage": {"size": "3Gi"}}})"));
  EXPECT_TRUE(interim);
  return interim ? *interim : files::Interim();
}

TEST(InterimServer, WaitsBesideTheOldPodAndOutsideItsServices) {
  const files::Interim interim = planned(standalone());
  EXPECT_EQ(interim.host, "bao-interim-0.bao-internal.old.svc");
  EXPECT_EQ(interim.labels, parsed(R"({"component": "server", "team": "a"})"));
  EXPECT_EQ(below(interim.waiting, "/spec/template/metadata/labels"),
            parsed(R"({"mesh": "on", "openbao.org/interim": "bao-interim"})"));
  EXPECT_TRUE(kube::contains(object_at(interim.serving, {"spec", "template", "metadata", "labels"}),
                             interim.labels));
  EXPECT_TRUE(mentions(interim.waiting, "node-7"));
  for (const char* words : {"podAntiAffinity", "livenessProbe", "postStart", "RAFT_NODE_ID"}) {
    EXPECT_FALSE(mentions(interim.waiting, words)) << words;
  }
  EXPECT_EQ(text_at(interim.config, {"data", "notes"}), "storage");
  EXPECT_FALSE(mentions(interim.waiting, "bao-config"));
}

TEST(InterimServer, OnlyReadsTheOldClaimAndOnlyWhileItWaits) {
  const files::Interim interim = planned(standalone());
  EXPECT_TRUE(mentions(interim.waiting, R"({"claimName":"data-bao-0","readOnly":true})"));
  EXPECT_TRUE(
      mentions(interim.waiting, R"({"name":"data","mountPath":"/baokeeper-old","readOnly":true})"));
  EXPECT_FALSE(mentions(interim.serving, "data-bao-0"));
  EXPECT_FALSE(mentions(interim.serving, "node-7"));
  EXPECT_TRUE(mentions(interim.serving, "audit-bao-0"));
  EXPECT_EQ(text_at(interim.claim, {"spec", "resources", "requests", "storage"}), "3Gi");
}

TEST(InterimServer, TakesTheInnermostMountOfAnExistingClaim) {
  files::Release release = standalone();
  release.old.storage_path = "/openbao/data/it's/store/";
  pod_spec(release)["volumes"].as_array().emplace_back(
      parsed(R"({"name": "kept", "persistentVolumeClaim": {"claimName": "mine"}})"));
  auto& mounts = pod_spec(release)["containers"].at(0).at("volumeMounts").as_array();
  mounts.emplace_back(
      parsed(R"({"name": "kept", "mountPath": "/openbao/data/it's", "subPath": "a"})"));
  mounts.emplace_back(
      parsed(R"({"name": "kept", "mountPath": "/openbao/data/it's/st", "subPath": "b"})"));
  release.claim = parsed(R"({"spec": {"accessModes": ["ReadWriteOncePod"]}})");
  EXPECT_EQ(files::data_claim(release), "mine");
  const files::Interim interim = planned(release);
  EXPECT_FALSE(interim.fits_beside);
  EXPECT_TRUE(
      mentions(interim.serving, R"({"name":"baokeeper-data","mountPath":"/openbao/data/it's"})"));
  EXPECT_TRUE(mentions(interim.serving, R"({"claimName":"mine"})"));
  EXPECT_EQ(interim.print_stored_keys, "cat '/baokeeper-old/store/core/hsm/_barrier-unseal-keys'");
  EXPECT_EQ(interim.start, R"(: > '/openbao/data/it'\''s/baokeeper-raft.start')");
}

TEST(InterimServer, RefusesWhatItCannotStartAgain) {
  const auto refusal = [](const files::Release& release) {
    const auto interim = files::plan_interim(release, {});
    return interim ? std::string() : interim.error().message;
  };
  files::Release release = standalone();
  release.configs.clear();
  EXPECT_TRUE(refusal(release).starts_with("No .hcl or .json file"));
  release = standalone();
  release.old.storage_path = "/openbao/database";
  EXPECT_TRUE(refusal(release).starts_with("The data in /openbao/database is on no volume"));
  release = standalone();
  kube::make_at(release.stateful_set, {"spec"}).erase("volumeClaimTemplates");
  pod_spec(release)["volumes"].as_array().emplace_back(
      parsed(R"({"name": "data", "emptyDir": {}})"));
  EXPECT_TRUE(refusal(release).starts_with("The data in /openbao/data is on no volume"));
  EXPECT_LE(files::interim_name(std::string(63, 'a')).size(), 52U);
}

joining::Standing standing(std::string_view requests, std::string_view move_in) {
  Object cluster = parsed(R"({"metadata": {"name": "a", "namespace": "b"}, "status": {
    "upgradeRequests": {"lastHandledPromote": "old"},
    "conditions": [{"type": "Degraded", "status": "True", "message": "m"},
                   {"type": "Stalled", "status": "True", "message": "m"},
                   {"type": "MovingIn", "status": "True", "message": "n"}]}})");
  kube::make_at(cluster, {"spec", "upgrade"})["requests"] = parsed(requests);
  kube::make_at(cluster, {"status"})["moveIn"] = parsed(move_in);
  return joining::standing_of(cluster);
}

TEST(MoveStanding, MakesNoRequestTwice) {
  using enum joining::Standing::Kind;
  const auto* waits = R"({"phase": "Syncing", "waitingReason": "AwaitingPromotion"})";
  const auto* given_up = R"({"phase": "Idle", "failure": {"reason": "RollbackRequested"}})";
  EXPECT_EQ(standing("{}", "{}").kind, Working);
  EXPECT_EQ(standing(R"({"promote": "old"})", waits).kind, AwaitsPromotion);
  EXPECT_EQ(standing(R"({"promote": "new"})", waits).kind, Working);
  EXPECT_EQ(standing(R"({"rollback": "new"})", waits).kind, GoingBack);
  EXPECT_EQ(standing("{}", given_up).kind, TakenBack);
  EXPECT_EQ(standing(R"({"retry": "new"})", given_up).kind, Working);
  EXPECT_EQ(standing("{}", R"({"completedAt": "2026-01-01T00:00:00Z"})").kind, Over);
  EXPECT_EQ(standing("{}", waits).troubles, std::vector<std::string>{"m"});
  EXPECT_EQ(standing("{}", waits).no_way_back, "");
  EXPECT_NE(standing("{}", R"({"phase": "DemotingBlue", "wayBack": "Closed"})").no_way_back, "");
}

struct MoveOfARelease : testing::Test {
  struct NoKubectl final : Kubectl {
    std::vector<Answer> run(const std::vector<Call>& /*calls*/) override { return {}; }
    int hand_over(const std::vector<std::string>& /*words*/,
                  const std::string& /*input*/) override {
      return 1;
    }
  } kubectl;
  std::stringstream stream;
  World world{kubectl, stream, stream, stream, {}, false, {}, {}, {}, {}};
  Request request;
  Move move{.world = world, .request = request, .name = "new", .namespace_ = "there"};

  Object policy_beside(std::string_view spec) const {
    return joining::admitting_policy(
        move, {Object{{"spec", parsed(spec)}}}, standalone().stateful_set, "system");
  }
};

TEST_F(MoveOfARelease, IsolatesTheOldPodsInNoFurtherDirection) {
  EXPECT_EQ(below(policy_beside("{}"), "/spec/policyTypes"), json::parse(R"(["Ingress"])"));
  EXPECT_EQ(below(policy_beside(R"({"policyTypes": ["Egress"]})"), "/spec/policyTypes"),
            json::parse(R"(["Egress"])"));
  EXPECT_TRUE(policy_beside(R"({"podSelector": {"matchLabels": {"team": "b"}}})").empty());
  const auto with = [&](std::string_view requirement) {
    return !policy_beside(R"({"podSelector": {"matchExpressions": [)" + std::string(requirement) +
                          "]}}")
                .empty();
  };
  EXPECT_TRUE(with(R"({"key": "team", "operator": "In", "values": ["a"]})"));
  EXPECT_FALSE(with(R"({"key": "team", "operator": "NotIn", "values": ["a"]})"));
  EXPECT_TRUE(with(R"({"key": "none", "operator": "NotIn", "values": [""]})"));
  EXPECT_FALSE(with(R"({"key": "none", "operator": "Exists"})"));
  EXPECT_EQ(below(policy_beside("{}"), "/spec/ingress/0/from"), json::parse(R"([{
    "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "there"}},
    "podSelector": {"matchLabels": {"openbao.org/cluster": "new"}}}])"));
}

TEST_F(MoveOfARelease, NamesSecretsOfItsOwn) {
  move.manifest = parsed(R"({"spec": {"moveFrom": {"caSecretRef": {"name": "old-ca"}}}})");
  move.old.addresses = {"http://a:8200"};
  move.old.shamir = true;
  EXPECT_EQ(below(joining::joining_manifest(move), "/spec/moveFrom"), json::parse(R"({
    "addresses": ["http://a:8200"], "tokenSecretRef": {"name": "new-move-token"},
    "unsealKeysSecretRef": {"name": "new-move-keys"}})"));
}

}  // namespace
}  // namespace baokeeper::plugin::moving::chart_test
