#include "http_session.hpp"

#include "reply_text.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/beast/http/error.hpp>

namespace baokeeper::net {
namespace {

namespace http = boost::beast::http;

constexpr std::size_t kSessionReadSize = 16u << 10;

async::Task<Result<Done>> write_all(Connection& connection, std::string text) {
  const Transferred written = co_await connection.write(boost::asio::buffer(text));
  if (written.error) {
    co_return make_error(ErrorKind::Unreachable, written.error.message());
  }
  co_return Done{};
}

Error refusal(const boost::system::error_code& error) {
  Error refused = make_error(ErrorKind::Malformed, error.message());
  refused.http_status = error == http::error::body_limit     ? 413
                        : error == http::error::header_limit ? 431
                                                             : 400;
  return refused;
}

HttpReply failure(int status) {
  HttpReply reply;
  reply.status = status;
  return reply;
}

}  // namespace

HttpSession::HttpSession(boost::asio::io_context& context,
                         async::Clock& clock,
                         const HttpServerOptions& options,
                         const HttpHandler& handler,
                         Connection& connection)
    : context_(context),
      clock_(clock),
      options_(options),
      handler_(handler),
      connection_(connection),
      parser_(MessageLimits{options.header_bytes, options.body_bytes}) {}

// Reads until the request has begun, or until all of it is there.
async::Task<Result<Done>> HttpSession::read(bool whole) {
  buffer_.resize(kSessionReadSize);
  bool invited = false;
  while (!(whole ? parser_.done() : parser_.started())) {
    const bool waits = whole && !invited && parser_.header_done() &&
                       parser_.parts().headers.get("Expect") == "100-continue";
    if (waits) {
      invited = true;
      auto inviting = write_all(connection_, "HTTP/1.1 100 Continue\r\n\r\n");
      const Result<Done> sent = co_await std::move(inviting);
      if (!sent.ok()) {
        co_return sent;
      }
    }
    const Transferred received = co_await connection_.read_some(boost::asio::buffer(buffer_));
    if (received.error) {
      co_return make_error(ErrorKind::Unreachable, received.error.message());
    }
    const auto malformed = parser_.feed(std::string_view(buffer_).substr(0, received.bytes));
    if (malformed) {
      co_return refusal(malformed);
    }
  }
  co_return Done{};
}

async::Task<Result<Done>> HttpSession::receive() {
  auto beginning = read(false);
  const Result<Done> begun = co_await async::with_deadline(
      clock_, clock_.now() + options_.idle_timeout, std::move(beginning));
  if (!begun.ok()) {
    co_return begun;
  }
  auto rest = read(true);
  const Result<Done> complete = co_await async::with_deadline(
      clock_, clock_.now() + options_.header_timeout, std::move(rest));
  co_return complete;
}

async::Task<HttpReply> HttpSession::answer(HttpRequest request) {
  HttpReply reply = failure(500);
  std::string bug;
  try {
    reply = co_await handler_(std::move(request));
  } catch (const boost::system::system_error& error) {
    if (error.code() == boost::asio::error::operation_aborted) {
      throw;
    }
    bug = error.what();
  } catch (const std::exception& exception) {
    bug = exception.what();
  }
  if (!bug.empty()) {
    telemetry::log(telemetry::Level::Error, "HTTP handler failed", {{"error", bug}});
  }
  co_return reply;
}

async::Task<bool> HttpSession::send(std::string text) {
  auto writing = write_all(connection_, std::move(text));
  const Result<Done> sent = co_await async::with_deadline(
      clock_, clock_.now() + options_.write_timeout, std::move(writing));
  co_return sent.ok();
}

async::Task<void> HttpSession::run() {
  for (;;) {
    const Result<Done> received = co_await receive();
    if (!received.ok()) {
      const int status = received.error().http_status;
      if (status != 0) {
        std::string text = reply_head(failure(status), false);
        co_await send(std::move(text));
      }
      co_return;
    }
    MessageParts& parts = parser_.parts();
    const bool keep_alive = parser_.reusable();
    const bool wants_body = parts.method != "HEAD";
    HttpRequest request{std::move(parts.method),
                        std::move(parts.target),
                        std::move(parts.headers),
                        std::move(parts.body)};
    HttpReply reply = co_await answer(std::move(request));
    std::string text = reply_head(reply, keep_alive);
    if (!is_chunked(reply) && wants_body) {
      text += reply.body;
    } else if (is_chunked(reply) && !reply.body.empty()) {
      text += chunk_text(reply.body);
    }
    const bool sent = co_await send(std::move(text));
    if (sent && reply.source && wants_body) {
      co_await stream(*reply.source, is_chunked(reply));
    }
    if (!sent || !keep_alive || reply.source) {
      co_return;
    }
    const auto malformed = parser_.next();
    if (malformed) {
      co_return;
    }
  }
}

// A source may be silent for minutes: the client's end is watched beside it, so that nothing goes
// on for one that has left.
async::Task<void> HttpSession::stream(BodySource& source, bool chunked) {
  async::TaskGroup both(context_);
  both.spawn("reply", pump(source, chunked, both));
  both.spawn("hang-up", await_hang_up(both));
  auto one_ended = both.join();
  co_await both.close_after(std::move(one_ended));
}

async::Task<void> HttpSession::pump(BodySource& source, bool chunked, async::TaskGroup& both) {
  for (bool more = true; more;) {
    const std::string chunk = co_await source.next_chunk();
    std::string text = chunked ? chunk_text(chunk) : chunk;
    const bool sent = co_await send(std::move(text));
    more = sent && !chunk.empty();
  }
  both.cancel();
}

async::Task<void> HttpSession::await_hang_up(async::TaskGroup& both) {
  bool open = true;
  while (open) {
    const Transferred ignored = co_await connection_.read_some(boost::asio::buffer(buffer_));
    open = !ignored.error;
  }
  both.cancel();
}

}  // namespace baokeeper::net
