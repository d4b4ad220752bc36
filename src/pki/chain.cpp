#include "baokeeper/pki/chain.hpp"

#include "openssl.hpp"

#include <openssl/pem.h>
#include <openssl/x509_vfy.h>

#include <algorithm>
#include <vector>

namespace baokeeper::pki {
namespace {

constexpr std::size_t kMostCertificates = 64;

std::vector<OwnedCertificate> read_all(std::string_view pem) {
  std::vector<OwnedCertificate> all;
  const OwnedBio bio = reader(pem);
  while (all.size() < kMostCertificates) {
    OwnedCertificate next(PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
    if (!next) {
      break;
    }
    all.push_back(std::move(next));
  }
  return all;
}

void free_stack(STACK_OF(X509) * stack) { sk_X509_free(stack); }

struct Verdict {
  std::string refusal;                    // "" when the certificate is taken
  std::vector<OwnedCertificate> issuers;  // then: from its own up to the trusted one
};

/// Without `now`, no certificate is too old or too young.
Verdict verify_chain(const std::vector<OwnedCertificate>& chain,
                     const std::vector<OwnedCertificate>& authorities,
                     std::optional<Time> now) {
  if (chain.empty() || authorities.empty()) {
    return {chain.empty() ? "it is no certificate in PEM" : "the CA is no certificate in PEM", {}};
  }
  const Owned<X509_STORE, X509_STORE_free> trusted(X509_STORE_new());
  for (const auto& authority : authorities) {
    X509_STORE_add_cert(trusted.get(), authority.get());
  }
  const Owned<STACK_OF(X509), free_stack> between(sk_X509_new_null());
  std::for_each(chain.begin() + 1, chain.end(), [&](const OwnedCertificate& one) {
    sk_X509_push(between.get(), one.get());
  });
  const Owned<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
  if (X509_STORE_CTX_init(check.get(), trusted.get(), chain.front().get(), between.get()) != 1) {
    return {"it cannot be checked", {}};
  }
  // As Go does, a CA that is trusted need not be a root.
  X509_VERIFY_PARAM* how = X509_STORE_CTX_get0_param(check.get());
  X509_VERIFY_PARAM_set_flags(how, X509_V_FLAG_PARTIAL_CHAIN | X509_V_FLAG_NO_CHECK_TIME);
  X509_VERIFY_PARAM_set_purpose(how, X509_PURPOSE_SSL_SERVER);
  if (now) {
    X509_VERIFY_PARAM_set_time(how,
                               std::chrono::system_clock::to_time_t(*now));  // wins over the flag
  }
  if (X509_verify_cert(check.get()) != 1) {
    return {X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get())), {}};
  }
  Verdict taken;
  const auto* used = X509_STORE_CTX_get0_chain(check.get());
  for (int index = 1; index < sk_X509_num(used); ++index) {
    X509* issuer = sk_X509_value(used, index);
    X509_up_ref(issuer);
    taken.issuers.emplace_back(issuer);
  }
  return taken;
}

bool ends_earlier(const OwnedCertificate& one, const OwnedCertificate& other) {
  return ASN1_TIME_compare(X509_get0_notAfter(one.get()), X509_get0_notAfter(other.get())) < 0;
}

std::string chain_member_pem(const OwnedCertificate& certificate) {
  const OwnedBio bio(BIO_new(BIO_s_mem()));
  if (!bio || PEM_write_bio_X509(bio.get(), certificate.get()) != 1) {
    return {};
  }
  std::string text(BIO_ctrl_pending(bio.get()), '\0');
  BIO_read(bio.get(), text.data(), static_cast<int>(text.size()));
  return text;
}

}  // namespace

std::string why_refused(std::string_view chain_pem, std::string_view ca_pem, Time now) {
  const ErrorQueue errors;
  return verify_chain(read_all(chain_pem), read_all(ca_pem), now).refusal;
}

std::optional<Certificate> first_issuer_to_end(std::string_view chain_pem,
                                               std::string_view ca_pem) {
  const ErrorQueue errors;
  auto chain = read_all(chain_pem);
  auto authorities = read_all(ca_pem);
  OwnedCertificate last;
  // Takes away the issuer that ends first, as time will, until no chain is left.
  for (std::size_t round = 0; round < 2 * kMostCertificates; ++round) {
    Verdict verdict = verify_chain(chain, authorities, std::nullopt);
    if (verdict.issuers.empty()) {
      break;
    }
    OwnedCertificate first = std::move(*std::ranges::min_element(verdict.issuers, ends_earlier));
    const auto is_first = [&first](const OwnedCertificate& one) {
      return X509_cmp(one.get(), first.get()) == 0;
    };
    std::erase_if(authorities, is_first);
    chain.erase(std::remove_if(chain.begin() + 1, chain.end(), is_first), chain.end());
    if (!last || ends_earlier(last, first)) {
      last = std::move(first);
    }
  }
  if (!last) {
    return std::nullopt;
  }
  auto parsed = parse_certificate(chain_member_pem(last));
  return parsed ? std::optional(std::move(parsed).value()) : std::nullopt;
}

std::string only_certificates(std::string_view pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  constexpr std::string_view kEnd = "-----END CERTIFICATE-----";
  std::string certificates;
  for (auto begin = pem.find(kBegin); begin != std::string_view::npos;
       begin = pem.find(kBegin, begin + 1)) {
    const auto end = pem.find("-----", begin + kBegin.size());
    if (end != std::string_view::npos && pem.substr(end).starts_with(kEnd)) {
      certificates += pem.substr(begin, end + kEnd.size() - begin);
      certificates += '\n';
    }
  }
  return certificates;
}

bool covers(const SubjectNames& names, std::string_view name) {
  const auto dot = name.find('.');
  const std::string wildcard =
      dot == std::string_view::npos ? std::string() : "*" + std::string(name.substr(dot));
  return std::any_of(names.dns.begin(), names.dns.end(), [&](const std::string& one) {
    return one == name || one == wildcard;
  });
}

}  // namespace baokeeper::pki
