// Finds hosts and ports in the configurations of mounts. A connection string may hold a password,
// so only what looks like a host leaves this file. Pure.
#include "baokeeper/base/url.hpp"
#include "baokeeper/servers/mount_needs.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

namespace baokeeper::servers {
namespace {

constexpr int kHttpsPort = 443;

constexpr std::pair<std::string_view, int> kUsualPorts[] = {{"https", kHttpsPort},
                                                            {"http", 80},
                                                            {"ldaps", 636},
                                                            {"ldap", 389},
                                                            {"postgres", 5432},
                                                            {"mysql", 3306},
                                                            {"mssql", 1433},
                                                            {"sqlserver", 1433},
                                                            {"mongodb", 27017},
                                                            {"cassandra", 9042},
                                                            {"influxdb", 8086},
                                                            {"valkey", 6379},
                                                            {"redis", 6379}};

/// Of a URL's scheme or a plugin's name; 0 where it is not known.
int usual_port(std::string_view name) {
  const auto* found = std::ranges::find_if(
      kUsualPorts, [name](const auto& row) { return name.starts_with(row.first); });
  return found == std::end(kUsualPorts) ? 0 : found->second;
}

int port_in(std::string_view digits) {
  constexpr int kLastPort = 65535;
  int port = 0;
  const auto* end = digits.data() + digits.size();
  return std::from_chars(digits.data(), end, port).ptr == end && port <= kLastPort ? port : 0;
}

std::vector<std::string_view> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(separators), text.size());
    if (end > 0) {
      parts.push_back(text.substr(0, end));
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

/// `hosts`: "a", "a:1,b:2" or "[::1]:2". `to` has the mount and the port for a host without one.
void add_hosts(MountNeeds& needs, std::string_view hosts, const api::Destination& to) {
  for (const std::string_view entry : split_at(hosts, ", ")) {
    const bool bracketed = entry.starts_with('[');
    const auto end = std::min(entry.find(bracketed ? ']' : ':'), entry.size());
    const auto colon = entry.find(':', end);
    api::Destination found = to;
    found.host = bracketed ? entry.substr(1, end - 1) : entry.substr(0, end);
    found.port = colon == std::string_view::npos ? to.port : port_in(entry.substr(colon + 1));
    const auto is_of_host = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '.' || c == '-' || c == ':';
    };
    if (!found.host.empty() && found.port > 0 && std::ranges::all_of(found.host, is_of_host) &&
        std::ranges::count(needs.destinations, found) == 0) {
      needs.destinations.push_back(std::move(found));
    }
  }
}

void add_url(MountNeeds& needs, std::string_view url, api::Destination to) {
  if (const Url parts = split_url(url); parts.has_scheme) {
    const std::string_view scheme = parts.scheme;
    if (scheme.ends_with("+srv")) {
      return;  // DNS names its hosts and ports
    }
    to.port = usual_port(scheme);
    to.https = scheme == "https";
    url = parts.rest;
  }
  if (const auto user = url.rfind('@'); user != std::string_view::npos) {
    if (url.find_first_of("?;") < user) {
      return;  // what follows may be the end of a password among the parameters
    }
    url.remove_prefix(user + 1);
  }
  add_hosts(needs, url.substr(0, url.find_first_of("/?#;")), to);
}

/// PostgreSQL's "host=db port=5432 user=...".
void add_keywords(MountNeeds& needs, std::string_view text, api::Destination to) {
  std::string_view hosts;
  for (const std::string_view word : split_at(text, " ")) {
    if (word.starts_with("host=")) {
      hosts = word.substr(word.find('=') + 1);
    } else if (word.starts_with("port=")) {
      to.port = port_in(word.substr(word.find('=') + 1));
    }
  }
  add_hosts(needs, hosts, to);
}

void add_database(MountNeeds& needs, const kube::Object& config, api::Destination to) {
  constexpr std::string_view kTcp = "@tcp(";
  const kube::Object& details = kube::object_at(config, {"connection_details"});
  const auto url = kube::text_at(details, {"connection_url"});
  to.port = usual_port(kube::text_at(config, {"plugin_name"}));
  if (const auto begin = url.rfind(kTcp); begin != std::string_view::npos) {
    const std::string_view address = url.substr(begin + kTcp.size());
    add_hosts(needs, address.substr(0, address.find(')')), to);
  } else if (split_url(url).has_scheme) {
    add_url(needs, url, to);
  } else {
    add_keywords(needs, url, to);
  }
  const int written = port_in(kube::text_at(details, {"port"}));
  to.port = static_cast<int>(kube::number_at(details, {"port"}, written > 0 ? written : to.port));
  add_hosts(needs, kube::text_at(details, {"host"}), to);
  add_hosts(needs, kube::text_at(details, {"hosts"}), to);
}

void add_kubernetes(MountNeeds& needs,
                    const MountView& mount,
                    const kube::Object& config,
                    api::Destination to) {
  const bool is_auth = mount.kind == "auth";
  const bool stored = kube::flag_at(config, {"token_reviewer_jwt_set"});
  if (!stored && !kube::flag_at(config, {"disable_local_ca_jwt"})) {
    if (is_auth) {
      needs.review_with_pod.push_back(to.mount);
    }
    return;  // a pod's token is only good at the API server that the policy always allows
  }
  if (is_auth && stored) {
    needs.review_with_stored.push_back(to.mount);
  }
  to.kubernetes = true;
  to.port = kHttpsPort;
  add_url(needs, kube::text_at(config, {"kubernetes_host"}), std::move(to));
}

}  // namespace

void add_mount_needs(MountNeeds& needs, const MountView& mount, const kube::Object& config) {
  if (config.empty()) {
    return;
  }
  const api::Destination to{.mount = place_of(mount)};
  if (mount.type == "kubernetes") {
    add_kubernetes(needs, mount, config, to);
  } else if (mount.type == "database") {
    add_database(needs, config, to);
  } else {
    for (const auto* key : {"oidc_discovery_url", "jwks_url", "url"}) {
      for (const std::string_view url : split_at(kube::text_at(config, {key}), ", ")) {
        add_url(needs, url, to);
      }
    }
  }
}

}  // namespace baokeeper::servers
