#include "baokeeper/resources/connection.hpp"

#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::resources {
namespace {

constexpr std::string_view kCopyLabel = "openbao.org/connection-of";

/// Namespace and name together may be longer than a label's value.
std::string copy_label_value(const api::Cluster& cluster) {
  constexpr std::size_t kCopyDigits = 32;
  return sha256_hex(cluster.key.text()).substr(0, kCopyDigits);
}

std::string requirement_text(const Object& expression) {
  const auto& field = schema::kLabelSelectorMatchExpressionsItem;
  const auto key = text_at(expression, field.key);
  const auto relation = text_at(expression, field.operator_);
  if (relation == "Exists" || relation == "DoesNotExist") {
    return fmt::format("{}{}", relation == "Exists" ? "" : "!", key);
  }
  std::vector<std::string_view> values;
  for (const auto& value : array_at(expression, field.values)) {
    values.emplace_back(value.is_string() ? std::string_view(value.get_string()) : "");
  }
  // An unknown operator stays as it is, so that the API server refuses it.
  const std::string_view word = relation == "In" ? "in" : relation == "NotIn" ? "notin" : relation;
  return fmt::format("{} {} ({})", key, word, fmt::join(values, ","));
}

}  // namespace

Object connection_data(const api::Cluster& cluster, const std::string& authority) {
  Object data{{"address", api::client_address(cluster)}};
  if (!authority.empty()) {
    data["ca.crt"] = authority;
  }
  return data;
}

Object connection_map(const Inputs& inputs) {
  Object object =
      new_object(kube::kConfigMaps, inputs.cluster, api::connection_map_name(inputs.cluster));
  object["data"] = connection_data(inputs.cluster, inputs.authority);
  return object;
}

std::string connection_copy_name(const api::Cluster& cluster) {
  return api::connection_map_name(cluster) + "." + cluster.key.namespace_;
}

std::string connection_copy_selector(const api::Cluster& cluster) {
  return fmt::format("{}={}", kCopyLabel, copy_label_value(cluster));
}

Object connection_copy(const api::Cluster& cluster, const std::string& ns, const Object& data) {
  Object metadata{{"name", connection_copy_name(cluster)}, {"namespace", ns}};
  kube::make_at(metadata, {"labels"})[kCopyLabel] = copy_label_value(cluster);
  return {{"apiVersion", kube::kConfigMaps.api_version()},
          {"kind", kube::kConfigMaps.kind},
          {"metadata", std::move(metadata)},
          {"data", data}};
}

std::string connection_namespaces(const api::Cluster& cluster) {
  return selector_text(object_at(cluster.spec, schema::kSpec.clientConfig.namespaceSelector));
}

std::string selector_text(const Object& selector) {
  std::vector<std::string> parts;
  for (const auto& label : object_at(selector, schema::kLabelSelector.matchLabels)) {
    const auto* text = label.value().if_string();
    parts.push_back(fmt::format(
        "{}={}", std::string_view(label.key()), text == nullptr ? "" : std::string_view(*text)));
  }
  for (const auto& expression : array_at(selector, schema::kLabelSelector.matchExpressions)) {
    parts.push_back(requirement_text(expression.is_object() ? expression.get_object() : Object()));
  }
  return fmt::format("{}", fmt::join(parts, ","));
}

}  // namespace baokeeper::resources
