// Compares what a manifest says with what OpenBao shows. OpenBao answers 3600 to "1h" and a list to
// "a,b": whoever compares such values as text writes without end. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::management {

/// Whether OpenBao means the same by both. Lists are sets; null, "", [] and {} are one value. Two
/// maps have the same keys, also where a value is empty.
bool means_same(const kube::json::value& wanted, const kube::json::value& shown);

/// One text for all spellings of a value that OpenBao may show.
std::string meaning_of(const kube::json::value& shown);

/// Whether it is null, false, zero or empty.
bool is_zero(const kube::json::value& value);

/// Of a duration as OpenBao takes it; 0 for anything else.
std::chrono::seconds seconds_in(const kube::json::value& value);

/// Whether `shown` has every field of `wanted` with the same meaning.
bool shows_all(const kube::Object& wanted, const kube::Object& shown);

/// The elements of a list or of a text with commas, as texts.
std::vector<std::string> words_of(const kube::json::value& value);

/// Leaves `into` as it is where `stored` has another type.
template <class Type>
void read_into(Type& into, const kube::json::value& stored) {
  if (auto read = kube::json::try_value_to<Type>(stored)) {
    into = std::move(*read);
  }
}

struct Mount {
  std::string path;  // "secret", "auth/userpass"
  kube::Object entry;

  std::string_view type() const { return kube::text_at(entry, {"type"}); }
  std::string_view uuid() const { return kube::text_at(entry, {"uuid"}); }
  /// 1 or 2; 0 for what is no KV mount.
  int kv_version() const;
};

class Mounts {
 public:
  Mounts() = default;
  /// The `data` of sys/mounts and of sys/auth.
  Mounts(const kube::Object& secrets, const kube::Object& auth);

  /// Null where there is none.
  const Mount* at(std::string_view path) const;
  const Mount* serving(std::string_view path) const;
  const Mount* with_uuid(std::string_view uuid) const;

 private:
  std::map<std::string, Mount, std::less<>> mounts_;
};

/// Where a mount is enabled and deleted: sys/mounts/PATH, or sys/PATH for an auth method.
std::string mount_endpoint(std::string_view path);

}  // namespace baokeeper::management
