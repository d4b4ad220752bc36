#include "baokeeper/base/url.hpp"

#include <charconv>

namespace baokeeper {

Url split_url(std::string_view text, std::string_view authority_ends) {
  constexpr std::string_view kSeparator = "://";
  Url url;
  url.rest = text;
  if (const auto separator = text.find(kSeparator); separator != std::string_view::npos) {
    url.has_scheme = true;
    url.scheme = text.substr(0, separator);
    url.rest = text.substr(separator + kSeparator.size());
  }
  url.authority = url.rest.substr(0, url.rest.find_first_of(authority_ends));
  url.target = url.rest.substr(url.authority.size());
  url.origin = text.substr(0, text.size() - url.target.size());
  return url;
}

HostAndPort split_host_and_port(std::string_view address) {
  constexpr int kHighestPort = 65535;
  // An IPv6 address has colons of its own, so the port can only follow its closing bracket.
  const auto bracket = address.rfind(']');
  auto colon = address.rfind(':');
  if (bracket != std::string_view::npos && colon < bracket) {
    colon = std::string_view::npos;
  }
  HostAndPort found;
  found.host = address.starts_with('[') ? address.substr(1, address.find(']') - 1)
                                        : address.substr(0, colon);
  if (colon != std::string_view::npos) {
    const std::string_view digits = address.substr(colon + 1);
    int port = 0;
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), port);
    if (read.ec == std::errc() && port > 0 && port <= kHighestPort) {
      found.port = port;
    }
  }
  return found;
}

}  // namespace baokeeper
