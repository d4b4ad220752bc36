// `baokeeper pod canary` and `baokeeper pod check-isolation`: the two ends of the check in
// base/isolation_report.hpp. Each function is a whole command and gives its exit code.
#pragma once

#include "baokeeper/base/isolation_report.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace baokeeper::pod {

struct IsolationOptions {
  std::string canary;  // its address
  std::uint16_t allowed_port = isolation::kAllowedPort;
  std::uint16_t forbidden_port = isolation::kForbiddenPort;
  /// A network plugin applies policies to a new pod with some delay.
  std::chrono::milliseconds patience = std::chrono::seconds{30};
  std::chrono::milliseconds connect_timeout = std::chrono::seconds{1};
  std::string report = "/dev/termination-log";
};

/// Greets whoever connects to either port, until it is terminated.
int serve_canary(const IsolationOptions& options);

/// Writes its finding to options.report. Exits with 0 whatever it finds: the operator decides.
int check_isolation(const IsolationOptions& options);

}  // namespace baokeeper::pod
