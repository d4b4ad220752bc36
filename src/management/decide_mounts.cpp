// The mounts of one OpenBao namespace, as its two lists show them. A single mount is never asked
// for: OpenBao answers 400 for a missing one, and with its parent for a path below one. Pure.
#include "decide_values.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::management {

int Mount::kv_version() const {
  if (type() != "kv" && type() != "generic") {  // old mounts keep its former name
    return 0;
  }
  return kube::text_at(entry, {"options", "version"}) == "2" ? 2 : 1;
}

Mounts::Mounts(const kube::Object& secrets, const kube::Object& auth) {
  for (const auto* list : {&secrets, &auth}) {
    for (const auto& member : *list) {
      std::string path = (list == &auth ? "auth/" : "") + std::string(member.key());
      if (member.value().is_object() && path.ends_with('/')) {
        path.pop_back();
        mounts_[path] = {path, member.value().get_object()};
      }
    }
  }
}

const Mount* Mounts::at(std::string_view path) const {
  const auto found = mounts_.find(path);
  return found == mounts_.end() ? nullptr : &found->second;
}

const Mount* Mounts::serving(std::string_view path) const {
  for (auto end = path.find('/'); end != std::string_view::npos; end = path.find('/', end + 1)) {
    if (const Mount* mount = at(path.substr(0, end))) {
      return mount;
    }
  }
  return nullptr;
}

const Mount* Mounts::with_uuid(std::string_view uuid) const {
  const auto found =
      std::ranges::find_if(mounts_, [uuid](const auto& one) { return one.second.uuid() == uuid; });
  return uuid.empty() || found == mounts_.end() ? nullptr : &found->second;
}

std::string mount_endpoint(std::string_view path) {
  return fmt::format("sys/{}{}", path.starts_with("auth/") ? "" : "mounts/", path);
}

}  // namespace baokeeper::management
