#include "reseal.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/protobuf.hpp"

#include <boost/json.hpp>
#include <openssl/bn.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <set>

namespace baokeeper::mover {
namespace {

constexpr std::size_t kKeyBytes = 32;
constexpr std::size_t kNonceBytes = 12;
constexpr std::size_t kTagBytes = 16;
constexpr std::string_view kRecoveryKey = "core/recovery-key";
constexpr std::string_view kRecoveryConfig = "core/recovery-config";
constexpr std::string_view kStaticSealConfig =
    R"({"type":"static","secret_shares":1,"secret_threshold":1,"stored_shares":1})";

using Bytes = std::vector<unsigned char>;

Bytes bytes_of(std::string_view text) { return {text.begin(), text.end()}; }

/// GF(256) with the polynomial of AES, in which the shares are points.
class ShareField {
 public:
  ShareField() { BN_set_word(polynomial_.get(), 0x11B); }

  unsigned times(unsigned left, unsigned right) { return apply(BN_GF2m_mod_mul, left, right); }
  /// The 254th power of an element is its inverse.
  unsigned inverse(unsigned element) { return apply(BN_GF2m_mod_exp, element, 254); }

 private:
  using Number = std::unique_ptr<BIGNUM, decltype(&BN_clear_free)>;

  unsigned apply(decltype(&BN_GF2m_mod_mul) operation, unsigned left, unsigned right) {
    BN_set_word(left_.get(), left);
    BN_set_word(right_.get(), right);
    operation(result_.get(), left_.get(), right_.get(), polynomial_.get(), context_.get());
    return static_cast<unsigned>(BN_get_word(result_.get()));
  }

  std::unique_ptr<BN_CTX, decltype(&BN_CTX_free)> context_{BN_CTX_new(), BN_CTX_free};
  Number polynomial_{BN_new(), BN_clear_free};
  Number left_{BN_new(), BN_clear_free};
  Number right_{BN_new(), BN_clear_free};
  Number result_{BN_new(), BN_clear_free};
};

unsigned byte_at(const Secret& share, std::size_t index) {
  return static_cast<unsigned char>(share.reveal()[index]);
}

/// Lagrange's interpolation at 0. A share's last byte is its x.
Secret combine_shares(const std::vector<Secret>& shares) {
  ShareField field;
  std::string secret(kKeyBytes, '\0');
  for (const Secret& share : shares) {
    const unsigned x = byte_at(share, kKeyBytes);
    unsigned weight = 1;
    for (const Secret& other : shares) {
      if (const unsigned other_x = byte_at(other, kKeyBytes); other_x != x) {
        weight = field.times(weight, field.times(other_x, field.inverse(other_x ^ x)));
      }
    }
    for (std::size_t index = 0; index < kKeyBytes; ++index) {
      const unsigned sum = static_cast<unsigned char>(secret[index]);
      secret[index] = static_cast<char>(sum ^ field.times(weight, byte_at(share, index)));
    }
  }
  return Secret(std::move(secret));
}

Secret decoded_key(const Secret& text) {
  std::array<unsigned char, kKeyBytes + 1> bytes{};
  std::size_t size = 0;
  if (OPENSSL_hexstr2buf_ex(bytes.data(), bytes.size(), &size, text.reveal().c_str(), '\0') == 1 &&
      size >= kKeyBytes) {
    return Secret(std::string(bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(size)));
  }
  auto decoded = base64_decode(text.reveal());
  return decoded ? Secret(std::move(*decoded)) : Secret();
}

Error wrong_keys(std::string words) { return make_error(ErrorKind::Invalid, std::move(words)); }

Result<Secret> combined_key(const std::vector<Secret>& keys) {
  std::vector<Secret> shares;
  std::set<unsigned> places;
  for (const Secret& key : keys) {
    const Secret& share = shares.emplace_back(decoded_key(key));
    // With a threshold of one, the key is no share but the secret itself.
    if (keys.size() == 1 && share.reveal().size() == kKeyBytes) {
      return share;
    }
    const std::string which = "Unseal key " + std::to_string(shares.size());
    if (share.reveal().size() != kKeyBytes + 1) {
      return wrong_keys(which + " is no unseal key. Give it as operator init printed it.");
    }
    if (!places.insert(byte_at(share, kKeyBytes)).second) {
      return wrong_keys(which + " is the same as an earlier one. Give different keys.");
    }
  }
  return combine_shares(shares);
}

using Cipher = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

/// AES-256-GCM without additional data. The tag follows the ciphertext.
std::optional<Secret> run_gcm(bool encrypts,
                              const Secret& key,
                              std::string_view nonce,
                              std::string_view input) {
  if (key.reveal().size() != kKeyBytes || (!encrypts && input.size() < kTagBytes)) {
    return std::nullopt;
  }
  const std::size_t length = input.size() - (encrypts ? 0 : kTagBytes);
  Bytes key_bytes = bytes_of(key.reveal());
  Bytes tag = encrypts ? Bytes(kTagBytes) : bytes_of(input.substr(length));
  Bytes text = bytes_of(input.substr(0, length));
  const Cipher cipher(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
  int size = 0;
  const auto use_tag = [&](int request) {
    return EVP_CIPHER_CTX_ctrl(cipher.get(), request, kTagBytes, tag.data()) == 1;
  };
  const bool done =
      EVP_CipherInit_ex(cipher.get(),
                        EVP_aes_256_gcm(),
                        nullptr,
                        key_bytes.data(),
                        bytes_of(nonce).data(),
                        encrypts ? 1 : 0) == 1 &&
      EVP_CipherUpdate(cipher.get(), text.data(), &size, text.data(), static_cast<int>(length)) ==
          1 &&
      (encrypts || use_tag(EVP_CTRL_GCM_SET_TAG)) &&
      EVP_CipherFinal_ex(cipher.get(), text.data(), &size) == 1 &&
      (!encrypts || use_tag(EVP_CTRL_GCM_GET_TAG));
  std::string output(text.begin(), text.end());
  output.append(tag.begin(), encrypts ? tag.end() : tag.begin());
  OPENSSL_cleanse(key_bytes.data(), key_bytes.size());
  OPENSSL_cleanse(text.data(), text.size());
  return done ? std::optional(Secret(std::move(output))) : std::nullopt;
}

/// The message BlobInfo, as the static seal writes it.
Result<std::string> statically_sealed(const Secret& plain, const Secret& key, std::string_view id) {
  Bytes random(kNonceBytes);
  const bool drawn = RAND_bytes(random.data(), kNonceBytes) == 1;
  const std::string nonce(random.begin(), random.end());
  const auto sealed = drawn ? run_gcm(true, key, nonce, plain.reveal()) : std::nullopt;
  if (!sealed) {
    return make_error(ErrorKind::Invalid, "The key of the static seal must have 32 bytes.");
  }
  using snapshot::protobuf_field;
  return protobuf_field(1, sealed->reveal()) + protobuf_field(2, nonce) +
         protobuf_field(5, protobuf_field(3, id));
}

}  // namespace

Result<OpenedSeal> open_seal(const snapshot::Survey& survey, const std::vector<Secret>& keys) {
  const auto sealed = protobuf_bytes(survey.stored_keys, 1);
  if (sealed.empty() || sealed.front().size() < kNonceBytes) {
    return wrong_keys(
        "The data has no stored root key, as with Shamir keys from before Vault 1.3. Make new keys "
        "first: vault operator rekey -init");
  }
  auto combined = combined_key(keys);
  RETURN_IF_ERROR(combined);
  auto opened = run_gcm(
      false, *combined, sealed.front().substr(0, kNonceBytes), sealed.front().substr(kNonceBytes));
  if (!opened) {
    return wrong_keys(
        "The unseal keys do not open the data. At least one is wrong, or is from before a rekey.");
  }
  return OpenedSeal{std::move(*combined), std::move(*opened)};
}

Result<std::string> digest_of(const std::vector<Secret>& keys) {
  const auto combined = combined_key(keys);
  RETURN_IF_ERROR(combined);
  return sha256_hex(Secret("keys of a move\n" + combined->reveal()).reveal());
}

bool is_resealed(std::string_view key) {
  return key == snapshot::kSealConfigEntry || key == snapshot::kStoredKeysEntry ||
         key == kRecoveryKey || key == kRecoveryConfig;
}

Result<std::string> resealed_entries(const snapshot::Survey& survey,
                                     const OpenedSeal& opened,
                                     const Secret& seal_key,
                                     std::string_view key_id) {
  const auto stored_keys = statically_sealed(opened.stored_keys, seal_key, key_id);
  RETURN_IF_ERROR(stored_keys);
  const auto recovery_key = statically_sealed(opened.combined, seal_key, key_id);
  RETURN_IF_ERROR(recovery_key);
  boost::system::error_code malformed;
  auto config = boost::json::parse(survey.seal_config, malformed);
  if (!config.is_object()) {
    return make_error(ErrorKind::Malformed, "The snapshot does not say how it is sealed.");
  }
  config.get_object()["stored_shares"] = 0;
  using snapshot::stored_entry;
  return stored_entry(snapshot::kStoredKeysEntry, *stored_keys) +
         stored_entry(kRecoveryConfig, boost::json::serialize(config)) +
         stored_entry(kRecoveryKey, *recovery_key) +
         stored_entry(snapshot::kSealConfigEntry, kStaticSealConfig);
}

}  // namespace baokeeper::mover
