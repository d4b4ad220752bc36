// Certificates that people bring (tls.mode External): two Secrets that are read and never written.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// How long before its end a person is told of a certificate that they have to renew.
inline constexpr std::chrono::hours kRenewalNotice{24 * 30};

/// Reads both Secrets and says what is wrong with them. The servers load a changed certificate by
/// themselves (`baokeeper pod run`).
async::Task<void> look_at_external(Pass& pass);

}  // namespace baokeeper::workload
