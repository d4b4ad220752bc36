// What the tests of import share: a release in a played Kubernetes, and what was printed.
#pragma once

#include "import/readers/yaml_reader.hpp"
#include "import/source.hpp"
#include "played_kubectl.hpp"
#include "report/gzip.hpp"

#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/base64.hpp"

#include <gtest/gtest.h>

namespace import_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using kube::Object;
using schema::kSpec;
namespace json = kube::json;

inline constexpr std::string_view kRaftValues =
    "server: {ha: {enabled: true, replicas: 2, raft: {enabled: true}}}";

inline const std::string kUsualHcl = R"(ui = true
listener "tcp" { tls_disable = 1 address = "[::]:8200" cluster_address = "[::]:8201" }
storage "raft" { path = "/openbao/data" }
service_registration "kubernetes" {}
)";

inline Object yaml_object(std::string_view text) {
  const auto read = chart::read_yaml(text);
  return read && !read->empty() ? read->front().as_object() : Object();
}

inline std::string with_hcl(const std::string& hcl, const std::string& of_server = {}) {
  return "server:\n  ha: {enabled: true, raft: {enabled: true, config: " +
         json::serialize(json::value("storage \"raft\" {}\n" + hcl)) + "}}\n" + of_server;
}

inline Object list_of(json::array items) { return {{"kind", "List"}, {"items", std::move(items)}}; }

struct PluginImport : testing::Test {
  int import_text(const std::string& values, std::vector<std::string> more = {}) {
    stage.in.str(values);
    more.insert(more.begin(), {"import", "-f", "-"});
    return stage.run(more);
  }

  static Object record(int revision,
                       std::string_view values,
                       std::string_view chart = "{metadata: {name: openbao}}") {
    const Object release{{"name", "bao"},
                         {"namespace", "old"},
                         {"chart", yaml_object(chart)},
                         {"config", yaml_object(values)}};
    Object secret;
    kube::make_at(secret, {"metadata", "labels"})["version"] = std::to_string(revision);
    kube::make_at(secret, {"data"})["release"] =
        base64_encode(base64_encode(gzip(json::serialize(release))));
    return secret;
  }

  void helm_has(json::array records) {
    stage.kubectl.answer("get secrets", list_of(std::move(records)));
  }

  void pods_run(const std::string& image = "quay.io/openbao/openbao:2.5.4",
                const std::string& host = "$(HOSTNAME).bao-openbao-internal",
                int count = 2) {
    json::array pods;
    for (int ordinal = 0; ordinal < count; ++ordinal) {
      const std::string index = std::to_string(ordinal);
      pods.push_back(yaml_object(
          "metadata: {name: bao-openbao-" + index +
          ", namespace: old}\n"
          "status: {podIP: 10.0.0.1" +
          index +
          "}\n"
          "spec: {subdomain: bao-openbao-internal, containers: [{name: openbao, image: '" +
          image + "', env: [{name: BAO_CLUSTER_ADDR, value: 'https://" + host + ":8201'}]}]}"));
    }
    stage.kubectl.answer("get pods", list_of(std::move(pods)));
  }

  /// The StatefulSet of those pods, with `more` in its spec, and its configuration.
  void set_runs(const std::string& hcl, const std::string& more = "{}") {
    Object set = yaml_object(
        "spec: {replicas: 2, template: {spec: {volumes: [{name: config, configMap: {name: "
        "bao-openbao-config}}]}}}");
    chart::merge_values(kube::make_at(set, {"spec"}), yaml_object(more));
    stage.kubectl.answer("get statefulset/bao-openbao --namespace=old", set);
    stage.kubectl.answer("get configmap/bao-openbao-config --namespace=old",
                         Object{{"data", Object{{"extraconfig-from-values.hcl", hcl}}}});
  }

  Object printed() const { return kube::object_at(yaml_object(stage.out.str()), {"spec"}); }
  std::string field(const schema::Field& path) const {
    return json::serialize(at(printed(), path));
  }

  /// Lines are wrapped, so blanks and line breaks count as one blank.
  bool says(std::string_view words) const {
    std::istringstream text(stage.err.str());
    std::string line;
    for (std::string word; text >> word;) {
      line += word + " ";
    }
    return line.find(words) != std::string::npos;
  }

  Stage stage;
};

}  // namespace import_test
