// The end of a move: what is taken out of the release, the files for Git, and the list of what is
// left to do. Every secret value has "hush" in it.
#include "import_stage.hpp"
#include "move/addresses/service_plan.hpp"
#include "move/ending/for_git.hpp"
#include "move/ending/last_page.hpp"
#include "move/ending/left_to_do.hpp"
#include "move/ending/outliving.hpp"
#include "move/ending/take_out.hpp"

#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace move_ending_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using namespace baokeeper::plugin::moving;
using chart::has_text;
using import_test::yaml_object;

constexpr const char* kOfHelm =
    "annotations: {meta.helm.sh/release-name: bao, meta.helm.sh/release-namespace: old}";

Object part(const std::string& kind,
            const std::string& name,
            const std::string& body = {},
            const std::string& marks = kOfHelm) {
  return yaml_object("{apiVersion: v1, kind: " + kind + ", metadata: {name: " + name + ", " +
                     marks + "}, " + body + "}");
}

struct MoveEnding : testing::Test {
  MoveEnding() {
    move.release = move.old.stateful_set = "bao";
    move.old.namespace_ = move.namespace_ = "old";
    move.name = "keys";
    move.manifest = yaml_object("spec: {tls: {enabled: true, publicSecretName: tls}}");
  }

  std::string outliving(const std::vector<Object>& objects) const {
    std::set<std::string> titles;
    for (const Object& one : outliving_objects(move, objects, set, {"bao"})) {
      titles.insert(title_of(one));
    }
    std::string list;
    for (const std::string& title : titles) {
      list += title + ";";
    }
    return list;
  }
  bool says(std::string_view words) const {
    std::istringstream text(left_to_do(move, {}));
    std::string line;
    for (std::string word; text >> word;) {
      line += word + " ";
    }
    return has_text(line, words);
  }

  const Object set =
      part("StatefulSet", "bao", "spec: {template: {spec: {serviceAccountName: bao}}}");
  Stage stage;
  Request request;
  Move move{stage.world, request};
};

TEST_F(MoveEnding, WhatClientsOrTheNewClusterNeedOutlivesTheRelease) {
  const std::vector<Object> objects{
      part("Service", "bao"),
      part("Service", "bao-internal"),
      part("ServiceAccount", "bao"),
      part("ConfigMap", "bao-config"),
      part("Issuer", "ca"),
      part("Certificate", "servers", "spec: {secretName: tls, issuerRef: {name: ca}}"),
      part("Secret", "tls", "", "labels: {}"),
      part("Secret", "front"),
      part("Ingress",
           "bao",
           "spec: {defaultBackend: {service: {name: bao}}, tls: [{secretName: front}]}"),
      part("HTTPRoute", "shop", "spec: {parentRefs: [{name: bao}]}"),
      part("Deployment", "bao-agent-injector"),
      part("ClusterRole", "other-agent-injector", "", "labels: {}"),
      part("PersistentVolumeClaim", "data")};
  EXPECT_EQ(outliving(objects),
            "Certificate servers;Deployment bao-agent-injector;Ingress bao;Issuer "
            "ca;PersistentVolumeClaim data;Secret front;Service bao;");
  move.namespace_ = "new";
  EXPECT_EQ(outliving(objects),
            "Deployment bao-agent-injector;PersistentVolumeClaim data;Service bao;");
}

TEST_F(MoveEnding, AReviewersTokenKeepsItsAccountAndBinding) {
  std::vector<Object> objects{
      part("ServiceAccount", "bao"),
      part("ClusterRoleBinding", "reviews", "roleRef: {name: system:auth-delegator}"),
      part("RoleBinding", "discovery", "roleRef: {name: discovery}")};
  EXPECT_EQ(outliving(objects), "");
  objects.push_back(part("Secret",
                         "by-hand",
                         "type: kubernetes.io/service-account-token",
                         "annotations: {kubernetes.io/service-account.name: bao}"));
  EXPECT_EQ(outliving(objects), "ClusterRoleBinding reviews;ServiceAccount bao;");
}

TEST_F(MoveEnding, EachToolsMarksGoAndComeBack) {
  for (const std::string marks :
       {kOfHelm,
        "annotations: {argocd.argoproj.io/tracking-id: 'bao:/Service:old/bao'}",
        "labels: {app.kubernetes.io/instance: bao}",
        "labels: {kustomize.toolkit.fluxcd.io/name: a, kustomize.toolkit.fluxcd.io/namespace: "
        "b}"}) {
    Object one = part("Service", "bao", "", marks);
    kube::make_at(one, {"metadata", "annotations"})["team"] = "a";
    const Object of_release = part("StatefulSet", "bao", "", marks);
    const Object free = merge_patched(one, without_marks(ownership_marks(one)));
    EXPECT_TRUE(shares_owner(one, of_release)) << marks;
    EXPECT_FALSE(shares_owner(free, of_release)) << marks;
    EXPECT_TRUE(kube::same(merge_patched(free, ownership_marks(one)), one)) << marks;
  }
  Object elsewhere = part("ClusterRole", "bao-agent-injector");
  kube::make_at(elsewhere, {"metadata", "annotations"})["meta.helm.sh/release-namespace"] = "other";
  EXPECT_FALSE(shares_owner(elsewhere, set));
}

TEST_F(MoveEnding, HelmsManifestLosesDocumentsAndGetsThemBack) {
  const std::string manifest =
      "---\n# Source: a\nkind: Service\nmetadata:\n  name: bao\n\n---\nkind: ConfigMap\nmetadata: "
      "{name: bao}\ndata:\n  a: |\n    ---\n---\n{\"kind\": \"Secret\", \"metadata\": {\"name\": "
      "\"tls\"}}";
  const std::vector<std::string> titles{"Service bao", "Secret tls"};
  const std::string without = manifest_without(manifest, titles);
  std::string left;
  const auto documents = chart::read_yaml(without);
  for (const auto& one : *documents) {
    left += one.is_object() ? title_of(one.get_object()) : "";
  }
  EXPECT_EQ(left, "ConfigMap bao");
  EXPECT_EQ(manifest_without(without, titles), without);
  EXPECT_EQ(manifest_without(without, {}), manifest);
}

TEST_F(MoveEnding, MissingRightsAndSilenceAreFoundByTheCheck) {
  stage.kubectl.answer("get", import_test::list_of({}));
  stage.kubectl.answer("can-i", Answer{1, "no\n", {}});
  stage.kubectl.answer_ending(
      "networkpolicies --namespace=old --output=json",
      {0, json::serialize(import_test::list_of(json::array(1, part("Service", "bao")))), {}});
  const json::array services(1, yaml_object("name: bao"));
  auto found = check_take_out(move, set, services);
  EXPECT_EQ(found.at(0).grade, moving::Finding::Grade::Blocks);
  EXPECT_TRUE(found.at(0).words.starts_with("You may not patch a Service"));
  EXPECT_TRUE(has_text(found.at(1).words, "its record is in no Secret here"));

  for (const auto* end : {"--namespace=old --output=json", "--output=json --namespace=old"}) {
    stage.kubectl.answer_ending(std::string("rolebindings ") + end, {1, {}, "error: EOF"});
  }
  found = check_take_out(move, set, services);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].grade, moving::Finding::Grade::Blocks);
  EXPECT_EQ(found[0].skip, "");
}

TEST_F(MoveEnding, NoSecretAndNothingThatKubernetesChoseReachesAFile) {
  const auto injector = [](const std::string& name, const std::string& variable) {
    return part(
        "Deployment", name, "spec: {template: {spec: {containers: [{env: [" + variable + "]}]}}}");
  };
  const KeptManifests made = kept_for_git(
      {part("Service",
            "bao",
            "spec: {clusterIP: chosen, ports: [{nodePort: 31000}]}, status: {a: chosen}",
            "uid: chosen"),
       part("Secret", "tls", "data: {a: hush}"),
       part("ConfigMap", "settings", "data: {password: hush}"),
       part("PersistentVolumeClaim", "chosen"),
       part(
           "MutatingWebhookConfiguration", "cfg", "webhooks: [{clientConfig: {caBundle: chosen}}]"),
       part("MutatingWebhookConfiguration", "own", "webhooks: [{clientConfig: {caBundle: given}}]"),
       injector("usual", "{name: AGENT_INJECT_TLS_AUTO, value: cfg}"),
       injector("careless", "{name: VAULT_TOKEN, value: hush}")});
  EXPECT_EQ(made.left_out,
            (std::vector<std::string>{"Secret tls", "ConfigMap settings", "Deployment careless"}));
  for (const auto* word : {"hush", "chosen"}) {
    EXPECT_FALSE(has_text(made.yaml, word)) << made.yaml;
  }
  for (const auto* words : {"nodePort: 31000", "caBundle: given", "name: usual"}) {
    EXPECT_TRUE(has_text(made.yaml, words)) << made.yaml;
  }
}

TEST_F(MoveEnding, TheClustersFileHasWhatPeopleSetAndNothingOfTheMove) {
  const Object live = part(
      "OpenBaoCluster",
      "keys",
      "spec: {replicas: 5, tls: {enabled: true, mode: Usual}, moveFrom: {a: b}, upgrade: "
      "{requests: "
      "{promote: x}, strategy: Usual}}",
      "annotations: {openbao.org/open-move: x}, managedFields: [{fieldsV1: {'f:spec': {'f:tls': "
      "{'f:enabled': {}}, 'f:moveFrom': {}, 'f:upgrade': {'f:requests': {}}}}}, {fieldsV1: "
      "{'f:spec': {'f:replicas': {}}}}]");
  EXPECT_EQ(json::serialize(cluster_for_git(live)),
            R"({"apiVersion":"v1","kind":"OpenBaoCluster","metadata":{"name":"keys"},)"
            R"("spec":{"replicas":5,"tls":{"enabled":true}}})");
  EXPECT_TRUE(is_unedited(with_checksum("a: b\n")));
  EXPECT_FALSE(is_unedited(with_checksum("a: b\n") + "c: d\n"));
  EXPECT_FALSE(is_unedited("a: b\n"));
  EXPECT_FALSE(is_unedited(""));
}

TEST_F(MoveEnding, TheFilesOfAMoveInAnotherNamespaceAreNotOverwritten) {
  move.name = testing::TempDir() + "ending-" + std::to_string(::getpid());
  std::filesystem::create_directory(manifests_directory(move));
  std::ofstream(manifests_directory(move) + "/cluster.yaml") << "metadata:\n  namespace: test\n";
  EXPECT_EQ(check_directory(move).size(), 1U);
  move.namespace_ = "test";
  EXPECT_TRUE(check_directory(move).empty());
  std::filesystem::remove_all(manifests_directory(move));
}

TEST_F(MoveEnding, OneListHasWhatImportKnowsAndHowToRemoveTheRelease) {
  chart::Imported imported;
  imported.rows = {{chart::Fate::Beside, "extraObjects", "They go."},
                   {chart::Fate::Beside, "injector", "Keep the release."},
                   {chart::Fate::Lost, "ui.serviceType", "It goes away."},
                   {chart::Fate::Lost, "config.odd", "No field says it."}};
  imported.steps = {{"Let the cloud identity trust it.", ""}, {"Create Secret old-token.", "k"}};
  imported.notes = {"Volume a moves.", "There is no spec.moveFrom, so it starts empty."};
  imported.by_hand = {imported.notes.back()};
  move.progress = yaml_object("{addresses: {services: [{name: bao}]}, kept: {homes: [old]}}");
  move.progress["import"] = import_leftovers(imported, true);
  move.old.vault = move.old.shamir = true;
  request.kubectl = {"--context=prod"};
  for (const auto* words : {"extraObjects",
                            "config.odd is not carried over",
                            "cloud identity",
                            "Volume a moves",
                            "s. instead of hvs.",
                            "rotate-keys -target=recovery",
                            "keys-manifests/",
                            "helm uninstall bao -n old --kube-context=prod"}) {
    EXPECT_TRUE(says(words)) << words;
  }
  for (const auto* words : {"injector", "ui.serviceType", "old-token", "moveFrom", "keys-active"}) {
    EXPECT_FALSE(says(words)) << words;
  }
  kube::make_at(move.progress, {"kept"})["keeper"] = "Argo CD";
  EXPECT_TRUE(says("delete its Application"));
  EXPECT_FALSE(says("helm uninstall"));

  move.progress = yaml_object("entrances: {ingress: {host: a}}");  // of the released plugin
  for (const auto* words : {"https://keys-active.old.svc:8200",
                            "took nothing out",
                            R"(-p '{"spec":{"ingress":{"host":"a"}}}')"}) {
    EXPECT_TRUE(says(words)) << words;
  }
}

}  // namespace move_ending_test
