#include "exchange.hpp"

#include "reply_text.hpp"

#include "baokeeper/async/deadline.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>

namespace baokeeper::net {
namespace {

constexpr std::size_t kReadSize = 16u << 10;  // one TLS record
constexpr std::chrono::seconds kInvitation{1};

async::Task<Result<Transferred>> valued(async::Task<Transferred> transfer) {
  const Transferred done = co_await std::move(transfer);
  co_return done;
}

}  // namespace

bool Exchange::restart() {
  sent = false;
  fully_sent = false;
  closed_unseen = false;
  parser = ResponseParser(MessageLimits{.body = body_limit});
  return body == nullptr || body->rewind();
}

Error Exchange::broken(const std::string& cause) const {
  const std::string what = request.method + " at " + origin.text() + ": " + cause;
  return make_error(!sent || is_read() ? ErrorKind::Unreachable : ErrorKind::Unknown, what);
}

Error Exchange::late() const {
  const std::string what = request.method + " at " + origin.text();
  if (!sent) {
    return make_error(ErrorKind::Unreachable, what + ": not connected in time", "ConnectTimeout");
  }
  return make_error(is_read() ? ErrorKind::Timeout : ErrorKind::Unknown,
                    what + ": no answer in time",
                    "AnswerTimeout");
}

async::Task<Result<Done>> Exchange::run(Connection& connection, bool whole) {
  if (request.method == "HEAD") {
    parser.expect_no_body();
  }
  buffer.resize(kReadSize);
  // Set before the write: a deadline or cancellation in the middle of it leaves the same doubt.
  sent = true;
  const Transferred written = co_await put(connection, boost::asio::buffer(text));
  if (written.error && written.bytes == 0) {
    sent = false;
    closed_unseen = true;
    co_return broken(written.error.message());
  }
  fully_sent = !written.error;
  if (fully_sent && body != nullptr && options.ask_first) {
    const Result<Done> answered = co_await await_invitation(connection);
    if (!answered.ok()) {
      co_return answered;
    }
  }
  if (fully_sent && body != nullptr) {
    fully_sent = false;
    if (!parser.started()) {
      const Result<Done> pulled = co_await send_body(connection);
      if (!pulled.ok()) {
        co_return pulled;
      }
    }
  }
  // After a partial write the answer may still be there (413, then close), so it is read all the
  // same.
  const Result<Done> answered = co_await read_answer(connection, whole);
  co_return answered;
}

async::Task<Result<Done>> Exchange::read_answer(Connection& connection, bool whole) {
  while (!(whole ? parser.done() : parser.header_done())) {
    const Transferred read = co_await get(connection);
    if (read.error == boost::asio::error::eof && parser.started()) {
      const auto incomplete = parser.feed_end();
      if (incomplete) {
        co_return broken("the connection ended in the middle of the answer");
      }
      break;
    }
    if (read.error) {
      closed_unseen = !parser.started();
      co_return broken("no answer: " + read.error.message());
    }
    const auto malformed = parser.feed(std::string_view(buffer).substr(0, read.bytes));
    if (malformed) {
      const std::string what =
          request.method + " at " + origin.text() + ": unusable answer: " + malformed.message();
      co_return make_error(is_read() ? ErrorKind::Malformed : ErrorKind::Unknown, what);
    }
  }
  co_return Done{};
}

// Until "100 Continue", an answer that makes the body needless, or the end of our patience. A read
// that is cancelled before it got a byte leaves the connection as it was.
async::Task<Result<Done>> Exchange::await_invitation(Connection& connection) {
  const async::TimePoint end = std::min(options.deadline, clock.now() + kInvitation);
  while (!parser.started() && !parser.take_invitation()) {
    auto reading = read_some(connection);
    const Result<Done> read = co_await async::with_deadline(clock, end, std::move(reading));
    if (read.is(ErrorKind::Timeout)) {
      break;
    }
    if (!read.ok()) {
      co_return read;
    }
  }
  co_return Done{};
}

async::Task<Result<Done>> Exchange::read_some(Connection& connection) {
  const Transferred read = co_await connection.read_some(boost::asio::buffer(buffer));
  if (read.error) {
    closed_unseen = true;
    co_return broken("no answer: " + read.error.message());
  }
  const auto malformed = parser.feed(std::string_view(buffer).substr(0, read.bytes));
  if (malformed) {
    co_return broken("unusable answer: " + malformed.message());
  }
  co_return Done{};
}

// An error is that of the body's source; a connection that fails only leaves fully_sent false.
async::Task<Result<Done>> Exchange::send_body(Connection& connection) {
  const std::optional<std::uint64_t> size = body->size();
  std::uint64_t total = 0;
  std::string chunk;
  for (;;) {
    const Result<std::string_view> piece = co_await body->next();
    CO_RETURN_IF_ERROR(piece);
    total += piece->size();
    if (size && (total > *size || (piece->empty() && total != *size))) {
      co_return make_error(ErrorKind::Internal, "a body is not as long as it was said to be");
    }
    if (piece->empty() && size) {
      break;
    }
    Transferred written;
    if (size) {
      written = co_await put(connection, boost::asio::buffer(*piece));
    } else {
      chunk = chunk_text(*piece);
      written = co_await put(connection, boost::asio::buffer(chunk));
    }
    if (written.error) {
      co_return Done{};
    }
    if (piece->empty()) {
      break;
    }
  }
  fully_sent = true;
  co_return Done{};
}

async::Task<Transferred> Exchange::put(Connection& connection, boost::asio::const_buffer bytes) {
  if (options.stall <= async::Duration::zero()) {
    const Transferred written = co_await connection.write(bytes);
    co_return written;
  }
  auto writing = valued(connection.write(bytes));
  const Result<Transferred> written =
      co_await async::with_deadline(clock, clock.now() + options.stall, std::move(writing));
  co_return written.ok() ? *written : Transferred{boost::asio::error::timed_out, 1};
}

async::Task<Transferred> Exchange::get(Connection& connection) {
  if (options.stall <= async::Duration::zero()) {
    const Transferred read = co_await connection.read_some(boost::asio::buffer(buffer));
    co_return read;
  }
  auto reading = valued(connection.read_some(boost::asio::buffer(buffer)));
  const Result<Transferred> read =
      co_await async::with_deadline(clock, clock.now() + options.stall, std::move(reading));
  co_return read.ok() ? *read : Transferred{boost::asio::error::timed_out, 0};
}

}  // namespace baokeeper::net
