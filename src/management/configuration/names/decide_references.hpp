// ${id:PATH} and ${accessor:MOUNT} in a manifest: where they are, and where OpenBao has each ID.
// They are replaced at every comparison, so they follow what is created again. Pure.
#pragma once

#include "../../decide_mounts.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::management {

struct Reference {
  bool is_accessor = false;
  std::string path;
  bool from_root = false;  // it began with a slash, and so may begin with namespaces

  /// As a manifest writes it.
  std::string text() const;
  auto operator<=>(const Reference&) const = default;
};

using Resolved = std::map<Reference, std::string>;

/// Of all strings in it, at any depth.
std::set<Reference> references_in(const kube::json::value& value);
/// $${id:PATH} becomes ${id:PATH}. REQUIRES: `resolved` has all its references.
kube::json::value with_references(const kube::json::value& value, const Resolved& resolved);

struct IdSource {
  std::string path;
  std::string_view field;
};

/// Nothing for any other path, because a read there might create a lease or show a secret.
std::optional<IdSource> source_of_id(const Mount& mount, std::string_view path);

}  // namespace baokeeper::management
