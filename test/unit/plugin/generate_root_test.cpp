// generate-root: keys go through standard input, and only the token goes to standard output.
// test/e2e/restore/from_bucket_test.py runs it against real servers, as the manual prints it.
#include "played_kubectl.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace generate_root_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using testing::HasSubstr;
using testing::Not;

Answer printed(const std::string& text) { return {0, text, ""}; }

/// With a password of blanks, it decodes to "root".
Answer last_share() {
  return printed(R"({"data":{"encoded_token":")" + base64_encode("ROOT").substr(0, 6) + "\"}}");
}

struct PluginGenerateRoot : testing::Test {
  PluginGenerateRoot() {
    put_at(cluster, schema::kOpenBaoCluster.spec.configuration.extraListeners) =
        kube::parse_or_null(R"([{"name": "recovery", "port": 8210, "loopback": true,
                                 "tls": {"disabled": true}, "allowGenerateRoot": true}])");
  }

  int run(int required, const std::vector<std::string>& words = {"generate-root", "vault"}) {
    stage.kubectl.answer("get openbaoclusters", cluster);
    stage.kubectl.answer("get pods", printed("pod/vault-1\n"));
    stage.kubectl.answer("pod cat", Answer{});
    stage.kubectl.answer(
        "get secret", printed(R"({"data":{"recovery-key":")" + base64_encode("k-stored") + "\"}}"));
    stage.kubectl.answer("bao read", printed(R"({"started":false})"));
    stage.kubectl.answer("bao delete", Answer{});
    stage.kubectl.answer("attempt -",
                         printed(R"({"data":{"nonce":"n","otp":"    ","required":)" +
                                 std::to_string(required) + "}}"));
    const int code = stage.run(words);
    EXPECT_EQ(stage.kubectl.asked("k-stored") + stage.kubectl.asked("k-typed"), "");
    EXPECT_THAT(stage.out.str() + stage.err.str(), Not(testing::ContainsRegex("k-(stored|typed)")));
    return code;
  }

  Stage stage;
  kube::Object cluster = ready_cluster();
};

TEST_F(PluginGenerateRoot, UsesTheStoredKeyAtTheListener) {
  stage.kubectl.answer("generate-root/update", last_share());
  EXPECT_EQ(run(1), kDone);
  EXPECT_EQ(stage.out.str(), "root\n");
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr(R"({"key":"k-stored","nonce":"n"})"));
  EXPECT_THAT(stage.kubectl.asked("update"), HasSubstr("BAO_ADDR=http://127.0.0.1:8210"));
  EXPECT_EQ(stage.kubectl.asked("bao delete"), "");
}

TEST_F(PluginGenerateRoot, AsksForSharesAfterCancellingAnEarlierAttempt) {
  stage.kubectl.answer("bao read", printed(R"({"started":true})"));
  stage.kubectl.answer("generate-root/update", printed(R"({"data":{"encoded_token":""}})"));
  stage.kubectl.answer("generate-root/update", last_share());
  stage.in.str("k-typed-1\nk-typed-2\n");
  EXPECT_EQ(run(2), kDone);
  EXPECT_EQ(stage.out.str(), "root\n");
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr("k-typed-2"));
  EXPECT_THAT(stage.err.str(), HasSubstr("It is cancelled"));
}

TEST_F(PluginGenerateRoot, AWrongKeyLeavesNoAttemptOpen) {
  stage.kubectl.answer("generate-root/update", bao_refusal(400, "recovery key does not match"));
  EXPECT_EQ(run(1), kNotDone);
  EXPECT_EQ(stage.out.str(), "");
  EXPECT_THAT(stage.err.str(), HasSubstr("--shares"));
  EXPECT_THAT(stage.kubectl.lines.back(), HasSubstr("bao delete"));
}

TEST_F(PluginGenerateRoot, NoRequestOfThePluginIsDoneWhileItAwaitsAnApproval) {
  stage.kubectl.answer("generate-root/update", printed(R"({"wrap_info": {"token": "s.a"}})"));
  EXPECT_EQ(run(1), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("approval"));
}

TEST_F(PluginGenerateRoot, WithSharesItLeavesTheSecretAlone) {
  EXPECT_EQ(run(1, {"generate-root", "vault", "--shares"}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("is missing"));
  EXPECT_EQ(stage.kubectl.asked("get secret"), "");
}

TEST_F(PluginGenerateRoot, NamesTheListenerThatIsMissing) {
  cluster = ready_cluster();
  EXPECT_EQ(run(1), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("spec.configuration.extraListeners"));
  EXPECT_EQ(stage.kubectl.asked("exec"), "");
}

}  // namespace generate_root_test
