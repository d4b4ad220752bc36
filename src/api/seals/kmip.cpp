// A key server that speaks KMIP. Certificates are files of the Secret with credentials.
#include "../validation/field_rules.hpp"
#include "kinds.hpp"

#include "baokeeper/api/store_target.hpp"

namespace baokeeper::api::seals {
namespace {

constexpr int kKmipPort = 5696;

constexpr SealSetting kKmipSettings[] = {
    {schema::kKmipSeal.endpoint, "endpoint"},
    {schema::kKmipSeal.kmsKeyID, "kms_key_id"},
    {schema::kKmipSeal.clientCert, "client_cert"},
    {schema::kKmipSeal.clientKey, "client_key"},
    {schema::kKmipSeal.caCert, "ca_cert"},
    {schema::kKmipSeal.serverName, "server_name"},
    {schema::kKmipSeal.timeout, "timeout"},
    {schema::kKmipSeal.encryptAlg, "encrypt_alg"},
    {schema::kKmipSeal.tls12Ciphers, "tls12_ciphers"},
    {schema::kKmipSeal.disabled, ""},
    {schema::kKmipSeal.address, ""},
    {schema::kKmipSeal.certificate, ""},
    {schema::kKmipSeal.key, ""},
    {schema::kKmipSeal.tlsServerName, ""},
    {schema::kKmipSeal.tlsSkipVerify, ""},
};

std::vector<SealPeer> kmip_peers(const Cluster&, const Object& unseal) {
  const auto endpoint = text_at(unseal, schema::kUnseal.kmip.endpoint);
  const auto colon = endpoint.rfind(':');
  const bool has_port = colon != std::string_view::npos;
  return {{std::string(endpoint.substr(0, colon)), has_port ? store_port(endpoint) : kKmipPort}};
}

void check_kmip(const Cluster& cluster, Problems& problems) {
  const auto& block = object_at(cluster.spec, schema::kSpec.unseal.kmip);
  if (!text_at(block, schema::kKmipSeal.address).empty()) {
    invalid(problems,
            "spec.unseal.kmip.address",
            "names no key, so no server could start with it: use endpoint, kmsKeyID, clientCert "
            "and clientKey instead of address, certificate and key");
  } else if (text_at(block, schema::kKmipSeal.endpoint).find(':') == std::string_view::npos) {
    invalid(problems, "spec.unseal.kmip.endpoint", "must be host:port, usually with port 5696");
  }
}

}  // namespace

const SealKind kKmip{.type = "kmip",
                     .block = schema::kUnseal.kmip,
                     .settings = kKmipSettings,
                     .peers = kmip_peers,
                     .check = check_kmip};

}  // namespace baokeeper::api::seals
