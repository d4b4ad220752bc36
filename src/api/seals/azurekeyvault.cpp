// Azure Key Vault. With AKS workload identity the server has to be told so: without auth_method it
// asks for a managed identity, and hangs.
#include "../validation/field_rules.hpp"
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kAzureSettings[] = {
    {schema::kAzureSeal.vaultName, "vault_name"},
    {schema::kAzureSeal.keyName, "key_name"},
    {schema::kAzureSeal.tenantID, "tenant_id"},
    {schema::kAzureSeal.clientID, "client_id"},
    {schema::kAzureSeal.clientSecret, "AZURE_CLIENT_SECRET", Secret},
    {schema::kAzureSeal.environment, "environment"},
    {schema::kAzureSeal.resource, "resource"},
    {schema::kAzureSeal.authMethod, "auth_method"},
    {schema::kAzureSeal.workloadIdentity, SealSetting::kElsewhere},
};

constexpr SealCredential kAzureCredentials[] = {
    {"AZURE_TENANT_ID", "tenant_id"},
    {"AZURE_CLIENT_ID", "client_id"},
    {"AZURE_CLIENT_SECRET", "client_secret"},
    {"AZURE_ENVIRONMENT", "AZURE_ENVIRONMENT", SealCredential::Variable},
    {"AZURE_AD_RESOURCE", "AZURE_AD_RESOURCE", SealCredential::Variable},
};

bool has_workload_identity(const Object& unseal) {
  return text_at(unseal, schema::kUnseal.azureKeyVault.authMethod) == "workload_identity";
}

std::vector<SealPeer> azure_peers(const Cluster&, const Object& unseal) {
  std::vector<SealPeer> peers{{}};
  if (uses_identity(unseal) && !has_workload_identity(unseal)) {
    peers.push_back({std::string(kMachineIdentity), 80});
  }
  return peers;
}

void check_azure(const Cluster& cluster, Problems& problems) {
  const auto& unseal = object_at(cluster.spec, schema::kSpec.unseal);
  const bool names_client =
      !text_at(unseal, schema::kUnseal.azureKeyVault.workloadIdentity.clientID).empty();
  if (names_client && !has_workload_identity(unseal)) {
    invalid(problems,
            "spec.unseal.azureKeyVault.authMethod",
            "must be workload_identity where workloadIdentity is set: else the server asks for a "
            "managed identity, and hangs");
  }
}

}  // namespace

const SealKind kAzureKeyVault{.type = "azurekeyvault",
                              .block = schema::kUnseal.azureKeyVault,
                              .settings = kAzureSettings,
                              .credentials = kAzureCredentials,
                              .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-azure",
                              .plugin_version = "v0.1.0",
                              .plugin_since = "2.7.0",
                              .peers = azure_peers,
                              .check = check_azure};

}  // namespace baokeeper::api::seals
