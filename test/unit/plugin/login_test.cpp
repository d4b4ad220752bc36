// create-login: the person's token reaches the operator in a Secret, and is seen nowhere else.
#include "played_kubectl.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"

#include <gtest/gtest.h>

namespace login_test {

using namespace baokeeper;
using namespace baokeeper::plugin;

constexpr std::string_view kToken = "s.0123456789abcdefghijklmn";

struct PluginLogin : testing::Test {
  void the_operator_answers(std::string_view request, std::string_view error = {}) {
    kube::Object cluster = ready_cluster();
    const auto& login = schema::kOpenBaoCluster.status.workload.login;
    put_at(cluster, login.request) = request;
    put_at(cluster, login.error) = error;
    stage.kubectl.answer("get openbaoclusters", cluster);
    for (const auto* words : {"patch ", "annotate ", "delete secret"}) {
      stage.kubectl.answer(words, Answer{});
    }
  }

  int run_with_token(Answer of_create = {}) {
    stage.environment["BAO_TOKEN"] = kToken;
    stage.kubectl.answer("create --filename=-", std::move(of_create));
    const int code = stage.run({"create-login", "vault", "--timeout", "1m"});
    std::string seen = stage.out.str() + stage.err.str();
    for (const auto& line : stage.kubectl.lines) {
      seen += line;
    }
    EXPECT_EQ(seen.find(kToken), std::string::npos);
    EXPECT_EQ(seen.find(base64_encode(kToken)), std::string::npos);
    return code;
  }

  bool deleted_last() const {
    return stage.kubectl.lines.back().starts_with("delete secret vault-login-token");
  }

  Stage stage;
};

TEST_F(PluginLogin, TheTokenGoesThroughStandardInputAndItsSecretIsDeleted) {
  the_operator_answers("0a1b2c3d");
  EXPECT_EQ(run_with_token(), kDone) << stage.err.str();
  EXPECT_NE(stage.kubectl.inputs.find(base64_encode(kToken)), std::string::npos);
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginLogin, WithoutATokenThereIsNoSecret) {
  the_operator_answers("0a1b2c3d");
  EXPECT_EQ(stage.run({"create-login", "vault"}), kDone);
  EXPECT_NE(stage.kubectl.asked("openbao.org/create-login"), "");
  EXPECT_EQ(stage.kubectl.asked("secret"), "");
}

TEST_F(PluginLogin, AFailureIsShownAndTheSecretIsDeleted) {
  the_operator_answers("0a1b2c3d", "permission denied");
  EXPECT_EQ(run_with_token(), kNotDone);
  EXPECT_NE(stage.out.str().find("ermission denied"), std::string::npos);
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginLogin, AnEarlierAnswerDoesNotCountAndATimeoutDeletesTheSecret) {
  the_operator_answers("earlier");
  EXPECT_EQ(run_with_token(), kTimedOut);
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginLogin, NothingIsAskedForWhenTheSecretCannotBeCreated) {
  the_operator_answers("0a1b2c3d");
  EXPECT_EQ(run_with_token({1, {}, "error: exceeded quota"}), kNotDone);
  EXPECT_NE(stage.err.str().find("exceeded quota"), std::string::npos);
  EXPECT_EQ(stage.kubectl.asked("openbao.org/create-login"), "");
}

}  // namespace login_test
