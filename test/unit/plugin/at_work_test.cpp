// What the commands say when no operator is at work, and when they cannot know.
#include "played_kubectl.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::plugin::at_work_test {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kUsualName = "openbao-controller-leader.openbao.org";

std::string deployment(const std::string& container = R"({"args":["--leader-elect"]})") {
  return R"({"metadata":{"namespace":"op"},"status":{"availableReplicas":1},)"
         R"("spec":{"template":{"spec":{"containers":[)" +
         container + "]}}}}";
}

/// The API server's clock shows 12:00:00, an hour less than this computer's.
std::string lease(const std::string& renewed, const std::string& name = kUsualName) {
  return R"({"metadata":{"namespace":"op","name":")" + name +
         R"("},"spec":{"renewTime":"2026-12-24T)" + renewed + R"(Z"}})";
}

Answer items(const std::string& text) { return {0, R"({"items":[)" + text + "]}", {}}; }

std::string said(const Answer& deployments,
                 const Answer& leases,
                 const std::vector<std::string>& words = {"status", "vault"}) {
  Stage stage;
  stage.kubectl.answer("get deployments.apps", deployments);
  stage.kubectl.answer("get leases", leases);
  stage.kubectl.answer(
      "whoami", Answer{0, R"({"metadata":{"creationTimestamp":"2026-12-24T12:00:00Z"}})", {}});
  stage.kubectl.answer("get openbaoclusters.openbao.org vault", ready_cluster());
  stage.kubectl.answer("get openbaoclusters.openbao.org --output",
                       items(kube::json::serialize(ready_cluster())));
  const int code = stage.run(words);
  return stage.out.str() + stage.err.str() + "exit " + std::to_string(code);
}

TEST(PluginAtWork, AnOldLeaseIsToldAlthoughThePodLooksReady) {
  const auto told = HasSubstr("No operator has been at work since 2026-12-24T11:59:35Z");
  const Answer ours = items(deployment());
  const Answer old = items(lease("11:59:35"));
  EXPECT_THAT(said(ours, old),
              AllOf(told, HasSubstr(": Unknown,"), HasSubstr("next: bring the operator back")));
  EXPECT_THAT(said(ours, old, {"status"}), told);
  EXPECT_THAT(said(ours, old, {"status", "-o", "json"}), told);
  EXPECT_THAT(said(ours, old, {"status", "vault", "-o", "json"}), told);
  EXPECT_THAT(said(ours, old, {"status", "vault", "--wait", "--timeout=30s"}),
              AllOf(told, HasSubstr("exit 3")));
  EXPECT_THAT(said(ours, old, {"doctor"}), HasSubstr("No operator has renewed"));
  EXPECT_THAT(said(items(""), old), told);
  EXPECT_THAT(said(ours, items("")), HasSubstr("No operator is at work"));
  EXPECT_THAT(said(ours, items(""), {"doctor"}), HasSubstr("No operator has taken"));
}

TEST(PluginAtWork, OnlyTheLeaseOfTheResponsibleOperatorCounts) {
  const Answer leases = items(lease("09:00:00") + "," + lease("11:59:58", "mine"));
  const std::string named =
      R"({"args":["--leader-elect"],"env":[{"name":"LEADER_LEASE","value":"mine"})";
  for (const std::string& container :
       {named + "]}", std::string(R"({"args":["--leader-elect","--no-leader-elect"]})")}) {
    EXPECT_THAT(said(items(deployment(container)), leases), HasSubstr(": Ready,"));
    EXPECT_THAT(said(items(deployment(container)), leases, {"doctor"}),
                Not(HasSubstr("No operator")));
  }
  const std::string elsewhere =
      deployment(named + R"(,{"name":"WATCH_NAMESPACE","value":"a,team-b"}]})");
  EXPECT_THAT(said(items(deployment() + "," + elsewhere), leases), HasSubstr("No operator"));
}

TEST(PluginAtWork, WithoutTheRightsNothingIsClaimed) {
  const Answer refused = forbidden("list", "leases");
  EXPECT_THAT(said(items(deployment()), refused), Not(HasSubstr("at work")));
  EXPECT_THAT(said(forbidden("list", "deployments"), items(lease("09:00:00"))),
              Not(HasSubstr("at work")));
  EXPECT_THAT(said(items(deployment()), refused, {"doctor"}), HasSubstr("you may not list leases"));
}

}  // namespace baokeeper::plugin::at_work_test
