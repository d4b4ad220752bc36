// Moves the root key of a snapshot from Shamir keys to the static seal, as a seal migration does:
// the data stays as it is, and the Shamir keys become recovery keys. OpenSSL does the arithmetic.
// Measured with the snapshots of Vault 1.19, 1.21 and 2.0, in OpenBao 2.6 and 2.7.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/snapshot/graft.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::mover {

using Secret = Sensitive<std::string>;

struct OpenedSeal {
  Secret combined;     // of the Shamir keys
  Secret stored_keys;  // what that opens
};

/// `keys`: in base64 or hex, as `operator init` prints them. Invalid: they do not open it.
Result<OpenedSeal> open_seal(const snapshot::Survey& survey, const std::vector<Secret>& keys);

/// The same for any set of keys that opens the same data. It does not help to find them.
Result<std::string> digest_of(const std::vector<Secret>& keys);

/// Whether resealed_entries() has an entry in the place of this one.
bool is_resealed(std::string_view key);

/// As state.bin has them. `seal_key`: 32 bytes.
Result<std::string> resealed_entries(const snapshot::Survey& survey,
                                     const OpenedSeal& opened,
                                     const Secret& seal_key,
                                     std::string_view key_id);

}  // namespace baokeeper::mover
