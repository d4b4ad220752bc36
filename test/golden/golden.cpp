#include "golden/golden.hpp"

#include "sim/kube/schema/custom_schemas.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace baokeeper::golden {
namespace {

std::filesystem::path root() { return std::filesystem::path("test") / "golden"; }

void put(const kube::json::value& value, std::size_t depth, std::string& out) {
  const std::string indent(depth * 2, ' ');
  const auto* object = value.if_object();
  const auto* array = value.if_array();
  if (object != nullptr && !object->empty()) {
    std::vector<std::string> keys;
    for (const auto& member : *object) {
      keys.emplace_back(member.key());
    }
    std::sort(keys.begin(), keys.end());
    out += "{";
    for (std::size_t i = 0; i < keys.size(); ++i) {
      out += (i == 0 ? "\n" : ",\n") + indent + "  " +
             kube::json::serialize(kube::json::value(kube::json::string(keys[i]))) + ": ";
      put(object->at(keys[i]), depth + 1, out);
    }
    out += "\n" + indent + "}";
  } else if (array != nullptr && !array->empty()) {
    out += "[";
    for (std::size_t i = 0; i < array->size(); ++i) {
      out += (i == 0 ? "\n" : ",\n") + indent + "  ";
      put((*array)[i], depth + 1, out);
    }
    out += "\n" + indent + "]";
  } else {
    out += kube::json::serialize(value);
  }
}

}  // namespace

std::string read_text(const std::filesystem::path& path) {
  std::ifstream file(path);
  if (!file) {
    throw std::runtime_error("cannot read " + path.string());
  }
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

resources::Inputs Case::inputs() const {
  using kube::at;
  using kube::flag_at;
  using kube::text_at;
  resources::Inputs inputs{.cluster = cluster};
  inputs.release = api::wanted_release(cluster, "openbao/openbao");
  inputs.release.fast_raft_timings = flag_at(settings, {"release", "fastRaftTimings"}, true);
  inputs.operator_image = "registry.example.com/baokeeper:test";
  inputs.platform = text_at(settings, {"platform"}) == "OpenShift"
                        ? resources::Platform::OpenShift
                        : resources::Platform::Kubernetes;
  inputs.api_server = {"10.96.0.1/32", {{"192.0.2.1", 6443}}};
  inputs.oidc.issuer = "https://kubernetes.default.svc";
  inputs.oidc.jwks_pems = {read_text(root() / "issuer_key.pem")};
  inputs.operator_namespace = "openbao-operator-system";
  inputs.operator_service_account = "openbao-operator-controller";
  inputs.replicas = kube::number_at(settings, {"replicas"}, cluster.replicas());
  inputs.partition = kube::number_at(settings, {"partition"});
  inputs.self_init_wanted = flag_at(settings, {"selfInitWanted"});
  inputs.pods_carry_component = flag_at(settings, {"podsCarryComponent"}, true);
  inputs.revision = text_at(settings, {"revision"});
  for (const auto& key : kube::array_at(settings, {"sealCredentials"})) {
    inputs.seal_credentials.emplace_back(key.as_string());
  }
  inputs.traffic = {std::string(text_at(settings, {"traffic", "label"})),
                    std::string(text_at(settings, {"traffic", "value"}))};
  inputs.live_stateful_set = at(settings, {"liveStatefulSet"}).if_object();
  return inputs;
}

Case read_case(const std::filesystem::path& path) {
  auto documents = sim::read_yaml(read_text(path));
  if (documents.empty() || !documents.front().is_object()) {
    throw std::runtime_error(path.string() + " holds no manifest");
  }
  auto cluster = api::parse_cluster(std::move(documents.front().get_object()));
  if (!cluster.ok()) {
    throw std::runtime_error(path.string() + ": " + cluster.error().message);
  }
  cluster->status["initialized"] = true;  // from then on every object is there
  kube::Object settings;
  if (documents.size() > 1 && documents[1].is_object()) {
    settings = std::move(documents[1].get_object());
  }
  return {path.stem().string(), path, *std::move(cluster), std::move(settings)};
}

std::vector<Case> read_cases(const std::string& directory) {
  std::vector<std::filesystem::path> paths;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root() / directory)) {
    if (entry.path().extension() == ".yaml") {
      paths.push_back(entry.path());
    }
  }
  std::sort(paths.begin(), paths.end());
  std::vector<Case> cases;
  for (const auto& path : paths) {
    cases.push_back(read_case(path));
  }
  if (cases.empty()) {
    throw std::runtime_error("no golden cases in " + directory);
  }
  return cases;
}

void expect_golden(const Case& golden_case, const std::string& extension, const std::string& text) {
  auto path = golden_case.path;
  expect_text(path.replace_extension(extension), text);
}

void expect_text(const std::filesystem::path& path, const std::string& text) {
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(path) << text;
    return;
  }
  ASSERT_TRUE(std::filesystem::exists(path))
      << path << " is missing; write it with BAOKEEPER_REWRITE=1";
  std::istringstream wanted(read_text(path));
  std::istringstream found(text);
  std::string wanted_line;
  std::string found_line;
  for (int number = 1;; ++number) {
    const bool more = static_cast<bool>(std::getline(wanted, wanted_line));
    ASSERT_EQ(more, static_cast<bool>(std::getline(found, found_line)))
        << path << " has another number of lines, from line " << number << " on";
    if (!more) {
      return;
    }
    ASSERT_EQ(wanted_line, found_line)
        << path << " line " << number << ". Read the difference; BAOKEEPER_REWRITE=1 writes it";
  }
}

std::string pretty(const kube::json::value& value) {
  std::string text;
  put(value, 0, text);
  return text + "\n";
}

}  // namespace baokeeper::golden
