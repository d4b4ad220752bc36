// Keys of the static seal that a person brings: the cluster's own
// (spec.unseal.credentialsSecretRef) and an earlier one that a snapshot needs
// (spec.unseal.static.previousKeySecretRef). They are looked at before any server depends on them.
#pragma once

#include "../pass.hpp"

#include <optional>
#include <string>

namespace baokeeper::workload {

/// The 32 bytes in `text`, which has them as they are, in hex or in base64. Nothing: no key.
std::optional<Sensitive<std::string>> parse_seal_key(const Sensitive<std::string>& text);

/// The key that the cluster is to get now: that of a person, or a random one. Nothing: the person's
/// is not there, which is noted.
async::Task<std::optional<Sensitive<std::string>>> key_to_take(Pass& pass);

/// Whether servers can start with the earlier key that spec names, if it names one. False: why not
/// is noted.
async::Task<bool> has_named_previous(Pass& pass);

}  // namespace baokeeper::workload
