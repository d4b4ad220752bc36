#include "acme.hpp"

#include "../metadata.hpp"
#include "../network/egress_to.hpp"
#include "../server/shared_claim.hpp"
#include "listener_settings.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kAuthorityDirectory = "/etc/bao/acme-ca";
constexpr std::string_view kSharedCache = "/bao/acme";
constexpr std::string_view kOwnCache = "/bao/data/acme";
constexpr int kDirectoryPort = 443;
constexpr int kAuthorityMode = 0440;

struct Host {
  std::string name;
  int port = kDirectoryPort;
};

/// Of "https://host:port/path".
Host host_of(std::string_view url) {
  url.remove_prefix(std::min(url.size(), std::string_view("https://").size()));
  std::string_view authority = url.substr(0, url.find('/'));
  Host host;
  const auto colon = authority.rfind(':');
  if (colon != std::string_view::npos && authority.find(']', colon) == std::string_view::npos) {
    const auto digits = authority.substr(colon + 1);
    std::from_chars(digits.data(), digits.data() + digits.size(), host.port);
    authority = authority.substr(0, colon);
  }
  host.name = authority;
  return host;
}

}  // namespace

void write_acme_listener(HclWriter& hcl, const api::Cluster& cluster) {
  const auto acme = api::acme(cluster);
  if (!acme) {
    return;
  }
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", "[::]:" + std::to_string(api::kAcmePort));
  write_request_limits(hcl, cluster);
  write_proxy_protocol(hcl, cluster);
  write_forwarded_for(hcl, cluster, Callers::AlsoOperator);
  write_tls_settings(hcl, cluster);
  hcl.attribute("tls_acme_ca_directory", acme->directory);
  hcl.attribute("tls_acme_domains", acme->domains);
  if (!acme->email.empty()) {
    hcl.attribute("tls_acme_email", acme->email);
  }
  hcl.attribute("tls_acme_cache_path", acme->cache_claim.empty() ? kOwnCache : kSharedCache);
  // That one needs port 80, which nobody opens for a store of secrets.
  hcl.attribute("tls_acme_disable_http_challenge", true);
  if (!acme->ca_secret.empty()) {
    hcl.attribute("tls_acme_ca_root", std::string(kAuthorityDirectory) + "/ca.crt");
  } else if (!acme->ca_file.empty()) {
    hcl.attribute("tls_acme_ca_root", acme->ca_file);
  }
  hcl.end();
}

array acme_volumes(const api::Cluster& cluster) {
  const auto acme = api::acme(cluster);
  array volumes;
  if (acme && !acme->ca_secret.empty()) {
    volumes.push_back(
        Object{{"name", "acme-ca"},
               {"secret", {{"secretName", acme->ca_secret}, {"defaultMode", kAuthorityMode}}}});
  }
  if (acme && !acme->cache_claim.empty()) {
    volumes.push_back(Object{{"name", "acme-cache"},
                             {"persistentVolumeClaim", {{"claimName", acme->cache_claim}}}});
  }
  return volumes;
}

array acme_mounts(const api::Cluster& cluster) {
  const auto acme = api::acme(cluster);
  array mounts;
  if (acme && !acme->ca_secret.empty()) {
    mounts.push_back(
        Object{{"name", "acme-ca"}, {"mountPath", kAuthorityDirectory}, {"readOnly", true}});
  }
  if (acme && !acme->cache_claim.empty()) {
    mounts.push_back(Object{{"name", "acme-cache"}, {"mountPath", kSharedCache}});
  }
  return mounts;
}

array acme_egress(const api::Cluster& cluster) {
  const auto acme = api::acme(cluster);
  if (!acme) {
    return {};
  }
  const Host host = host_of(acme->directory);
  return {egress_to(cluster, host.name, host.port)};
}

bool clients_use_acme(const Inputs& inputs) {
  return inputs.pods_serve_acme && api::acme(inputs.cluster).has_value();
}

Object acme_claim(const api::Cluster& cluster) {
  return shared_claim(cluster,
                      api::acme_claim_name(cluster),
                      object_at(cluster.spec, schema::kSpec.tls.acme.sharedCache));
}

}  // namespace baokeeper::resources
