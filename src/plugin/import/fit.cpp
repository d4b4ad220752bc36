// Gives a value the type that the schema has for its field. HCL writes numbers and flags as text,
// YAML the other way round. This is also the one gate between the values and the manifest.
#include "../report/redact.hpp"
#include "draft.hpp"
#include "readers/yaml_scalars.hpp"

#include "baokeeper/api/schema/types.hpp"
#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {
namespace {

using schema::Shape;
using Fit = std::optional<json::value>;

constexpr std::string_view kWithheld =
    "It may hold a secret, so import does not print it. Add it to the manifest yourself.";

Fit unfit(const Node& node, Ledger& ledger, const std::string& pattern, std::string_view wanted) {
  ledger.lost(node, "spec." + pattern + " takes " + std::string(wanted) + ".");
  return std::nullopt;
}

Fit fitted_text(const std::string& pattern, const Node& node, Ledger& ledger) {
  if (node.is_map() || node.is_list()) {
    return unfit(node, ledger, pattern, "text");
  }
  if (looks_secret(node.text())) {
    ledger.lost(node, kWithheld);
    return std::nullopt;
  }
  const bool is_filled_at_start =
      std::ranges::any_of(split_at("HOST_IP POD_IP HOSTNAME API_ADDR TRANSIT_ADDR RAFT_ADDR", ' '),
                          [&node](const std::string& word) { return has_text(node.text(), word); });
  if (is_filled_at_start && node.path.starts_with("config.")) {
    ledger.lost(node,
                "The chart's start script replaces a word such as HOST_IP in it, and the operator "
                "does not.");
    return std::nullopt;
  }
  // A port of a network policy is a number or a name, and "8200" is neither.
  if (pattern.ends_with("ports[].port") && typed_scalar(node.text()).is_int64()) {
    return typed_scalar(node.text());
  }
  return json::value(node.text());
}

/// Configuration in an annotation, such as "proxy_set_header X-Vault-Token VALUE;".
bool is_snippet_with_secret(const Node& member) {
  return (has_text(member.name, "snippet") || has_text(trimmed(member.text()), "\n")) &&
         sounds_secret(member.text());
}

Fit fitted_map(const std::string& pattern, const Node& node, Ledger& ledger) {
  Object map;
  for (const Node& member : node.members()) {
    const bool is_switch = is_among(member.text(), "true false");
    if (looks_secret(member.name) || (member && names_secret(member.name) && !is_switch) ||
        is_snippet_with_secret(member)) {
      ledger.lost(member, kWithheld);
    } else if (!member.value->is_null()) {
      if (auto fit = fitted_text(pattern, member, ledger)) {
        map[member.name] = std::move(*fit);
      }
    }
  }
  return json::value(std::move(map));
}

Fit fitted_object(const std::string& pattern, const Node& node, Ledger& ledger) {
  if (!node.is_map()) {
    return unfit(node, ledger, pattern, "a map");
  }
  Object object;
  for (const Node& member : node.members()) {
    // An empty map has a meaning: namespaceSelector: {} selects all.
    if (member || member.is_map()) {
      if (auto fit = fitted(pattern + "." + member.name, member, ledger)) {
        object[member.name] = std::move(*fit);
      }
    }
  }
  return json::value(std::move(object));
}

Fit fitted_list(const std::string& pattern, Shape shape, const Node& node, Ledger& ledger) {
  json::array list;
  if (shape == Shape::Texts && node.value->is_string()) {  // HCL takes "a,b" for a list
    if (!fitted_text(pattern, node, ledger)) {
      return std::nullopt;
    }
    for (const std::string& part : split_at(node.text(), ',')) {
      list.emplace_back(part);
    }
    return json::value(std::move(list));
  }
  if (!node.is_list()) {
    return unfit(node, ledger, pattern, "a list");
  }
  for (const Node& item : node.items()) {
    if (auto fit = shape == Shape::Texts ? fitted_text(pattern, item, ledger)
                                         : fitted_object(pattern + "[]", item, ledger)) {
      list.push_back(std::move(*fit));
    }
  }
  return json::value(std::move(list));
}

}  // namespace

Fit fitted(const std::string& pattern, const Node& node, Ledger& ledger) {
  const auto types = schema::cluster_spec_types();
  const auto type =
      std::ranges::find_if(types, [&](const auto& one) { return pattern == one.path; });
  if (type == types.end()) {
    ledger.lost(node, "The API has no field spec." + shown(pattern) + ".");
    return std::nullopt;
  }
  const bool is_single = type->shape == Shape::Flag || type->shape == Shape::Integer;
  if (is_single && has_placeholder(node.text())) {
    return fitted_text(pattern, node, ledger);
  }
  switch (type->shape) {
    case Shape::Flag:
      return node.flag(false) == node.flag(true) ? json::value(node.flag())
                                                 : unfit(node, ledger, pattern, "true or false");
    case Shape::Integer: {
      const json::value number = typed_scalar(trimmed(node.text()));
      return number.is_int64() ? Fit(number) : unfit(node, ledger, pattern, "a whole number");
    }
    case Shape::TextMap:
    case Shape::Tree:
      return node.is_map() ? fitted_map(pattern, node, ledger)
                           : unfit(node, ledger, pattern, "a map");
    case Shape::Object:
      return fitted_object(pattern, node, ledger);
    case Shape::Texts:
    case Shape::Trees:
    case Shape::Objects:
      return fitted_list(pattern, type->shape, node, ledger);
    case Shape::Text:
    case Shape::Any:
      break;
  }
  return fitted_text(pattern, node, ledger);
}

}  // namespace baokeeper::plugin::chart
