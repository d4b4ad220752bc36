// When a CA stops issuing. OpenBao refuses a certificate that would outlive its issuer, so that is
// one certificate's lifetime before the CA expires. Roles say how long that is, but the operator's
// own login may not read them, and a client may ask for more than a role's default. Pure.
#pragma once

#include "decide_pki.hpp"

namespace baokeeper::operations::warnings {

/// Of an entry of sys/mounts; what it leaves open is as the servers are configured.
MountTtls mount_ttls(const api::Cluster& cluster, const kube::Object& entry);

struct IssuingEnd {
  std::chrono::seconds ttl{};  // of the longest certificates
  std::string role;            // that has them; "" if they are assumed
  Time at{};
  Time notice{};  // from when on people are warned
};

/// Nothing if no certificates are known or likely.
std::optional<IssuingEnd> issuing_end(const PkiMount& mount,
                                      const Issuer& issuer,
                                      const api::WarningSettings& settings);

}  // namespace baokeeper::operations::warnings
