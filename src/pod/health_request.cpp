#include "health_request.hpp"

#include "baokeeper/base/text.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <arpa/inet.h>
#include <charconv>
#include <fcntl.h>
#include <memory>
#include <netdb.h>
#include <sys/socket.h>

namespace baokeeper::pod {
namespace {

using Context = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;
using Session = std::unique_ptr<SSL, decltype(&SSL_free)>;

/// Where distributions keep their roots; a static binary does not know the image it runs in.
constexpr const char* kSystemRoots[] = {
    "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"};

/// More than Kubernetes stores of a pod.
constexpr std::size_t kLongestAnswer = 2U << 20;

Error out_of_time() { return make_error(ErrorKind::Timeout, "no answer in time"); }

Error unreachable(const std::string& what, int number) {
  Error error = system_error(what, number);
  error.kind = ErrorKind::Unreachable;
  return error;
}

/// A byte stream, plain or TLS, on a non-blocking socket.
class Stream {
 public:
  Stream(Descriptor socket, const Countdown& time) : socket_(std::move(socket)), time_(time) {}

  Result<Done> secure(const Target& target);
  Result<Done> write(std::string_view bytes);
  /// Up to `size` bytes; 0 at the end.
  Result<std::size_t> read(char* buffer, std::size_t size);

 private:
  /// Waits as an unfinished call asks, on a plain socket for `plain_events`; an error when it
  /// cannot go on.
  Result<Done> settle(int result, short plain_events, const std::string& what);

  Descriptor socket_;
  const Countdown& time_;
  Context context_{nullptr, SSL_CTX_free};
  Session session_{nullptr, SSL_free};
};

Result<Done> Stream::settle(int result, short plain_events, const std::string& what) {
  short events = session_ ? POLLIN : plain_events;
  if (session_) {
    const int reason = SSL_get_error(session_.get(), result);
    const long verdict = SSL_get_verify_result(session_.get());
    if (reason == SSL_ERROR_WANT_WRITE) {
      events = POLLOUT;
    } else if (reason == SSL_ERROR_SSL && verdict != X509_V_OK) {
      return make_error(ErrorKind::Unauthorized,
                        std::string("the certificate does not verify: ") +
                            X509_verify_cert_error_string(verdict));
    } else if (reason == SSL_ERROR_SYSCALL || reason == SSL_ERROR_ZERO_RETURN) {
      return unreachable(what, errno != 0 ? errno : ECONNRESET);
    } else if (reason != SSL_ERROR_WANT_READ) {
      const char* text = ERR_reason_error_string(ERR_peek_error());
      const bool ended = ERR_GET_REASON(ERR_peek_error()) == SSL_R_UNEXPECTED_EOF_WHILE_READING;
      return make_error(ended ? ErrorKind::Unreachable : ErrorKind::Malformed,
                        what + ": TLS: " + (text != nullptr ? text : "failed"));
    }
  } else if (errno != EAGAIN && errno != EINTR) {
    return unreachable(what, errno);
  }
  return time_.wait(socket_.get(), events) ? Result<Done>(Done{}) : out_of_time();
}

Result<Done> Stream::secure(const Target& target) {
  ERR_clear_error();
  context_.reset(SSL_CTX_new(TLS_client_method()));
  SSL_CTX* context = context_.get();
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_verify(context, target.verify ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nullptr);
  if (!target.ca_file.empty()) {
    if (SSL_CTX_load_verify_file(context, target.ca_file.c_str()) != 1) {
      return make_error(ErrorKind::Misconfigured,
                        "cannot read CA certificates from " + target.ca_file);
    }
  } else if (target.verify) {
    SSL_CTX_set_default_verify_paths(context);
    for (const char* file : kSystemRoots) {
      if (SSL_CTX_load_verify_file(context, file) == 1) {
        break;
      }
    }
  }
  session_.reset(SSL_new(context));
  const std::string& name = target.server_name.empty() ? target.host : target.server_name;
  if (is_address(name)) {
    X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session_.get()), name.c_str());
  } else {
    SSL_set_tlsext_host_name(session_.get(), name.c_str());
    X509_VERIFY_PARAM_set1_host(SSL_get0_param(session_.get()), name.c_str(), 0);
  }
  SSL_set_fd(session_.get(), socket_.get());
  for (;;) {
    ERR_clear_error();
    errno = 0;
    const int result = SSL_connect(session_.get());
    if (result == 1) {
      return Done{};
    }
    const auto settled = settle(result, POLLIN, "the TLS handshake failed");
    if (!settled) {
      return settled;
    }
  }
}

Result<Done> Stream::write(std::string_view bytes) {
  while (!bytes.empty()) {
    ERR_clear_error();
    errno = 0;
    const int size = static_cast<int>(bytes.size());
    const int result =
        session_
            ? SSL_write(session_.get(), bytes.data(), size)
            : static_cast<int>(::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL));
    if (result > 0) {
      bytes.remove_prefix(static_cast<std::size_t>(result));
      continue;
    }
    const auto settled = settle(result, POLLOUT, "cannot ask");
    if (!settled) {
      return settled;
    }
  }
  return Done{};
}

Result<std::size_t> Stream::read(char* buffer, std::size_t size) {
  for (;;) {
    ERR_clear_error();
    errno = 0;
    const int result = session_ ? SSL_read(session_.get(), buffer, static_cast<int>(size))
                                : static_cast<int>(::recv(socket_.get(), buffer, size, 0));
    if (result > 0 || (result == 0 && !session_)) {
      return static_cast<std::size_t>(result);
    }
    if (session_ && SSL_get_error(session_.get(), result) == SSL_ERROR_ZERO_RETURN) {
      return std::size_t{0};
    }
    const auto settled = settle(result, POLLIN, "no answer");
    RETURN_IF_ERROR(settled);
  }
}

}  // namespace

int status_of(std::string_view line) {
  const auto space = line.find(' ');
  if (!line.starts_with("HTTP/1.") || space == std::string_view::npos) {
    return 0;
  }
  int status = 0;
  const auto* begin = line.data() + space + 1;
  const auto parsed = std::from_chars(begin, line.data() + line.size(), status);
  return parsed.ec == std::errc() && status >= 100 && status <= 999 ? status : 0;
}

boost::json::object body_of(std::string_view answer) {
  const std::string_view head = answer.substr(0, answer.find("\r\n\r\n"));
  std::string_view rest = answer.substr(std::min(head.size() + 4, answer.size()));
  const bool chunked = lower(head).find("transfer-encoding: chunked") != std::string::npos;
  std::string text(chunked ? "" : rest);
  while (chunked && rest.find("\r\n") != std::string_view::npos) {
    std::size_t size = 0;  // also of the empty line after each chunk
    std::from_chars(rest.data(), rest.data() + rest.size(), size, 16);
    rest.remove_prefix(rest.find("\r\n") + 2);
    text += rest.substr(0, size);
    rest.remove_prefix(std::min(size, rest.size()));
  }
  boost::system::error_code failed;
  auto body = boost::json::parse(text, failed);
  return body.is_object() ? std::move(body.get_object()) : boost::json::object();
}

bool is_address(const std::string& text) {
  unsigned char bytes[16];
  return inet_pton(AF_INET, text.c_str(), bytes) == 1 ||
         inet_pton(AF_INET6, text.c_str(), bytes) == 1;
}

Result<Target> parse_target(const std::string& url) {
  Target target;
  std::string_view rest = url;
  if (rest.starts_with("https://")) {
    rest.remove_prefix(8);
  } else if (rest.starts_with("http://")) {
    rest.remove_prefix(7);
    target.tls = false;
  } else {
    return make_error(ErrorKind::Invalid,
                      "\"" + url + "\" is neither an http nor an https address");
  }
  rest = rest.substr(0, rest.find('/'));
  const bool bracketed = rest.starts_with('[');
  const auto host_end = bracketed ? rest.find(']') : rest.find(':');
  target.host = rest.substr(bracketed ? 1 : 0, host_end - (bracketed ? 1 : 0));
  rest.remove_prefix(
      std::min(rest.size(),
               host_end == std::string_view::npos ? rest.size() : host_end + (bracketed ? 1 : 0)));
  if (rest.empty()) {
    target.port = target.tls ? 443 : 80;
    if (!target.host.empty() && (!bracketed || host_end != std::string_view::npos)) {
      return target;
    }
  } else if (rest.front() == ':' && !target.host.empty()) {
    const auto parsed = std::from_chars(rest.data() + 1, rest.data() + rest.size(), target.port);
    if (parsed.ec == std::errc() && parsed.ptr == rest.data() + rest.size() && target.port != 0) {
      return target;
    }
  }
  return make_error(ErrorKind::Invalid, "\"" + url + "\" is not an address with host and port");
}

Result<Descriptor> connect(const Target& target, const Countdown& time) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = AI_NUMERICSERV | (is_address(target.host) ? AI_NUMERICHOST : 0);
  addrinfo* found = nullptr;
  const int failed =
      ::getaddrinfo(target.host.c_str(), std::to_string(target.port).c_str(), &wanted, &found);
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> addresses(found, ::freeaddrinfo);
  if (failed != 0) {
    return make_error(ErrorKind::Unreachable,
                      "cannot resolve " + target.host + ": " + gai_strerror(failed));
  }
  const std::string what = "cannot connect to " + target.host + ":" + std::to_string(target.port);
  Error last = make_error(ErrorKind::Unreachable, what);
  for (const addrinfo* address = found; address != nullptr; address = address->ai_next) {
    Descriptor socket(::socket(address->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    int result = ::connect(socket.get(), address->ai_addr, address->ai_addrlen) == 0 ? 0 : errno;
    if (result == EINPROGRESS) {
      if (!time.wait(socket.get(), POLLOUT)) {
        return out_of_time();
      }
      socklen_t size = sizeof result;
      ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &result, &size);
    }
    // A reset comes after the handshake, a port that nobody listens on refuses: somebody listens.
    if (result == 0 || result == ECONNRESET) {
      return socket;
    }
    last = unreachable(what, result);
  }
  return last;
}

namespace {

/// Connected, verified, and asked.
Result<Stream> request(const Target& target, const Request& wanted, const Countdown& time) {
  auto socket = connect(target, time);
  RETURN_IF_ERROR(socket);
  Stream stream(std::move(*socket), time);
  if (target.tls) {
    const auto secured = stream.secure(target);
    RETURN_IF_ERROR(secured);
  }
  const std::string& host = target.server_name.empty() ? target.host : target.server_name;
  const std::string length =
      wanted.body.empty() ? "" : "Content-Length: " + std::to_string(wanted.body.size()) + "\r\n";
  const auto asked = stream.write(wanted.method + " " + wanted.path + " HTTP/1.1\r\nHost: " + host +
                                  "\r\nUser-Agent: baokeeper-probe\r\nConnection: close\r\n" +
                                  wanted.headers + length + "\r\n" + wanted.body);
  return asked ? Result<Stream>(std::move(stream)) : asked.error();
}

}  // namespace

Result<int> get_status(const Target& target, const std::string& path, const Countdown& time) {
  return get_status(target, Request{.path = path}, time);
}

Result<int> get_status(const Target& target, const Request& wanted, const Countdown& time) {
  const auto answer = get_text(target, wanted, time);
  RETURN_IF_ERROR(answer);
  return status_of(*answer);
}

Result<std::string> get_text(const Target& target, const std::string& path, const Countdown& time) {
  return get_text(target, Request{.path = path}, time);
}

Result<std::string> get_text(const Target& target, const Request& wanted, const Countdown& time) {
  auto stream = request(target, wanted, time);
  RETURN_IF_ERROR(stream);
  std::string answer;
  char buffer[1024];
  while (answer.size() < kLongestAnswer) {
    const auto size = stream->read(buffer, sizeof buffer);
    if (!size && answer.empty()) {
      return size.error();
    }
    // A proxy may hang up without ending TLS. A body that was cut off is no JSON, and so shows.
    if (!size || *size == 0) {
      break;
    }
    answer.append(buffer, *size);
  }
  if (answer.empty()) {
    return make_error(ErrorKind::Unreachable, "the connection ended before an answer");
  }
  if (status_of(answer) == 0) {
    return make_error(ErrorKind::Malformed, "the answer is not HTTP");
  }
  return answer;
}

}  // namespace baokeeper::pod
