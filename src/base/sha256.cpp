#include "baokeeper/base/sha256.hpp"

#include "baokeeper/base/text.hpp"

#include <openssl/evp.h>

#include <new>

namespace baokeeper {
namespace {

EVP_MD_CTX* cast(void* context) { return static_cast<EVP_MD_CTX*>(context); }

}  // namespace

void Sha256::Free::operator()(void* context) const { EVP_MD_CTX_free(cast(context)); }

Sha256::Sha256() : context_(EVP_MD_CTX_new()) {
  if (!context_ || EVP_DigestInit_ex(cast(context_.get()), EVP_sha256(), nullptr) != 1) {
    throw std::bad_alloc();
  }
}
Sha256::Sha256(Sha256&&) noexcept = default;
Sha256& Sha256::operator=(Sha256&&) noexcept = default;
Sha256::~Sha256() = default;

void Sha256::update(std::string_view bytes) {
  EVP_DigestUpdate(cast(context_.get()), bytes.data(), bytes.size());
}

std::string Sha256::finish_hex() {
  unsigned char digest[EVP_MAX_MD_SIZE];
  unsigned size = 0;
  EVP_DigestFinal_ex(cast(context_.get()), digest, &size);
  return to_hex(std::span(digest, size));
}

}  // namespace baokeeper
