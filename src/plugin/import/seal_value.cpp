#include "seal_value.hpp"

namespace baokeeper::plugin::chart {
namespace {

struct SealKey {
  std::string_view seal;
  std::string_view key;
  std::string_view variables;
  std::string_view otherwise =
      {};  // for a field that is required; kFillIn where there is no default
};

constexpr SealKey kSealKeys[] = {
    {"awskms", "region", "AWS_REGION AWS_DEFAULT_REGION", kFillIn},
    {"awskms", "kms_key_id", "AWSKMS_WRAPPER_KEY_ID *_AWSKMS_SEAL_KEY_ID", kFillIn},
    {"awskms", "endpoint", "AWS_KMS_ENDPOINT"},
    {"awskms", "access_key", "AWS_ACCESS_KEY_ID"},
    {"awskms", "secret_key", "AWS_SECRET_ACCESS_KEY"},
    {"awskms", "session_token", "AWS_SESSION_TOKEN"},
    {"gcpckms", "project", "GOOGLE_PROJECT", kFillIn},
    {"gcpckms", "region", "GOOGLE_REGION", "global"},
    {"gcpckms", "key_ring", "GCPCKMS_WRAPPER_KEY_RING *_GCPCKMS_SEAL_KEY_RING", kFillIn},
    {"gcpckms", "crypto_key", "GCPCKMS_WRAPPER_CRYPTO_KEY *_GCPCKMS_SEAL_CRYPTO_KEY", kFillIn},
    {"gcpckms", "credentials", "GOOGLE_CREDENTIALS GOOGLE_APPLICATION_CREDENTIALS"},
    {"azurekeyvault",
     "vault_name",
     "AZUREKEYVAULT_WRAPPER_VAULT_NAME *_AZUREKEYVAULT_VAULT_NAME",
     kFillIn},
    {"azurekeyvault",
     "key_name",
     "AZUREKEYVAULT_WRAPPER_KEY_NAME *_AZUREKEYVAULT_KEY_NAME",
     kFillIn},
    {"azurekeyvault", "tenant_id", "AZURE_TENANT_ID"},
    {"azurekeyvault", "client_id", "AZURE_CLIENT_ID"},
    {"azurekeyvault", "client_secret", "AZURE_CLIENT_SECRET"},
    {"azurekeyvault", "environment", "AZURE_ENVIRONMENT"},
    {"azurekeyvault", "resource", "AZURE_AD_RESOURCE"},
    {"azurekeyvault", "auth_method", "*_AZUREKEYVAULT_AUTH_METHOD"},
    {"transit", "address", "TRANSIT_WRAPPER_ADDR *_TRANSIT_SEAL_ADDR *_ADDR", kFillIn},
    {"transit", "token", "TRANSIT_WRAPPER_TOKEN *_TRANSIT_SEAL_TOKEN *_TOKEN"},
    {"transit", "key_name", "TRANSIT_WRAPPER_KEY_NAME *_TRANSIT_SEAL_KEY_NAME", kFillIn},
    {"transit", "mount_path", "TRANSIT_WRAPPER_MOUNT_PATH *_TRANSIT_SEAL_MOUNT_PATH", kFillIn},
    {"transit",
     "disable_renewal",
     "TRANSIT_WRAPPER_DISABLE_RENEWAL *_TRANSIT_SEAL_DISABLE_RENEWAL"},
    {"transit", "namespace", "*_NAMESPACE"},
    {"transit", "tls_ca_cert", "*_CACERT"},
    {"transit", "tls_skip_verify", "*_SKIP_VERIFY"},
    {"ocikms", "key_id", "OCIKMS_WRAPPER_KEY_ID *_OCIKMS_SEAL_KEY_ID", kFillIn},
    {"ocikms",
     "crypto_endpoint",
     "OCIKMS_WRAPPER_CRYPTO_ENDPOINT *_OCIKMS_CRYPTO_ENDPOINT",
     kFillIn},
    {"ocikms",
     "management_endpoint",
     "OCIKMS_WRAPPER_MANAGEMENT_ENDPOINT *_OCIKMS_MANAGEMENT_ENDPOINT",
     kFillIn},
    {"pkcs11", "lib", "*_HSM_LIB", kFillIn},
    {"pkcs11", "slot", "*_HSM_SLOT"},
    {"pkcs11", "token_label", "*_HSM_TOKEN_LABEL"},
    {"pkcs11", "pin", "*_HSM_PIN"},
    {"pkcs11", "key_label", "*_HSM_KEY_LABEL"},
    {"pkcs11", "key_id", "*_HSM_KEY_ID"},
    {"pkcs11", "mechanism", "*_HSM_MECHANISM"},
    {"pkcs11", "rsa_oaep_hash", "*_HSM_RSA_OAEP_HASH"},
    {"kmip", "kms_key_id", "", kFillIn},
    {"kmip", "client_cert", "", kFillIn},
    {"kmip", "client_key", "", kFillIn},
    {"static", "current_key", "*_STATIC_SEAL_CURRENT_KEY"},
    {"static", "current_key_id", "*_STATIC_SEAL_CURRENT_KEY_ID"},
    {"static", "previous_key", "*_STATIC_SEAL_PREVIOUS_KEY"},
    {"static", "previous_key_id", "*_STATIC_SEAL_PREVIOUS_KEY_ID"},
};

/// The variable that a value such as env://NAME, ${NAME} or $NAME stands for.
const Variable* variable_named_by(const Draft& draft, std::string_view text) {
  const auto name = text.starts_with("env://") ? text.substr(6)
                    : text.starts_with("${")   ? text.substr(2, text.size() - 3)
                    : text.starts_with("$(")   ? text.substr(2, text.size() - 3)
                    : text.starts_with('$')    ? text.substr(1)
                    : text == "TRANSIT_ADDR"   ? text
                                               : std::string_view();
  return draft.variable(name);
}

}  // namespace

SealValue seal_value(Draft& draft, const Node& block, std::string_view key) {
  const auto* row = std::ranges::find_if(
      kSealKeys, [&](const SealKey& one) { return one.seal == block.name && one.key == key; });
  const bool listed = row != std::end(kSealKeys);
  const Node written = block[key];
  const Variable* variable = variable_named_by(draft, written.text());
  const bool named = variable != nullptr;
  // The block wins over the general variables of a client, but not over the seal's own.
  const bool block_wins =
      (block.name == "transit" && is_among(key, "address token tls_ca_cert tls_skip_verify")) ||
      (block.name == "awskms" && key == "region");
  if (!named && listed) {
    variable = draft.variable(row->variables);
  }
  if (!named && variable != nullptr && block_wins && written &&
      !has_text(variable->name, "TRANSIT_")) {
    variable = nullptr;
  }
  SealValue found{variable == nullptr ? written : variable->node, {}, listed ? row->otherwise : ""};
  if (variable != nullptr && variable->in_secret) {
    found.hidden = variable->source();
  } else if (written.text().starts_with("file://") && variable == nullptr) {
    found.hidden = draft.file_source(written.text().substr(7), written);
  } else if (written.text().starts_with("env://") && variable == nullptr) {
    found.hidden = {{}, {}, "the variable that " + written.path + " names"};
  }
  draft.ledger.carried(written);
  draft.ledger.carried(found.node);
  for (const std::string& name :
       split_at(listed && key != "tls_ca_cert" ? row->variables : "", ' ')) {
    if (const Variable* other = draft.variable(name)) {
      draft.ledger.no_effect(other->node, "The seal takes this setting from another place.");
    }
  }
  return found;
}

}  // namespace baokeeper::plugin::chart
