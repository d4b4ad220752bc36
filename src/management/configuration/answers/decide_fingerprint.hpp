// A key can be replaced under its own name: by a restore, by hand, or by a client whose request to
// encrypt creates one. Status keeps a fingerprint of what is public about it. Pure.
#pragma once

#include "../decide_write.hpp"

namespace baokeeper::management {

/// Of a transit key's newest version, a generated SSH CA, or a CA that the item has made. Empty for
/// all else.
std::string fingerprint_of(const WriteView& view);

/// Vanished where OpenBao has another one than status knows, and nobody has asked for that;
/// and for a soft-deleted key.
std::optional<Outcome> why_it_is_another_key(const WriteView& view);

}  // namespace baokeeper::management
