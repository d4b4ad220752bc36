// The certificate of /metrics: from files, which are read again when they change, or one that this
// process makes for itself and makes anew before it expires. A file that cannot be used later keeps
// the certificate that is there. Lifetime: outlives run(); reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/net/http_server.hpp"

#include <memory>
#include <string>

namespace baokeeper::app {

/// Paths; both empty: the process makes its own.
struct CertificateFiles {
  std::string certificate;
  std::string key;
};

class MetricsCertificate {
 public:
  /// Misconfigured, with the file's name: it is missing, empty or does not fit the other.
  static Result<std::unique_ptr<MetricsCertificate>> open(async::Clock& clock,
                                                          CertificateFiles files);

  net::TlsContextPtr current() const { return context_; }
  /// True when there is another certificate than before.
  Result<bool> refresh();
  /// Gives `server` each new one, until cancelled.
  async::Task<void> run(net::HttpServer& server);

 private:
  MetricsCertificate(async::Clock& clock, CertificateFiles files)
      : clock_(clock), files_(std::move(files)) {}
  Result<net::TlsMaterial> material();

  async::Clock& clock_;
  CertificateFiles files_;
  net::TlsMaterial loaded_;
  net::TlsContextPtr context_;
  std::chrono::system_clock::time_point remake_at_{};  // of the one that the process made
};

}  // namespace baokeeper::app
