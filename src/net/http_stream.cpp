#include "http_stream.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>

namespace baokeeper::net {
namespace {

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

}  // namespace

std::unique_ptr<HttpStream> make_stream(std::unique_ptr<Connection> connection,
                                        ResponseParser parser,
                                        std::string from) {
  return std::make_unique<ConnectionStream>(
      std::move(connection), std::move(parser), std::move(from));
}

}  // namespace baokeeper::net
