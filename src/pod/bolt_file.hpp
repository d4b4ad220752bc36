// Finds values in the bytes of a bbolt database (format 2, little-endian). Pure. Every offset is
// checked, because the file may be damaged or be written meanwhile. Lifetime: results are views of
// the bytes that were given.
#pragma once

#include "baokeeper/base/result.hpp"

#include <optional>
#include <string_view>

namespace baokeeper::pod {

/// The value of `key` in a top-level bucket, or of its last key where `key` is nothing. Empty where
/// there is no such bucket or key. Malformed: the file is damaged.
Result<std::string_view> find_in_bolt(std::string_view file,
                                      std::string_view bucket,
                                      std::optional<std::string_view> key);

}  // namespace baokeeper::pod
