#include "baokeeper/workload/oidc_discovery.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/jwks.hpp"

namespace baokeeper::workload {
namespace {

constexpr async::Duration kKeep = std::chrono::minutes{10};
constexpr async::Duration kLeast = std::chrono::seconds{10};  // between two questions
constexpr async::Duration kKeepRetired = std::chrono::hours{1};

}  // namespace

std::string OidcIssuer::hash() const {
  std::string all = issuer;
  for (const auto& pem : jwks_pems) {
    all += "\n" + pem;
  }
  return sha256_hex(all).substr(0, 16);
}

void OidcDiscovery::look_again() {
  if (known_ && clock_.now() - read_at_ >= kLeast) {
    read_at_ = clock_.now() - kKeep;
  }
}

async::Task<Result<OidcIssuer>> OidcDiscovery::facts() {
  if (known_ && clock_.now() - read_at_ < kKeep) {
    co_return *known_;
  }
  auto configuration = co_await api_.get_path("/.well-known/openid-configuration");
  CO_RETURN_IF_ERROR(configuration);
  OidcIssuer found;
  found.issuer = kube::text_at(configuration.value(), {"issuer"});
  auto keys = co_await api_.get_path("/openid/v1/jwks");
  CO_RETURN_IF_ERROR(keys);
  auto pems = pki::jwks_to_pems(keys.value());
  CO_RETURN_IF_ERROR(pems);
  if (found.issuer.empty() || pems->empty()) {
    co_return make_error(ErrorKind::Malformed,
                         "the API server names no issuer or no key for service account tokens",
                         "OIDCDiscoveryIncomplete");
  }
  const async::TimePoint now = clock_.now();
  for (auto& pem : *pems) {
    last_published_[std::move(pem)] = now;
  }
  std::erase_if(last_published_,
                [now](const auto& key) { return now - key.second >= kKeepRetired; });
  for (const auto& [pem, seen] : last_published_) {
    found.jwks_pems.push_back(pem);
  }
  known_ = found;
  read_at_ = now;
  co_return found;
}

}  // namespace baokeeper::workload
