// What the commands say about a namespace that no operator watches, and about older servers.
#include "played_kubectl.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace baokeeper::plugin::watched_test {

using kube::Object;
using kube::json::array;
using testing::HasSubstr;
using testing::Not;

/// As Helm leaves it. The cluster of these tests is in namespace team.
Object installed(const std::string& watched) {
  return kube::parse_or_null(
             R"({"metadata":{"name":"bk","namespace":"ops",
                   "labels":{"helm.sh/chart":"baokeeper-0.1.0"},
                   "annotations":{"meta.helm.sh/release-name":"keeper"}},
                 "status":{"availableReplicas":1},
                 "spec":{"template":{"spec":{"containers":[{"env":[
                   {"name":"WATCH_NAMESPACE","value":")" +
             watched + R"("}]}]}}}})")
      .as_object();
}

Object& container_of(Object& deployment) {
  return kube::make_at(deployment, {"spec", "template", "spec"})["containers"]
      .as_array()
      .front()
      .as_object();
}

Answer listed(const std::vector<Object>& objects) {
  Object list;
  list["items"] = array(objects.begin(), objects.end());
  return {0, kube::json::serialize(list), {}};
}

/// All output, with one blank between two words.
std::string said(const Answer& deployments,
                 const std::vector<std::string>& words = {"status", "vault"},
                 const Object& cluster = ready_cluster()) {
  Stage stage;
  stage.kubectl.answer("get deployments.apps", deployments);
  stage.kubectl.answer("config view", Answer{0, "team", {}});
  stage.kubectl.answer("get openbaoclusters.openbao.org vault", cluster);
  stage.kubectl.answer("get openbaoclusters.openbao.org --output", listed({cluster}));
  const int code = stage.run(words);
  std::istringstream all(stage.out.str() + stage.err.str());
  std::string text;
  for (std::string word; all >> word;) {
    text += word + " ";
  }
  return text + "exit " + std::to_string(code);
}

TEST(PluginWatched, EveryCommandNamesTheNamespaceAndKeepsTheOthers) {
  const auto told = AllOf(HasSubstr("No operator watches namespace team"),
                          HasSubstr("pod-security.kubernetes.io/enforce"),
                          HasSubstr("helm upgrade keeper CHART -n ops --reuse-values --set-string "
                                    "'watchNamespaces={a,team,team-b}'"));
  const Answer ours = listed({installed("a,team-b")});
  EXPECT_THAT(said(ours), AllOf(told, HasSubstr(": Unknown,")));
  EXPECT_THAT(said(ours, {"status"}), told);
  EXPECT_THAT(said(ours, {"status", "-A"}), told);
  EXPECT_THAT(said(ours, {"status", "-A", "-o", "json"}), told);
  EXPECT_THAT(said(ours, {"status", "vault", "-o", "json"}), told);
  EXPECT_THAT(said(ours, {"status", "vault", "--wait", "--timeout=30s"}),
              AllOf(told, HasSubstr("exit 3")));
  EXPECT_THAT(said(ours, {"doctor"}), AllOf(told, HasSubstr("BROKEN not watched")));
  EXPECT_THAT(said(ours, {"status", "vault", "--context=east"}),
              HasSubstr("CHART -n ops --kube-context=east --reuse-values"));
}

TEST(PluginWatched, HelmIsOfferedOnlyWhereItKeepsTheSetting) {
  Object flux = installed("a");
  kube::make_at(flux, {"metadata", "labels"})["helm.toolkit.fluxcd.io/name"] = "platform";
  Object rendered = installed("a");
  kube::make_at(rendered, {"metadata"}).erase("annotations");
  Object plain = rendered;
  kube::make_at(plain, {"metadata"}).erase("labels");
  Object by_flag = installed("team");
  container_of(by_flag)["args"] = array{"operator", "--watch-namespace=a"};
  const std::pair<Object, std::string> cases[] = {
      {flux, "set watchNamespaces to [a, team] in the values of HelmRelease platform."},
      {rendered, "set watchNamespaces to [a, team] in the values that its chart is rendered with."},
      {plain, "set WATCH_NAMESPACE of Deployment bk in ops to a,team, and give it"},
      {by_flag, "set --watch-namespace of Deployment bk in ops to a,team, and give it"}};
  for (const auto& [deployment, advice] : cases) {
    EXPECT_THAT(said(listed({deployment})), AllOf(HasSubstr(advice), Not(HasSubstr("helm "))));
  }
  EXPECT_THAT(said(listed({installed("a"), installed("b")})),
              AllOf(HasSubstr("of one operator"), HasSubstr("'watchNamespaces={a,team}'")));
}

TEST(PluginWatched, UnknownIsNotUnwatched) {
  Object indirect = installed("a");
  container_of(indirect)["env"] =
      kube::parse_or_null(R"([{"name":"WATCH_NAMESPACE","valueFrom":{}}])");
  for (const Answer& deployments : {forbidden("list", "deployments"),
                                    listed({}),
                                    listed({indirect}),
                                    listed({installed("")}),
                                    listed({installed("a, team")}),
                                    listed({installed("a"), installed("team")})}) {
    EXPECT_THAT(said(deployments), HasSubstr(": Ready,"));
    EXPECT_THAT(said(deployments, {"doctor"}), Not(HasSubstr("not watched")));
  }
  EXPECT_THAT(said(listed({indirect}), {"doctor"}), Not(HasSubstr("cluster-admin")));
  Object untouched = ready_cluster();
  untouched.erase("status");
  EXPECT_THAT(said(forbidden("list", "deployments"), {"status", "vault"}, untouched),
              HasSubstr("watchNamespaces or watchSelector may leave the cluster out"));
}

TEST(PluginWatched, TheNamespaceOfAnAccessCountsToo) {
  Object cluster = ready_cluster();
  kube::make_at(cluster, {"spec", "management", "access"})["namespaces"] =
      kube::parse_or_null(R"(["shop"])");
  const Answer two = listed({installed("a"), installed("team")});
  const auto told = AllOf(HasSubstr("No operator watches namespace shop, so OpenBaoAccesses"),
                          HasSubstr("'accessNamespaces={shop}'"));
  EXPECT_THAT(said(two, {"status", "vault"}, cluster), AllOf(told, HasSubstr(": Ready,")));
  EXPECT_THAT(said(two, {"doctor"}, cluster), told);
  Object serving = installed("team");
  container_of(serving)["env"].as_array().push_back(
      kube::parse_or_null(R"({"name":"ACCESS_NAMESPACES","value":"blog,shop"})"));
  EXPECT_THAT(said(listed({serving}), {"doctor"}, cluster), Not(HasSubstr("not watched")));
}

TEST(PluginWatched, DoctorSaysWhatAllNamespacesAmountTo) {
  const auto admin = HasSubstr("amount to cluster-admin");
  EXPECT_THAT(said(listed({installed("")}), {"doctor"}), admin);
  EXPECT_THAT(said(listed({installed("kube-system,team")}), {"doctor"}), admin);
  EXPECT_THAT(said(listed({installed("a,team")}), {"doctor"}),
              AllOf(Not(admin), HasSubstr("ok its rights bk in ops watches namespaces a, team")));
}

TEST(PluginOlderServers, AreShownWithTheCommandThatRenewsThem) {
  const Object cluster = with_problems(ready_cluster(),
                                       R"([{"reason":"NewerTemplateWaits","class":"Notice",
      "message":"They are vault-0, vault-read-0.","waysOut":[{"action":"Restart"}]}])",
                                       false);
  const auto told = AllOf(HasSubstr("They are vault-0, vault-read-0."),
                          HasSubstr("kubectl baokeeper restart vault"));
  const Answer ours = listed({installed("team")});
  EXPECT_THAT(said(ours, {"status", "vault"}, cluster), AllOf(told, HasSubstr(": Ready,")));
  EXPECT_THAT(said(ours, {"doctor"}, cluster), AllOf(told, HasSubstr("look team/vault ")));
  EXPECT_THAT(said(ours, {"status"}, cluster), HasSubstr("pods of an older operator"));
  EXPECT_THAT(said(ours, {"status"}), Not(HasSubstr("older")));
}

}  // namespace baokeeper::plugin::watched_test
