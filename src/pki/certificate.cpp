#include "baokeeper/pki/certificate.hpp"

#include "openssl.hpp"

#include "baokeeper/base/bounded_seconds.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/pki/key.hpp"
#include "baokeeper/pki/revocation_list.hpp"

#include <fmt/format.h>
#include <openssl/pem.h>

#include <algorithm>
#include <arpa/inet.h>
#include <ctime>

namespace baokeeper::pki {
namespace {

constexpr std::string_view kNoCertificate = "not a PEM certificate";

std::string octets_hex(const ASN1_OCTET_STRING* octets) {
  return octets == nullptr
             ? std::string()
             : to_hex(std::span(ASN1_STRING_get0_data(octets),
                                static_cast<std::size_t>(ASN1_STRING_length(octets))));
}

std::string name_text(const X509_NAME* name) {
  const OwnedBio bio = writer();
  X509_NAME_print_ex(bio.get(), name, 0, XN_FLAG_ONELINE & ~XN_FLAG_SPC_EQ);
  return written(bio.get());
}

std::string serial_text(const X509* certificate) {
  const OwnedBignum number(ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate), nullptr));
  if (!number) {
    return {};
  }
  std::string bytes(static_cast<std::size_t>(BN_num_bytes(number.get())), '\0');
  BN_bn2bin(number.get(), reinterpret_cast<unsigned char*>(bytes.data()));
  return to_hex(bytes);
}

std::optional<Time> time_of(const ASN1_TIME* asn1) {
  std::tm parts{};
  if (asn1 == nullptr || ASN1_TIME_to_tm(asn1, &parts) != 1) {
    return std::nullopt;
  }
  return Time(bounded_seconds(timegm(&parts)));
}

std::string address_text(const unsigned char* bytes, int size) {
  char text[INET6_ADDRSTRLEN] = {};
  const int family = size == 4 ? AF_INET : AF_INET6;
  if ((size != 4 && size != 16) || inet_ntop(family, bytes, text, sizeof text) == nullptr) {
    return {};
  }
  return text;
}

SubjectNames names_of(const X509* certificate) {
  SubjectNames names;
  const Owned<GENERAL_NAMES, GENERAL_NAMES_free> list(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  for (int i = 0; list && i < sk_GENERAL_NAME_num(list.get()); ++i) {
    int type = 0;
    const void* value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(list.get(), i), &type);
    const auto* text = static_cast<const ASN1_STRING*>(value);
    if (type == GEN_DNS) {
      names.dns.emplace_back(reinterpret_cast<const char*>(ASN1_STRING_get0_data(text)),
                             static_cast<std::size_t>(ASN1_STRING_length(text)));
    } else if (type == GEN_IPADD) {
      names.ip_addresses.push_back(
          address_text(ASN1_STRING_get0_data(text), ASN1_STRING_length(text)));
    }
  }
  return names;
}

/// One spelling for each address; what is none stays as it is.
std::string canonical_address(const std::string& text) {
  unsigned char bytes[16];
  if (inet_pton(AF_INET, text.c_str(), bytes) == 1) {
    return address_text(bytes, 4);
  }
  return inet_pton(AF_INET6, text.c_str(), bytes) == 1 ? address_text(bytes, 16) : text;
}

bool contains(const std::vector<std::string>& all, const std::string& one) {
  return std::find(all.begin(), all.end(), one) != all.end();
}

/// The first expected name that the certificate lacks, or "".
std::string missing_name(const SubjectNames& present, const SubjectNames& expected) {
  for (const auto& name : expected.dns) {
    if (!contains(present.dns, name)) {
      return name;
    }
  }
  for (const auto& address : expected.ip_addresses) {
    if (!contains(present.ip_addresses, canonical_address(address))) {
      return address;
    }
  }
  return {};
}

bool is_signed_by(X509* certificate, X509* authority) {
  return X509_check_issued(authority, certificate) == X509_V_OK &&
         X509_verify(certificate, X509_get0_pubkey(authority)) == 1;
}

bool belongs(X509* certificate, const Sensitive<std::string>& key_pem) {
  const auto key = load_key(key_pem);
  const ErrorQueue errors;
  return key.ok() && X509_check_private_key(certificate, key->get()) == 1;
}

}  // namespace

/// OpenSSL 3.0 takes 0.2 ms for a certificate, and a pass asks several questions about a CA and a
/// server's certificate in a row. So the last two are kept.
OwnedCertificate read_certificate(std::string_view pem) {
  struct Read {
    std::string digest;  // not the text: somebody may have put a key into it
    OwnedCertificate certificate;
  };
  thread_local Read last;
  thread_local Read before_last;
  std::string digest = sha256_hex(pem);
  if (last.digest != digest) {
    std::swap(last, before_last);
  }
  if (last.digest != digest) {
    const OwnedBio bio = reader(pem);
    last.certificate.reset(PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
    last.digest = std::move(digest);
  }
  X509* const shared = last.certificate.get();
  return OwnedCertificate(shared != nullptr && X509_up_ref(shared) == 1 ? shared : nullptr);
}

Result<Certificate> describe(X509* x509) {
  const auto not_before = time_of(X509_get0_notBefore(x509));
  const auto not_after = time_of(X509_get0_notAfter(x509));
  if (!not_before || !not_after) {
    return make_error(ErrorKind::Malformed, "the certificate's validity is not a time");
  }
  Certificate certificate;
  certificate.subject = name_text(X509_get_subject_name(x509));
  certificate.issuer = name_text(X509_get_issuer_name(x509));
  certificate.serial = serial_text(x509);
  certificate.not_before = *not_before;
  certificate.not_after = *not_after;
  certificate.names = names_of(x509);
  certificate.key_id = octets_hex(X509_get0_subject_key_id(x509));
  certificate.issuer_key_id = octets_hex(X509_get0_authority_key_id(x509));
  certificate.is_authority = X509_check_ca(x509) == 1;
  return certificate;
}

Result<Certificate> parse_certificate(std::string_view pem) {
  const ErrorQueue errors;
  const OwnedCertificate x509 = read_certificate(pem);
  if (!x509) {
    return make_error(ErrorKind::Malformed, std::string(kNoCertificate));
  }
  return describe(x509.get());
}

Result<RevocationList> parse_revocation_list(std::string_view pem) {
  const ErrorQueue errors;
  const OwnedBio bio = reader(pem);
  const Owned<X509_CRL, X509_CRL_free> crl(
      PEM_read_bio_X509_CRL(bio.get(), nullptr, nullptr, nullptr));
  const auto made = crl ? time_of(X509_CRL_get0_lastUpdate(crl.get())) : std::nullopt;
  if (!made) {
    return make_error(ErrorKind::Malformed, "not a PEM CRL");
  }
  return RevocationList{*made, time_of(X509_CRL_get0_nextUpdate(crl.get()))};
}

bool key_belongs_to(std::string_view certificate_pem, const Sensitive<std::string>& key_pem) {
  const ErrorQueue errors;
  const OwnedCertificate x509 = read_certificate(certificate_pem);
  return x509 && belongs(x509.get(), key_pem);
}

std::string_view to_string(ReissueReason reason) { return enum_name(reason); }

std::optional<Reissue> needs_reissue(std::string_view certificate_pem,
                                     const Sensitive<std::string>& key_pem,
                                     const SubjectNames& expected,
                                     std::chrono::nanoseconds rotation_period,
                                     std::string_view ca_certificate_pem,
                                     Time now) {
  const ErrorQueue errors;
  const OwnedCertificate x509 = read_certificate(certificate_pem);
  if (!x509) {
    return Reissue{ReissueReason::CertificateMalformed, std::string(kNoCertificate)};
  }
  const auto certificate = describe(x509.get());
  if (!certificate) {
    return Reissue{ReissueReason::CertificateMalformed, certificate.error().message};
  }
  if (!belongs(x509.get(), key_pem)) {
    return Reissue{ReissueReason::KeyMismatch, "the private key is not the certificate's"};
  }
  const OwnedCertificate authority = read_certificate(ca_certificate_pem);
  if (!authority || !is_signed_by(x509.get(), authority.get())) {
    return Reissue{ReissueReason::AuthorityChanged, "it is not signed by the cluster's CA"};
  }
  const std::string missing = missing_name(certificate->names, expected);
  if (!missing.empty()) {
    return Reissue{ReissueReason::NameMissing, "it lacks the name " + missing};
  }
  if (now < certificate->not_before) {
    return Reissue{ReissueReason::NotYetValid, "its validity has not begun"};
  }
  const std::chrono::nanoseconds life = certificate->not_after - certificate->not_before;
  if (certificate->not_after - now < std::min(rotation_period, life / 3 * 2)) {
    return Reissue{ReissueReason::RotationDue, "its remaining life is below the rotation period"};
  }
  return std::nullopt;
}

}  // namespace baokeeper::pki
