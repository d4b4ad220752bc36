// A hardware security module, through the vendor's library in the server's image. Whom the library
// has to reach only spec.network.egressRules can say.
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kPkcs11Settings[] = {
    {schema::kPkcs11Seal.lib, "lib"},
    {schema::kPkcs11Seal.slot, "slot"},
    {schema::kPkcs11Seal.tokenLabel, "token_label"},
    {schema::kPkcs11Seal.pin, "BAO_HSM_PIN", Secret},
    {schema::kPkcs11Seal.keyLabel, "key_label"},
    {schema::kPkcs11Seal.keyID, "key_id"},
    {schema::kPkcs11Seal.mechanism, "mechanism"},
    {schema::kPkcs11Seal.rsaOAEPHash, "rsa_oaep_hash"},
    {schema::kPkcs11Seal.disableSoftwareEncryption, "disable_software_encryption"},
    {schema::kPkcs11Seal.disabled, ""},
    {schema::kPkcs11Seal.hmacKeyLabel, ""},
    {schema::kPkcs11Seal.generateKey, ""},
    {schema::kPkcs11Seal.rsaEncryptLocal, ""},
    {schema::kPkcs11Seal.runtime, SealSetting::kElsewhere},
};

constexpr SealCredential kPkcs11Credentials[] = {
    {"BAO_HSM_PIN", "pin"},
};

}  // namespace

const SealKind kPkcs11{.type = "pkcs11",
                       .block = schema::kUnseal.pkcs11,
                       .settings = kPkcs11Settings,
                       .credentials = kPkcs11Credentials,
                       .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-pkcs11",
                       .plugin_version = "v0.2.1",
                       .plugin_since = "2.7.0"};

}  // namespace baokeeper::api::seals
