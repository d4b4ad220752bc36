#include "baokeeper/pki/jwks.hpp"

#include "openssl.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/json.hpp"

#include <openssl/core_names.h>
#include <openssl/pem.h>

namespace baokeeper::pki {
namespace {

namespace json = boost::json;

using OwnedParams = Owned<OSSL_PARAM, OSSL_PARAM_free>;
using OwnedBuilder = Owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free>;

struct Curve {
  std::string_view jwk;
  const char* group;
  std::size_t coordinate;  // bytes
};
constexpr Curve kCurves[] = {
    {"P-256", "P-256", 32}, {"P-384", "P-384", 48}, {"P-521", "P-521", 66}};
constexpr std::size_t kModulusLimit = 2048;  // bytes

/// The bytes of a member in base64url, or "" when there are none.
std::string bytes_of(const json::object& key, std::string_view member) {
  auto bytes = base64url_decode(json_members::text_at(key, {member}));
  return bytes ? std::move(*bytes) : std::string();
}

OwnedBignum number(const std::string& bytes) {
  return OwnedBignum(BN_bin2bn(reinterpret_cast<const unsigned char*>(bytes.data()),
                               static_cast<int>(bytes.size()),
                               nullptr));
}

OwnedKey from_params(const char* type, OSSL_PARAM_BLD* builder) {
  const OwnedParams params(OSSL_PARAM_BLD_to_param(builder));
  const OwnedKeyContext context(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr));
  EVP_PKEY* key = nullptr;
  if (!params || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, params.get()) != 1) {
    return nullptr;
  }
  return OwnedKey(key);
}

OwnedKey rsa_key(const json::object& key) {
  const std::string modulus = bytes_of(key, "n");
  const std::string exponent = bytes_of(key, "e");
  if (modulus.empty() || modulus.size() > kModulusLimit || exponent.empty() ||
      exponent.size() > kModulusLimit) {
    return nullptr;
  }
  const OwnedBignum n = number(modulus);
  const OwnedBignum e = number(exponent);
  const OwnedBuilder builder(OSSL_PARAM_BLD_new());
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, n.get());
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, e.get());
  return from_params("RSA", builder.get());
}

OwnedKey ec_key(const json::object& key) {
  for (const Curve& curve : kCurves) {
    if (json_members::text_at(key, {"crv"}) != curve.jwk) {
      continue;
    }
    const std::string x = bytes_of(key, "x");
    const std::string y = bytes_of(key, "y");
    if (x.size() != curve.coordinate || y.size() != curve.coordinate) {
      return nullptr;
    }
    const std::string point = "\x04" + x + y;  // uncompressed
    const OwnedBuilder builder(OSSL_PARAM_BLD_new());
    OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve.group, 0);
    OSSL_PARAM_BLD_push_octet_string(
        builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
    return from_params("EC", builder.get());
  }
  return nullptr;
}

bool is_sound(EVP_PKEY* key) {
  const OwnedKeyContext context(EVP_PKEY_CTX_new(key, nullptr));
  return context && EVP_PKEY_public_check(context.get()) == 1;
}

}  // namespace

Result<std::vector<std::string>> jwks_to_pems(const json::object& key_set) {
  const ErrorQueue errors;
  const auto* keys = key_set.if_contains("keys");
  if (keys == nullptr || !keys->is_array()) {
    return make_error(ErrorKind::Malformed, "not a JSON Web Key Set: it has no list \"keys\"");
  }
  std::vector<std::string> pems;
  for (const auto& element : keys->get_array()) {
    const auto* jwk = element.if_object();
    if (jwk == nullptr) {
      return make_error(ErrorKind::Malformed, "a JSON Web Key is not an object");
    }
    const std::string_view type = json_members::text_at(*jwk, {"kty"});
    const std::string_view use = json_members::text_at(*jwk, {"use"});
    if ((type != "RSA" && type != "EC") || (!use.empty() && use != "sig")) {
      continue;
    }
    const OwnedKey key = type == "RSA" ? rsa_key(*jwk) : ec_key(*jwk);
    const OwnedBio bio = writer();
    if (!key || !is_sound(key.get()) || PEM_write_bio_PUBKEY(bio.get(), key.get()) != 1) {
      return make_error(ErrorKind::Malformed,
                        "the JSON Web Key \"" + std::string(json_members::text_at(*jwk, {"kid"})) +
                            "\" is not a valid " + std::string(type) + " public key");
    }
    pems.push_back(written(bio.get()));
  }
  return pems;
}

}  // namespace baokeeper::pki
