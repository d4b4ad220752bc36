#include "takeover/takeover.hpp"

#include "doctor/findings.hpp"
#include "played_kubectl.hpp"
#include "report/gzip.hpp"

#include "baokeeper/base/base64.hpp"

#include <gmock/gmock.h>

#include <array>

namespace takeover_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using kube::Object;
using testing::HasSubstr;

Object json(std::string_view text) { return kube::parse_or_null(text).as_object(); }

/// As `kubectl get -o json` answers.
Object list(std::string_view items) { return json(R"({"items":[)" + std::string(items) + "]}"); }

const std::string kController =
    R"({"metadata":{"name":"openbao-operator-controller","namespace":"bao-system",
  "labels":{"app.kubernetes.io/version":"0.6.3"},"annotations":{"meta.helm.sh/release-name":"openbao-operator"}},
  "spec":{"replicas":1,"template":{"spec":{"containers":[{"command":["/manager","controller"],
    "env":[{"name":"OPERATOR_SERVICE_ACCOUNT_NAME","value":"openbao-operator-controller"}]}]}}}})";
const std::string kOwn =
    R"({"metadata":{"name":"baokeeper","namespace":"bao-system"},"spec":{"replicas":1}})";
const std::string kBinding =
    R"({"metadata":{"name":"openbao-operator-openbao-lock-managed-resource-mutations-binding"},
  "spec":{"policyName":"openbao-operator-openbao-lock-managed-resource-mutations"}})";

Object record(std::string_view config) {
  const std::string text = R"({"name":"openbao-operator","config":)" + std::string(config) + "}";
  Object secret;
  kube::make_at(secret, {"data"})["release"] = base64_encode(base64_encode(gzip(text)));
  return secret;
}

Object cluster(std::string_view member, std::string_view value) {
  Object made = ready_cluster();
  made.at("spec").as_object()[member] = kube::parse_or_null(value);
  return made;
}

Fate fate_of(Object object) {
  kube::json::array one;
  one.emplace_back(std::move(object));
  return fates_of_clusters(one).front();
}

TEST(Takeover, SaysOfEachClusterWhatTheOperatorWouldSay) {
  EXPECT_EQ(fate_of(ready_cluster()).outcome, Fate::Outcome::Stays);
  EXPECT_EQ(fate_of(cluster("paused", "true")).outcome, Fate::Outcome::Waits);
  const auto refused = fate_of(cluster("resources", R"({"claims":[{"name":"a"}]})"));
  EXPECT_EQ(refused.outcome, Fate::Outcome::Refused);
  EXPECT_THAT(refused.words, HasSubstr("is repaired"));
  EXPECT_THAT(refused.words, HasSubstr("spec.resources.claims"));
  EXPECT_THAT(fate_of(cluster("replicas", "0")).words, HasSubstr("nobody repairs it"));
}

TEST(Takeover, AndDoctorNameWhatTheOtherOperatorAcceptedAndOurSchemaRefuses) {
  const std::array<std::array<const char*, 3>, 5> cases{{
      {"unseal", R"({"type":"static","transit":{"address":"https://a"}})", "spec.unseal.transit"},
      {"audit",
       R"([{"type":"file","path":"a","fileOptions":{"filePath":"stdout"},"httpOptions":{"uri":"https://a"}}])",
       "spec.audit[0].httpOptions"},
      {"backup",
       R"({"schedule":"@daily","target":{"provider":"s3","endpoint":"https://a.example","bucket":"abc","gcs":{}}})",
       "spec.backup.target.gcs"},
      {"selfInit",
       R"({"enabled":true,"requests":[{"name":"a","operation":"update","path":"sys/auth/a"}]})",
       "spec.selfInit.requests[0].authMethod"},
      {"initContainer", R"({"enabled":false})", "spec.initContainer.enabled"},
  }};
  for (const auto& [member, value, field] : cases) {
    Object theirs = cluster(member, value);
    theirs.erase("status");  // as where no write of it is accepted
    EXPECT_THAT(fate_of(theirs).words, HasSubstr(field));
    kube::json::array clusters;
    clusters.emplace_back(theirs);
    EXPECT_THAT(
        look_at_clusters(clusters, nullptr, "", true),
        testing::Contains(testing::AllOf(testing::Field(&Finding::grade, Grade::Broken),
                                         testing::Field(&Finding::words, HasSubstr(field)))));
  }
}

TEST(Takeover, WaitsForTheEndOfAnOperation) {
  Object upgrading = ready_cluster();
  kube::make_at(upgrading, {"status"})["conditions"] =
      kube::parse_or_null(R"([{"type":"Upgrading","status":"True"}])");
  const auto fate = fate_of(std::move(upgrading));
  EXPECT_EQ(fate.outcome, Fate::Outcome::Waits);
  EXPECT_THAT(fate.words, HasSubstr("upgrade"));
}

TEST(Takeover, TranslatesHelmValues) {
  Object made;
  const auto given = helm_values(record(
      R"({"controller":{"replicas":2,"resources":{"limits":{"cpu":1}}},"tenancy":{"mode":"single","targetNamespace":"team"},
          "provisioner":{"replicas":1},"serviceAccountToken":{"openBaoAudience":"bao"},"colour":"red"})"));
  ASSERT_TRUE(given.ok());
  const auto fates = fates_of_values(*given, "bao-system", made);
  EXPECT_EQ(fates.size(), 6U);
  EXPECT_EQ(kube::canonical_text(made),
            R"({"jwtAudience":"bao","replicas":2,"watchNamespaces":["team"]})");
  EXPECT_FALSE(helm_values({}).ok());
}

TEST(Takeover, NamesWhoIsBoundToARoleThatGoes) {
  const auto roles = list(R"({"metadata":{"name":"openbao-operator-openbaocluster-editor"}},
                             {"metadata":{"name":"openbao-operator-controller"}})");
  const auto bindings = list(R"({"kind":"RoleBinding","metadata":{"name":"devs","namespace":"team"},
    "roleRef":{"kind":"ClusterRole","name":"openbao-operator-openbaocluster-editor"}})");
  const auto fates = fates_of_roles(roles.at("items").as_array(), bindings.at("items").as_array());
  ASSERT_EQ(fates.size(), 1U);
  EXPECT_THAT(fates.front().words, HasSubstr("baokeeper-edit"));
  EXPECT_THAT(fates.front().words, HasSubstr("RoleBinding team/devs"));
}

struct TakeoverCommand : testing::Test {
  void there_is(std::string_view deployment) {
    stage.kubectl.answer("version", Answer{});
    stage.kubectl.answer("get deployments.apps", list(deployment));
    stage.kubectl.answer("get openbaoclusters.openbao.org",
                         list(kube::json::serialize(ready_cluster())));
    stage.kubectl.answer("get clusterroles.", list(""));
    stage.kubectl.answer("get rolebindings", list(""));
    stage.kubectl.answer("get clusterrolebindings", list(""));
    stage.kubectl.answer("get validatingadmissionpolicybindings", list(kBinding));
    stage.kubectl.answer("get openbaotenants.openbao.org",
                         list(R"({"metadata":{"namespace":"team","name":"t"}})"));
    stage.kubectl.answer(
        "get openbaoclusters.kubebao.org",
        Answer{1, {}, "error: the server doesn't have a resource type \"openbaoclusters\""});
    stage.kubectl.answer("get secrets",
                         list(kube::json::serialize(record(R"({"controller":{"replicas":2}})"))));
  }
  Stage stage;
};

TEST_F(TakeoverCommand, EndsWithWhatToInstall) {
  there_is(kController);
  EXPECT_EQ(stage.run({"takeover"}), kDone) << stage.err.str();
  const std::string page = stage.out.str();
  EXPECT_THAT(page, HasSubstr("team/vault"));
  EXPECT_THAT(page, HasSubstr("takeOver: true\nreplicas: 2\n"));
  EXPECT_THAT(page, HasSubstr("--namespace bao-system \\\n    --values values.yaml"));
  EXPECT_EQ(stage.kubectl.asked("patch") + stage.kubectl.asked("apply"), "");
}

TEST_F(TakeoverCommand, GivesThePoliciesThatUpgradesNeed) {
  Object theirs = cluster("selfInit", R"({"enabled":true,"oidc":{"enabled":true}})");
  theirs.erase("status");  // ours would say how the cluster began
  stage.kubectl.answer("get openbaoclusters.openbao.org", list(kube::json::serialize(theirs)));
  there_is(kController);
  stage.run({"takeover"});
  const std::string page = stage.out.str();
  EXPECT_THAT(page, HasSubstr("Run this once at each of team/vault"));
  EXPECT_THAT(page,
              HasSubstr("\nbao policy write openbao-operator - <<'END'\npath \"sys/health\""));
  EXPECT_THAT(page, HasSubstr("\nEND\n"));
  EXPECT_THAT(page, HasSubstr("team/t"));
  EXPECT_THAT(page, HasSubstr("tenants:\n  enabled: true\n"));
}

TEST_F(TakeoverCommand, OverlooksNoClusterOfTheOtherGroup) {
  stage.kubectl.answer("get openbaoclusters.kubebao.org",
                       list(R"({"metadata":{"namespace":"new","name":"one","uid":"u"}})"));
  there_is(kController);
  EXPECT_EQ(stage.run({"takeover"}), kNotDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("is in API group kubebao.org"));
}

TEST_F(TakeoverCommand, ListsEditsWhereGitOwnsTheOtherOperator) {
  std::string owned = kController;
  owned.replace(owned.find("\"meta.helm.sh"), 0, R"("argocd.argoproj.io/tracking-id":"a:b",)");
  there_is(owned);
  EXPECT_EQ(stage.run({"takeover"}), kDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("remove spec.syncPolicy.automated"));
  EXPECT_THAT(stage.out.str(), testing::Not(HasSubstr("helm install")));
}

TEST_F(TakeoverCommand, ProtectsTheNamespaceBeforeArgoCdDeletesTheOtherOperator) {
  std::string owned = kController;
  owned.replace(owned.find("\"meta.helm.sh"), 0, R"("argocd.argoproj.io/tracking-id":"a:b",)");
  there_is(owned);
  stage.run({"takeover"});
  const std::string page = stage.out.str();
  const std::string keep = " argocd.argoproj.io/sync-options=Delete=false\n";
  EXPECT_LT(page.find("kubectl annotate namespace bao-system" + keep), page.find("Then remove"));
  EXPECT_THAT(
      page, HasSubstr("-n bao-system annotate serviceaccount openbao-operator-controller" + keep));
}

TEST_F(TakeoverCommand, SaysHowToRemoveWhatASuspendedHelmReleaseLeaves) {
  std::string owned = kController;
  owned.replace(
      owned.find("\"app.kubernetes.io/version"),
      0,
      R"("helm.toolkit.fluxcd.io/name":"theirs","helm.toolkit.fluxcd.io/namespace":"f",)");
  there_is(owned);
  stage.run({"takeover"});
  const std::string page = stage.out.str();
  EXPECT_THAT(page,
              HasSubstr("--selector app.kubernetes.io/name=openbao-operator,helm.toolkit.fluxcd.io/"
                        "name=theirs,helm.toolkit.fluxcd.io/namespace=f\n"));
  EXPECT_THAT(page, HasSubstr("-n f delete secret --selector owner=helm,name=openbao-operator\n"));
  EXPECT_THAT(page, testing::Not(HasSubstr("serviceaccounts")));
}

TEST_F(TakeoverCommand, GivesNoCommandThatWouldDeleteBaokeeperToo) {
  std::string owned = kController;  // without the labels that tell its objects from ours
  owned.replace(owned.find("\"meta.helm.sh"), 0, R"("helm.toolkit.fluxcd.io/name":"theirs",)");
  there_is(owned);
  stage.run({"takeover"});
  EXPECT_THAT(stage.out.str(), HasSubstr("spec.suspend"));
  EXPECT_THAT(stage.out.str(), testing::Not(HasSubstr("--selector app.kubernetes.io/name")));
}

TEST_F(TakeoverCommand, ARightThatIsMissingCostsALine) {
  stage.kubectl.answer(
      "get secrets",
      Answer{1,
             {},
             "Error from server (Forbidden): secrets is forbidden: User \"a\" cannot list resource "
             "\"secrets\" in API group \"\" in the namespace \"bao-system\""});
  there_is(kController);
  EXPECT_EQ(stage.run({"takeover", "-o", "json"}), kDone);
  const auto data = json(stage.out.str());
  ASSERT_EQ(kube::array_at(data, {"notLookedAt"}).size(), 1U);
  EXPECT_THAT(std::string(kube::array_at(data, {"notLookedAt"})[0].as_string()),
              HasSubstr("you may not list secrets"));
  EXPECT_EQ(kube::array_at(data, {"admissionPolicies"}).size(), 1U);
}

TEST(Doctor, SeesAnotherOperatorAndWhatItLeftBehind) {
  const auto both = list(kOwn + "," + kController).at("items").as_array();
  const auto bindings = list(kBinding).at("items").as_array();
  EXPECT_EQ(look_at_other_operator(both, bindings).front().subject, "other operator");
  const auto own = own_deployments(both);
  ASSERT_EQ(own.size(), 1U);
  EXPECT_THAT(look_at_other_operator(own, bindings).front().way_out,
              HasSubstr("kubectl delete validatingadmissionpolicybindings openbao-operator-"));
  EXPECT_TRUE(look_at_other_operator(own, {}).empty());
  const auto alone = look_at_other_operator(list(kController).at("items").as_array(), bindings);
  ASSERT_EQ(alone.size(), 1U);
  EXPECT_EQ(alone.front().grade, Grade::Look);
}

}  // namespace takeover_test
