#include "sim/kube/schema/schema_check.hpp"

#include "sim/kube/patch/field_rules.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/kube/object.hpp"

#include <fmt/format.h>

#include <regex>
#include <set>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

using Problems = std::vector<std::string>;

std::string_view type_of(const json::value& value) {
  switch (value.kind()) {
    case json::kind::object:
      return "object";
    case json::kind::array:
      return "array";
    case json::kind::string:
      return "string";
    case json::kind::bool_:
      return "boolean";
    case json::kind::null:
      return "null";
    case json::kind::double_:
      return "number";
    default:
      return "integer";
  }
}

/// Characters, not bytes.
std::size_t length_of(std::string_view text) {
  std::size_t count = 0;
  for (const char c : text) {
    count += (static_cast<unsigned char>(c) & 0xc0) != 0x80 ? 1 : 0;
  }
  return count;
}

bool matches(const std::string& text, const std::string& pattern) {
  static std::map<std::string, std::regex> compiled;
  auto found = compiled.find(pattern);
  if (found == compiled.end()) {
    found = compiled.emplace(pattern, std::regex(pattern)).first;
  }
  return std::regex_search(text, found->second);
}

void check_text(const json::string& value,
                const json::object& schema,
                const std::string& where,
                Problems& problems) {
  const std::string text(value);
  const auto length = static_cast<std::int64_t>(length_of(text));
  if (length < kube::number_at(schema, {"minLength"})) {
    problems.push_back(
        fmt::format("{0}: Invalid value: \"{1}\": {0} in body should be at least {2} "
                    "chars long",
                    where,
                    text,
                    kube::number_at(schema, {"minLength"})));
  }
  const auto longest = kube::number_at(schema, {"maxLength"}, -1);
  if (longest >= 0 && length > longest) {
    problems.push_back(fmt::format("{}: Too long: may not be more than {} bytes", where, longest));
  }
  const std::string pattern(kube::text_at(schema, {"pattern"}));
  if (!pattern.empty() && !matches(text, pattern)) {
    problems.push_back(fmt::format(
        "{0}: Invalid value: \"{1}\": {0} in body should match '{2}'", where, text, pattern));
  }
  const auto format = kube::text_at(schema, {"format"});
  const bool bad_time = format == "date-time" && !parse_rfc3339(text).ok();
  if (bad_time) {
    problems.push_back(fmt::format(
        "{0}: Invalid value: \"{1}\": {0} in body must be of type date-time", where, text));
  }
}

void check_number(double value,
                  const json::object& schema,
                  const std::string& where,
                  Problems& problems) {
  const auto least = schema.if_contains("minimum");
  if (least && value < least->to_number<double>()) {
    problems.push_back(
        fmt::format("{0}: Invalid value: {1}: {0} in body should be greater than or "
                    "equal to {2}",
                    where,
                    value,
                    least->to_number<double>()));
  }
  const auto most = schema.if_contains("maximum");
  if (most && value > most->to_number<double>()) {
    problems.push_back(
        fmt::format("{0}: Invalid value: {1}: {0} in body should be less than or "
                    "equal to {2}",
                    where,
                    value,
                    most->to_number<double>()));
  }
}

void check_items(const json::array& items,
                 const json::object& schema,
                 const std::string& where,
                 Problems& problems) {
  const auto count = static_cast<std::int64_t>(items.size());
  const auto most = kube::number_at(schema, {"maxItems"}, -1);
  if (count < kube::number_at(schema, {"minItems"})) {
    problems.push_back(
        fmt::format("{0}: Invalid value: {1}: {0} in body should have at least {2} "
                    "items",
                    where,
                    count,
                    kube::number_at(schema, {"minItems"})));
  }
  if (most >= 0 && count > most) {
    problems.push_back(
        fmt::format("{}: Too many: {}: must have at most {} items", where, count, most));
  }
  const auto rule = list_rule(schema);
  std::set<std::string> seen;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto element = element_of(rule, items[i]);
    if (!element.empty() && !seen.insert(element).second) {
      problems.push_back(fmt::format("{}[{}]: Duplicate value: {}", where, i, element.substr(2)));
    }
    if (const auto below = schema.if_contains("items"); below && below->is_object()) {
      check_value(items[i], below->get_object(), fmt::format("{}[{}]", where, i), problems);
    }
  }
}

void check_members(const json::object& object,
                   const json::object& schema,
                   const std::string& where,
                   Problems& problems) {
  for (const auto& name : kube::array_at(schema, {"required"})) {
    if (!object.contains(name.as_string())) {
      problems.push_back(
          fmt::format("{}.{}: Required value", where, std::string_view(name.as_string())));
    }
  }
  const auto most = kube::number_at(schema, {"maxProperties"}, -1);
  if (most >= 0 && static_cast<std::int64_t>(object.size()) > most) {
    problems.push_back(fmt::format("{}: Too many: must have at most {} items", where, most));
  }
  const auto& properties = kube::object_at(schema, {"properties"});
  const auto more = schema.if_contains("additionalProperties");
  for (const auto& member : object) {
    const auto known = properties.if_contains(member.key());
    const auto below = known ? known : more;
    if (below && below->is_object()) {
      check_value(member.value(),
                  below->get_object(),
                  fmt::format("{}.{}", where, std::string_view(member.key())),
                  problems);
    }
  }
}

}  // namespace

bool has_declared_type(const json::value& value, const json::object& schema) {
  if (value.is_null()) {
    return kube::flag_at(schema, {"nullable"});
  }
  const auto wanted = kube::text_at(schema, {"type"});
  const auto actual = type_of(value);
  if (kube::flag_at(schema, {"x-kubernetes-int-or-string"})) {
    return actual == "integer" || actual == "string";
  }
  return wanted.empty() || wanted == actual || (wanted == "number" && actual == "integer");
}

void check_value(const json::value& value,
                 const json::object& schema,
                 const std::string& where,
                 Problems& problems) {
  if (!has_declared_type(value, schema)) {
    problems.push_back(
        fmt::format("{0}: Invalid value: \"{1}\": {0} in body must be of type {2}: "
                    "\"{1}\"",
                    where,
                    type_of(value),
                    kube::text_at(schema, {"type"})));
    return;
  }
  const auto allowed = schema.if_contains("enum");
  if (allowed && allowed->is_array()) {
    const auto& values = allowed->get_array();
    if (std::find(values.begin(), values.end(), value) == values.end()) {
      std::string supported = json::serialize(values);
      supported = supported.substr(1, supported.size() - 2);
      for (auto at = supported.find(','); at != supported.npos; at = supported.find(',', at + 2)) {
        supported.insert(at + 1, " ");
      }
      problems.push_back(fmt::format("{}: Unsupported value: {}: supported values: {}",
                                     where,
                                     json::serialize(value),
                                     supported));
    }
  }
  if (value.is_string()) {
    check_text(value.get_string(), schema, where, problems);
  } else if (value.is_number()) {
    check_number(value.to_number<double>(), schema, where, problems);
  } else if (value.is_array()) {
    check_items(value.get_array(), schema, where, problems);
  } else if (value.is_object()) {
    check_members(value.get_object(), schema, where, problems);
  }
}

}  // namespace baokeeper::sim
