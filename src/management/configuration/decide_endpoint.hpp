// What one path of OpenBao takes, from the server's own schema. OpenBao answers 204 to a misspelt
// field, so names are checked here. Pure.
#pragma once

#include "../outcome.hpp"
#include "decide_traits.hpp"

#include <optional>
#include <set>
#include <string>

namespace baokeeper::management {

struct Endpoint {
  bool readable = false;
  bool writable = false;
  bool open = false;                 // it takes fields that its schema lacks
  std::set<std::string> parameters;  // the parts of its path
  kube::Object fields;               // the schema of each, by name

  /// `document`: the answer of bao::Client::schema_at().
  explicit Endpoint(const kube::Object& document, const PathTraits& traits = {});
  Endpoint() = default;

  /// UnknownField for the first name that it does not take. `where`: the field of the manifest.
  std::optional<Outcome> why_unknown(const kube::Object& given, std::string_view where) const;
  /// The fields that would have no effect. An open endpoint may use any.
  std::set<std::string> ignored_among(const kube::Object& given) const;
  /// What resets a field that has left the manifest; null where the schema lacks it.
  kube::json::value default_of(std::string_view field) const;
};

}  // namespace baokeeper::management
