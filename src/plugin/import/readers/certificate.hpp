// The names in a server's certificate. It verifies nothing: the plugin has no TLS library, and only
// chooses the name that the operator verifies later. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin::chart {

struct CertificateChain {
  std::vector<std::string> names;  // of the first certificate: DNS names, then IPv4 addresses
  bool has_root = false;           // one of the certificates has signed itself

  /// As a TLS client decides it: a wildcard stands for exactly one label.
  bool covers(std::string_view host) const;
};

/// Nothing where `pem` does not begin with a certificate that can be read.
std::optional<CertificateChain> read_certificates(std::string_view pem);

}  // namespace baokeeper::plugin::chart
