// A key server that speaks KMIP. Certificates are files of the Secret with credentials.
#include "../validation/field_rules.hpp"
#include "kinds.hpp"

#include "baokeeper/api/store_target.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr int kKmipPort = 5696;

constexpr SealSetting kKmipSettings[] = {
    {"endpoint", "endpoint"},
    {"kmsKeyID", "kms_key_id"},
    {"clientCert", "client_cert"},
    {"clientKey", "client_key"},
    {"caCert", "ca_cert"},
    {"serverName", "server_name"},
    {"timeout", "timeout", Integer},
    {"encryptAlg", "encrypt_alg"},
    {"tls12Ciphers", "tls12_ciphers"},
    {"disabled", "", Flag},
    {"address", ""},
    {"certificate", ""},
    {"key", ""},
    {"tlsServerName", ""},
    {"tlsSkipVerify", "", Flag},
};

std::vector<SealPeer> kmip_peers(const Cluster&, const Object& unseal) {
  const auto endpoint = kube::text_at(unseal, {"kmip", "endpoint"});
  const auto colon = endpoint.rfind(':');
  const bool has_port = colon != std::string_view::npos;
  return {{std::string(endpoint.substr(0, colon)), has_port ? store_port(endpoint) : kKmipPort}};
}

void check_kmip(const Cluster& cluster, Problems& problems) {
  const auto& block = kube::object_at(cluster.spec, {"unseal", "kmip"});
  if (!kube::text_at(block, {"address"}).empty()) {
    invalid(problems,
            "spec.unseal.kmip.address",
            "names no key, so no server could start with it: use endpoint, kmsKeyID, clientCert "
            "and clientKey instead of address, certificate and key");
  } else if (kube::text_at(block, {"endpoint"}).find(':') == std::string_view::npos) {
    invalid(problems, "spec.unseal.kmip.endpoint", "must be host:port, usually with port 5696");
  }
}

}  // namespace

const SealKind kKmip{.type = "kmip",
                     .block = "kmip",
                     .settings = kKmipSettings,
                     .peers = kmip_peers,
                     .check = check_kmip};

}  // namespace baokeeper::api::seals
