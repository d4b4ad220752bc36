#include "tls_connection.hpp"

#include "cancelled.hpp"

#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cctype>
#include <cerrno>
#include <new>
#include <sys/socket.h>

namespace baokeeper::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

constexpr std::size_t kRecord = SSL3_RT_MAX_PLAIN_LENGTH;
constexpr std::size_t kTurn = 256u << 10;  // written before others have their turn

/// " (the certificate is for a, b)". The other side wrote them, so only the letters of names pass.
std::string names_shown(const SSL* ssl) {
  constexpr int kMostNames = 12, kLongestName = 253;
  const auto* chain = SSL_get_peer_cert_chain(ssl);
  if (chain == nullptr || sk_X509_num(chain) < 1) {
    return {};
  }
  const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> names(
      static_cast<GENERAL_NAMES*>(
          X509_get_ext_d2i(sk_X509_value(chain, 0), NID_subject_alt_name, nullptr, nullptr)),
      &GENERAL_NAMES_free);
  const int count = names ? sk_GENERAL_NAME_num(names.get()) : 0;
  std::string list;
  for (int index = 0; index < std::min(count, kMostNames); ++index) {
    int type = 0;
    const auto* value = static_cast<const ASN1_STRING*>(
        GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), index), &type));
    if ((type != GEN_DNS && type != GEN_IPADD) || ASN1_STRING_length(value) > kLongestName) {
      continue;
    }
    const unsigned char* bytes = ASN1_STRING_get0_data(value);
    std::string name(bytes, bytes + ASN1_STRING_length(value));
    if (type == GEN_IPADD) {
      std::array<char, INET6_ADDRSTRLEN> text{};
      const bool fits = name.size() == sizeof(in_addr) || name.size() == sizeof(in6_addr);
      name = fits && ::inet_ntop(name.size() == sizeof(in_addr) ? AF_INET : AF_INET6,
                                 bytes,
                                 text.data(),
                                 text.size()) != nullptr
                 ? text.data()
                 : "";
    }
    std::erase_if(name, [](unsigned char letter) {
      return std::isalnum(letter) == 0 &&
             std::string_view("-_.*:").find(static_cast<char>(letter)) == std::string_view::npos;
    });
    list += (list.empty() || name.empty() ? "" : ", ") + name;
  }
  return list.empty()
             ? " (the certificate has no alternative names)"
             : " (the certificate is for " + list + (count > kMostNames ? ", and more)" : ")");
}

TlsConnection::Wire& wire_of(BIO* bio) {
  return *static_cast<TlsConnection::Wire*>(BIO_get_data(bio));
}

error_code last_error() { return {errno, boost::system::system_category()}; }

int receive(BIO* bio, char* into, int size) {
  BIO_clear_retry_flags(bio);
  TlsConnection::Wire& wire = wire_of(bio);
  const auto count = ::recv(wire.socket, into, static_cast<std::size_t>(size), MSG_DONTWAIT);
  if (count > 0) {
    return static_cast<int>(count);
  }
  if (count == 0) {
    wire.read_error = asio::error::eof;
  } else if (errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR) {
    wire.read_error = last_error();
  }
  BIO_set_retry_read(bio);
  return -1;
}

int transmit(BIO* bio, const char* from, int size) {
  BIO_clear_retry_flags(bio);
  TlsConnection::Wire& wire = wire_of(bio);
  const auto count =
      ::send(wire.socket, from, static_cast<std::size_t>(size), MSG_DONTWAIT | MSG_NOSIGNAL);
  if (count >= 0) {
    return static_cast<int>(count);
  }
  if (errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR) {
    wire.write_error = last_error();
  }
  BIO_set_retry_write(bio);
  return -1;
}

long control(BIO*, int command, long, void*) { return command == BIO_CTRL_FLUSH ? 1 : 0; }

const BIO_METHOD* over_socket() {
  static const BIO_METHOD* const method = [] {
    BIO_METHOD* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "socket");
    if (made == nullptr) {
      throw std::bad_alloc();
    }
    BIO_meth_set_read(made, receive);
    BIO_meth_set_write(made, transmit);
    BIO_meth_set_ctrl(made, control);
    return made;
  }();
  return method;
}

bool is_waiting(int result) {
  return result == SSL_ERROR_WANT_READ || result == SSL_ERROR_WANT_WRITE;
}

}  // namespace

TlsConnection::TlsConnection(asio::ip::tcp::socket socket, TlsContextPtr tls)
    : tls_(std::move(tls)),
      socket_(std::move(socket)),
      wire_{socket_.native_handle(), {}, {}},
      ssl_(SSL_new(tls_->native().native_handle())) {
  BIO* bio = BIO_new(over_socket());
  if (!ssl_ || bio == nullptr) {
    BIO_free(bio);
    throw std::bad_alloc();
  }
  BIO_set_data(bio, &wire_);
  BIO_set_init(bio, 1);
  SSL_set_bio(ssl_.get(), bio, bio);
  SSL_set_read_ahead(ssl_.get(), 1);  // otherwise it asks the socket twice for each record
  SSL_set_mode(ssl_.get(), SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
}

async::Task<error_code> TlsConnection::handshake(Role role) {
  for (;;) {
    ERR_clear_error();
    const int done = role == Role::Client ? SSL_connect(ssl_.get()) : SSL_accept(ssl_.get());
    if (done == 1) {
      co_return error_code{};
    }
    const int result = SSL_get_error(ssl_.get(), done);
    const error_code error = error_of(result);
    if (error) {
      co_return error;
    }
    co_await wait_for(result);
  }
}

// A full record is seldom the last one, and a turn of the reactor costs more than reading the next.
async::Task<Transferred> TlsConnection::read_some(asio::mutable_buffer into) {
  Transferred read;
  for (;;) {
    std::size_t count = 0;
    ERR_clear_error();
    const int done = SSL_read_ex(
        ssl_.get(), static_cast<char*>(into.data()) + read.bytes, into.size() - read.bytes, &count);
    read.bytes += count;
    if (count == kRecord && read.bytes < into.size()) {
      continue;
    }
    if (read.bytes > 0 || into.size() == 0) {
      co_return read;
    }
    const int result = SSL_get_error(ssl_.get(), done);
    read.error = error_of(result);
    if (read.error) {
      co_return read;
    }
    co_await wait_for(result);
  }
}

async::Task<Transferred> TlsConnection::write(asio::const_buffer from) {
  Transferred written;
  std::size_t turn = kTurn;
  while (written.bytes < from.size()) {
    std::size_t count = 0;
    ERR_clear_error();
    const int done = SSL_write_ex(ssl_.get(),
                                  static_cast<const char*>(from.data()) + written.bytes,
                                  from.size() - written.bytes,
                                  &count);
    written.bytes += count;
    if (done != 1) {
      const int result = SSL_get_error(ssl_.get(), done);
      written.error = error_of(result);
      if (written.error) {
        co_return written;
      }
      co_await wait_for(result);
    } else if (written.bytes >= turn) {
      turn = written.bytes + kTurn;
      co_await asio::post(socket_.get_executor(), asio::use_awaitable);
    }
  }
  co_return written;
}

bool TlsConnection::is_quiet() {
  return SSL_has_pending(ssl_.get()) == 0 && is_silent(wire_.socket);
}

error_code TlsConnection::expect_name(const std::string& name) {
  error_code not_ip;
  asio::ip::make_address(name, not_ip);
  bool accepted;
  if (not_ip) {
    accepted = SSL_set_tlsext_host_name(ssl_.get(), name.c_str()) == 1 &&
               X509_VERIFY_PARAM_set1_host(SSL_get0_param(ssl_.get()), name.c_str(), 0) == 1;
    SSL_set_hostflags(ssl_.get(), X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
  } else {
    accepted = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl_.get()), name.c_str()) == 1;
  }
  return accepted ? error_code{} : error_code(asio::error::invalid_argument);
}

std::string TlsConnection::refusal() const {
  const long verdict = SSL_get_verify_result(ssl_.get());
  const bool of_name =
      verdict == X509_V_ERR_HOSTNAME_MISMATCH || verdict == X509_V_ERR_IP_ADDRESS_MISMATCH;
  return verdict == X509_V_OK
             ? ""
             : X509_verify_cert_error_string(verdict) + (of_name ? names_shown(ssl_.get()) : "");
}

/// Of what SSL_get_error says. None: the socket is not ready yet.
error_code TlsConnection::error_of(int result) const {
  if (result == SSL_ERROR_ZERO_RETURN) {
    return asio::error::eof;
  }
  if (!is_waiting(result)) {
    const unsigned long code = ERR_get_error();
    return code == 0 ? error_code(asio::ssl::error::unexpected_result)
                     : error_code(static_cast<int>(code), asio::error::get_ssl_category());
  }
  const error_code wire = result == SSL_ERROR_WANT_READ ? wire_.read_error : wire_.write_error;
  return wire == asio::error::eof ? error_code(asio::ssl::error::stream_truncated) : wire;
}

async::Task<void> TlsConnection::wait_for(int result) {
  const auto direction = result == SSL_ERROR_WANT_READ ? asio::ip::tcp::socket::wait_read
                                                       : asio::ip::tcp::socket::wait_write;
  const auto [error] = co_await socket_.async_wait(direction, async::as_result);
  throw_when_cancelled(error);
}

}  // namespace baokeeper::net
