// restore --path and --at: what the plugin asks for, shows and cleans up. The token is only ever in
// the input of kubectl exec.
#include "played_kubectl.hpp"

#include "baokeeper/api/one_secret/exchange.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace one_secret_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using api::SecretState;
using testing::HasSubstr;
using testing::Not;

constexpr std::string_view kToken = "s.0123456789abcdefghijklmn";

kube::Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

api::SecretOutcome outcome(std::string path, SecretState state, std::string obstacle = {}) {
  api::SecretOutcome secret;
  secret.path = std::move(path);
  secret.state = state;
  secret.obstacle = std::move(obstacle);
  secret.stamp = "stamp";
  return secret;
}

struct PluginOneSecret : testing::Test {
  PluginOneSecret() {
    stage.environment["BAO_TOKEN"] = kToken;
    put_at(cluster, schema::kOpenBaoCluster.spec.backup.target) =
        parsed(R"({"endpoint": "https://store.example", "bucket": "backups"})");
    put_at(cluster, schema::kOpenBaoCluster.status.backup.lastBackupName) = "a.snap";
    put_at(cluster, schema::kOpenBaoCluster.status.initialized) = true;
    put_at(cluster, schema::kOpenBaoCluster.status.release) =
        parsed(R"({"version": "2.6.2", "image": "quay.io/openbao/openbao:2.6.2"})");
  }

  void the_reader_answers(std::vector<api::SecretOutcome> secrets, std::int64_t unnamed = 0) {
    const api::SecretAnswer answer{"", std::move(secrets), unnamed};
    stage.kubectl.answer("exec ", Answer{0, api::to_text(answer).reveal(), ""});
  }

  int run(std::vector<std::string> words) {
    stage.kubectl.answer("get openbaoclusters", cluster);
    stage.kubectl.answer("create --filename=-", Answer{});
    stage.kubectl.answer("get openbaorestores", restore);
    stage.kubectl.answer("get pod", parsed(R"({"status": {"phase": "Running"}})"));
    stage.kubectl.answer("delete ", Answer{});
    words.insert(words.begin(), {"restore", "vault"});
    const int code = stage.run(words);
    std::string seen = stage.out.str() + stage.err.str();
    for (const auto& line : stage.kubectl.lines) {
      seen += line;
    }
    EXPECT_THAT(seen, Not(HasSubstr(std::string(kToken))));
    return code;
  }

  /// The input of the first call that has one.
  kube::Object created() const {
    const std::string& inputs = stage.kubectl.inputs;
    return parsed(inputs.substr(0, inputs.find(R"({"token")")));
  }

  bool deleted_last() const {
    return stage.kubectl.lines.back().starts_with("delete openbaorestores") &&
           stage.kubectl.lines.back().find(" vault-old-0a1b2c3d ") != std::string::npos;
  }

  Stage stage;
  kube::Object cluster = ready_cluster();
  kube::Object restore = parsed(R"({"status": {"phase": "Completed", "snapshotKey": "a.snap"}})");
};

TEST_F(PluginOneSecret, ShowsKeysAsksAndWritesOnlyWhatWasShown) {
  auto changed = outcome("secret/shop/db", SecretState::Differs);
  changed.changed = {"password", "us\x1b[2Jer"};
  changed.removed = {"stray"};
  the_reader_answers({changed,
                      outcome("secret/shop/same", SecretState::Same),
                      outcome("secret/shop/boss", SecretState::Forbidden)},
                     2);
  the_reader_answers({outcome("secret/shop/db", SecretState::Written)});
  stage.world.terminal = true;
  stage.in.str("y\n");
  EXPECT_EQ(run({"--path", "secret/shop"}), kDone);
  EXPECT_EQ(stage.out.str(),
            "secret/shop/db has changed\n"
            "    gets its old value: password, us [2Jer\n"
            "    is removed:         stray\n"
            "secret/shop/boss is left out: your token may not read it\n"
            "Unchanged: 1 secret.\n"
            "Left out: 2 secrets that your token may neither read nor list.\n"
            "\nPut back 1 secret? [y/N] \n"
            "secret/shop/db is back\n");
  EXPECT_THAT(
      stage.kubectl.inputs,
      HasSubstr(
          R"("action":"Write","inParts":true,"from":"","agreed":{"secret/shop/db":"stamp"})"));
  EXPECT_THAT(kube::json::serialize(created()), Not(HasSubstr("secret/shop")));
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginOneSecret, ASecondCopyGetsTheEarlierKeyThatTheSnapshotNames) {
  stage.kubectl.answer("get openbaorestores",
                       parsed(R"({"status": {"phase": "Failed", "missingSealKeyID": "first"}})"));
  the_reader_answers({outcome("secret/a", SecretState::Same)});
  EXPECT_EQ(run({"--path", "secret/a", "--yes"}), kDone) << stage.err.str();
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr(R"("previousKeyID":"first")"));
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginOneSecret, KeepsTheCopyWhileTheReaderAnswersInParts) {
  const auto part = [this](SecretState state, const std::string& names, bool more) {
    api::SecretAnswer answer;
    for (const char name : names) {
      answer.secrets.push_back(outcome(std::string("secret/") + name, state));
    }
    answer.more = more;
    stage.kubectl.answer("exec ", Answer{0, api::to_text(answer).reveal(), ""});
  };
  part(SecretState::Missing, "ab", true);
  part(SecretState::Missing, "bc", false);
  part(SecretState::Written, "ab", true);
  part(SecretState::Written, "c", false);
  stage.kubectl.answer("patch ", Answer{});
  stage.world.now = [this] { return stage.time += std::chrono::minutes(1); };
  EXPECT_EQ(run({"--path", "secret/", "--yes"}), kDone);
  EXPECT_EQ(stage.out.str(),
            "secret/a is gone\nsecret/b is gone\nsecret/c is gone\n\n"
            "secret/a is back\nsecret/b is back\nsecret/c is back\n");
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr(R"("from":"secret/b")"));
  EXPECT_THAT(stage.kubectl.inputs, HasSubstr(R"("agreed":{"secret/c":"stamp"})"));

  // The operator honours what the plugin has patched, up to a day.
  const std::string patch = stage.kubectl.asked("patch openbaorestores");
  kube::Object kept = created();
  kube::Object& annotations = kube::make_at(kept, {"metadata", "annotations"});
  const kube::Object patched = parsed(patch.substr(patch.find('{')));
  annotations = kube::object_at(patched, {"metadata", "annotations"});
  EXPECT_GT(api::parse_restore(kept)->cleanup_after(), std::chrono::minutes(15));
  annotations["openbao.org/keep-seconds"] = "999999999";
  EXPECT_EQ(api::parse_restore(kept)->cleanup_after(), std::chrono::hours(24));
  annotations["openbao.org/keep-seconds"] = "soon";
  EXPECT_EQ(api::parse_restore(kept)->cleanup_after(), std::chrono::minutes(15));
}

TEST_F(PluginOneSecret, WritesNothingWithoutAYes) {
  the_reader_answers({outcome("secret/a", SecretState::Missing)});
  stage.world.terminal = true;
  EXPECT_EQ(run({"--path", "secret/a"}), kNotDone);
  EXPECT_THAT(stage.kubectl.inputs, Not(HasSubstr("Write")));
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginOneSecret, WhoMayOnlyLookIsNotAsked) {
  the_reader_answers({outcome("secret/a", SecretState::Differs, "Your token may not write it.")});
  EXPECT_EQ(run({"--path", "secret/a", "--yes"}), kNotDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("may not write it.\n\nNothing was written."));
  EXPECT_THAT(stage.kubectl.inputs, Not(HasSubstr("Write")));
}

TEST_F(PluginOneSecret, PrintsNothingButTheValuesOnStandardOutput) {
  auto secret = outcome("secret/a", SecretState::Same);
  secret.value = Sensitive<std::string>(R"({"n":1.10})");
  the_reader_answers({secret, outcome("secret/b", SecretState::Forbidden)});
  EXPECT_EQ(run({"--path", "secret", "--print"}), kDone);
  EXPECT_EQ(stage.out.str(), "{\n  \"secret/a\": {\"n\":1.10}\n}\n");
  EXPECT_THAT(stage.err.str(), HasSubstr("secret/b is left out"));
  EXPECT_THAT(stage.kubectl.inputs, Not(HasSubstr("Write")));
}

TEST_F(PluginOneSecret, AFailedCopyIsDeletedAndTheFlagsAreNamed) {
  restore = parsed(R"({"status": {"phase": "Failed", "failureReason": "KMSNetworksMissing"}})");
  EXPECT_EQ(run({"--path", "secret/a", "--yes"}), kNotDone);
  EXPECT_THAT(stage.err.str(), HasSubstr("--kms-cidrs"));
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginOneSecret, ACopyThatTakesTooLongIsDeleted) {
  restore = parsed(R"({"status": {"phase": "Validating"}})");
  EXPECT_EQ(run({"--path", "secret/a", "--yes", "--timeout", "1m"}), kTimedOut);
  EXPECT_TRUE(deleted_last());
}

TEST_F(PluginOneSecret, TheCopyOfATransitClusterNamesItsCredentialsAndHoldsNone) {
  put_at(cluster, schema::kOpenBaoCluster.spec.unseal) = parsed(R"({"type": "transit", "transit":
      {"address": "https://kms:8200", "keyName": "k", "mountPath": "transit/", "token": "written"}})");
  kube::make_at(cluster, {"metadata"})["labels"] =
      parsed(R"({"shard": "a", "app.kubernetes.io/instance": "argo"})");
  the_reader_answers({outcome("secret/a", SecretState::Same)});
  EXPECT_EQ(run({"--path", "secret/a", "--yes", "--at", "36h", "--kms-cidrs", "10.0.0.0/28,::1"}),
            kDone);
  const auto asked = api::parse_restore(created());
  for (const auto& problem : api::validate(*asked)) {
    ADD_FAILURE() << problem.message;
  }
  const std::string text = kube::json::serialize(created());
  EXPECT_THAT(text, Not(HasSubstr("written")));
  EXPECT_THAT(text, HasSubstr(R"("credentialsSecretRef":{"name":"vault-old-0a1b2c3d-lent"})"));
  EXPECT_THAT(text, HasSubstr(R"("labels":{"shard":"a"})"));
  EXPECT_THAT(text, HasSubstr(R"("kmsCIDRs":["10.0.0.0/28","::1"])"));
  EXPECT_THAT(text, HasSubstr(R"("select":{"cluster":"vault","before":"2026-12-23T01:00:00Z"})"));
}

TEST_F(PluginOneSecret, AWholeRestoreTakesATimeToo) {
  EXPECT_EQ(run({"--at", "2026-12-24T04:00:00+01:00", "--yes"}), kDone);
  EXPECT_THAT(stage.out.str(), HasSubstr("the newest one taken up to 2026-12-24T03:00:00Z"));
  const auto asked = api::parse_restore(created());
  EXPECT_EQ(asked->cluster().name, "vault");
  EXPECT_TRUE(asked->source().select && asked->source().key.empty());
  EXPECT_EQ(asked->source().expected_digest, "");
}

/// Above all, a forgotten or empty --path must not replace all data.
TEST_F(PluginOneSecret, MistakesMakeNothing) {
  const std::vector<std::vector<std::string>> mistakes{
      {"--print", "--yes"},
      {"--path=", "--yes"},
      {"--path", "", "--yes"},
      {"--path", "secret/../sys", "--yes"},
      {"--path", "secret/a"},
      {"--path", "secret/a", "--yes", "--role", "r"},
      {"--at", "2026-12-24T03:00:00", "--yes"},
      {"--at", "", "--yes"},
      {"--at", "1h", "--key", "a.snap", "--yes"}};
  for (const auto& words : mistakes) {
    EXPECT_EQ(run(words), kMistyped) << words.at(0) << " " << words.at(1);
  }
  stage.environment.clear();
  EXPECT_EQ(run({"--path", "secret/a", "--yes"}), kMistyped);
  EXPECT_EQ(stage.kubectl.asked("create"), "");
}

}  // namespace one_secret_test
