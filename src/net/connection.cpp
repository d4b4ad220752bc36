#include "connection.hpp"

#include "cancelled.hpp"
#include "tls_connection.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/notify.hpp"

#include <boost/asio/write.hpp>

#include <cerrno>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace baokeeper::net {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

class PlainConnection final : public Connection {
 public:
  explicit PlainConnection(tcp::socket socket) : socket_(std::move(socket)) {}
  async::Task<Transferred> read_some(asio::mutable_buffer into) override {
    const auto [error, bytes] = co_await socket_.async_read_some(into, async::as_result);
    throw_when_cancelled(error);
    co_return Transferred{error, bytes};
  }
  async::Task<Transferred> write(asio::const_buffer from) override {
    const auto [error, bytes] = co_await asio::async_write(socket_, from, async::as_result);
    throw_when_cancelled(error);
    co_return Transferred{error, bytes};
  }
  bool is_quiet() override { return is_silent(socket_.native_handle()); }

 private:
  tcp::socket socket_;
};

// A dead peer (a node that lost power) answers no probe: a silent watch ends after about a minute.
void keep_alive(tcp::socket& socket) {
  error_code ignored;
  socket.set_option(tcp::no_delay(true), ignored);
  socket.set_option(asio::socket_base::keep_alive(true), ignored);
  const auto set = [&](int option, int value) {
    ::setsockopt(socket.native_handle(), IPPROTO_TCP, option, &value, sizeof value);
  };
  set(TCP_KEEPIDLE, 20);
  set(TCP_KEEPINTVL, 10);
  set(TCP_KEEPCNT, 4);
}

// getaddrinfo runs on Asio's own thread and cannot be cancelled: its answer goes into shared state
// that nobody has to wait for.
struct Lookup {
  explicit Lookup(asio::io_context& context) : resolver(context), answered(context) {}
  tcp::resolver resolver;
  async::Notify answered;
  bool done = false;
  error_code error;
  std::vector<tcp::endpoint> endpoints;
};

void start_lookup(const std::shared_ptr<Lookup>& lookup, const Origin& origin) {
  lookup->resolver.async_resolve(
      origin.address,
      std::to_string(origin.port),
      [lookup](const error_code& error, const tcp::resolver::results_type& results) {
        lookup->done = true;
        lookup->error = error;
        for (const auto& entry : results) {
          lookup->endpoints.push_back(entry.endpoint());
        }
        lookup->answered.notify_all();
      });
}

using Endpoints = std::vector<tcp::endpoint>;

/// Those that the origin permits. An origin whose name has one address that it does not permit is
/// not trusted with the others either: who gives such answers may change them any time.
Result<Endpoints> permitted(const Origin& origin, Endpoints endpoints) {
  for (const tcp::endpoint& endpoint : endpoints) {
    if (origin.permits && !origin.permits(endpoint.address())) {
      return make_error(ErrorKind::Unreachable,
                        origin.address + " leads to an address that may not be used",
                        "AddressRefused");
    }
  }
  return endpoints;
}

async::Task<Result<Endpoints>> resolve(asio::io_context& context, Origin origin) {
  error_code not_ip;
  const auto address = asio::ip::make_address(origin.address, not_ip);
  if (!not_ip) {
    co_return permitted(origin, {tcp::endpoint(address, origin.port)});
  }
  const auto lookup = std::make_shared<Lookup>(context);
  start_lookup(lookup, origin);
  while (!lookup->done) {
    co_await lookup->answered.wait();
  }
  if (lookup->error || lookup->endpoints.empty()) {
    co_return make_error(ErrorKind::Unreachable,
                         "cannot resolve " + origin.address + ": " + lookup->error.message(),
                         "NameUnknown");
  }
  co_return permitted(origin, lookup->endpoints);
}

/// What is resolved and connected to: the server, or the proxy that leads there.
Origin dialled(const Origin& origin) {
  if (!origin.tunnel) {
    return origin;
  }
  Origin proxy;
  proxy.address = origin.tunnel->address;
  proxy.port = origin.tunnel->port;
  return proxy;
}

async::Task<Result<Done>> connect(tcp::socket& socket, tcp::endpoint endpoint) {
  const auto [error] = co_await socket.async_connect(endpoint, async::as_result);
  throw_when_cancelled(error);
  if (error) {
    co_return make_error(ErrorKind::Unreachable, error.message());
  }
  co_return Done{};
}

Error unreachable(const Origin& origin, const std::string& cause, Reason reason = {}) {
  return make_error(
      ErrorKind::Unreachable, "cannot reach " + origin.text() + ": " + cause, std::move(reason));
}

async::Task<Result<std::unique_ptr<Connection>>> secure(tcp::socket socket, Origin origin) {
  auto connection = std::make_unique<TlsConnection>(std::move(socket), origin.tls);
  const error_code name_error = connection->expect_name(origin.verified_name());
  if (name_error) {
    co_return unreachable(origin, "its name cannot be verified", "TlsFailed");
  }
  const error_code error = co_await connection->handshake(TlsConnection::Role::Client);
  if (error) {
    const std::string refusal = connection->refusal();
    co_return unreachable(origin,
                          "TLS: " + (refusal.empty() ? error.message() : refusal),
                          refusal.empty() ? Reason("TlsFailed") : Reason("CertificateRefused"));
  }
  co_return std::unique_ptr<Connection>(std::move(connection));
}

}  // namespace

bool is_silent(int socket) {
  char byte;
  const auto count = ::recv(socket, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
  return count < 0 && (errno == EAGAIN || errno == EWOULDBLOCK);
}

async::Task<Result<std::unique_ptr<Connection>>> dial(asio::io_context& context,
                                                      async::Clock& clock,
                                                      Origin origin,
                                                      async::TimePoint deadline) {
  const Result<Endpoints> endpoints = co_await resolve(context, dialled(origin));
  CO_RETURN_IF_ERROR(endpoints);
  std::string cause;
  std::size_t left = endpoints->size();
  for (const tcp::endpoint& endpoint : *endpoints) {
    tcp::socket socket(context);
    const auto share = (deadline - clock.now()) / left--;
    Result<Done> connected;
    if (left == 0) {
      connected = co_await connect(socket, endpoint);
    } else {
      auto attempt = connect(socket, endpoint);
      connected = co_await async::with_deadline(clock, clock.now() + share, std::move(attempt));
    }
    if (!connected.ok()) {
      cause = connected.error().message;
      continue;
    }
    keep_alive(socket);
    if (origin.tunnel) {
      auto opening = open_tunnel(socket, *origin.tunnel, origin.address, origin.port);
      const Result<Done> opened = co_await std::move(opening);
      CO_RETURN_IF_ERROR(opened);
    }
    if (!origin.tls) {
      co_return std::unique_ptr<Connection>(std::make_unique<PlainConnection>(std::move(socket)));
    }
    auto secured = secure(std::move(socket), origin);
    Result<std::unique_ptr<Connection>> connection = co_await std::move(secured);
    co_return connection;
  }
  co_return unreachable(origin, cause);
}

async::Task<Result<std::unique_ptr<Connection>>> accept_connection(tcp::socket socket,
                                                                   TlsContextPtr tls) {
  keep_alive(socket);
  if (!tls) {
    co_return std::unique_ptr<Connection>(std::make_unique<PlainConnection>(std::move(socket)));
  }
  auto connection = std::make_unique<TlsConnection>(std::move(socket), std::move(tls));
  const error_code error = co_await connection->handshake(TlsConnection::Role::Server);
  if (error) {
    co_return make_error(ErrorKind::Unreachable, "TLS handshake: " + error.message());
  }
  co_return std::unique_ptr<Connection>(std::move(connection));
}

}  // namespace baokeeper::net
