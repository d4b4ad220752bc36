#include "reply_text.hpp"

#include "request_text.hpp"

#include <boost/beast/http/status.hpp>
#include <fmt/format.h>

namespace baokeeper::net {

std::string reply_head(const HttpReply& reply, bool keep_alive) {
  const auto reason =
      boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(reply.status));
  std::string text = fmt::format(
      "HTTP/1.1 {} {}\r\n", reply.status, std::string_view(reason.data(), reason.size()));
  for (const auto& [name, value] : reply.headers) {
    if (is_token(name) && is_field_value(value)) {
      text += name + ": " + value + "\r\n";
    }
  }
  if (reply.source) {
    text += is_chunked(reply) ? "Transfer-Encoding: chunked\r\n" : "";
  } else if (reply.status >= 200 && reply.status != 204 && reply.status != 304) {
    text += fmt::format("Content-Length: {}\r\n", reply.body.size());
  }
  if (reply.source || !keep_alive) {
    text += "Connection: close\r\n";
  }
  return text + "\r\n";
}

bool is_chunked(const HttpReply& reply) {
  return reply.source && !reply.headers.has("Content-Length");
}

std::string chunk_text(std::string_view bytes) {
  return fmt::format("{:x}\r\n{}\r\n", bytes.size(), bytes);
}

}  // namespace baokeeper::net
