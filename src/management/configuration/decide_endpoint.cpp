// What one path of OpenBao takes, from the server's own schema. OpenBao answers 204 to a misspelt
// field, so names are checked here. Pure.
#include "decide_traits.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

namespace baokeeper::management {
namespace {

constexpr std::size_t kTypingErrors = 2;

std::size_t edit_distance(std::string_view from, std::string_view to) {
  std::vector<std::size_t> row(to.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char letter : from) {
    std::size_t diagonal = row[0]++;
    for (std::size_t at = 1; at < row.size(); ++at) {
      const std::size_t replaced = diagonal + (letter == to[at - 1] ? 0 : 1);
      diagonal = std::exchange(row[at], std::min({replaced, row[at] + 1, row[at - 1] + 1}));
    }
  }
  return row.back();
}

std::string_view nearest_field(const kube::Object& fields, std::string_view name) {
  std::string_view nearest;
  std::size_t least = kTypingErrors + 1;
  for (const auto& field : fields) {
    if (const std::size_t distance = edit_distance(field.key(), name); distance < least) {
      least = distance;
      nearest = field.key();
    }
  }
  return nearest;
}

}  // namespace

Endpoint::Endpoint(const kube::Object& document, const PathTraits& traits)
    : readable(!traits.shown_at.empty()) {
  // A pattern with an optional part is listed once for each of its forms.
  for (const auto& path : kube::object_at(document, {"paths"})) {
    const kube::Object& methods =
        path.value().is_object() ? path.value().get_object() : kube::Object();
    readable = readable || methods.contains("get");
    writable = writable || methods.contains("post");
    for (const auto& parameter : kube::array_at(methods, {"parameters"})) {
      if (parameter.is_object()) {
        parameters.emplace(kube::text_at(parameter.get_object(), {"name"}));
      }
    }
    const auto reference = kube::text_at(
        methods, {"post", "requestBody", "content", "application/json", "schema", "$ref"});
    for (const auto& field : kube::object_at(
             document,
             {"components", "schemas", reference.substr(reference.rfind('/') + 1), "properties"})) {
      fields[field.key()] = field.value();
    }
  }
  open = fields.empty() || traits.takes_plugin_fields;
  for (const auto& field : traits.corrected_fields) {
    if (traits.takes_plugin_fields || fields.contains(field.key())) {
      fields[field.key()] = field.value();
    }
  }
}

std::optional<Outcome> Endpoint::why_unknown(const kube::Object& given,
                                             std::string_view where) const {
  for (const auto& field : given) {
    const std::string_view name = field.key();
    const std::string_view meant = fields.contains(name) ? name : nearest_field(fields, name);
    if (meant != name && !meant.empty()) {
      return told(
          "UnknownField", "{}: OpenBao has no field {} here. Write {}.", where, name, meant);
    }
    if (meant != name && !open) {
      return told("UnknownField",
                  "{}: OpenBao has no field {} here, and would ignore it. Remove it, or set "
                  "spec.unknownFields to Ignore. bao path-help lists those that it has.",
                  where,
                  name);
    }
  }
  return std::nullopt;
}

kube::json::value Endpoint::default_of(std::string_view field) const {
  constexpr std::int64_t kLongestSeconds = 1'000'000'000;  // some defaults are given in nanoseconds
  const kube::Object& schema = kube::object_at(fields, {field});
  const auto& given = kube::at(schema, {"default"});
  if (!given.is_null() && kube::number_at(schema, {"default"}) < kLongestSeconds) {
    return given;
  }
  static const kube::json::value kZeros = kube::parse_or_null(
      R"({"array": [], "object": {}, "boolean": false, "string": "", "integer": 0, "number": 0})");
  return kube::at(kZeros.get_object(), {kube::text_at(schema, {"type"})});
}

}  // namespace baokeeper::management
