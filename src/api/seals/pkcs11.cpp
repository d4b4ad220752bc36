// A hardware security module, through the vendor's library in the server's image. Whom the library
// has to reach only spec.network.egressRules can say.
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kPkcs11Settings[] = {
    {"lib", "lib"},
    {"slot", "slot"},
    {"tokenLabel", "token_label"},
    {"pin", "BAO_HSM_PIN", Secret},
    {"keyLabel", "key_label"},
    {"keyID", "key_id"},
    {"mechanism", "mechanism"},
    {"rsaOAEPHash", "rsa_oaep_hash"},
    {"disableSoftwareEncryption", "disable_software_encryption", Flag},
    {"disabled", "", Flag},
    {"hmacKeyLabel", ""},
    {"generateKey", "", Flag},
    {"rsaEncryptLocal", "", Flag},
    {"runtime", SealSetting::kElsewhere, Tree},
};

constexpr SealCredential kPkcs11Credentials[] = {
    {"BAO_HSM_PIN", "pin"},
};

}  // namespace

const SealKind kPkcs11{.type = "pkcs11",
                       .block = "pkcs11",
                       .settings = kPkcs11Settings,
                       .credentials = kPkcs11Credentials,
                       .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-pkcs11",
                       .plugin_version = "v0.2.1",
                       .plugin_since = "2.7.0"};

}  // namespace baokeeper::api::seals
