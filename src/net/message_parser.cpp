#include "message_parser.hpp"

#include <boost/version.hpp>

namespace baokeeper::net {

namespace http = boost::beast::http;

template <bool kRequest>
class MessageParser<kRequest>::Grammar final : public http::basic_parser<kRequest> {
 public:
  explicit Grammar(const MessageLimits& limits) {
    this->eager(true);
    this->header_limit(static_cast<std::uint32_t>(limits.header));
    if (limits.body) {
      this->body_limit(*limits.body);
    } else {
      this->body_limit(boost::none);
    }
  }

  MessageParts parts;

 private:
  using string_view = boost::beast::string_view;
  using error_code = boost::system::error_code;

  static std::string text(string_view view) { return std::string(view.data(), view.size()); }

  void on_request_impl(
      http::verb, string_view method, string_view target, int, error_code& error) override {
    error = {};
    parts.method = text(method);
    parts.target = text(target);
  }
  void on_response_impl(int status, string_view, int, error_code& error) override {
    error = {};
    parts.status = status;
  }
  void on_field_impl(http::field, string_view name, string_view value, error_code& error) override {
    error = {};
    if (!this->is_header_done()) {  // a trailer must not pass for a header
      parts.headers.add(text(name), text(value));
    }
  }
#if BOOST_VERSION >= 109000
  void on_trailer_field_impl(http::field, string_view, string_view, error_code& error) override {
    error = {};
  }
#endif
  void on_header_impl(error_code& error) override { error = {}; }
  void on_body_init_impl(const boost::optional<std::uint64_t>& length, error_code& error) override {
    error = {};
    if (length) {
      parts.body.reserve(std::min<std::uint64_t>(*length, 1u << 20));
    }
  }
  std::size_t on_body_impl(string_view bytes, error_code& error) override {
    error = {};
    parts.body.append(bytes.data(), bytes.size());
    return bytes.size();
  }
  void on_chunk_header_impl(std::uint64_t, string_view, error_code& error) override { error = {}; }
  std::size_t on_chunk_body_impl(std::uint64_t, string_view bytes, error_code& error) override {
    return on_body_impl(bytes, error);
  }
  void on_finish_impl(error_code& error) override { error = {}; }
};

template <bool kRequest>
MessageParser<kRequest>::MessageParser(MessageLimits limits) : limits_(limits) {
  begin();
}

template <bool kRequest>
MessageParser<kRequest>::MessageParser(MessageParser&&) noexcept = default;

template <bool kRequest>
MessageParser<kRequest>& MessageParser<kRequest>::operator=(MessageParser&&) noexcept = default;

template <bool kRequest>
MessageParser<kRequest>::~MessageParser() = default;

template <bool kRequest>
void MessageParser<kRequest>::begin() {
  grammar_ = std::make_unique<Grammar>(limits_);
  if (no_body_) {
    grammar_->skip(true);
  }
}

template <bool kRequest>
void MessageParser<kRequest>::expect_no_body() {
  no_body_ = true;
  grammar_->skip(true);
}

template <bool kRequest>
boost::system::error_code MessageParser<kRequest>::feed(std::string_view bytes) {
  if (!pending_.empty()) {
    pending_.append(bytes);
    return parse();
  }
  if (grammar_->is_header_done() && grammar_->parts.body.empty()) {
    grammar_->parts.body.reserve(bytes.size());  // which may bring many chunks
  }
  error_code error;
  const std::size_t used = consume(bytes, error);
  pending_.assign(bytes.substr(used));
  return error;
}

template <bool kRequest>
boost::system::error_code MessageParser<kRequest>::parse() {
  error_code error;
  const std::size_t used = consume(pending_, error);
  pending_.erase(0, used);
  return error;
}

template <bool kRequest>
std::size_t MessageParser<kRequest>::consume(std::string_view bytes, error_code& error) {
  std::size_t used = 0;
  while (used < bytes.size() && !grammar_->is_done()) {
    used +=
        grammar_->put(boost::asio::const_buffer(bytes.data() + used, bytes.size() - used), error);
    if (error == http::error::need_more) {
      error = {};
      return used;
    }
    if (error) {
      return used;
    }
    if (!kRequest && grammar_->is_done() && grammar_->parts.status / 100 == 1) {
      invited_ = invited_ || grammar_->parts.status == 100;
      begin();
    }
  }
  return used;
}

template <bool kRequest>
boost::system::error_code MessageParser<kRequest>::feed_end() {
  error_code error;
  if (!grammar_->got_some()) {
    return http::error::end_of_stream;
  }
  if (!grammar_->is_done()) {
    grammar_->put_eof(error);
  }
  return error;
}

template <bool kRequest>
bool MessageParser<kRequest>::started() const {
  return grammar_->got_some();
}

template <bool kRequest>
bool MessageParser<kRequest>::header_done() const {
  return grammar_->is_header_done();
}

template <bool kRequest>
bool MessageParser<kRequest>::done() const {
  return grammar_->is_done();
}

template <bool kRequest>
bool MessageParser<kRequest>::reusable() const {
  return grammar_->keep_alive();
}

template <bool kRequest>
const MessageParts& MessageParser<kRequest>::parts() const {
  return grammar_->parts;
}

template <bool kRequest>
std::string MessageParser<kRequest>::take_body() {
  return std::exchange(grammar_->parts.body, {});
}

template <bool kRequest>
boost::system::error_code MessageParser<kRequest>::next() {
  no_body_ = false;
  begin();
  return parse();
}

template class MessageParser<true>;
template class MessageParser<false>;

}  // namespace baokeeper::net
