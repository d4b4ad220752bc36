#include "digest.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <array>
#include <cstring>
#include <new>
#include <utility>

#if defined(__x86_64__)
#include <nmmintrin.h>
#elif defined(__aarch64__) && defined(__linux__)
#include "baokeeper/base/text.hpp"

#include <arm_acle.h>
#include <asm/hwcap.h>
#include <sys/auxv.h>
#endif

namespace baokeeper::objectstore {
namespace {

const EVP_MD* method(Algorithm algorithm) {
  switch (algorithm) {
    case Algorithm::Sha256:
      return EVP_sha256();
    case Algorithm::Md5:
      return EVP_md5();
    case Algorithm::Crc32c:
    case Algorithm::None:
      return EVP_md_null();
  }
  return EVP_md_null();
}

const unsigned char* raw(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

constexpr std::uint32_t kCastagnoli = 0x82f63b78;

constexpr auto make_table() {
  std::array<std::array<std::uint32_t, 256>, 8> table{};
  for (std::uint32_t i = 0; i < 256; ++i) {
    std::uint32_t value = i;
    for (int bit = 0; bit < 8; ++bit) {
      value = (value & 1) != 0 ? (value >> 1) ^ kCastagnoli : value >> 1;
    }
    table[0][i] = value;
  }
  for (std::uint32_t i = 0; i < 256; ++i) {
    for (std::size_t slice = 1; slice < 8; ++slice) {
      const std::uint32_t before = table[slice - 1][i];
      table[slice][i] = (before >> 8) ^ table[0][before & 0xff];
    }
  }
  return table;
}

constexpr auto kTable = make_table();

// Eight bytes a step: for machines without the instruction.
std::uint32_t crc_by_table(std::uint32_t crc, const unsigned char* at, std::size_t size) {
  for (; size >= 8; at += 8, size -= 8) {
    crc ^= static_cast<std::uint32_t>(at[0]) | static_cast<std::uint32_t>(at[1]) << 8 |
           static_cast<std::uint32_t>(at[2]) << 16 | static_cast<std::uint32_t>(at[3]) << 24;
    crc = kTable[7][crc & 0xff] ^ kTable[6][(crc >> 8) & 0xff] ^ kTable[5][(crc >> 16) & 0xff] ^
          kTable[4][crc >> 24] ^ kTable[3][at[4]] ^ kTable[2][at[5]] ^ kTable[1][at[6]] ^
          kTable[0][at[7]];
  }
  for (; size > 0; ++at, --size) {
    crc = (crc >> 8) ^ kTable[0][(crc ^ *at) & 0xff];
  }
  return crc;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) std::uint32_t crc_by_instruction(std::uint32_t crc,
                                                                   const unsigned char* at,
                                                                   std::size_t size) {
  std::uint64_t wide = crc;
  for (; size >= 8; at += 8, size -= 8) {
    std::uint64_t word;
    std::memcpy(&word, at, sizeof word);
    wide = _mm_crc32_u64(wide, word);
  }
  crc = static_cast<std::uint32_t>(wide);
  for (; size > 0; ++at, --size) {
    crc = _mm_crc32_u8(crc, *at);
  }
  return crc;
}

bool has_instruction() { return __builtin_cpu_supports("sse4.2") != 0; }
#elif defined(__aarch64__) && defined(__linux__)
__attribute__((target("crc"))) std::uint32_t crc_by_instruction(std::uint32_t crc,
                                                                const unsigned char* at,
                                                                std::size_t size) {
  for (; size >= 8; at += 8, size -= 8) {
    std::uint64_t word;
    std::memcpy(&word, at, sizeof word);
    crc = __crc32cd(crc, word);
  }
  for (; size > 0; ++at, --size) {
    crc = __crc32cb(crc, *at);
  }
  return crc;
}

bool has_instruction() { return (getauxval(AT_HWCAP) & HWCAP_CRC32) != 0; }
#else
constexpr auto crc_by_instruction = crc_by_table;

bool has_instruction() { return false; }
#endif

int nibble(char c) {
  if (c >= '0' && c <= '9') {
    return c - '0';
  }
  if (c >= 'a' && c <= 'f') {
    return c - 'a' + 10;
  }
  return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

}  // namespace

struct Digest::State {
  explicit State(Algorithm algorithm)
      : is_crc(algorithm == Algorithm::Crc32c), type(method(algorithm)), context(EVP_MD_CTX_new()) {
    if (context == nullptr || EVP_DigestInit_ex(context, type, nullptr) != 1) {
      throw std::bad_alloc();
    }
  }
  ~State() { EVP_MD_CTX_free(context); }
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  bool is_crc;
  std::uint32_t crc = 0;
  const EVP_MD* type;
  EVP_MD_CTX* context;
};

Digest::Digest(Algorithm algorithm) : state_(std::make_unique<State>(algorithm)) {}
Digest::~Digest() = default;

void Digest::update(std::string_view bytes) {
  if (state_->is_crc) {
    state_->crc = crc32c(state_->crc, bytes);
    return;
  }
  EVP_DigestUpdate(state_->context, bytes.data(), bytes.size());
}

std::string Digest::finish() {
  if (state_->is_crc) {
    const std::uint32_t crc = std::exchange(state_->crc, 0);
    std::string four;
    for (const int shift : {24, 16, 8, 0}) {
      four += static_cast<char>(crc >> shift & 0xff);
    }
    return four;
  }
  unsigned char bytes[EVP_MAX_MD_SIZE];
  unsigned size = 0;
  EVP_DigestFinal_ex(state_->context, bytes, &size);
  EVP_DigestInit_ex(state_->context, state_->type, nullptr);
  return std::string(reinterpret_cast<const char*>(bytes), size);
}

std::string digest_of(Algorithm algorithm, std::string_view bytes) {
  Digest digest(algorithm);
  digest.update(bytes);
  return digest.finish();
}

std::string hmac_sha256(std::string_view key, std::string_view bytes) {
  unsigned char out[EVP_MAX_MD_SIZE];
  unsigned size = 0;
  HMAC(
      EVP_sha256(), key.data(), static_cast<int>(key.size()), raw(bytes), bytes.size(), out, &size);
  return std::string(reinterpret_cast<const char*>(out), size);
}

std::string from_hex(std::string_view hex) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < hex.size(); i += 2) {
    const int high = nibble(hex[i]);
    const int low = nibble(hex[i + 1]);
    if (high < 0 || low < 0) {
      return {};
    }
    bytes += static_cast<char>(high << 4 | low);
  }
  return hex.size() % 2 == 0 ? bytes : std::string();
}

std::uint32_t crc32c(std::uint32_t crc, std::string_view bytes) {
  static const auto count = has_instruction() ? crc_by_instruction : crc_by_table;
  return ~count(~crc, raw(bytes), bytes.size());
}

std::string random_name() {
  unsigned char bytes[8];
  if (RAND_bytes(bytes, sizeof bytes) != 1) {
    throw std::bad_alloc();
  }
  return to_hex(std::string_view(reinterpret_cast<const char*>(bytes), sizeof bytes));
}

}  // namespace baokeeper::objectstore
