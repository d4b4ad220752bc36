// Entries of spec.plugins that are refused or accepted, and fields that need a later OpenBao.
#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/supported.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace baokeeper::api {
namespace plugin_rules_test {

/// `spec` and `status` are YAML; SUM stands for a checksum.
Cluster cluster_with(std::string spec, const std::string& status = "{}") {
  for (auto at = spec.find("SUM"); at != std::string::npos; at = spec.find("SUM")) {
    spec.replace(at, 3, std::string(64, 'a'));
  }
  Object merged{{"version", "2.7.2"},
                {"profile", "Development"},
                {"replicas", 3},
                {"storage", Object{{"size", "1Gi"}}},
                {"tls", Object{{"enabled", true}}}};
  const auto documents = sim::read_yaml(spec);
  for (const auto& member : documents.at(0).as_object()) {
    merged[member.key()] = member.value();
  }
  return *parse_cluster(Object{
      {"metadata", {{"name", "demo"}, {"namespace", "team"}, {"uid", "1"}, {"generation", 1}}},
      {"spec", std::move(merged)},
      {"status", sim::read_yaml(status).at(0)}});
}

std::string running(std::string_view version, std::string_view more = "") {
  return fmt::format(
      "{{initialized: true, release: {{version: {0}, image: 'openbao:{0}'}}, {1}}}", version, more);
}

std::string refusal(const std::string& spec, const std::string& status = "{}") {
  return summary(validate(cluster_with(spec, status)));
}

testing::AssertionResult says(const std::string& text, std::string_view words) {
  return text.find(words) != std::string::npos ? testing::AssertionSuccess()
                                               : testing::AssertionFailure() << '"' << text << '"';
}

TEST(PluginRules, ATagBesideTheVersionIsRefusedOnlyWhereTheServerWouldAddItTwice) {
  const std::string entry =
      "plugins: [{type: auth, name: a, image: 'r.example:5000/a:v1.0.0', version: v1.0.0, "
      "binaryName: a, sha256sum: SUM}]";
  EXPECT_TRUE(says(refusal("{version: 2.6.2, " + entry + "}"),
                   "spec.plugins[0].image must be r.example:5000/a without tag"));
  EXPECT_TRUE(says(refusal(entry, running("2.6.2")), "OpenBao 2.6.2 appends the version"));
  EXPECT_EQ(refusal(entry), "");
  EXPECT_EQ(
      refusal("{version: 2.6.2, configuration: {plugin: {autoDownload: false}}, " + entry + "}"),
      "");
}

TEST(PluginRules, ADownloadNeedsAVersionAndADigestOrChecksum) {
  EXPECT_TRUE(says(refusal("plugins: [{type: auth, name: a, image: 'r.example/a:v1.0.0'}]"),
                   "spec.plugins[0].sha256sum is needed where the image has no digest"));
  EXPECT_TRUE(says(refusal("plugins: [{type: kms, name: a, image: 'r.example/a@sha256:SUM'}]"),
                   "spec.plugins[0].version is needed where the image has no tag"));
  EXPECT_EQ(refusal("plugins: [{type: auth, name: a, image: 'r.example/a:v1.0.0@sha256:SUM'}]"),
            "");
}

TEST(PluginRules, TheCatalogGetsNoVersionThatItCannotList) {
  EXPECT_TRUE(says(refusal("plugins: [{type: auth, name: a, image: 'a:latest@sha256:SUM'}]"),
                   "spec.plugins[0].version must be a version such as v1.2.0"));
  EXPECT_EQ(refusal("plugins: [{type: kms, name: a, image: 'a:latest@sha256:SUM'}]"), "");
  EXPECT_EQ(refusal("plugins: [{type: auth, name: a, command: a, version: 1.2.0-rc.1+b}]"), "");
}

TEST(PluginRules, TwoVersionsMayStandSideBySideButNotOfAKmsPlugin) {
  const auto two = [](std::string_view type) {
    return fmt::format(
        "plugins: [{{type: {0}, name: a, command: a1, version: v1.0.0}}, "
        "{{type: {0}, name: a, command: a2, version: v2.0.0}}]",
        type);
  };
  EXPECT_EQ(refusal(two("secret")), "");
  EXPECT_TRUE(says(refusal(two("kms")), "spec.plugins[1].name is there twice for type kms"));
}

TEST(PluginRules, TheEntryOfTheOutgoingSealStaysUntilTheDataHasLeftIt) {
  const std::string before_move = "workload: {seal: awskms}";
  const std::string both =
      "workload: {sealChange: {stage: BothSeals, before: {type: awskms}, after: {}}}";
  const std::string last = "workload: {sealChange: {stage: NewSeal, before: {type: awskms}}}";
  EXPECT_TRUE(says(refusal("{}", running("2.7.2", before_move)), "type kms for awskms until"));
  EXPECT_TRUE(says(refusal("{}", running("2.7.2", both)), "type kms for awskms until"));
  EXPECT_EQ(refusal("{}", running("2.7.2", last)), "");
  EXPECT_EQ(refusal("version: 2.6.2", running("2.6.2", both)), "") << "built in";
  EXPECT_EQ(refusal("{}", running("2.7.2", "workload: {seal: transit}")), "");
  EXPECT_EQ(refusal("plugins: [{type: kms, name: awskms, command: a}]", running("2.7.2", both)),
            "");
}

TEST(PluginRules, AnHsmNeedsItsPluginFrom27On) {
  const std::string hsm =
      "image: r.example/hsm, unseal: {type: pkcs11, pkcs11: {lib: /l.so, slot: '1', keyLabel: k}}";
  EXPECT_EQ(refusal("{version: 2.5.5, " + hsm + "}"), "");
  EXPECT_EQ(refusal("{version: 2.6.2, " + hsm + "}"), "");
  EXPECT_TRUE(says(refusal("{" + hsm + "}"), "has pkcs11 only as a plugin"));
}

TEST(PluginRules, ServersBefore26GetTheSealsPluginOnlyWithTheUpgrade) {
  const Cluster cluster = cluster_with(
      "{unseal: {type: awskms, awskms: {region: r, kmsKeyID: k}}, plugins: [{type: kms, name: "
      "awskms, image: r.example/a, version: v1.0.0, binaryName: a, sha256sum: SUM}]}",
      running("2.5.5", "workload: {seal: awskms}"));
  EXPECT_EQ(summary(validate(cluster)), "");
  EXPECT_FALSE(lacks_seal_plugin(cluster));
  EXPECT_TRUE(plugin_set(cluster, "2.5.5").entries.empty());
  EXPECT_EQ(plugin_set(cluster, "2.7.2").entries.size(), 1U);
  EXPECT_NE(plugin_mode(cluster, "2.5.5"), plugin_mode(cluster, "2.7.2"));
  EXPECT_EQ(plugin_mode(cluster, "2.6.2"), plugin_mode(cluster, "2.7.2")) << "stays in place";
}

TEST(PluginRules, AnOptionalDownloadOfARegisteredPluginIsWarnedOf) {
  const std::string spec =
      "configuration: {plugin: {downloadBehavior: continue}}, plugins: [{type: auth, name: a, "
      "image: r.example/a, version: v1.0.0, binaryName: a, sha256sum: SUM}]";
  EXPECT_TRUE(says(summary(notices(cluster_with("{" + spec + "}"))), "cannot lead"));
  EXPECT_TRUE(notices(cluster_with("{version: 2.6.2, " + spec + "}")).empty());
}

TEST(PluginRules, TheNodePullsThePluginsOfACopyUnlessItsTemplateSaysOtherwise) {
  const auto source_of = [](std::string_view type, std::string_view more) {
    Cluster copy = cluster_with(fmt::format(
        "{{plugins: [{{type: {}, name: a, image: 'a:v1.0.0@sha256:SUM'}}], {}}}", type, more));
    let_node_pull_plugins(copy);
    return plugin_set(copy, copy.version()).entries.at(0).source;
  };
  EXPECT_EQ(source_of("auth", ""), PluginSource::Node);
  EXPECT_EQ(source_of("auth", "configuration: {plugin: {autoDownload: true}}"),
            PluginSource::Download);
  EXPECT_EQ(source_of("kms", ""), PluginSource::Download);
}

constexpr const char* kHttpAudit =
    "audit: [{path: p, type: http, httpOptions: {uri: 'https://a'}}]";

/// For each row of the table, in its order, a spec that uses the field.
const std::vector<std::string>& uses() {
  static const std::vector<std::string> specs{
      kHttpAudit,
      "selfInit: {enabled: true, requests: [{auditDevice: {type: http}}]}",
      "observability: {metrics: {enabled: true, metricsOnlyListener: {enabled: true}}}",
      "readReplicas: {replicas: 1}",
      "plugins: [{type: auth, name: a}]",
      "configuration: {plugin: {autoDownload: false}}",
      "configuration: {plugin: {autoRegister: true}}",
      "configuration: {plugin: {downloadBehavior: fail}}",
      "plugins: [{type: kms, name: a}]",
      "unseal: {type: kms}",
      "unseal: {azureKeyVault: {authMethod: workload_identity}}",
      "selfInit: {enabled: true, requests: [{when: false}]}",
      "selfInit: {enabled: true, requests: [{headers: {a: [b]}}]}",
      "configuration: {listener: {tlsKeyExchangePreferences: [X25519]}}"};
  return specs;
}

TEST(LeastVersions, EachFieldIsRefusedBeforeItsVersionAndNotFromThenOn) {
  ASSERT_EQ(uses().size(), least_versions().size());
  std::size_t index = 0;
  for (const LeastVersion& row : least_versions()) {
    SCOPED_TRACE(path_of(row.field));
    const std::string& spec = uses().at(index++);
    const auto with = [&spec](std::string_view version) {
      std::string text;
      for (const auto& problem :
           validate(cluster_with(fmt::format("{{version: {}, {}}}", version, spec)))) {
        text += problem.message + "\n";
      }
      return text;
    };
    const std::string words = fmt::format(
        "needs OpenBao {} or newer, because an earlier server {}", row.since, row.otherwise);
    EXPECT_TRUE(says(with("2.4.4"), words));
    EXPECT_FALSE(says(with(row.since), words));
  }
}

TEST(LeastVersions, WhatIsSwitchedOffNeedsNoVersion) {
  EXPECT_EQ(
      refusal("{version: 2.4.4, plugins: [], readReplicas: {replicas: 0}, selfInit: {enabled: "
              "false, requests: [{when: false}]}}"),
      "");
}

TEST(LeastVersions, AHarmfulFieldWaitsUntilTheUpgradeIsOver) {
  EXPECT_TRUE(says(refusal(kHttpAudit, running("2.4.4")),
                   "the servers still run 2.4.4, so set it after the upgrade"));
  EXPECT_EQ(refusal(kHttpAudit, running("2.7.2")), "");
  EXPECT_EQ(
      refusal("configuration: {listener: {tlsKeyExchangePreferences: [X25519]}}", running("2.6.2")),
      "");
}

TEST(LeastVersions, AClusterThatRunsWithSuchAFieldGoesOn) {
  const std::string spec = "{version: 2.4.4, readReplicas: {replicas: 1}}";
  const std::string accepted =
      "conditions: [{type: Stalled, status: 'False', reason: Fine, observedGeneration: 1, "
      "lastTransitionTime: '2026-01-01T00:00:00Z'}]";
  EXPECT_TRUE(says(refusal(spec), "spec.readReplicas.replicas needs OpenBao 2.5.0"));
  EXPECT_EQ(refusal(spec, running("2.4.4", accepted)), "");
}

// BAOKEEPER_REWRITE=1 writes the table.
TEST(LeastVersions, AreInTheManual) {
  std::string table = "\n| Field | From OpenBao | An earlier server |\n|---|---|---|\n";
  for (const LeastVersion& row : least_versions()) {
    table += fmt::format("| `{}{}{}` | {} | {} |\n",
                         path_of(row.field),
                         row.value.empty() ? "" : ": ",
                         row.value,
                         row.since,
                         row.otherwise);
  }
  std::string page = golden::read_text("docs/versions.md");
  const auto marker = page.find("<!-- least-versions:");
  const auto end = page.find("<!-- /least-versions");
  ASSERT_NE(marker, std::string::npos);
  ASSERT_NE(end, std::string::npos);
  const auto begin = page.find('\n', marker) + 1;
  golden::expect_text("docs/versions.md", page.replace(begin, end - begin, table + "\n"));
}

}  // namespace plugin_rules_test
}  // namespace baokeeper::api
