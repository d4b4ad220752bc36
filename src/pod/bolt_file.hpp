// Finds values in the bytes of a bbolt database (format 2, little-endian). Pure. Every offset is
// checked, because the file may be damaged or be written meanwhile. Lifetime: results are views of
// the bytes that were given.
#pragma once

#include "baokeeper/base/result.hpp"

#include <cstdint>
#include <optional>
#include <string_view>

namespace baokeeper::pod {

inline constexpr std::uint64_t kBoltMagic = 0xED0CDAED;
inline constexpr std::size_t kPageHeader = 16;  // id, flags, count, overflow
inline constexpr std::size_t kElement = 16;
inline constexpr std::size_t kBucketHeader = 16;  // root page, sequence
inline constexpr std::uint64_t kBranchPage = 1;
inline constexpr std::uint64_t kLeafPage = 2;
inline constexpr std::uint64_t kMetaPage = 4;
inline constexpr std::uint64_t kFreelistPage = 16;

/// The checksum of a meta page.
std::uint64_t fnv_1a(std::string_view bytes);

/// The value of `key` in a top-level bucket, or of its last key where `key` is nothing. Empty where
/// there is no such bucket or key. Malformed: the file is damaged.
Result<std::string_view> find_in_bolt(std::string_view file,
                                      std::string_view bucket,
                                      std::optional<std::string_view> key);

}  // namespace baokeeper::pod
