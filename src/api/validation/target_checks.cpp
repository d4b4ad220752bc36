// The texts in an object store's target.

#include "host_checks.hpp"
#include "target_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/base/bucket_name.hpp"
#include "baokeeper/base/digits.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

constexpr std::size_t kLongestKey = 1024;    // of every provider
constexpr std::size_t kLongestPrefix = 800;  // leaves room for namespace, cluster and name

/// Printable ASCII from `least` on without "\", and no part that is empty, "." or "..": what all
/// stores keep as it is.
bool is_clean_path(std::string_view path, char least) {
  const bool printable = std::all_of(
      path.begin(), path.end(), [least](char c) { return c >= least && c < 0x7f && c != '\\'; });
  while (printable) {
    const auto slash = path.find('/');
    const auto part = path.substr(0, slash);
    if (part.empty() || part == "." || part == "..") {
      return false;
    }
    if (slash == std::string_view::npos) {
      return true;
    }
    path.remove_prefix(slash + 1);
  }
  return false;
}

std::string_view without_slashes(std::string_view text) {
  while (text.starts_with('/')) {
    text.remove_prefix(1);
  }
  while (text.ends_with('/')) {
    text.remove_suffix(1);
  }
  return text;
}

/// The host in "host", "host:port" or "[::1]:port"; "" where it cannot be one.
std::string_view host_of(std::string_view authority) {
  std::string_view host = authority.substr(0, authority.find(':'));
  std::string_view port = authority.substr(host.size());
  if (authority.starts_with('[')) {
    const auto end = authority.find(']');
    if (end == std::string_view::npos) {
      return {};
    }
    host = authority.substr(1, end - 1);
    port = authority.substr(end + 1);
  }
  const bool right = port.empty() || (port.starts_with(':') && port.size() > 1 &&
                                      port.size() <= 6 && is_digits(port.substr(1)));
  return right ? host : std::string_view{};
}

}  // namespace

std::string check_bucket(const kube::json::value& value) {
  const auto name = text_of(value);
  if (name.find('/') != std::string_view::npos) {
    return "must be the name of a bucket alone; what follows the / belongs into pathPrefix";
  }
  return is_bucket_name(name)
             ? ""
             : "must be the name of a bucket: at least 3 letters, digits, hyphens and dots, "
               "beginning with a letter or digit";
}

std::string check_key_prefix(const kube::json::value& value) {
  const auto prefix = without_slashes(text_of(value));
  return prefix.empty() || (prefix.size() <= kLongestPrefix && is_clean_path(prefix, '!'))
             ? ""
             : "must be a path such as prod/backups: at most 800 printable characters, no blank "
               "and no \\, and "
               "no part that is empty, . or ..";
}

std::string check_object_key(const kube::json::value& value) {
  const auto key = text_of(value);
  return key.size() <= kLongestKey && is_clean_path(key, ' ')
             ? ""
             : "must be the whole key of an object, such as "
               "ns/cluster/2026-01-15T03-00-00Z-1a2b3c4d.snap, without a / in front";
}

std::string check_store_url(const kube::json::value& value) {
  auto url = text_of(value);
  for (const std::string_view scheme : {"https://", "http://"}) {
    if (url.starts_with(scheme)) {
      url.remove_prefix(scheme.size());
      const auto authority = url.substr(0, url.find('/'));
      const auto host = host_of(authority);
      if (host.empty() || url.find_first_of("?#@\\ \t\r\n") != std::string_view::npos) {
        break;
      }
      if (leads_nowhere(host)) {
        return "must not be a loopback, link-local or multicast address: name the store by its DNS "
               "name or its own address";
      }
      return is_odd_number(host) ? "must name its host by a DNS name or an ordinary address" : "";
    }
  }
  return "must be a URL such as https://s3.eu-central-1.amazonaws.com: a scheme, a host, perhaps a "
         "port and a path, and nothing else";
}

std::string check_proxy_url(const kube::json::value& value) {
  const auto url = text_of(value);
  if (url.find('@') != std::string_view::npos) {
    return "must not hold a password: put the whole URL into the key httpsProxy of the credentials "
           "Secret";
  }
  constexpr std::string_view kScheme = "http://";
  auto rest = url.substr(std::min(url.size(), kScheme.size()));
  if (rest.ends_with('/')) {
    rest.remove_suffix(1);
  }
  const bool right = url.empty() || (url.starts_with(kScheme) && !host_of(rest).empty() &&
                                     rest.find_first_of("/?#\\ \t\r\n") == std::string_view::npos);
  return right ? ""
               : "must be http:// with a host and a port, such as http://proxy.example.com:3128";
}

}  // namespace baokeeper::api
