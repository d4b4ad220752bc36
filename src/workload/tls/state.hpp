// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/reason.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace baokeeper::workload {

struct CertificateMemory {
  std::shared_ptr<const std::string> ca_pem;  // null: not read yet
  std::uint64_t checked_names =
      0;                    // hash of the names that the server certificate was checked against
  WallTime rotation_due{};  // when the server certificate is to be issued anew
  std::string serial;
  std::string not_after;  // RFC 3339
  Reason trouble_reason;  // set while the Secrets cannot be used
  std::string trouble_message;
  std::shared_ptr<const std::string> measured_ca;  // whose end the metrics tell
};

/// Kept between passes.
struct TlsMemory {
  CertificateMemory certificates;
  std::string acme_leader;  // start of the leader that was seen with an ACME certificate
};

/// For later steps of the same pass.
struct TlsResult {
  bool ready = false;  // what the StatefulSet's pods mount is there
};

}  // namespace baokeeper::workload
