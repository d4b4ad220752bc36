// Digests over bytes that come piece by piece, and keyed ones for signatures. Pure.
#pragma once

#include "baokeeper/base/text.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::objectstore {

/// Crc32c: its four bytes, the highest first. None: digests are "" and cost nothing.
enum class Algorithm { Sha256, Md5, Crc32c, None };

class Digest {
 public:
  explicit Digest(Algorithm algorithm);
  ~Digest();
  Digest(const Digest&) = delete;
  Digest& operator=(const Digest&) = delete;

  void update(std::string_view bytes);
  /// The raw digest of all bytes so far, after which it begins anew.
  std::string finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// Raw digest of `bytes`.
std::string digest_of(Algorithm algorithm, std::string_view bytes);
/// Raw HMAC-SHA256.
std::string hmac_sha256(std::string_view key, std::string_view bytes);
/// Raw bytes of hex of either case; "" for anything else.
std::string from_hex(std::string_view hex);

/// CRC32C (Castagnoli) of more bytes, going on from `crc`, which is 0 at first. With the
/// processor's own instruction where it has one.
std::uint32_t crc32c(std::uint32_t crc, std::string_view bytes);

/// 16 hex digits that nobody else has.
std::string random_name();

}  // namespace baokeeper::objectstore
