// A small HTTP/1.1 server, TLS or plain, for metrics, probes, and the API fronts of tests. Bounded
// in connections, header, body and time. Stops by cancelling the task of run(): connections are
// then closed at once. Lifetime: outlives run(). Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/notify.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/net/http_message.hpp"
#include "baokeeper/net/tls_context.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace baokeeper::net {

/// The rest of a reply's body, piece by piece; it is destroyed when the client goes away, and its
/// next_chunk() cancelled.
class BodySource {
 public:
  virtual ~BodySource() = default;
  /// The next bytes, "" at the end.
  virtual async::Task<std::string> next_chunk() = 0;
};

struct HttpReply {
  int status = 200;
  Headers headers;
  std::string body;                    // with `source`: the first chunk, sent at once
  std::unique_ptr<BodySource> source;  // null: `body` is all. Chunked without a Content-Length
};

/// Gives the reply to one request. A plain function or non-coroutine lambda that returns the Task
/// of a named coroutine. An exception (other than cancellation) answers 500.
using HttpHandler = std::function<async::Task<HttpReply>(HttpRequest)>;

struct HttpServerOptions {
  std::string address = "127.0.0.1";  // IP literal to bind; "::" is every address, IPv4 too
  std::uint16_t port = 0;             // 0: any free one, see HttpServer::port()
  TlsContextPtr tls;                  // null: plain
  std::size_t connections = 256;      // more are accepted when one ends
  std::size_t header_bytes = 32u << 10;
  std::size_t body_bytes = 8u << 20;
  async::Duration header_timeout =
      std::chrono::seconds{10};  // from the first byte to the whole request; TLS handshake too
  async::Duration idle_timeout = std::chrono::minutes{2};    // between requests
  async::Duration write_timeout = std::chrono::seconds{30};  // for each reply or chunk
};

class HttpServer {
 public:
  HttpServer(boost::asio::io_context& context,
             async::Clock& clock,
             HttpServerOptions options,
             HttpHandler handler);
  ~HttpServer();

  /// Binds and listens. Misconfigured: the address is taken or not ours.
  Result<Done> listen();
  /// The bound port. REQUIRES: listen() was ok
  std::uint16_t port() const;
  /// Serves until cancelled; ends when every connection has ended. REQUIRES: listen() was ok
  async::Task<void> run();
  /// Another context for connections from now on (a renewed certificate).
  void set_tls(TlsContextPtr tls) { options_.tls = std::move(tls); }

  /// Connections that are open now.
  std::size_t connections() const { return open_; }

 private:
  class Counted;
  async::Task<void> accept_connections(async::TaskGroup& sessions);
  async::Task<void> serve(boost::asio::ip::tcp::socket socket, Counted counted);

  boost::asio::io_context& context_;
  async::Clock& clock_;
  HttpServerOptions options_;
  HttpHandler handler_;
  boost::asio::ip::tcp::acceptor acceptor_;
  async::Notify ended_;  // a connection, so that there is room for another
  std::size_t open_ = 0;
};

}  // namespace baokeeper::net
