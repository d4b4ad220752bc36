// The real bao::Client: ApiClient over net::HttpClient. Each request verifies the server against
// its Endpoint's own roots and name, and counts against the connection limit of its
// Endpoint.cluster, so a cluster that hangs fills its own share and nobody else's. Lifetime: the
// net::HttpClient outlives it; it outlives its calls. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/api_client.hpp"
#include "baokeeper/bao/transport.hpp"
#include "baokeeper/net/http_client.hpp"
#include "baokeeper/net/tls_context.hpp"

#include <map>
#include <memory>
#include <string>

namespace baokeeper::bao {

/// Limits for the net::HttpClient that serves all OpenBao servers: a few connections per cluster,
/// dialled within 5 s.
net::HttpClientLimits http_limits();

class HttpClient final : public ApiClient, private Transport {
 public:
  HttpClient(net::HttpClient& http, async::Clock& clock);

  /// Any request, for what Client has no function for. As Transport::send.
  async::Task<Result<Answer>> request(Request request) { return send(std::move(request)); }
  /// For how many sets of roots something is kept.
  std::size_t trusts() const { return trusts_.size(); }

 private:
  async::Task<Result<Answer>> send(Request request) override;
  async::Task<Result<Answer>> upload(Request request, Stream& body, std::uint64_t size) override;
  async::Task<Result<StreamedAnswer>> open(Request request) override;
  Result<net::Origin> origin_of(const Endpoint& at);
  Result<net::TlsContextPtr> tls_for(const Endpoint& at);

  net::HttpClient& http_;
  async::Clock& clock_;
  /// By PEM text of the roots. Each cluster has its own, and a context takes more memory than all
  /// else of a cluster: it lives only while a request or an open connection has it.
  std::map<std::string, net::TlsContextPtr::weak_type> trusts_;
  net::TlsContextPtr system_trust_;  // slow to load, and one for all
};

}  // namespace baokeeper::bao
