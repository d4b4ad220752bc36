#include "connection_string.hpp"

#include "baokeeper/base/url.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <algorithm>
#include <map>
#include <string_view>

namespace baokeeper::objectstore {
namespace {

std::map<std::string, std::string, std::less<>> members(std::string_view text) {
  std::map<std::string, std::string, std::less<>> found;
  while (!text.empty()) {
    std::string_view part = text.substr(0, text.find(';'));
    text.remove_prefix(std::min(text.size(), part.size() + 1));
    while (!part.empty() && (part.front() == ' ' || part.front() == '\n' || part.front() == '\r')) {
      part.remove_prefix(1);
    }
    while (!part.empty() && (part.back() == ' ' || part.back() == '\n' || part.back() == '\r')) {
      part.remove_suffix(1);
    }
    const std::size_t equals = part.find('=');
    if (equals != std::string_view::npos) {
      found[std::string(part.substr(0, equals))] = std::string(part.substr(equals + 1));
    }
  }
  return found;
}

std::string or_else(std::string text, const char* otherwise) {
  return text.empty() ? otherwise : text;
}

/// "https://ACCOUNT.blob.core.windows.net", or "https://azurite.svc:10000/ACCOUNT". Behind a domain
/// of one's own the account cannot be seen, and nobody needs it.
std::string account_of(std::string_view endpoint) {
  const Url url = split_url(endpoint, "/");
  const std::string_view host = url.authority;
  const std::size_t service = host.find(".blob.");
  if (service != std::string_view::npos) {
    return std::string(host.substr(0, host.find('.')));
  }
  std::string_view path = url.target;
  while (path.ends_with('/')) {
    path.remove_suffix(1);
  }
  return std::string(path.substr(path.rfind('/') + 1));
}

}  // namespace

Result<ConnectionString> parse_connection_string(const Sensitive<std::string>& text) {
  auto all = members(text.reveal());
  ConnectionString parsed;
  parsed.account = all["AccountName"];
  parsed.key = Sensitive<std::string>(all["AccountKey"]);
  parsed.signature = Sensitive<std::string>(all["SharedAccessSignature"]);
  parsed.endpoint = all["BlobEndpoint"];
  const std::string protocol = or_else(all["DefaultEndpointsProtocol"], "https");
  const std::string suffix = or_else(all["EndpointSuffix"], "core.windows.net");
  if (parsed.endpoint.empty() && !parsed.account.empty()) {
    parsed.endpoint = protocol + "://" + parsed.account + ".blob." + suffix;
  }
  if (parsed.account.empty() && !parsed.signature.empty()) {
    parsed.account = account_of(parsed.endpoint);
  }
  for (auto& [name, value] : all) {
    Sensitive<std::string>(std::move(value));  // wiped
  }
  if (parsed.endpoint.empty() || (parsed.key.empty() && parsed.signature.empty()) ||
      (!parsed.key.empty() && parsed.account.empty())) {
    return make_problem(Problem::CredentialsRefused,
                        "the connectionString of the object store lacks AccountName, AccountKey or "
                        "SharedAccessSignature");
  }
  return parsed;
}

}  // namespace baokeeper::objectstore
