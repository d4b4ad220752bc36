// What OpenBao does with a write to a path, as far as no schema says it. The live stories
// "engines" and "fields" check it with real servers. Pure.
#pragma once

#include "../decide_mounts.hpp"

#include "baokeeper/base/result.hpp"

#include <string>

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
  bool once = false;        // each request makes something new
  bool takes_key = false;   // ... unless it brings a key along
  bool imports_ca = false;  // its certificate can be found among the mount's issuers
  bool makes_key = false;   // the first write makes one, and later ones only change its settings
  bool holds_data = false;  // its deletion destroys what no manifest can write again
  Passwords passwords = Passwords::Replaced;
  Unnamed unnamed = Unnamed::Kept;
  Makes makes = Makes::Other;
  /// The field of the answer that nothing shows again; "*" where any may be meant.
  std::string_view only_in_answer;
  std::string changed_at;   // where it is written once it exists, if that is another path
  std::string shown_at;     // where its effect can be read, if that is another path
  std::string metadata_at;  // of a secret in KV version 2
  std::string role_id_at;   // of an AppRole role, and of its secret IDs
  std::string rotates;      // the settings whose password it rotates
  /// Schemas that replace the server's. A field with an empty one is never reset.
  kube::Object corrected_fields;
};

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> choices);

/// Whether `mount` has one of `types`, and the rest of `path` fits one of `patterns`. Both have
/// blanks between them. As in a policy, + stands for one segment and * for any rest.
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
/// For a path that sets only some fields of another, such as users/NAME/policies: that other one.
std::string whole_of(const Mount& mount, std::string_view path);
/// policies and token_policies are one field there.
std::string_view without_token_prefix(std::string_view field);
/// Whether several items can have this path, because none of them changes what another has made.
bool makes_another_each_time(const PathTraits& traits);
bool rotates_password(std::string_view path);
/// Whether OpenBao answers a read so where the path has no value.
bool means_no_value(const Error& error, const PathTraits& traits);
/// Whether the path has no such operation.
bool is_unsupported(const Error& error);

bool is_password(std::string_view field);

}  // namespace baokeeper::management
