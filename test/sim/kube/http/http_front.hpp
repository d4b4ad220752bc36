// The in-memory API server under real URLs: what HttpApi, kubectl and curl talk to. Watches are
// chunked streams. Bearer tokens are those of the server's TokenIssuer; a request without one is
// refused unless
// `anonymous` names a user for it. Counts requests by user, verb and kind. Lifetime: the server
// outlives the front. Reactor thread only.
#pragma once

#include "sim/kube/api_server.hpp"
#include "sim/kube/http/http_route.hpp"

#include "baokeeper/net/http_server.hpp"

#include <map>
#include <string>

namespace baokeeper::sim {

struct HttpFrontOptions {
  net::HttpServerOptions http;
  std::string anonymous;      // user of requests without a token; "" refuses them
  async::Duration latency{};  // added to each request
  std::string logs;           // directory of NAMESPACE_POD_CONTAINER.log; "" = pods have no log
};

class HttpFront {
 public:
  HttpFront(ApiServer& server, HttpFrontOptions options);

  /// Binds. Misconfigured: the address is taken or not ours.
  Result<Done> listen() { return http_.listen(); }
  std::uint16_t port() const { return http_.port(); }
  /// Serves until cancelled.
  async::Task<void> run() { return http_.run(); }

  /// Requests so far: "verb kind" for each user. Also GET /sandbox/requests; DELETE starts over.
  /// PUT /sandbox/latency sets the milliseconds that are added to each request.
  using Counts = std::map<std::string, std::map<std::string, std::uint64_t>>;
  const Counts& counts() const { return counts_; }

 private:
  async::Task<net::HttpReply> answer(net::HttpRequest request);
  std::optional<Reply> authenticate(const net::HttpRequest& request, std::string& user) const;
  net::HttpReply watch_reply(const Route& route);
  std::optional<net::HttpReply> sandbox_reply(const net::HttpRequest& request);
  Reply path_reply(const Route& route);
  /// What a container said, as GET pods/NAME/log gives it.
  net::HttpReply log_reply(const Route& route, const std::string& target);
  /// An object, or a list of them, as the request wants to see it.
  Object shown(const Route& route, const Object& found) const;

  ApiServer& server_;
  HttpFrontOptions options_;
  net::HttpServer http_;
  Counts counts_;
};

/// A reply in JSON.
net::HttpReply http_reply(const Reply& reply);

}  // namespace baokeeper::sim
