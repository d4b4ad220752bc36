// Whether the tag of an image names a version. Pure.
#pragma once

#include "baokeeper/base/version.hpp"

#include <algorithm>
#include <array>

namespace baokeeper {

/// By semantic versioning, 2.6.2-4 and 2.6.2-ubi come before 2.6.2. In a tag they are builds of it.
inline bool is_build_of(Version tag, const Version& version) {
  constexpr std::array<std::string_view, 6> kEarly{"alpha", "beta", "rc", "dev", "pre", "nightly"};
  if (!tag.prerelease.empty() && version.prerelease.empty() &&
      std::ranges::none_of(kEarly, [&tag](std::string_view word) {
        return tag.prerelease.front().starts_with(word);
      })) {
    tag.prerelease.clear();
  }
  return tag == version;
}

}  // namespace baokeeper
