// The CA certificate that clients trust, as ConfigMap <c>-members offers it to them: Secret
// <c>-tls-ca holds the CA's private key too, so no client should be allowed to read that.
#pragma once

#include "../pass.hpp"

#include <optional>
#include <string>

namespace baokeeper::workload {

/// Certificates in PEM; empty without TLS. While the CA's Secret cannot be used, what the ConfigMap
/// has stays. Nothing: the API server gave no answer, which is noted on the pass.
async::Task<std::optional<std::string>> authority_for_clients(Pass& pass);

}  // namespace baokeeper::workload
