// Who would undo a move: Argo CD, Flux, and those that apply them.
#include "import_stage.hpp"
#include "move/move.hpp"

namespace move_keepers_test {

using namespace baokeeper::plugin;
using import_test::list_of;
using import_test::yaml_object;
using Lines = std::vector<std::string>;

constexpr const char* kOfRelease =
    "labels: {helm.toolkit.fluxcd.io/name: r, helm.toolkit.fluxcd.io/namespace: flux}";
constexpr const char* kOfKustomization =
    "labels: {kustomize.toolkit.fluxcd.io/name: k, kustomize.toolkit.fluxcd.io/namespace: flux}";
constexpr const char* kOfInstance = "labels: {app.kubernetes.io/instance: bao}";
constexpr const char* kAutomated = "syncPolicy: {automated: {}}";

struct MoveKeepers : testing::Test {
  MoveKeepers() {
    move.old.namespace_ = "old";
    move.old.stateful_set = "bao";
  }

  static baokeeper::kube::Object made(const std::string& kind,
                                      const std::string& name,
                                      const std::string& ns,
                                      const std::string& marks,
                                      const std::string& wanted,
                                      const std::string& more = {}) {
    return yaml_object("{kind: " + kind + ", metadata: {name: " + name + ", namespace: " + ns +
                       ", " + marks + "}, spec: {" + wanted + "}, " + more + "}");
  }
  void set_has(const std::string& marks, const std::string& wanted = {}) {
    stage.kubectl = {};
    stage.kubectl.answer("get statefulsets", made("StatefulSet", "bao", "old", marks, wanted));
  }
  static baokeeper::kube::Object application(
      const std::string& name,
      const std::string& marks,
      const std::string& wanted,
      const std::string& deploys = "{kind: StatefulSet, name: bao, namespace: old}") {
    return made(
        "Application", name, "argo", marks, wanted, "status: {resources: [" + deploys + "]}");
  }

  /// The command of each finding that blocks, and "warning" for each warning.
  Lines verdict() {
    Lines lines;
    for (const auto& finding : moving::check_keepers(move)) {
      if (finding.grade == moving::Finding::Grade::Blocks) {
        lines.push_back(finding.command);
        EXPECT_EQ(finding.skip, finding.check == "GitOps" ? "GitOps" : "");
      } else if (finding.grade == moving::Finding::Grade::Warning) {
        lines.emplace_back("warning");
      }
    }
    for (const auto& line : stage.kubectl.lines) {
      EXPECT_TRUE(line.starts_with("get ")) << line;
    }
    return lines;
  }

  static std::string manual(const std::string& name) {
    return "kubectl patch applications.argoproj.io " + name +
           R"( -n argo --type merge -p '{"spec":{"syncPolicy":{"automated":null}}}')";
  }

  Stage stage;
  Request request;
  moving::Move move{stage.world, request};
};

TEST_F(MoveKeepers, AReleaseOfHelmAlonePassesWithoutTheRightToSeeApplications) {
  set_has(std::string(kOfInstance) + ", annotations: {meta.helm.sh/release-name: bao}");
  stage.kubectl.answer("get applications", forbidden("list", "applications"));
  EXPECT_EQ(verdict(), Lines());
}

TEST_F(MoveKeepers, FluxIsSuspendedFromTheOutsideIn) {
  request.kubectl = {"--context=prod"};
  set_has(kOfRelease);
  stage.kubectl.answer("get helmreleases", made("HelmRelease", "r", "flux", kOfKustomization, ""));
  stage.kubectl.answer("get kustomizations",
                       made("Kustomization", "k", "flux", kOfKustomization, ""));
  const std::string rest = R"( -n flux --context=prod --type merge -p '{"spec":{"suspend":true}}')";
  EXPECT_EQ(verdict(),
            (Lines{"kubectl patch kustomizations.kustomize.toolkit.fluxcd.io k" + rest,
                   "kubectl patch helmreleases.helm.toolkit.fluxcd.io r" + rest}));
}

TEST_F(MoveKeepers, AParentCountsUnlessTheSuspensionIsInGit) {
  for (const std::string manager : {"kubectl-patch", "kustomize-controller"}) {
    set_has(kOfRelease);
    stage.kubectl.answer("get helmreleases",
                         made("HelmRelease",
                              "r",
                              "flux",
                              std::string(kOfKustomization) + ", managedFields: [{manager: " +
                                  manager + ", fieldsV1: {'f:spec': {'f:suspend': {}}}}]",
                              "suspend: true"));
    stage.kubectl.answer("get kustomizations", made("Kustomization", "k", "flux", "", ""));
    EXPECT_EQ(verdict().size(), manager == "kubectl-patch" ? 1U : 0U) << manager;
  }
}

TEST_F(MoveKeepers, TheInstanceLabelCountsOnlyForAnApplicationThatDeploysTheServers) {
  set_has(kOfInstance);
  stage.kubectl.answer("get applications", list_of({application("bao", "", kAutomated)}));
  EXPECT_EQ(verdict(), Lines{manual("bao")});
  set_has(kOfInstance);
  stage.kubectl.answer(
      "get applications",
      list_of({application(
          "bao", "", kAutomated, "{kind: StatefulSet, name: bao, namespace: other}")}));
  EXPECT_EQ(verdict(), Lines());
}

TEST_F(MoveKeepers, AnApplicationWithoutAutomatedSyncPasses) {
  for (const std::string wanted : {"", "syncPolicy: {automated: {enabled: false}}"}) {
    set_has("annotations: {argocd.argoproj.io/tracking-id: 'argo_keys:apps/StatefulSet:old/bao'}");
    stage.kubectl.answer("get applications", list_of({application("keys", "", wanted)}));
    EXPECT_EQ(verdict(), Lines());
  }
}

TEST_F(MoveKeepers, AnAppOfAppsCountsUnlessItWantsTheManualSyncItself) {
  for (const std::string in_git : {R"({"syncPolicy":{"automated":{}}})", R"({"project":"a"})"}) {
    set_has(kOfInstance);
    stage.kubectl.answer(
        "get applications",
        list_of({application("bao",
                             "labels: {argocd.argoproj.io/instance: root}, annotations: "
                             "{kubectl.kubernetes.io/last-applied-configuration: '{\"spec\":" +
                                 in_git + "}'}",
                             ""),
                 application("root", "labels: {argocd.argoproj.io/instance: root}", kAutomated)}));
    EXPECT_EQ(verdict(),
              in_git.find("automated") != std::string::npos ? Lines{manual("root")} : Lines());
  }
}

TEST_F(MoveKeepers, AnApplicationSetKeepsItsOtherRules) {
  const auto with_rules = [this](const std::string& rules) {
    set_has(kOfInstance);
    stage.kubectl.answer(
        "get applications.",
        list_of({application("bao", "ownerReferences: [{kind: ApplicationSet, name: all}]", "")}));
    stage.kubectl.answer("get applicationsets",
                         made("ApplicationSet",
                              "all",
                              "argo",
                              "",
                              "template: {spec: {" + std::string(kAutomated) +
                                  "}}, ignoreApplicationDifferences: [" + rules + "]"));
    return verdict();
  };
  EXPECT_EQ(
      with_rules("{name: x, jsonPointers: [/spec/syncPolicy]}"),
      Lines{
          R"(kubectl patch applicationsets.argoproj.io all -n argo --type merge -p '{"spec":{"ignoreApplicationDifferences":)"
          R"([{"name":"x","jsonPointers":["/spec/syncPolicy"]},{"name":"bao","jsonPointers":["/spec/syncPolicy"]}]}}')"});
  EXPECT_EQ(with_rules("{name: bao, jsonPointers: [/spec/syncPolicy]}"), Lines());
}

TEST_F(MoveKeepers, WhatCannotBeReadIsAWarning) {
  EXPECT_EQ(verdict(), Lines{"warning"});
  set_has(kOfRelease);
  EXPECT_EQ(verdict(), Lines{"warning"});
  set_has(kOfInstance);
  stage.kubectl.answer("get applications", forbidden("list", "applications"));
  EXPECT_EQ(verdict(), Lines{"warning"});
  const Answer absent{1, {}, "error: the server doesn't have a resource type \"applications\""};
  set_has("labels: {argocd.argoproj.io/instance: elsewhere}");
  stage.kubectl.answer("get applications", absent);
  EXPECT_EQ(verdict(), Lines{"warning"});
  set_has(kOfInstance);
  stage.kubectl.answer("get applications", absent);
  EXPECT_EQ(verdict(), Lines());
}

TEST_F(MoveKeepers, VolumesThatKubernetesWouldDeleteBlock) {
  set_has("", "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Retain}");
  EXPECT_EQ(
      verdict(),
      Lines{
          R"(kubectl patch statefulset bao -n old --type merge -p '{"spec":{"persistentVolumeClaimRetentionPolicy":)"
          R"({"whenScaled":"Retain","whenDeleted":"Retain"}}}')"});
}

}  // namespace move_keepers_test
