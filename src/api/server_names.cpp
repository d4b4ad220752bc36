#include "baokeeper/api/server_names.hpp"

#include "validation/value_checks.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

#include <set>
#include <sstream>
#include <utility>

namespace baokeeper::api {

std::string cluster_domain_in(std::string_view resolv_conf) {
  constexpr std::string_view kServices = "svc.";
  std::istringstream lines{std::string(resolv_conf)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string word, before;
    if (!(words >> word) || word != "search") {
      continue;
    }
    // NAMESPACE.svc.DOMAIN comes first, and a namespace may be called svc.
    for (; words >> word; before = word) {
      if (word.starts_with(kServices) && before.ends_with("." + word)) {
        return word.substr(kServices.size(), word.find_last_not_of('.') + 1 - kServices.size());
      }
    }
  }
  return std::string(kUsualDomain);
}

ServerNames server_names(const Cluster& cluster, std::string_view domain) {
  const std::string ns = "." + cluster.key.namespace_ + ".svc";
  std::set<std::string> dns{"localhost", tls_server_name(cluster)};
  std::set<std::string> addresses{"127.0.0.1"};
  const auto add_service = [&](const std::string& name) {
    dns.insert(name);
    dns.insert(name + "." + std::string(domain));
  };
  add_service("*." + headless_service_name(cluster) + ns);
  add_service(headless_service_name(cluster) + ns);
  add_service(active_service_name(cluster) + ns);
  // Those that an upgrade starts are named before they start, and until it is over.
  std::vector<Colour> colours{serving_colour(cluster)};
  if (auto green = green_colour(cluster)) {
    colours.push_back(std::move(*green));
  }
  for (const auto& colour : colours) {
    for (std::int64_t ordinal = 0; ordinal < colour.replicas; ++ordinal) {
      add_service(pod_host(cluster, colour.revision, ordinal));
    }
  }
  if (cluster.public_service_wanted()) {
    add_service(public_service_name(cluster) + ns);
  }
  if (read_service_wanted(cluster)) {
    add_service(read_service_name(cluster) + ns);
  }
  for (const auto& [enabled, name] :
       {std::pair(&schema::kSpec.ingress.enabled, &schema::kSpec.ingress.host),
        std::pair(&schema::kSpec.gateway.enabled, &schema::kSpec.gateway.hostname)}) {
    const auto host = text_at(cluster.spec, *name);
    if (flag_at(cluster.spec, *enabled) && !host.empty()) {
      dns.emplace(host);
    }
  }
  for (const auto& extra : cluster.extra_sans()) {
    (is_ip_address(extra) ? addresses : dns).insert(extra);
  }
  return {{dns.begin(), dns.end()}, {addresses.begin(), addresses.end()}};
}

bool is_retired_server_name(const Cluster& cluster, const std::string& name) {
  const auto status = blue_green_status(cluster);
  if (!status || is_active(*status)) {
    return false;
  }
  const auto revision = revision_of_pod(cluster, name.substr(0, name.find('.')));
  const std::string below =
      "." + headless_service_name(cluster) + "." + cluster.key.namespace_ + ".svc";
  return revision && *revision != serving_revision(cluster) &&
         name.find(below) != std::string::npos;
}

}  // namespace baokeeper::api
