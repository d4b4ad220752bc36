// Every seal that a file of this directory describes.
#pragma once

#include "baokeeper/api/seal.hpp"

namespace baokeeper::api::seals {

extern const SealKind kStatic;
extern const SealKind kTransit;
extern const SealKind kAwsKms;
extern const SealKind kAzureKeyVault;
extern const SealKind kGcpCloudKms;
extern const SealKind kKmip;
extern const SealKind kOciKms;
extern const SealKind kPkcs11;
extern const SealKind kPlugin;

/// Where clouds lend machines and pods an identity.
inline constexpr std::string_view kMachineIdentity = "169.254.169.254/32";

/// No Secret names credentials, so the identity of pod or machine counts.
inline bool uses_identity(const Object& unseal) {
  return text_at(unseal, schema::kUnseal.credentialsSecretRef.name).empty();
}

}  // namespace baokeeper::api::seals
