// The Kubernetes API over HTTP. Finds address, certificates and token through a Config, and follows
// the files behind it as they are renewed. Answers 429 (and 5xx with Retry-After to reads) are
// tried again inside the deadline; create and post never. A 403 shortly after a request without an
// answer is a ServerError. list and watch give objects without metadata.managedFields; get, and the
// answers to writes, whole. Lifetime: outlives every task and stream. Reactor thread only.
#pragma once

#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/config.hpp"
#include "baokeeper/net/http_client.hpp"
#include "baokeeper/net/token_file.hpp"

#include <cstdint>
#include <memory>
#include <random>
#include <string>

namespace baokeeper::telemetry {
class Metrics;
}

namespace baokeeper::kube {

struct ApiCall;

struct HttpApiOptions {
  async::Duration request_timeout = std::chrono::seconds{10};
  async::Duration list_timeout =
      std::chrono::seconds{30};  // a page of 500 objects on a busy server
  std::uint64_t seed = 1;        // of the spread of watch timeouts; give each process another
};

class HttpApi final : public Api {
 public:
  /// Loads certificates. Misconfigured when they cannot be used. `http` is for this API server
  /// alone.
  static Result<std::unique_ptr<HttpApi>> open(async::Clock& clock,
                                               net::HttpClient& http,
                                               Config config,
                                               HttpApiOptions options = {});

  /// Follows the certificate files until cancelled; ends at once when there are none.
  async::Task<void> run();

  async::Task<Result<Object>> get(Ref ref) override;
  async::Task<Result<ListPage>> list(Resource resource,
                                     std::string ns,
                                     ListOptions options) override;
  /// `options.timeout` is spread: 270 s becomes 240 to 290 s, so that watches do not end together.
  async::Task<Result<std::unique_ptr<WatchStream>>> watch(Resource resource,
                                                          std::string ns,
                                                          WatchOptions options) override;
  /// apiVersion, kind, name and namespace are taken from `ref` where `body` has none; so too in
  /// apply().
  async::Task<Result<Object>> create(Ref ref, Object body, WriteOptions options) override;
  async::Task<Result<Object>> apply(Ref ref, Object body, WriteOptions options) override;
  async::Task<Result<Object>> merge_patch(Ref ref, Object patch, WriteOptions options) override;
  async::Task<Result<Object>> remove(Ref ref, DeleteOptions options) override;
  async::Task<Result<Object>> post(Ref ref, std::string subresource, Object body) override;
  async::Task<Result<Object>> get_path(std::string path) override;

 private:
  HttpApi(async::Clock& clock,
          net::HttpClient& http,
          Config config,
          HttpApiOptions options,
          std::unique_ptr<net::TlsContextStore> certificates);

  net::Origin origin() const;
  Result<net::HttpRequest> request(const ApiCall& call);
  bool has_other_token(const ApiCall& call, const Sensitive<std::string>& shown);
  void note_silence(const Error& error);
  async::Task<Result<net::HttpResponse>> send(ApiCall call);
  async::Task<Result<Object>> send_for_object(ApiCall call);
  std::chrono::seconds spread(std::chrono::seconds timeout);

  async::Clock& clock_;
  net::HttpClient& http_;
  Config config_;
  HttpApiOptions options_;
  std::unique_ptr<net::TlsContextStore> certificates_;  // null: plain http
  net::TokenFile token_;
  std::mt19937_64 random_;
  async::TimePoint may_start_until_ = async::TimePoint::min();
};

/// Limits for the HttpClient of one API server, whose connections are all of one group.
net::HttpClientLimits api_server_limits();

/// Counts into rest_client_requests_total{code,method,host}: give it to the HttpClient. `metrics`
/// outlives the client.
net::HttpObserver count_requests(telemetry::Metrics& metrics);

}  // namespace baokeeper::kube
