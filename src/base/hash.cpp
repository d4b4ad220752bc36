#include "baokeeper/base/hash.hpp"

#include "baokeeper/base/text.hpp"

#include <openssl/sha.h>

namespace baokeeper {

std::string sha256_hex(std::string_view bytes) {
  unsigned char digest[SHA256_DIGEST_LENGTH];
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest);
  return to_hex(digest);
}

std::string sha1_hex(std::string_view bytes) {
  unsigned char digest[SHA_DIGEST_LENGTH];
  SHA1(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest);
  return to_hex(digest);
}

std::string bounded_name(std::string_view text, std::size_t limit) {
  if (text.size() <= limit) {
    return std::string(text);
  }
  constexpr std::size_t kHash = 8;
  std::string name(text.substr(0, limit - kHash - 1));
  while (!name.empty() && (name.back() == '-' || name.back() == '.')) {
    name.pop_back();
  }
  return name + "-" + sha256_hex(text).substr(0, kHash);
}

std::string bounded_name_with(std::string_view text, std::string_view tail, std::size_t limit) {
  return bounded_name(text, limit - tail.size()) + std::string(tail);
}

}  // namespace baokeeper
