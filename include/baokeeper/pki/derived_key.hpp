// A signing key that follows from a secret, so that it need not be stored, and tokens signed with
// it. The same secret and salt must give the same key in every release: snapshots depend on it.
#pragma once

#include "baokeeper/pki/key.hpp"

#include <string>
#include <string_view>

namespace baokeeper::pki {

/// An ECDSA P-256 key. REQUIRES: `secret` has at least 32 random bytes.
Result<PrivateKey> derive_key(const Sensitive<std::string>& secret, std::string_view salt);

/// PEM ("PUBLIC KEY").
Result<std::string> public_key_pem(const PrivateKey& key);

/// A JSON Web Token (ES256) with these claims, which are JSON. REQUIRES: a P-256 key.
Result<Sensitive<std::string>> sign_jwt(const PrivateKey& key, std::string_view claims);

}  // namespace baokeeper::pki
