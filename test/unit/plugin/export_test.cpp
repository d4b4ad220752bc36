// export: exports/answers.json has what OpenBao 2.7.2 answered, by the words of each request, with
// shortened certificates and schemas. Whatever it lacks was a 404. BAOKEEPER_REWRITE=1 writes
// exports/configuration.yaml anew.
#include "export/items.hpp"
#include "played_kubectl.hpp"

#include "baokeeper/base/yaml.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

namespace export_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using namespace baokeeper::plugin::exported;

Object parsed(std::string_view text) { return kube::parse_or_null(text).as_object(); }

std::string text_of(const std::string& path) {
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != text.npos; }

struct PluginExport : testing::Test {
  PluginExport() {
    stage.environment["BAO_TOKEN"] = "s.hunter2";
    stage.kubectl.answer("get openbaoclusters", ready_cluster());
    stage.kubectl.answer("get pods", Answer{0, "pod/vault-1\n", {}});
    stage.kubectl.answer("pod cat /dev/null", Answer{});
    stage.kubectl.answer("bao read", bao_refusal(404));
    for (const auto& row : answers) {
      answer(std::string(row.key()), {0, kube::json::serialize(row.value()), {}});
    }
  }

  void answer(const std::string& request, Answer given) {
    stage.kubectl.answer_ending("-format=raw -- " + request, std::move(given));
  }

  Object answers = parsed(text_of("test/unit/plugin/exports/answers.json"));
  Stage stage;
};

TEST_F(PluginExport, PrintsTheManifestWithoutASecret) {
  // A context is repeated in the commands that the plugin prints, but not within a policy.
  EXPECT_EQ(stage.run({"export", "vault", "--context=prod"}), kDone) << stage.err.str();
  const std::string golden = "test/unit/plugin/exports/configuration.yaml";
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {  // NOLINT: there is one thread
    std::ofstream(golden) << stage.out.str();
  }
  EXPECT_EQ(stage.out.str(), text_of(golden));
  EXPECT_TRUE(has(kube::json::serialize(answers), "u:hunter2@tcp"));
  EXPECT_FALSE(has(stage.out.str() + stage.err.str(), "hunter2"));
  for (const auto* words : {"hunter2", "bao write", "secret/data", "secret/metadata", "jwt-apps"}) {
    EXPECT_EQ(stage.kubectl.asked(words), "");
  }
}

TEST_F(PluginExport, NamesWhatItMayNotReadOrDeclare) {
  answer("pki/roles/ list=true", bao_refusal(403, "permission denied"));
  answer("auth/userpass/users/ list=true", {0, R"({"data": {"keys": ["a b\nc: d"]}})", {}});
  EXPECT_EQ(stage.run({"export", "vault"}), kNotDone);
  EXPECT_TRUE(has(stage.out.str(), "  # pki/roles/ could not be read: permission denied.\n"));
  EXPECT_TRUE(has(stage.err.str(), "pki/roles/ could not be read"));
  EXPECT_TRUE(has(stage.out.str(), "  # auth/userpass/users/a b%0Ac: d is left out"));
}

TEST_F(PluginExport, PrintsNothingWhenOpenBaoStopsAnswering) {
  answer("database/roles/ro", {1, {}, "error: unable to upgrade connection: container not found"});
  EXPECT_EQ(stage.run({"export", "vault"}), kNotDone);
  EXPECT_EQ(stage.out.str(), "");
  EXPECT_EQ(stage.kubectl.asked("transit/keys"), "");
}

TEST_F(PluginExport, NamesTheMissingRightOrToken) {
  answer("sys/mounts", forbidden("create", "pods/exec"));
  EXPECT_EQ(stage.run({"export", "vault"}), kNotDone);
  EXPECT_TRUE(has(stage.err.str(), "you may not create pods/exec in namespace team"));
  answer("sys/mounts", bao_refusal(403, "permission denied"));
  EXPECT_EQ(stage.run({"export", "vault"}), kNotDone);
  EXPECT_TRUE(has(stage.err.str(), "BAO_TOKEN may not read sys/mounts"));
  stage.environment.clear();
  EXPECT_EQ(stage.run({"export", "vault"}), kMistyped);
}

TEST_F(PluginExport, TakesANamespaceOfOpenBao) {
  EXPECT_EQ(stage.run({"export", "vault", "--bao-namespace", "/Team_A/shop/"}), kDone);
  EXPECT_TRUE(has(stage.out.str(), "  name: vault-team-a-shop\n"));
  EXPECT_TRUE(has(stage.out.str(), "  namespace: Team_A/shop\n"));
  EXPECT_NE(stage.kubectl.asked("BAO_NAMESPACE=Team_A/shop "), "");
  EXPECT_EQ(stage.kubectl.asked("quotas"), "");
}

TEST(PluginExportItems, LeavesOutWhatOpenBaoAndTheOperatorOwn) {
  for (const auto* name : {"root", "response-wrapping", "openbao-operator", "openbao-access.a.b"}) {
    EXPECT_FALSE(is_own_policy(name)) << name;
  }
  EXPECT_FALSE(policy_item("default", parsed(R"({"policy": "x", "version": 1})")));
  EXPECT_TRUE(policy_item("default", parsed(R"({"policy": "x", "version": 2})")));
  const auto mounts =
      mounts_in(parsed(R"({"openbao-operator-records/": {}, "sys/": {"type": "ns_system"}})"),
                parsed(R"({"jwt-operator/": {}, "token/": {"type": "ns_token"}})"));
  ASSERT_EQ(mounts.size(), 2U);
  EXPECT_TRUE(mounts[0].built_in() && mounts[1].built_in());
}

TEST(PluginExportItems, KeepsSecretsOfDatabasesOut) {
  const auto is_exported = [](std::string_view field, std::string_view given) {
    Object answer;
    kube::make_at(answer, {"connection_details"})[field] = given;
    return write_item("db/config/a", {"database", "config/"}, answer, {{"plugin_name", nullptr}})
        ->fields.contains("data");
  };
  for (const auto* url : {"postgresql://u:xxxxx@db/x",
                          "u:p@tcp(db:3306)/",
                          "u/p@db:1521/x",
                          "host=db password='p'",
                          "postgresql://db/x?sslpassword=p"}) {
    EXPECT_FALSE(is_exported("connection_url", url)) << url;
  }
  for (const auto* url : {"postgresql://{{username}}:{{password}}@db:5432/x",
                          "{{username}}:{{password}}@tcp(db:3306)/",
                          "host=db password={{password}}"}) {
    EXPECT_TRUE(is_exported("connection_url", url)) << url;
  }
  EXPECT_FALSE(is_exported("tls_certificate_key", "x"));
  EXPECT_FALSE(is_exported("tls_ca", "-----BEGIN RSA PRIVATE KEY-----"));
  EXPECT_TRUE(is_exported("password_authentication", "scram-sha-256"));
}

TEST(PluginExportItems, SaysWhenAListIsTooLong) {
  Manifest manifest;
  manifest.mounts.assign(256, {parsed(R"({"path": "a"})"), {}});
  manifest.mounts.push_back(undeclarable("a b"));
  EXPECT_TRUE(exceeded_limits(manifest).empty());
  manifest.mounts.push_back(manifest.mounts.front());
  EXPECT_TRUE(exceeded_limits(manifest).at(0).starts_with("spec.mounts has 257 items"));
}

TEST(PluginExportItems, WritesBlocksOnlyWhereTheyKeepEveryByte) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"a\n\n b\n", "|\n  a\n\n   b\n"},
      {"a\nb", "|-\n  a\n  b\n"},
      {"a\n\n", "|+\n  a\n\n"},
      {" a\nb\n", "|2\n   a\n  b\n"},
      {"a \nb", "\"a \\nb\"\n"},
      {"a\r\n", "\"a\\r\\n\"\n"},
      {"\n", "\"\\n\"\n"},
      {"a\u2028\xc2\x85\n", "\"a\\u2028\\u0085\\n\"\n"}};
  for (const auto& [text, written] : cases) {
    EXPECT_EQ(yaml_text({{"k", text}}, YamlStyle::Blocks), "k: " + std::string(written));
  }
}

}  // namespace export_test
