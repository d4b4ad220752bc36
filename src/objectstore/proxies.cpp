#include "baokeeper/objectstore/proxies.hpp"

#include "uri.hpp"

#include "baokeeper/base/url.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/network_v4.hpp>
#include <boost/asio/ip/network_v6.hpp>

#include <algorithm>

namespace baokeeper::objectstore {
namespace {

namespace ip = boost::asio::ip;

bool is_in_range(std::string_view range, std::string_view host) {
  boost::system::error_code error;
  const auto address = ip::make_address(std::string(host), error);
  if (error) {
    return false;
  }
  if (address.is_v4()) {
    const auto network = ip::make_network_v4(std::string(range), error);
    return !error && network.canonical() ==
                         ip::network_v4(address.to_v4(), network.prefix_length()).canonical();
  }
  const auto network = ip::make_network_v6(std::string(range), error);
  return !error && network.canonical() ==
                       ip::network_v6(address.to_v6(), network.prefix_length()).canonical();
}

/// "host:port" and "[::1]:port" without their ports; "" where that is not `port`.
std::string_view of_port(std::string_view entry, std::uint16_t port) {
  const std::size_t colon = entry.rfind(':');
  const bool is_v6 = entry.find(':') != colon && !entry.starts_with('[');
  const bool has_port = colon != std::string_view::npos && !is_v6 && !entry.ends_with(']');
  if (has_port && entry.substr(colon + 1) != std::to_string(port)) {
    return {};
  }
  entry = has_port ? entry.substr(0, colon) : entry;
  return entry.starts_with('[') && entry.ends_with(']') ? entry.substr(1, entry.size() - 2) : entry;
}

bool names(std::string_view entry, std::string_view host) {
  if (entry == "*" || entry == host) {
    return true;
  }
  if (entry.find('/') != std::string_view::npos) {
    return is_in_range(entry, host);
  }
  if (entry.starts_with("*.")) {
    entry.remove_prefix(1);
  }
  const std::string below = entry.starts_with('.') ? std::string(entry) : "." + std::string(entry);
  return host.ends_with(below);
}

}  // namespace

bool is_near(std::string_view list, std::string_view host, std::uint16_t port) {
  const std::string lower = boost::algorithm::to_lower_copy(std::string(list));
  std::string_view no_proxy = lower;
  while (!no_proxy.empty()) {
    std::string_view entry = no_proxy.substr(0, no_proxy.find(','));
    no_proxy.remove_prefix(std::min(no_proxy.size(), entry.size() + 1));
    while (entry.starts_with(' ')) {
      entry.remove_prefix(1);
    }
    while (entry.ends_with(' ')) {
      entry.remove_suffix(1);
    }
    entry = of_port(entry, port);
    if (!entry.empty() && names(entry, host)) {
      return true;
    }
  }
  return false;
}

Result<std::shared_ptr<const net::Tunnel>> tunnel_for(const Target& target,
                                                      const Endpoint& endpoint) {
  if (target.https_proxy.empty() || !endpoint.tls ||
      is_near(target.no_proxy, endpoint.host, endpoint.port)) {
    return std::shared_ptr<const net::Tunnel>();
  }
  std::string url = target.https_proxy.reveal();
  net::Tunnel tunnel;
  const Url parts = split_url(url);
  if (const std::size_t at = parts.rest.rfind('@'); parts.has_scheme && at != std::string::npos) {
    tunnel.credentials = Sensitive<std::string>(unescape(parts.rest.substr(0, at)));
    url.erase(url.size() - parts.rest.size(), at + 1);
  }
  // A proxy may be anywhere, also beside this process.
  const Result<Endpoint> proxy = parse_endpoint(url, {.plain_http = true, .local_address = true});
  if (!proxy.ok() || proxy->tls || !proxy->path.empty()) {
    return make_problem(Problem::EndpointRefused,
                        "the proxy of the object store must be named as http://host:port");
  }
  tunnel.address = proxy->host;
  tunnel.port = proxy->port;
  return std::make_shared<const net::Tunnel>(std::move(tunnel));
}

}  // namespace baokeeper::objectstore
