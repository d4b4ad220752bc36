// Throw-away certificates for tests: a CA with an ECDSA P-256 key, and leaves with the names one
// asks for.
#pragma once

#include "baokeeper/net/tls_context.hpp"

#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cstdlib>
#include <memory>
#include <string>
#include <vector>

namespace baokeeper::test {

class CertificateAuthority {
 public:
  explicit CertificateAuthority(const std::string& name = "test CA") : key_(new_key()) {
    certificate_ = make(name, "CA:TRUE", "", key_.get(), nullptr);
  }

  std::string pem() const { return pem_of(certificate_.get()); }

  /// A leaf for `names` in OpenSSL's subjectAltName form: "DNS:localhost,IP:127.0.0.1".
  net::TlsMaterial issue(const std::string& names) const {
    const Key key(new_key());
    const auto leaf = make("leaf", "CA:FALSE", names, key.get(), this);
    net::TlsMaterial material;
    material.certificate = pem_of(leaf.get());
    material.key = Sensitive<std::string>(pem_of(key.get()));
    return material;
  }

 private:
  struct Free {
    void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
    void operator()(X509* certificate) const { X509_free(certificate); }
    void operator()(BIO* bio) const { BIO_free_all(bio); }
  };
  using Key = std::unique_ptr<EVP_PKEY, Free>;
  using Certificate = std::unique_ptr<X509, Free>;

  static EVP_PKEY* new_key() { return EVP_EC_gen("P-256"); }

  static void extend(X509* certificate, X509* issuer, int id, const std::string& value) {
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str());
    if (extension == nullptr) {
      std::abort();
    }
    X509_add_ext(certificate, extension, -1);
    X509_EXTENSION_free(extension);
  }

  static Certificate make(const std::string& name,
                          const std::string& constraints,
                          const std::string& alternatives,
                          EVP_PKEY* key,
                          const CertificateAuthority* issuer) {
    static long serial = 1;
    Certificate made(X509_new());
    X509_set_version(made.get(), 2);
    ASN1_INTEGER_set(X509_get_serialNumber(made.get()), ++serial);
    X509_gmtime_adj(X509_getm_notBefore(made.get()), -3600);
    X509_gmtime_adj(X509_getm_notAfter(made.get()), 86400);
    X509_set_pubkey(made.get(), key);
    const std::unique_ptr<X509_NAME, void (*)(X509_NAME*)> subject(X509_NAME_new(), X509_NAME_free);
    X509_NAME_add_entry_by_txt(subject.get(),
                               "CN",
                               MBSTRING_ASC,
                               reinterpret_cast<const unsigned char*>(name.c_str()),
                               -1,
                               -1,
                               0);
    X509_set_subject_name(made.get(), subject.get());
    X509* signer = issuer ? issuer->certificate_.get() : made.get();
    X509_set_issuer_name(made.get(), X509_get_subject_name(signer));
    extend(made.get(), signer, NID_basic_constraints, "critical," + constraints);
    // Key identifiers tell two CAs of the same name apart: a renewed one, for instance.
    extend(made.get(), signer, NID_subject_key_identifier, "hash");
    if (issuer != nullptr) {
      extend(made.get(), signer, NID_authority_key_identifier, "keyid:always");
    }
    if (!alternatives.empty()) {
      extend(made.get(), signer, NID_subject_alt_name, alternatives);
    }
    X509_sign(made.get(), issuer ? issuer->key_.get() : key, EVP_sha256());
    return made;
  }

  static std::string text_of(BIO* bio) {
    char* text = nullptr;
    const long size = BIO_get_mem_data(bio, &text);
    return std::string(text, static_cast<std::size_t>(size));
  }
  static std::string pem_of(X509* certificate) {
    const std::unique_ptr<BIO, Free> bio(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(bio.get(), certificate);
    return text_of(bio.get());
  }
  static std::string pem_of(EVP_PKEY* key) {
    const std::unique_ptr<BIO, Free> bio(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey(bio.get(), key, nullptr, nullptr, 0, nullptr, nullptr);
    return text_of(bio.get());
  }

  Key key_;
  Certificate certificate_;
};

}  // namespace baokeeper::test
