// The table against the schema: every field of the schema is known, and test/golden/fields.txt
// shows what each answers to an arbitrary value.

#include "golden/golden.hpp"

#include "baokeeper/api/supported.hpp"

#include <gtest/gtest.h>

#include <set>
#include <sstream>

namespace baokeeper::api {
namespace fields_test {

using kube::json::value;

constexpr std::string_view kUnknown = "this release does not know the field";

struct SchemaField {
  std::string path;  // without "spec."
  std::string type;
};

std::vector<SchemaField> schema_fields() {
  std::istringstream lines(golden::read_text("test/crd/paths.txt"));
  std::vector<SchemaField> fields;
  std::string kind;
  std::string path;
  std::string type;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    words >> kind >> path >> type;
    if (kind == "OpenBaoCluster" && path.starts_with("spec.")) {
      fields.push_back({path.substr(5), type});
    }
  }
  return fields;
}

/// Some value of the schema's type that would have an effect.
value sample(const std::string& type) {
  if (type == "boolean") {
    return true;
  }
  if (type.starts_with("int")) {
    return 7;
  }
  if (type.starts_with("map") || type == "json") {
    return {{"x", "x"}};
  }
  if (type == "object") {
    return Object{};
  }
  if (type == "[string]") {
    return kube::json::array{"x"};
  }
  return type.starts_with("[") ? value(kube::json::array{Object{}}) : value("x");
}

/// Puts `leaf` at the path, with all parents; list parents get one element.
void place(Object& object, std::string_view path, const value& leaf) {
  const auto dot = path.find('.');
  auto name = path.substr(0, dot);
  const bool list = name.ends_with("[]");
  name.remove_suffix(list ? 2 : 0);
  value& member = object[name];
  if (dot == std::string_view::npos && !list) {
    member = leaf;
    return;
  }
  value* parent = &member;
  if (list) {
    if (!member.is_array()) {
      member = kube::json::array{Object{}};
    }
    parent = &member.get_array().front();
  }
  if (dot == std::string_view::npos) {
    *parent = leaf;
    return;
  }
  if (!parent->is_object()) {
    parent->emplace_object();
  }
  place(parent->get_object(), path.substr(dot + 1), leaf);
}

Cluster with(const std::string& path, const value& leaf) {
  Object object{{"metadata", {{"name", "demo"}, {"namespace", "team"}}},
                {"spec",
                 {{"version", "2.7.2"},
                  {"profile", "Development"},
                  {"storage", {{"size", "1Gi"}}},
                  {"tls", {{"enabled", true}}}}}};
  place(object["spec"].get_object(), path, leaf);
  return *parse_cluster(std::move(object));
}

bool is_about(const FieldProblem& problem, const std::string& path) {
  std::string shown = "spec." + path;
  for (auto at = shown.find("[]"); at != std::string::npos; at = shown.find("[]")) {
    shown.replace(at, 2, "[0]");
  }
  return problem.path.starts_with(shown) || shown.starts_with(problem.path);
}

TEST(Fields, AreAllKnown) {
  const auto fields = schema_fields();
  ASSERT_GT(fields.size(), 400U);
  for (const auto& field : fields) {
    for (const auto& problem : validate(with(field.path, sample(field.type)))) {
      EXPECT_EQ(problem.message.find(kUnknown), std::string::npos) << problem.message;
    }
  }
}

TEST(Fields, OfBlueGreenUpgradesWork) {
  const Cluster wanted = with("upgrade", kube::parse_or_null(R"({"strategy": "BlueGreen",
      "requests": {"promote": "1", "rollback": "2"},
      "blueGreen": {"autoPromote": false, "maxJobFailures": 2, "preUpgradeSnapshot": false,
        "retiredDataHold": "1h",
        "autoRollback": {"enabled": true, "onJobFailure": true, "onValidationFailure": true},
        "verification": {"minSyncDuration": "10s",
          "prePromotionHook": {"image": "i", "command": ["a"], "args": ["b"],
                               "timeoutSeconds": 60}}}})"));
  const Cluster acknowledged = with("breakGlassAck", "0123");
  EXPECT_EQ(summary(validate(wanted)), "");
  EXPECT_EQ(summary(validate(acknowledged)), "");
  EXPECT_NE(summary(validate(with("upgrade.blueGreen.preUpgradeSnapshot", true))), "");
}

TEST(Fields, AnswerAsWritten) {
  std::string text =
      "# Every answer that an arbitrary value (\"x\", true, 7) in a field of spec can get; a "
      "refused\n"
      "# block answers once for all of its fields. Written by BAOKEEPER_REWRITE=1 api_test.\n";
  std::set<std::string> answers;
  for (const auto& field : schema_fields()) {
    for (const auto& problem : validate(with(field.path, sample(field.type)))) {
      if (is_about(problem, field.path) && answers.insert(problem.message).second) {
        text += problem.reason + ": " + problem.message + "\n";
      }
    }
  }
  golden::expect_text("test/golden/fields.txt", text);
}

/// Fields whose content is handed on as it is; the API server, or OpenBao, looks at it.
bool is_handed_on(const std::string& path) {
  for (const auto* root : {"resources",
                           "jobResources",
                           "readReplicas.template.resources",
                           "readReplicas.template.scheduling",
                           "scheduling.affinity.",
                           "scheduling.tolerations[]",
                           "scheduling.topologySpreadConstraints[]",
                           "backup.restoreTest.clusterTemplate.",
                           "env[].valueFrom.resourceFieldRef.divisor",
                           "volumes[].emptyDir.sizeLimit",
                           "clientConfig.namespaceSelector.",
                           "configuration.extraListeners[].from[]",
                           "securityContext",
                           "network.egressRules",
                           "network.ingressRules",
                           "network.trustedIngressPeers",
                           "selfInit.requests[].data",
                           "audit[].options",
                           "audit[].httpOptions.headers",
                           "selfInit.requests[].auditDevice.httpOptions.headers"}) {
    if (path.starts_with(root)) {
      return true;
    }
  }
  return false;
}

/// Blocks that mean nothing as long as they are not enabled.
bool is_switched_off(const std::string& path) {
  for (const auto* root : {"ingress.",
                           "gateway.",
                           "imageVerification.",
                           "operatorImageVerification.",
                           "observability.metrics.serviceMonitor."}) {
    if (path.starts_with(root)) {
      return true;
    }
  }
  return false;
}

TEST(Fields, OfTheWrongTypeAreNamed) {
  const value odd = kube::json::array{Object{{"odd", 1}}, 1};
  for (const auto& field : schema_fields()) {
    if (is_handed_on(field.path) || is_switched_off(field.path)) {
      continue;
    }
    bool named = false;
    for (const auto& problem : validate(with(field.path, odd))) {
      named = named || is_about(problem, field.path);
    }
    EXPECT_TRUE(named) << field.path;
  }
}

TEST(Fields, OfAnyTypeNeverThrow) {
  const value odds[] = {nullptr,
                        "text",
                        -1,
                        1e300,
                        18446744073709551615U,
                        true,
                        kube::json::array{},
                        kube::json::array{nullptr, 1, "x", Object{}},
                        Object{},
                        Object{{"name", 1}}};
  for (const auto& field : schema_fields()) {
    for (const auto& odd : odds) {
      EXPECT_NO_THROW({
        const auto cluster = with(field.path, odd);
        (void)validate(cluster);
        (void)notices(cluster);
      }) << field.path;
    }
  }
}

}  // namespace fields_test
}  // namespace baokeeper::api
