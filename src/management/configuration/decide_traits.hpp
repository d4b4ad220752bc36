// What OpenBao does with a write to a path, as far as no schema says it. The live stories
// "engines" and "fields" check it with real servers. Pure.
#pragma once

#include "../decide_values.hpp"
#include "../outcome.hpp"

#include "baokeeper/base/result.hpp"

#include <optional>
#include <set>

namespace baokeeper::management {

/// How a write treats a password that OpenBao already has.
enum class Passwords {
  Replaced,  // every write must carry it, or it is erased
  Kept,      // a write may leave it out, and its user may have changed it
  Rotated,   // the same, and OpenBao may have changed it
  RotatedAndReplaced,
};

/// What a write does to the fields that it leaves out.
enum class Unnamed { Kept, SomeReset, AllReset };

/// What a request makes that the operator can find again.
enum class Makes { Other, RootCa, IntermediateCa, SecretId, CustomSecretId, Token };

/// Its paths are within the item's namespace.
struct PathTraits {
  int kv_version = 0;  // of a secret in a KV mount; 0 for everything else
  bool takes_plugin_fields = false;
  bool once = false;           // each request makes something new
  bool takes_key = false;      // ... unless it brings a key along
  bool imports_ca = false;     // its certificate can be found among the mount's issuers
  bool makes_key = false;      // the first write makes one, and later ones only change its settings
  bool holds_data = false;     // its deletion destroys what no manifest can write again
  std::string data_listed_at;  // ... or may, as long as this list has an entry
  /// The field that OpenBao changes by itself, so that only a manifest which names it watches it.
  std::string_view moves_by_itself;
  Passwords passwords = Passwords::Replaced;
  Unnamed unnamed = Unnamed::Kept;
  Makes makes = Makes::Other;
  /// The field of the answer that nothing shows again; "*" where any may be meant.
  std::string_view only_in_answer;
  std::string changed_at;  // where it is written once it exists, if that is another path
  std::string shown_at;    // where its effect can be read, if that is another path
  std::string secret;      // "/NAME" of a secret in KV version 2
  std::string role_id_at;  // of an AppRole role, and of its secret IDs
  std::string rotates;     // the settings whose password it rotates
  /// Schemas that replace the server's. A field with an empty one is never reset.
  kube::Object corrected_fields;
};

/// Whether `text` fits one of `patterns`, which have blanks between them. As in a policy, + stands
/// for one segment and * for any rest.
bool is_one_of(std::string_view text, std::string_view patterns);

/// Whether `mount` has one of `types`, and the rest of `path` fits one of `patterns`.
bool is_at(const Mount& mount,
           std::string_view path,
           std::string_view types,
           std::string_view patterns);

/// REQUIRES: `mount` serves `path`.
PathTraits traits_of(const Mount& mount, std::string_view path);
/// Whether a request with these fields makes a new key or password each time.
bool generates(const PathTraits& traits, const kube::Object& fields);
/// Whether OpenBao takes the name in this path in any letter case.
bool ignores_case(const Mount& mount, std::string_view path);
inline bool is_authority(const PathTraits& traits) {
  return traits.makes == Makes::RootCa || traits.makes == Makes::IntermediateCa;
}
inline bool is_credential(const PathTraits& traits) {
  return traits.makes != Makes::Other && !is_authority(traits);
}
/// For a path that sets only some fields of another, such as users/NAME/policies: that other one.
std::string whole_of(const Mount& mount, std::string_view path);
/// policies and token_policies are one field there.
std::string_view without_token_prefix(std::string_view field);
/// Whether several items can have this path, because none of them changes what another has made.
bool makes_another_each_time(const PathTraits& traits);
bool rotates_password(std::string_view path);
/// Whether OpenBao answers a read so where the path has no value.
bool means_no_value(const Error& error, const PathTraits& traits);
inline constexpr int kMethodNotAllowed = 405;
inline bool is_unsupported(const Error& error) { return error.http_status == kMethodNotAllowed; }

bool is_password(std::string_view field);

// decide_endpoint.cpp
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
  /// What resets a field that has left the manifest; null where the schema lacks it.
  kube::json::value default_of(std::string_view field) const;
};

}  // namespace baokeeper::management
