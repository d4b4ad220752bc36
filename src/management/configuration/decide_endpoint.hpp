// What one path of OpenBao takes, from the server's own schema, and the few things about paths that
// no schema says. OpenBao answers 204 to a misspelt field, so names are checked here. Pure.
#pragma once

#include "../decide_mounts.hpp"
#include "../outcome.hpp"

#include <optional>
#include <set>
#include <string>

namespace baokeeper::management {

struct Endpoint {
  bool readable = false;
  bool writable = false;
  bool open = false;    // it takes fields that its schema lacks
  kube::Object fields;  // the schema of each, by name

  /// `document`: the answer of bao::Client::schema_at().
  explicit Endpoint(const kube::Object& document);
  Endpoint() = default;

  /// UnknownField for the first name that it does not take. `where`: the field of the manifest.
  std::optional<Outcome> why_unknown(const kube::Object& given, std::string_view where) const;
  /// What resets a field that has left the manifest; null where the schema lacks it.
  kube::json::value default_of(std::string_view field) const;
};

/// How a write treats a password that OpenBao already has.
enum class Passwords {
  Replaced,  // every write must carry it, or it is erased
  Kept,      // a write may leave it out, and its user may have changed it
  Rotated,   // the same, and OpenBao may have changed it
  RotatedAndReplaced,
};

struct PathTraits {
  int kv_version = 0;  // of a secret in a KV mount; 0 for everything else
  bool takes_plugin_fields = false;
  bool once = false;  // each request makes something new
  Passwords passwords = Passwords::Replaced;
};

/// REQUIRES: `mount` serves `path`.
PathTraits traits_of(const Mount& mount, std::string_view path);
bool is_password(std::string_view field);
/// The settings whose password a request to `path` rotates.
std::optional<std::string> rotated_by(std::string_view path);

}  // namespace baokeeper::management
