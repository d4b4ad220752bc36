// Reads HTTP/1.1 messages from bytes, without I/O: feed() what arrived, ask what is there. One
// object reads one message after the other; what follows a message is kept for the next. Built on
// Beast's basic_parser, which does the grammar. Pure.
#pragma once

#include "baokeeper/net/http_message.hpp"

#include <boost/beast/http/basic_parser.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace baokeeper::net {

struct MessageLimits {
  std::size_t header = 64u << 10;
  std::optional<std::uint64_t>
      body;  // none: unlimited, for streams whose body is taken as it comes
};

/// What one message consists of, filled by the parser.
struct MessageParts {
  std::string method;  // requests
  std::string target;  // requests
  int status = 0;      // responses
  Headers headers;     // without the trailers of a chunked body
  std::string body;
};

template <bool kRequest>
class MessageParser {
 public:
  using error_code = boost::system::error_code;

  explicit MessageParser(MessageLimits limits);
  MessageParser(MessageParser&&) noexcept;
  MessageParser& operator=(MessageParser&&) noexcept;
  ~MessageParser();

  /// Responses: the next message answers a HEAD, so it has no body whatever its header says. Before
  /// any byte of it.
  void expect_no_body();
  /// More bytes. An error is final.
  error_code feed(std::string_view bytes);
  /// The connection ended. No error when the message may end so.
  error_code feed_end();

  /// A byte of the current message has come.
  bool started() const;
  bool header_done() const;
  bool done() const;
  /// Responses: an interim answer 100 has come since the last call: the body is waited for.
  bool take_invitation() { return std::exchange(invited_, false); }
  /// The connection may be used again after this message. REQUIRES: done()
  bool reusable() const;
  /// Bytes beyond the current message have come. REQUIRES: done()
  bool has_more() const { return !pending_.empty(); }

  MessageParts& parts() { return const_cast<MessageParts&>(std::as_const(*this).parts()); }
  const MessageParts& parts() const;
  /// Body bytes that came since the last call.
  std::string take_body();
  /// Forgets the message that is done and begins the next with the bytes that are left.
  error_code next();

 private:
  class Grammar;
  void begin();
  error_code parse();
  /// Understands as much of `bytes` as it can and says how much that was.
  std::size_t consume(std::string_view bytes, error_code& error);

  MessageLimits limits_;
  std::unique_ptr<Grammar> grammar_;
  std::string pending_;  // fed and not yet understood
  bool no_body_ = false;
  bool invited_ = false;
};

using RequestParser = MessageParser<true>;
/// Skips interim answers (1xx) by itself.
using ResponseParser = MessageParser<false>;

extern template class MessageParser<true>;
extern template class MessageParser<false>;

}  // namespace baokeeper::net
