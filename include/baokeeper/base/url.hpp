// Splits a URL into its parts, without a library, so that the kubectl plugin can use it too.
// Nothing is validated or unescaped: callers also pass addresses without a scheme, connection
// strings and templates. All parts are views of the text that was given. Pure.
#pragma once

#include <optional>
#include <string_view>

namespace baokeeper {

/// The examples are the parts of "https://user@host:8200/v1?x".
struct Url {
  bool has_scheme = false;     // whether the text has "://"
  std::string_view scheme;     // "https"
  std::string_view rest;       // "user@host:8200/v1?x"; the whole text if it has no scheme
  std::string_view authority;  // "user@host:8200"
  std::string_view origin;     // "https://user@host:8200"
  std::string_view target;     // "/v1?x"
};

/// The authority ends at the first of the characters `authority_ends` after the scheme.
Url split_url(std::string_view text, std::string_view authority_ends = "/?");

struct HostAndPort {
  std::string_view host;    // an IPv6 address without its brackets
  std::optional<int> port;  // only a number from 1 to 65535
};

/// Splits "host", "host:8200" or "[::1]:8200". It does not remove a user name.
HostAndPort split_host_and_port(std::string_view address);

}  // namespace baokeeper
