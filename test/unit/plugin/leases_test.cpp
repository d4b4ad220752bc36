// leases: counts and names, and never a lease ID or an accessor. test/live/health/warnings_test.py
// runs the printed commands at real servers.
#include "played_kubectl.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace leases_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using testing::HasSubstr;
using testing::Not;

Answer data(const std::string& json) { return {0, R"({"data":)" + json + "}", ""}; }

struct PluginLeases : testing::Test {
  PluginLeases() { stage.environment["BAO_TOKEN"] = "s.secret-token"; }

  void lists(const std::string& path, const std::string& keys) {
    stage.kubectl.answer_ending("-- " + path + " list=true", data(R"({"keys":[)" + keys + "]}"));
  }

  /// Answers that a test has put in before come first.
  int run() {
    PlayedKubectl& kubectl = stage.kubectl;
    kubectl.answer("get openbaoclusters", ready_cluster());
    kubectl.answer("openbao-active=true", Answer{0, "pod/vault-1\n", ""});
    kubectl.answer("--selector=openbao.org/cluster=vault",
                   Answer{0,
                          R"({"items": [
      {"metadata": {"name": "vault-0", "labels": {"openbao.org/component": "openbaocluster"}},
       "spec": {"containers": [{"name": "openbao"}]},
       "status": {"conditions": [{"type": "Ready", "status": "True"}]}},
      {"metadata": {"name": "vault-1", "labels": {"openbao.org/component": "openbaocluster"}},
       "spec": {"containers": [{"name": "openbao", "resources": {"limits": {"memory": "1Gi"}}}]},
       "status": {"podIP": "fd00::7"}}]})",
                          ""});
    kubectl.answer("pod cat", Answer{});
    kubectl.answer("sys/metrics", Answer{0, "{}", ""});
    kubectl.answer("sys/namespaces", bao_refusal(404));
    kubectl.answer("lookup-accessor", data(R"({"accessor": "secret-accessor", "expire_time": "2027",
      "path": "auth/k8s/login", "meta": {"role": "web; id", "service_account_name": "web",
      "service_account_namespace": "shop", "note": "secret-note"}})"));
    lists("auth/token/accessors", R"("secret-accessor")");
    lists("sys/leases/lookup/auth/", R"("jwt-operator/", "k8s/")");
    lists("sys/leases/lookup/auth/jwt-operator/", R"("login/")");
    lists("sys/leases/lookup/auth/jwt-operator/login/", R"("secret-1", "secret-2", "secret-3")");
    lists("sys/leases/lookup/auth/k8s/", R"("login/")");
    lists("sys/leases/lookup/auth/k8s/login/", R"("secret-4", "secret-5")");
    kubectl.answer("sys/leases/lookup/ list", data(R"({"keys": ["auth/"]})"));
    const int code = stage.run({"leases", "vault"});
    EXPECT_EQ(kubectl.asked("secret-"), "");
    EXPECT_THAT(stage.out.str() + stage.err.str(), Not(HasSubstr("secret-")));
    return code;
  }

  Stage stage;
};

TEST_F(PluginLeases, NamesTheHolderFromAnotherServersPod) {
  ASSERT_EQ(run(), kDone) << stage.err.str();
  EXPECT_THAT(stage.out.str(), HasSubstr("vault has 5 leases. About 124928 fit"));
  EXPECT_THAT(stage.out.str(), HasSubstr("ServiceAccount shop/web"));
  EXPECT_THAT(stage.kubectl.asked("sys/metrics"), HasSubstr("exec vault-0"));
  EXPECT_THAT(stage.kubectl.asked("sys/metrics"), HasSubstr("BAO_ADDR=https://[fd00::7]:8200"));
}

TEST_F(PluginLeases, QuotesNamesAndSparesTheOperatorsLogin) {
  ASSERT_EQ(run(), kDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("path=auth/k8s/ 'role=web; id' rate=1"));
  EXPECT_THAT(stage.out.str(), HasSubstr("lease revoke -prefix auth/k8s/login/\n"));
  EXPECT_THAT(stage.out.str(), Not(HasSubstr("-prefix auth/jwt-operator")));
}

TEST_F(PluginLeases, SaysWhatTheTokenMayNotRead) {
  stage.kubectl.answer("lookup-accessor", bao_refusal(403, "permission denied"));
  ASSERT_EQ(run(), kDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("may not use auth/token/lookup-accessor"));
  EXPECT_THAT(stage.out.str(), HasSubstr("path=auth/k8s/login rate=1"));
}

TEST_F(PluginLeases, FindsItsWayWherePolicyDefaultHidesTheTopFolder) {
  stage.kubectl.answer("sys/leases/lookup/ list", bao_refusal(403));
  stage.kubectl.answer("sys/mounts", data(R"({"db/": {}})"));
  lists("sys/leases/lookup/db/", R"("creds/")");
  lists("sys/leases/lookup/db/creds/", R"("secret-6")");
  ASSERT_EQ(run(), kDone) << stage.err.str();
  EXPECT_THAT(stage.out.str(), HasSubstr("vault has 6 leases."));
}

TEST_F(PluginLeases, NeedsAToken) {
  stage.environment.clear();
  stage.kubectl.answer("get secret", forbidden("get", "secrets"));
  EXPECT_EQ(run(), kMistyped);
  EXPECT_THAT(stage.err.str(), HasSubstr("export BAO_TOKEN"));
}

}  // namespace leases_test
