// The mounts of one OpenBao namespace, as its two lists show them. A single mount is never asked
// for: OpenBao answers 400 for a missing one, and with its parent for a path below one. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace baokeeper::management {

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
