// Oracle Cloud's KMS: with an API key in the Secret, else as the machine.
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

constexpr SealSetting kOciSettings[] = {
    {schema::kOciSeal.keyID, "key_id"},
    {schema::kOciSeal.cryptoEndpoint, "crypto_endpoint"},
    {schema::kOciSeal.managementEndpoint, "management_endpoint"},
    {schema::kOciSeal.authTypeAPIKey, "auth_type_api_key"},
    {schema::kOciSeal.disabled, ""},
    {schema::kOciSeal.authType, ""},
    {schema::kOciSeal.compartmentID, ""},
};

constexpr SealCredential kOciCredentials[] = {
    {"config", "OCI_CONFIG_FILE", SealCredential::PathVariable},
};

std::vector<SealPeer> oci_peers(const Cluster&, const Object& unseal) {
  std::vector<SealPeer> peers{{}};
  if (uses_identity(unseal)) {
    peers.push_back({std::string(kMachineIdentity), 80});
  }
  return peers;
}

}  // namespace

// Later plugins than v0.1.1 take auth_type_api_key for its opposite.
const SealKind kOciKms{.type = "ocikms",
                       .block = schema::kUnseal.ocikms,
                       .settings = kOciSettings,
                       .credentials = kOciCredentials,
                       .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-oci",
                       .plugin_version = "v0.1.1",
                       .plugin_since = "2.7.0",
                       .peers = oci_peers};

}  // namespace baokeeper::api::seals
