#include "baokeeper/pki/derived_key.hpp"

#include "openssl.hpp"

#include "baokeeper/base/base64.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>

#include <algorithm>
#include <array>
#include <vector>

namespace baokeeper::pki {
namespace {

constexpr std::size_t kP256Bytes = 32;
using SecretNumber = Owned<BIGNUM, BN_clear_free>;

std::vector<unsigned char> octets_of(std::string_view text) { return {text.begin(), text.end()}; }

/// From 1 to the group's order less one. 512 bits are reduced, so that no value is likelier.
SecretNumber scalar_of(const Sensitive<std::string>& secret,
                       std::string_view salt,
                       const EC_GROUP* group) {
  const auto label = octets_of("baokeeper recovery login\n" + std::string(salt));
  std::array<unsigned char, 2 * kP256Bytes> digest{};
  const bool hashed = HMAC(EVP_sha512(),
                           secret.reveal().data(),
                           static_cast<int>(secret.reveal().size()),
                           label.data(),
                           label.size(),
                           digest.data(),
                           nullptr) != nullptr;
  SecretNumber scalar(BN_bin2bn(digest.data(), static_cast<int>(digest.size()), nullptr));
  OPENSSL_cleanse(digest.data(), digest.size());
  const OwnedBignum limit(BN_dup(EC_GROUP_get0_order(group)));
  const Owned<BN_CTX, BN_CTX_free> context(BN_CTX_new());
  const bool reduced = hashed && scalar && limit && context && BN_sub_word(limit.get(), 1) == 1 &&
                       BN_nnmod(scalar.get(), scalar.get(), limit.get(), context.get()) == 1 &&
                       BN_add_word(scalar.get(), 1) == 1;
  return reduced ? std::move(scalar) : nullptr;
}

std::string base64url(std::string_view bytes) {
  std::string text = base64_encode(bytes);
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  std::erase(text, '=');
  return text;
}

}  // namespace

Result<PrivateKey> derive_key(const Sensitive<std::string>& secret, std::string_view salt) {
  const ErrorQueue errors;
  const auto failure = make_error(ErrorKind::Internal, "a signing key could not be derived");
  const Owned<EC_GROUP, EC_GROUP_free> group(EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1));
  if (!group) {
    return failure;
  }
  const SecretNumber scalar = scalar_of(secret, salt, group.get());
  const Owned<EC_POINT, EC_POINT_free> point(EC_POINT_new(group.get()));
  const Owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> builder(OSSL_PARAM_BLD_new());
  std::array<unsigned char, 1 + (2 * kP256Bytes)> encoded{};
  const bool built =
      scalar && point && builder &&
      EC_POINT_mul(group.get(), point.get(), scalar.get(), nullptr, nullptr, nullptr) == 1 &&
      EC_POINT_point2oct(group.get(),
                         point.get(),
                         POINT_CONVERSION_UNCOMPRESSED,
                         encoded.data(),
                         encoded.size(),
                         nullptr) == encoded.size() &&
      OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0) == 1 &&
      OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, scalar.get()) == 1 &&
      OSSL_PARAM_BLD_push_octet_string(
          builder.get(), OSSL_PKEY_PARAM_PUB_KEY, encoded.data(), encoded.size()) == 1;
  const Owned<OSSL_PARAM, OSSL_PARAM_free> parameters(built ? OSSL_PARAM_BLD_to_param(builder.get())
                                                            : nullptr);
  const OwnedKeyContext context(EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr));
  EVP_PKEY* key = nullptr;
  if (!parameters || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, parameters.get()) != 1) {
    return failure;
  }
  return PrivateKey(key);
}

Result<std::string> public_key_pem(const PrivateKey& key) {
  const ErrorQueue errors;
  const OwnedBio bio = writer();
  if (PEM_write_bio_PUBKEY(bio.get(), key.get()) != 1) {
    return make_error(ErrorKind::Internal, "a public key could not be written");
  }
  return written(bio.get());
}

Result<Sensitive<std::string>> sign_jwt(const PrivateKey& key, std::string_view claims) {
  const ErrorQueue errors;
  const std::string text = base64url(R"({"alg":"ES256","typ":"JWT"})") + "." + base64url(claims);
  const auto octets = octets_of(text);
  const Owned<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  std::array<unsigned char, 3 * kP256Bytes> der{};
  std::size_t size = der.size();
  const bool made =
      context &&
      EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) == 1 &&
      EVP_DigestSign(context.get(), der.data(), &size, octets.data(), octets.size()) == 1;
  const unsigned char* at = der.data();
  const Owned<ECDSA_SIG, ECDSA_SIG_free> signature(
      made ? d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size)) : nullptr);
  if (!signature) {
    return make_error(ErrorKind::Internal, "a token could not be signed");
  }
  // A token has the two numbers side by side (RFC 7518, 3.4).
  std::string raw;
  for (const BIGNUM* number :
       {ECDSA_SIG_get0_r(signature.get()), ECDSA_SIG_get0_s(signature.get())}) {
    std::array<unsigned char, kP256Bytes> half{};
    BN_bn2binpad(number, half.data(), static_cast<int>(half.size()));
    raw.append(half.begin(), half.end());
  }
  return Sensitive<std::string>(text + "." + base64url(raw));
}

}  // namespace baokeeper::pki
