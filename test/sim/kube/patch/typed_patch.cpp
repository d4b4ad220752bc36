#include "sim/kube/patch/typed_patch.hpp"

#include "sim/kube/patch/field_rules.hpp"
#include "sim/kube/schema/schema_check.hpp"
#include "sim/kube/schema/schema_walk.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

/// As Go prints a decoded value by %v.
std::string go_text(const json::value& value) {
  std::string words;
  if (const auto object = value.if_object()) {
    for (const auto& member : *object) {
      words += fmt::format("{}{}:{}",
                           words.empty() ? "" : " ",
                           std::string_view(member.key()),
                           go_text(member.value()));
    }
    return "map[" + words + "]";
  }
  if (const auto list = value.if_array()) {
    for (const auto& item : *list) {
      words += (words.empty() ? "" : " ") + go_text(item);
    }
    return "[" + words + "]";
  }
  if (const auto text = value.if_string()) {
    return std::string(*text);
  }
  return value.is_double() ? fmt::format("{}", value.get_double()) : json::serialize(value);
}

std::string_view go_type(const json::value& value) {
  return value.is_object()   ? "map[string]interface {}"
         : value.is_array()  ? "[]interface {}"
         : value.is_string() ? "string"
                             : "bool";
}

std::string wrong_type(const json::value& value, std::string_view wanted) {
  if (wanted == "integer" || wanted == "number") {
    return fmt::format("expected numeric (int or float), got {}", go_type(value));
  }
  if (wanted == "string") {
    return fmt::format("expected string, got &value.valueUnstructured{{Value:{}}}", go_text(value));
  }
  const auto kind = wanted == "object" ? "map" : wanted == "array" ? "list" : wanted;
  return fmt::format("expected {}, got &{{{}}}", kind, go_text(value));
}

/// The first key that two items of a keyed list share, as it is shown; "" when all differ.
std::string doubled_key(const json::array& items, const kube::Object& schema) {
  const auto rule = list_rule(schema);
  FieldSet seen;
  for (const auto& item : items) {
    const auto element = element_of(rule, item);
    if (!element.empty() && !seen.insert({element}).second) {
      return text({element});
    }
  }
  return {};
}

std::string problem_of(const json::value& value,
                       const kube::Object& schema,
                       const std::string& where);

std::string problem_of_members(const json::object& object,
                               const kube::Object& schema,
                               const std::string& where) {
  for (const auto& member : object) {
    const auto path = fmt::format("{}.{}", where, std::string_view(member.key()));
    const auto below = schema_of_member(schema, member.key());
    if (!below && !keeps_unknown(schema)) {
      return path + ": field not declared in schema";
    }
    auto problem = below ? problem_of(member.value(), *below, path) : std::string{};
    if (!problem.empty()) {
      return problem;
    }
  }
  return {};
}

std::string problem_of(const json::value& value,
                       const kube::Object& schema,
                       const std::string& where) {
  if (!value.is_null() && !has_declared_type(value, schema)) {
    return fmt::format("{}: {}", where, wrong_type(value, kube::text_at(schema, {"type"})));
  }
  if (const auto object = value.if_object()) {
    return problem_of_members(*object, schema, where);
  }
  if (const auto items = value.if_array()) {
    const auto twice = doubled_key(*items, schema);
    if (!twice.empty()) {
      return fmt::format("{}: duplicate entries for key {}", where, twice);
    }
    const auto below = schema_of_items(schema);
    for (const auto& item : *items) {
      auto problem = below ? problem_of(item, *below, where + "[]") : std::string{};
      if (!problem.empty()) {
        return problem;
      }
    }
  }
  return {};
}

}  // namespace

std::string typed_patch_problem(const kube::Object& object, const kube::Object& schema) {
  kube::Object own = object;
  for (const auto* common : {"apiVersion", "kind", "metadata"}) {
    own.erase(common);
  }
  return problem_of_members(own, schema, "");
}

}  // namespace baokeeper::sim
