// Google Cloud KMS. Without a Secret the identity of the pod counts (GKE: an annotation of
// spec.serviceAccount).
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

constexpr int kGkePort = 988;  // where GKE's own metadata server listens behind the redirection

constexpr SealSetting kGoogleSettings[] = {
    {schema::kGcpSeal.project, "project"},
    {schema::kGcpSeal.region, "region"},
    {schema::kGcpSeal.keyRing, "key_ring"},
    {schema::kGcpSeal.cryptoKey, "crypto_key"},
    {schema::kGcpSeal.credentials, "credentials"},
};

constexpr SealCredential kGoogleCredentials[] = {
    {"credentials.json", "credentials", SealCredential::Path},
};

std::vector<SealPeer> google_peers(const Cluster&, const Object& unseal) {
  std::vector<SealPeer> peers{{}};
  if (uses_identity(unseal)) {
    peers.push_back({std::string(kMachineIdentity), 80});
    peers.push_back({"169.254.169.252/32", kGkePort});
  }
  return peers;
}

}  // namespace

const SealKind kGcpCloudKms{.type = "gcpckms",
                            .block = schema::kUnseal.gcpCloudKMS,
                            .settings = kGoogleSettings,
                            .credentials = kGoogleCredentials,
                            .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-gcp",
                            .plugin_version = "v0.1.0",
                            .plugin_since = "2.7.0",
                            .peers = google_peers};

}  // namespace baokeeper::api::seals
