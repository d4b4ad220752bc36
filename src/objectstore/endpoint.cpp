#include "baokeeper/objectstore/endpoint.hpp"

#include "baokeeper/base/digits.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string_view>

namespace baokeeper::objectstore {
namespace {

namespace ip = boost::asio::ip;

Error refused(const std::string& why) {
  return make_problem(Problem::EndpointRefused, "the endpoint of the object store " + why);
}

bool is_label(std::string_view label) {
  return !label.empty() && label.size() <= 63 && label.front() != '-' && label.back() != '-' &&
         std::all_of(label.begin(), label.end(), [](char c) {
           return is_digit(c) || (c >= 'a' && c <= 'z') || c == '-' || c == '_';
         });
}

/// A name that no resolver takes for a number: its last label begins with a letter.
bool is_host_name(std::string_view host) {
  if (host.empty() || host.size() > 253) {
    return false;
  }
  std::string_view last;
  for (std::size_t begin = 0; begin <= host.size();) {
    const std::size_t end = std::min(host.find('.', begin), host.size());
    last = host.substr(begin, end - begin);
    if (!is_label(last)) {
      return false;
    }
    begin = end + 1;
  }
  return !is_digit(last.front());
}

Result<Endpoint> with_host(Endpoint endpoint, std::string host, bool bracketed) {
  boost::system::error_code error;
  if (bracketed) {
    const auto address = ip::make_address_v6(host, error);
    if (error || address.scope_id() != 0 || host.find('%') != std::string::npos) {
      return refused("has brackets around something that is no IPv6 address");
    }
    endpoint.host = address.to_string();
    return endpoint;
  }
  if (!host.empty() && host.back() == '.') {
    host.pop_back();
  }
  const auto address = ip::make_address_v4(host, error);
  const bool is_address = !error && address.to_string() == host;
  if (!is_address && !is_host_name(host)) {
    return refused("names a host that is neither a DNS name nor an ordinary address");
  }
  endpoint.host = std::move(host);
  return endpoint;
}

std::optional<std::uint16_t> port_of(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  if (error != std::errc{} || end != text.data() + text.size() || port == 0) {
    return std::nullopt;
  }
  return port;
}

bool may_reach_v4(ip::address_v4 address) {
  const std::uint32_t number = address.to_uint();
  const auto in = [&](std::uint32_t network, int bits) {
    return (number >> (32 - bits)) == (network >> (32 - bits));
  };
  // The last two are where cloud providers keep machine credentials.
  return !in(0x00000000, 8) && !in(0x7f000000, 8) && !in(0xa9fe0000, 16) && !in(0xe0000000, 4) &&
         number != 0xffffffff && number != 0xa83f8110 && number != 0x646464c8;
}

/// The IPv4 address that an IPv6 address leads to, where it is one of those.
std::optional<ip::address_v4> embedded(const ip::address_v6::bytes_type& bytes) {
  const auto v4_at = [&](std::size_t at) {
    return ip::address_v4({bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]});
  };
  const auto zero = [&](std::size_t from, std::size_t to) {
    return std::all_of(bytes.begin() + from, bytes.begin() + to, [](auto b) { return b == 0; });
  };
  if (zero(0, 12) || (zero(0, 10) && bytes[10] == 0xff && bytes[11] == 0xff)) {
    return v4_at(12);
  }
  if (bytes[0] == 0x00 && bytes[1] == 0x64 && bytes[2] == 0xff && bytes[3] == 0x9b) {
    return v4_at(12);
  }
  if (bytes[0] == 0x20 && bytes[1] == 0x02) {
    return v4_at(2);
  }
  return std::nullopt;
}

bool may_reach_v6(const ip::address_v6& address) {
  static const auto kMetadata = ip::make_address_v6("fd00:ec2::254").to_bytes();
  if (address.is_loopback() || address.is_unspecified() || address.is_link_local() ||
      address.is_multicast() || address.to_bytes() == kMetadata) {
    return false;
  }
  const auto inner = embedded(address.to_bytes());
  return !inner || may_reach_v4(*inner);
}

bool is_local_name(std::string_view host) {
  return host == "localhost" || host.ends_with(".localhost");
}

}  // namespace

bool may_reach(const ip::address& address, EndpointRules rules) {
  if (rules.local_address) {
    return true;
  }
  return address.is_v4() ? may_reach_v4(address.to_v4()) : may_reach_v6(address.to_v6());
}

Result<Endpoint> parse_endpoint(const std::string& url, EndpointRules rules) {
  const Url parts = split_url(url);
  const std::string scheme = lower(std::string(parts.scheme));
  if (scheme != "https" && scheme != "http") {
    return refused("must begin with https://");
  }
  if (scheme == "http" && !rules.plain_http) {
    return refused(
        "begins with http://, which would send the snapshot and its credentials unencrypted");
  }
  const bool printable =
      std::all_of(url.begin(), url.end(), [](char c) { return c > 0x20 && c < 0x7f; });
  if (!printable || parts.rest.find_first_of("?#\\\"<>%") != std::string::npos) {
    return refused("may consist of a host, a port and a path only");
  }
  Endpoint endpoint;
  endpoint.tls = scheme == "https";
  endpoint.port = endpoint.tls ? 443 : 80;
  endpoint.path = parts.target;
  while (!endpoint.path.empty() && endpoint.path.back() == '/') {
    endpoint.path.pop_back();
  }
  if (!endpoint.path.empty() && !is_key(endpoint.path.substr(1))) {
    return refused("has a path with empty parts, dots at an end or unusual characters");
  }
  const std::string rest(parts.authority);
  if (rest.find('@') != std::string::npos) {
    return refused("contains a user name or password; those belong into the credentials Secret");
  }
  const bool bracketed = !rest.empty() && rest.front() == '[';
  const std::size_t bracket = rest.find(']');
  if (bracketed && bracket == std::string::npos) {
    return refused("has brackets around something that is no IPv6 address");
  }
  std::string host = bracketed ? rest.substr(1, bracket - 1) : rest.substr(0, rest.find(':'));
  const std::string after = bracketed ? rest.substr(bracket + 1) : rest.substr(host.size());
  if (!after.empty()) {
    const auto port = after.front() == ':' ? port_of(after.substr(1)) : std::nullopt;
    if (!port) {
      return refused("has no valid port");
    }
    endpoint.port = *port;
  }
  Result<Endpoint> done = with_host(std::move(endpoint), lower(host), bracketed);
  if (!done.ok()) {
    return done;
  }
  boost::system::error_code not_address;
  const auto address = ip::make_address(done->host, not_address);
  const bool local =
      not_address ? !rules.local_address && is_local_name(done->host) : !may_reach(address, rules);
  if (local) {
    return refused("leads to " + done->host +
                   ", which is this machine, its own link or a metadata service");
  }
  return done;
}

}  // namespace baokeeper::objectstore
