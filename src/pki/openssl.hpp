// Owners for OpenSSL's objects, and the error queue's end: whoever leaves an entry there confuses
// the next TLS call of the thread.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/pki/certificate.hpp"
#include "baokeeper/pki/key.hpp"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::pki {

template <auto free>
struct Free {
  template <class T>
  void operator()(T* object) const {
    free(object);
  }
};

template <class T, auto free>
using Owned = std::unique_ptr<T, Free<free>>;

using OwnedBio = Owned<BIO, BIO_free_all>;
using OwnedBignum = Owned<BIGNUM, BN_free>;
using OwnedKey = Owned<EVP_PKEY, EVP_PKEY_free>;
using OwnedKeyContext = Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using OwnedCertificate = Owned<X509, X509_free>;
using OwnedExtension = Owned<X509_EXTENSION, X509_EXTENSION_free>;

/// Empties the thread's error queue when it goes.
struct ErrorQueue {
  ErrorQueue() { ERR_clear_error(); }
  ~ErrorQueue() { ERR_clear_error(); }
  ErrorQueue(const ErrorQueue&) = delete;
  ErrorQueue& operator=(const ErrorQueue&) = delete;
};

inline OwnedBio reader(std::string_view text) {
  return OwnedBio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

inline OwnedBio writer() { return OwnedBio(BIO_new(BIO_s_mem())); }

inline std::string written(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return {data, static_cast<std::size_t>(size)};
}

/// The first certificate of a PEM text, or null. Others may hold it too: do not change it.
OwnedCertificate read_certificate(std::string_view pem);

/// What a certificate says. Malformed: its validity is not a time.
Result<Certificate> describe(X509* certificate);

struct OpenedPair {
  OwnedCertificate certificate;
  PrivateKey key;
};

}  // namespace baokeeper::pki
