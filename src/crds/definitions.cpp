#include "baokeeper/crds/definitions.hpp"

#include "packed.hpp"

#include "baokeeper/base/unpacked.hpp"
#include "baokeeper/kube/resource.hpp"

namespace baokeeper::crds {
namespace {

/// config/crd has the first group. Its descriptions name annotations, too, which stay as they are.
void put_into(std::string_view group, std::string& text) {
  const std::string from(kube::kApiGroups[0]);
  const std::string to(group);
  const std::pair<std::string, std::string> places[] = {
      {from + "/v1alpha1", to + "/v1alpha1"},        // the version of the API
      {"\"group\":\"" + from, "\"group\":\"" + to},  // spec.group
      {"s." + from + "\"", "s." + to + "\""},        // metadata.name: PLURAL.GROUP
  };
  for (const auto& [old, wanted] : places) {
    for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + to.size())) {
      text.replace(at, old.size(), wanted);
    }
  }
}

}  // namespace

std::vector<kube::Object> definitions() {
  std::string text = unpacked(kPackedDefinitions.bytes, kPackedDefinitions.unpacked_size);
  if (kube::kOpenBaoClusters.group != kube::kApiGroups[0]) {
    put_into(kube::kOpenBaoClusters.group, text);
  }
  kube::json::value all = kube::parse_or_null(text);
  std::vector<kube::Object> found;
  for (auto& definition : all.as_array()) {
    kube::Object& object = definition.as_object();
    kube::make_at(object, {"metadata", "annotations"})[kSchemaVersion] = BAOKEEPER_VERSION;
    found.push_back(std::move(object));
  }
  return found;
}

}  // namespace baokeeper::crds
