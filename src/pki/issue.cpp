#include "baokeeper/pki/issue.hpp"

#include "openssl.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/key.hpp"

#include <fmt/format.h>
#include <openssl/core_names.h>
#include <openssl/pem.h>
#include <openssl/rand.h>

#include <arpa/inet.h>

namespace baokeeper::pki {
namespace {

/// Our own clock may be the one that is ahead. With its year, a server's certificate stays within
/// the 398 days that the strictest clients accept.
constexpr std::chrono::days kClockSkew{30};
constexpr std::size_t kCommonNameLimit = 64;  // X.520 ub-common-name
constexpr std::string_view kOrganization = "OpenBao Operator";
constexpr std::string_view kAuthoritySuffix = " OpenBao Root CA";

Error cannot(std::string what) {
  return make_error(ErrorKind::Internal, "a certificate could not be made: " + what);
}

bool set_serial(X509* certificate) {
  unsigned char bytes[16];
  if (RAND_bytes(bytes, sizeof bytes) != 1) {
    return false;
  }
  bytes[0] |= 1;  // never zero
  const OwnedBignum number(BN_bin2bn(bytes, sizeof bytes, nullptr));
  return number && BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate)) != nullptr;
}

bool set_times(X509* certificate, Time from, Time until) {
  using std::chrono::system_clock;
  return ASN1_TIME_set(X509_getm_notBefore(certificate), system_clock::to_time_t(from)) !=
             nullptr &&
         ASN1_TIME_set(X509_getm_notAfter(certificate), system_clock::to_time_t(until)) != nullptr;
}

bool set_subject(X509* certificate, std::string_view common_name) {
  const Owned<X509_NAME, X509_NAME_free> name(X509_NAME_new());
  const auto add = [&name](const char* field, std::string_view value) {
    return X509_NAME_add_entry_by_txt(name.get(),
                                      field,
                                      MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char*>(value.data()),
                                      static_cast<int>(value.size()),
                                      -1,
                                      0) == 1;
  };
  return name && add("O", kOrganization) &&
         add("CN", bounded_name(common_name, kCommonNameLimit)) &&
         X509_set_subject_name(certificate, name.get()) == 1;
}

/// A P-256 key goes in as the point it is: X509_set_pubkey would encode it and decode that again,
/// which takes longer than making and signing the certificate. OpenSSL 4 no longer allows that.
bool set_public_key(X509* certificate, const PrivateKey& key) {
#if OPENSSL_VERSION_MAJOR >= 4
  return X509_set_pubkey(certificate, key.get()) == 1;
#else
  unsigned char point[65];
  std::size_t size = 0;
  char group[32] = {};
  std::size_t group_size = 0;
  if (EVP_PKEY_get_base_id(key.get()) != EVP_PKEY_EC ||
      EVP_PKEY_get_group_name(key.get(), group, sizeof group, &group_size) != 1 ||
      std::string_view(group) != SN_X9_62_prime256v1 ||
      EVP_PKEY_get_octet_string_param(
          key.get(), OSSL_PKEY_PARAM_PUB_KEY, point, sizeof point, &size) != 1 ||
      size != sizeof point) {
    return X509_set_pubkey(certificate, key.get()) == 1;
  }
  auto* copy = static_cast<unsigned char*>(OPENSSL_memdup(point, size));
  if (copy != nullptr && X509_PUBKEY_set0_param(X509_get_X509_PUBKEY(certificate),
                                                OBJ_nid2obj(NID_X9_62_id_ecPublicKey),
                                                V_ASN1_OBJECT,
                                                OBJ_nid2obj(NID_X9_62_prime256v1),
                                                copy,
                                                static_cast<int>(size)) == 1) {
    return true;
  }
  OPENSSL_free(copy);
  return false;
#endif
}

bool add_extension(X509* certificate, X509* issuer, int nid, const char* value) {
  X509V3_CTX context;
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const OwnedExtension extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value));
  return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address_octets(const std::string& text) {
  return Owned<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free>(a2i_IPADDRESS(text.c_str()));
}

/// Built from values, not from OpenSSL's configuration text, in which a name with a comma would
/// become two.
Result<Done> add_names(X509* certificate, const SubjectNames& names) {
  const Owned<GENERAL_NAMES, GENERAL_NAMES_free> list(sk_GENERAL_NAME_new_null());
  const auto add = [&list](int type, ASN1_STRING* value) {
    GENERAL_NAME* name = GENERAL_NAME_new();
    GENERAL_NAME_set0_value(name, type, value);
    sk_GENERAL_NAME_push(list.get(), name);
  };
  for (const auto& dns : names.dns) {
    ASN1_IA5STRING* text = ASN1_IA5STRING_new();
    ASN1_STRING_set(text, dns.data(), static_cast<int>(dns.size()));
    add(GEN_DNS, text);
  }
  for (const auto& address : names.ip_addresses) {
    auto octets = address_octets(address);
    if (!octets) {
      return make_error(ErrorKind::Malformed, "\"" + address + "\" is not an IP address");
    }
    add(GEN_IPADD, octets.release());
  }
  if (sk_GENERAL_NAME_num(list.get()) > 0 &&
      X509_add1_ext_i2d(certificate, NID_subject_alt_name, list.get(), 0, X509V3_ADD_DEFAULT) !=
          1) {
    return cannot("subject alternative names");
  }
  return Done{};
}

struct Plan {
  std::string_view common_name;
  Time from;
  Time until;
  bool authority = false;
  SubjectNames names;
};

/// A certificate of `key`, signed by `issuer_key`; by its own when `issuer` is null.
Result<KeyPair> certify(const Plan& plan,
                        const PrivateKey& key,
                        X509* issuer,
                        const PrivateKey* issuer_key) {
  OwnedCertificate made(X509_new());
  X509* certificate = made.get();
  if (certificate == nullptr || X509_set_version(certificate, X509_VERSION_3) != 1 ||
      !set_serial(certificate) || !set_times(certificate, plan.from, plan.until) ||
      !set_subject(certificate, plan.common_name) || !set_public_key(certificate, key)) {
    return cannot("its fields");
  }
  X509* parent = issuer != nullptr ? issuer : certificate;
  const bool self_signed = issuer == nullptr;
  bool added = X509_set_issuer_name(certificate, X509_get_subject_name(parent)) == 1;
  if (plan.authority) {
    added = added &&
            add_extension(certificate, parent, NID_basic_constraints, "critical,CA:TRUE") &&
            add_extension(certificate, parent, NID_key_usage, "critical,keyCertSign,cRLSign");
  } else {
    added = added &&
            add_extension(certificate, parent, NID_basic_constraints, "critical,CA:FALSE") &&
            add_extension(
                certificate, parent, NID_key_usage, "critical,digitalSignature,keyEncipherment") &&
            add_extension(certificate, parent, NID_ext_key_usage, "serverAuth,clientAuth");
  }
  added = added && add_extension(certificate, parent, NID_subject_key_identifier, "hash");
  // A CA without a key identifier is one that somebody brought; its certificates then go without,
  // too.
  if (!self_signed && X509_get0_subject_key_id(parent) != nullptr) {
    added = added && add_extension(certificate, parent, NID_authority_key_identifier, "keyid");
  }
  if (!added) {
    return cannot("its extensions");
  }
  const auto named = add_names(certificate, plan.names);
  RETURN_IF_ERROR(named);
  EVP_PKEY* signer = self_signed ? key.get() : issuer_key->get();
  if (X509_sign(certificate, signer, EVP_sha256()) == 0) {
    return cannot("its signature");
  }
  const OwnedBio bio = writer();
  auto pem = key_pem(key);
  if (PEM_write_bio_X509(bio.get(), certificate) != 1 || !pem) {
    return cannot("its text");
  }
  return KeyPair{written(bio.get()),
                 std::move(*pem),
                 std::make_shared<const OpenedPair>(std::move(made), key)};
}

/// The same with a new key.
Result<KeyPair> make(const Plan& plan, X509* issuer, const PrivateKey* issuer_key) {
  const auto key = generate_key();
  RETURN_IF_ERROR(key);
  return certify(plan, key.value(), issuer, issuer_key);
}

std::string authority_name(std::string_view cluster_name) {
  return bounded_name_with(cluster_name, kAuthoritySuffix, kCommonNameLimit);
}

Plan authority_plan(std::string_view common_name, Time now) {
  Plan plan;
  plan.common_name = common_name;
  plan.from = now - kClockSkew;
  plan.until = now + kAuthorityValidity;
  plan.authority = true;
  return plan;
}

/// A CA from its text. A pair that was made here need not be asked whether its halves belong
/// together, and could not be: its certificate has never decoded its key.
Result<std::shared_ptr<const OpenedPair>> open_authority(const KeyPair& ca) {
  OwnedCertificate certificate = read_certificate(ca.certificate_pem);
  if (!certificate) {
    return make_error(ErrorKind::Malformed, "the CA's certificate cannot be read");
  }
  const auto key = load_key(ca.key_pem);
  if (!key) {
    return make_error(ErrorKind::Malformed, "the CA's key cannot be read: " + key.error().message);
  }
  if (X509_check_private_key(certificate.get(), key->get()) != 1) {
    return make_error(ErrorKind::Misconfigured, "the CA's key does not belong to its certificate");
  }
  return std::make_shared<const OpenedPair>(std::move(certificate), key.value());
}

}  // namespace

Result<KeyPair> generate_ca(std::string_view cluster_name, Time now) {
  const ErrorQueue errors;
  const std::string common_name = authority_name(cluster_name);
  return make(authority_plan(common_name, now), nullptr, nullptr);
}

bool is_generated_ca(const Certificate& certificate, std::string_view cluster_name) {
  return certificate.is_authority && certificate.subject == certificate.issuer &&
         certificate.subject ==
             fmt::format("O={}, CN={}", kOrganization, authority_name(cluster_name));
}

Result<KeyPair> renew_ca(const KeyPair& ca, std::string_view cluster_name, Time now) {
  const ErrorQueue errors;
  const auto key = load_key(ca.key_pem);
  if (!key) {
    return make_error(ErrorKind::Malformed, "the CA's key cannot be read: " + key.error().message);
  }
  if (!key_belongs_to(ca.certificate_pem, ca.key_pem)) {
    return make_error(ErrorKind::Misconfigured, "the CA's key does not belong to its certificate");
  }
  const std::string common_name = authority_name(cluster_name);
  return certify(authority_plan(common_name, now), key.value(), nullptr, nullptr);
}

Result<Certificate> describe(const KeyPair& pair) {
  return pair.opened ? describe(pair.opened->certificate.get())
                     : parse_certificate(pair.certificate_pem);
}

Result<KeyPair> issue_server_certificate(const KeyPair& ca,
                                         const SubjectNames& names,
                                         std::string_view common_name,
                                         Time now,
                                         std::chrono::nanoseconds validity) {
  const ErrorQueue errors;
  auto opened = ca.opened;
  if (!opened) {
    auto read = open_authority(ca);
    RETURN_IF_ERROR(read);
    opened = std::move(read).value();
  }
  const auto authority = describe(opened->certificate.get());
  RETURN_IF_ERROR(authority);
  if (!authority->is_authority) {
    return make_error(ErrorKind::Misconfigured, "the CA's certificate is not that of a CA");
  }
  if (now >= authority->not_after) {
    return make_error(ErrorKind::Misconfigured, "the CA has expired");
  }
  Plan plan;
  plan.common_name = common_name;
  plan.from = std::max(now - kClockSkew, authority->not_before);
  plan.until = std::min<Time>(now + std::chrono::duration_cast<Time::duration>(validity),
                              authority->not_after);
  plan.names = names;
  return make(plan, opened->certificate.get(), &opened->key);
}

Result<KeyPair> self_signed_certificate(const SubjectNames& names,
                                        std::string_view common_name,
                                        Time now,
                                        std::chrono::nanoseconds validity) {
  const ErrorQueue errors;
  Plan plan;
  plan.common_name = common_name;
  plan.from = now - kClockSkew;
  plan.until = now + std::chrono::duration_cast<Time::duration>(validity);
  plan.names = names;
  return make(plan, nullptr, nullptr);
}

}  // namespace baokeeper::pki
