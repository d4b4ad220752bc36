// A Secret that gets values from OpenBao. An annotation says which item wrote each key, so that
// nothing else is ever overwritten, and so that a crash right after the Secret's write loses
// nothing. The Secret has no owner: it may hold the only copy of a key. Pure.
#pragma once

#include "../decide_write.hpp"

namespace baokeeper::management {

/// Who wrote a key.
struct Mark {
  std::string by;                       // cluster and path of the item
  std::optional<std::string> revision;  // of a value that is made once
  std::string made;                     // see Record::made

  bool operator==(const Mark&) const = default;
};

Mark mark_of(std::string_view cluster, const Item& item);

struct KeptSecret {
  std::string name;
  std::string cluster;  // the name of the one whose manifest names it
  std::optional<kube::Object> object;

  /// Empty where it has none.
  std::string value(std::string_view key) const;
  Mark mark(std::string_view key) const;
};

/// SecretRefused unless each of `keys` is free or was written by the same item.
std::optional<Outcome> why_not_ours(const KeptSecret& secret,
                                    const std::vector<std::string>& keys,
                                    const Mark& mark);

/// The Secret to create, or the merge patch for the one that is there.
kube::Object secret_with(const KeptSecret& secret, const kube::Object& values, const Mark& mark);

/// Those of toSecret, without the passwords that are generated into it.
std::vector<std::string> answer_keys(const WriteView& view);
/// Adds the seed in the URL of a TOTP key as `key`, the field that takes one.
kube::Object with_seed(kube::Object data);
/// The values of `keys` in an answer or a read, as texts.
kube::Object values_in(const kube::Object& data, const std::vector<std::string>& keys);

/// Where a generated password is kept. `secret` is empty for the item's own KV secret.
struct PasswordHome {
  std::string secret;
  std::string key;
};

PasswordHome home_of(const WriteView& view, const std::string& field);
std::optional<Outcome> why_source_is_invalid(std::string_view field,
                                             std::string_view secret,
                                             std::string_view key);

struct PasswordStep {
  bool generates = false;
  std::optional<Outcome> problem;
  bool is_lost = false;  // the problem keeps no other field from being sent
};

/// `value`: what its home has. `is_outdated`: it was made for another revision.
PasswordStep decide_password(const WriteView& view,
                             const std::string& field,
                             std::string_view value,
                             bool is_outdated);

}  // namespace baokeeper::management
