// What the bytes of a snapshot turned out to be. Pure.
#pragma once

#include "baokeeper/base/enum_names.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::snapshot {

/// Why bytes are not a snapshot that a server would take back. A closed set.
BOOST_DEFINE_ENUM_CLASS(
    Doubt,
    NotGzip,           // does not begin as a snapshot does
    Damaged,           // cannot be decompressed, or gives other bytes than were compressed
    Truncated,         // ends too early
    TrailingBytes,     // goes on after its end
    NotTar,            // what is compressed is no tar archive, or a damaged one
    UnexpectedMember,  // holds a file that a snapshot does not have
    DuplicateMember,   // holds a file twice
    MissingMember,     // lacks a file
    TooLarge,          // larger than is allowed, as a whole or in one file
    MetaUnreadable,    // meta.json does not say what it must
    SizeMismatch,      // state.bin has another size than meta.json says
    SumsUnreadable,    // SHA256SUMS does not name meta.json and state.bin, and nothing else
    SumMismatch        // a file has another checksum than SHA256SUMS says
)

/// CamelCase name, fit for a condition reason.
std::string_view to_string(Doubt doubt);

struct Verdict {
  std::optional<Doubt> doubt;
  std::string message;  // a sentence for people; "" without a doubt

  bool ok() const { return !doubt; }
};

/// What is known of a snapshot that was found right.
struct Facts {
  std::uint64_t index = 0;       // of the last log entry in it
  std::uint64_t term = 0;        // of that entry
  std::uint64_t state_size = 0;  // bytes of state.bin
  std::uint64_t bytes = 0;       // of the snapshot as it was given
  std::string digest;            // of the same: "sha256:" and 64 hex digits
  bool sealed_sums = false;      // SHA256SUMS.sealed is in it; a server needs it unless forced
  std::string seal_key_id{};     // of the key that sealed it; "" where it does not say

  bool operator==(const Facts&) const = default;
};

}  // namespace baokeeper::snapshot
