#include "baokeeper/net/http_client.hpp"

#include "connection.hpp"
#include "connection_pool.hpp"
#include "exchange.hpp"
#include "message_parser.hpp"
#include "request_text.hpp"

#include "baokeeper/async/deadline.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>

#include <memory>
#include <string>

namespace baokeeper::net {
namespace {

// The stream over one connection whose answer's header has been read.

constexpr std::size_t kFirstRead = 4u << 10;     // most events of a watch; a silent one holds it
constexpr std::size_t kLongestRead = 64u << 10;  // for streams that fill the reads before

class ConnectionStream final : public HttpStream {
 public:
  ConnectionStream(std::unique_ptr<Connection> connection, ResponseParser parser, std::string from)
      : connection_(std::move(connection)), parser_(std::move(parser)), from_(std::move(from)) {}

  int status() const override { return parser_.parts().status; }
  const Headers& headers() const override { return parser_.parts().headers; }

  async::Task<Result<std::string>> next_chunk() override {
    std::string chunk = parser_.take_body();
    while (chunk.empty() && !parser_.done()) {
      const Transferred read = co_await connection_->read_some(boost::asio::buffer(buffer_));
      if (read.error) {
        const auto incomplete = parser_.feed_end();
        if (read.error == boost::asio::error::eof && !incomplete) {
          break;
        }
        co_return make_error(ErrorKind::Unreachable,
                             "the stream from " + from_ + " broke off: " + read.error.message(),
                             "StreamBroken");
      }
      const auto malformed = parser_.feed(std::string_view(buffer_).substr(0, read.bytes));
      if (malformed) {
        co_return make_error(
            ErrorKind::Malformed,
            "the stream from " + from_ + " is not valid HTTP: " + malformed.message());
      }
      chunk = parser_.take_body();
      if (read.bytes == buffer_.size() && buffer_.size() < kLongestRead) {
        buffer_.resize(buffer_.size() * 2);
      } else if (read.bytes < buffer_.size() / 4 && buffer_.size() > kFirstRead) {
        buffer_.resize(kFirstRead);  // the burst is over, and the next read may take a minute
        buffer_.shrink_to_fit();
      }
    }
    co_return chunk;
  }

 private:
  std::unique_ptr<Connection> connection_;
  ResponseParser parser_;
  std::string from_;
  std::string buffer_ = std::string(kFirstRead, '\0');
};

/// `from` names the origin in messages. REQUIRES: parser.header_done()
std::unique_ptr<HttpStream> make_stream(std::unique_ptr<Connection> connection,
                                        ResponseParser parser,
                                        std::string from) {
  return std::make_unique<ConnectionStream>(
      std::move(connection), std::move(parser), std::move(from));
}

constexpr std::chrono::seconds kSweepEvery{5};

// Dials until the request's deadline, but no longer than `limit`: a place that does not answer then
// costs less than one that is slow.
async::Task<Result<std::unique_ptr<Connection>>> dial_within(boost::asio::io_context& context,
                                                             async::Clock& clock,
                                                             const Exchange& exchange,
                                                             async::Duration limit) {
  const async::TimePoint deadline = std::min(exchange.options.deadline, clock.now() + limit);
  auto task = dial(context, clock, exchange.origin, deadline);
  auto dialled = co_await async::with_deadline(clock, deadline, std::move(task));
  if (dialled.is(ErrorKind::Timeout)) {
    co_return make_error(ErrorKind::Unreachable,
                         exchange.origin.text() +
                             ": no connection in time; the host may be down, or its port blocked");
  }
  co_return dialled;
}

// One try, or two: a kept connection that the server had closed meanwhile is replaced when nothing
// can have happened on it.
async::Task<Result<HttpResponse>> attempt(boost::asio::io_context& context,
                                          async::Clock& clock,
                                          ConnectionPool& pool,
                                          Exchange& exchange,
                                          async::Duration dial_timeout) {
  const PoolKey key(exchange.origin);
  for (bool fresh = false;; fresh = true) {
    Result<ConnectionPool::Lease> lease =
        co_await pool.acquire(key, fresh, exchange.options.deadline);
    CO_RETURN_IF_ERROR(lease);
    if (!lease->connection) {
      Result<std::unique_ptr<Connection>> dialled =
          co_await dial_within(context, clock, exchange, dial_timeout);
      CO_RETURN_IF_ERROR(dialled);
      lease->connection = std::move(*dialled);
    }
    const bool reused = lease->reused;
    const Result<Done> answered = co_await exchange.run(*lease->connection, true);
    if (answered.ok()) {
      MessageParts& parts = exchange.parser.parts();
      HttpResponse response{parts.status, std::move(parts.headers), std::move(parts.body)};
      if (exchange.leaves_clean()) {
        pool.give_back(std::move(*lease));
      }
      co_return response;
    }
    const bool harmless = !exchange.sent || exchange.options.idempotent || exchange.is_read();
    if (!reused || !exchange.closed_unseen || !harmless) {
      co_return answered.error();
    }
    if (!exchange.restart()) {
      co_return answered.error();
    }
  }
}

async::Task<Result<std::unique_ptr<HttpStream>>> open(boost::asio::io_context& context,
                                                      async::Clock& clock,
                                                      Exchange& exchange,
                                                      async::Duration dial_timeout) {
  Result<std::unique_ptr<Connection>> dialled =
      co_await dial_within(context, clock, exchange, dial_timeout);
  CO_RETURN_IF_ERROR(dialled);
  const Result<Done> answered = co_await exchange.run(**dialled, false);
  CO_RETURN_IF_ERROR(answered);
  co_return make_stream(std::move(*dialled), std::move(exchange.parser), exchange.origin.text());
}

PoolLimits pool_limits(const HttpClientLimits& limits) {
  return {limits.connections, limits.connections_per_group, limits.idle_timeout, limits.max_age};
}

}  // namespace

HttpClient::HttpClient(boost::asio::io_context& context,
                       async::Clock& clock,
                       HttpClientLimits limits,
                       HttpObserver observer)
    : context_(context),
      clock_(clock),
      limits_(limits),
      observer_(std::move(observer)),
      pool_(std::make_unique<ConnectionPool>(context, clock, pool_limits(limits))) {}

HttpClient::~HttpClient() = default;

async::Task<Result<HttpResponse>> HttpClient::send(Origin origin,
                                                   HttpRequest request,
                                                   SendOptions options) {
  return send_body(std::move(origin), std::move(request), nullptr, options);
}

async::Task<Result<HttpResponse>> HttpClient::send(Origin origin,
                                                   HttpRequest request,
                                                   OutgoingBody& body,
                                                   SendOptions options) {
  if (options.ask_first) {
    request.headers.set("Expect", "100-continue");
  }
  return send_body(std::move(origin), std::move(request), &body, options);
}

async::Task<Result<HttpResponse>> HttpClient::send_body(Origin origin,
                                                        HttpRequest request,
                                                        OutgoingBody* body,
                                                        SendOptions options) {
  const async::TimePoint started = clock_.now();
  Exchange exchange(clock_, std::move(origin), std::move(request), options, limits_.body);
  exchange.body = body;
  const std::string host = exchange.origin.host_header();
  Result<std::string> text = body == nullptr ? request_text(exchange.request, host)
                                             : request_head(exchange.request, host, body->size());
  CO_RETURN_IF_ERROR(text);
  exchange.text = std::move(*text);
  auto task = attempt(context_, clock_, *pool_, exchange, limits_.dial_timeout);
  Result<HttpResponse> response =
      co_await async::with_deadline(clock_, options.deadline, std::move(task));
  if (response.is(ErrorKind::Timeout)) {
    response = exchange.late();
  }
  observe(exchange.origin, exchange.request, started, response.ok() ? response->status : 0);
  co_return response;
}

async::Task<Result<std::unique_ptr<HttpStream>>> HttpClient::open_stream(Origin origin,
                                                                         HttpRequest request,
                                                                         SendOptions options) {
  const async::TimePoint started = clock_.now();
  Exchange exchange(clock_, std::move(origin), std::move(request), options, std::nullopt);
  Result<std::string> text = request_text(exchange.request, exchange.origin.host_header());
  CO_RETURN_IF_ERROR(text);
  exchange.text = std::move(*text);
  auto task = open(context_, clock_, exchange, limits_.dial_timeout);
  Result<std::unique_ptr<HttpStream>> stream =
      co_await async::with_deadline(clock_, options.deadline, std::move(task));
  if (stream.is(ErrorKind::Timeout)) {
    stream = exchange.late();
  }
  observe(exchange.origin, exchange.request, started, stream.ok() ? (*stream)->status() : 0);
  co_return stream;
}

async::Task<void> HttpClient::run() {
  for (;;) {
    co_await clock_.sleep_for(kSweepEvery);
    pool_->sweep();
  }
}

std::size_t HttpClient::connections() const { return pool_->open(); }
std::size_t HttpClient::idle_connections() const { return pool_->idle(); }

void HttpClient::observe(const Origin& origin,
                         const HttpRequest& request,
                         async::TimePoint started,
                         int status) const {
  if (observer_) {
    const std::chrono::duration<double> taken = clock_.now() - started;
    observer_(HttpObservation{request.method, request.target, origin, status, taken.count()});
  }
}

}  // namespace baokeeper::net
