// The Transit engine of another OpenBao.
#include "../validation/field_rules.hpp"
#include "kinds.hpp"

#include "baokeeper/api/store_target.hpp"
#include "baokeeper/base/url.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kTransitSettings[] = {
    {schema::kTransitSeal.address, "address"},
    {schema::kTransitSeal.keyName, "key_name"},
    {schema::kTransitSeal.mountPath, "mount_path"},
    {schema::kTransitSeal.namespace_, "namespace"},
    {schema::kTransitSeal.token, "token", Secret},
    {schema::kTransitSeal.disableRenewal, "disable_renewal"},
    {schema::kTransitSeal.tlsCACert, "tls_ca_cert"},
    {schema::kTransitSeal.tlsClientCert, "tls_client_cert"},
    {schema::kTransitSeal.tlsClientKey, "tls_client_key"},
    {schema::kTransitSeal.tlsServerName, "tls_server_name"},
    {schema::kTransitSeal.tlsSkipVerify, "tls_skip_verify"},
};

/// The server takes a CA that is not there for a fault, so it is named only where the Secret has
/// one.
constexpr SealCredential kTransitCredentials[] = {
    {"token", "token", SealCredential::File, true},
    {"ca.crt", "tls_ca_cert", SealCredential::Path},
};

std::string host_of(std::string_view url) {
  return std::string(split_host_and_port(split_url(url, "/").authority).host);
}

std::vector<SealPeer> transit_peers(const Cluster&, const Object& unseal) {
  const auto address = text_at(unseal, schema::kUnseal.transit.address);
  return {{host_of(address), store_port(address)}};
}

void check_transit(const Cluster& cluster, Problems& problems) {
  const auto address = text_at(cluster.spec, schema::kSpec.unseal.transit.address);
  if (!address.starts_with("https://") && !address.starts_with("http://")) {
    invalid(problems, "spec.unseal.transit.address", "must begin with https:// or http://");
  }
  if (seal_secret_name(cluster).empty()) {
    invalid(problems,
            "spec.unseal.credentialsSecretRef",
            "must name a Secret whose key token holds a token of the other OpenBao");
  }
  if (cluster.profile() == Profile::Hardened &&
      flag_at(cluster.spec, schema::kSpec.unseal.transit.tlsSkipVerify)) {
    invalid(problems, "spec.unseal.transit.tlsSkipVerify", "must be false for profile Hardened");
  }
}

}  // namespace

const SealKind kTransit{.type = "transit",
                        .block = schema::kUnseal.transit,
                        .settings = kTransitSettings,
                        .credentials = kTransitCredentials,
                        .peers = transit_peers,
                        .check = check_transit};

}  // namespace baokeeper::api::seals
