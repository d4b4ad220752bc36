#include "server_proxy.hpp"

#include "../network/egress_to.hpp"

#include "baokeeper/api/store_target.hpp"

namespace baokeeper::resources {
namespace {

std::string_view proxy_of(const api::Cluster& cluster) {
  return text_at(cluster.spec, schema::kSpec.network.httpsProxy);
}

}  // namespace

kube::json::array proxy_variables(const Inputs& inputs) {
  const std::string_view proxy = proxy_of(inputs.cluster);
  if (proxy.empty()) {
    return {};
  }
  // Servers reach each other and the API server by address, in whichever range a cluster has. Go
  // compares these ranges only with hosts that are addresses, and looks no name up for it.
  std::string direct = "localhost,0.0.0.0/0,::/0,.svc,.svc." + inputs.cluster_domain;
  for (const auto& host : array_at(inputs.cluster.spec, schema::kSpec.network.noProxy)) {
    direct += host.is_string() ? "," + std::string(host.get_string()) : std::string();
  }
  return {Object{{"name", "HTTPS_PROXY"}, {"value", proxy}},
          Object{{"name", "NO_PROXY"}, {"value", direct}}};
}

kube::json::array proxy_egress(const api::Cluster& cluster) {
  const std::string_view proxy = proxy_of(cluster);
  if (proxy.empty()) {
    return {};
  }
  // http://HOST:PORT, as api::validate() has seen.
  std::string_view host = proxy.substr(proxy.find("//") + 2);
  host = host.substr(0, host.starts_with('[') ? host.find(']') : host.find_first_of(":/"));
  host.remove_prefix(host.starts_with('[') ? 1 : 0);
  return kube::json::array{egress_to(cluster, host, api::store_port(proxy))};
}

}  // namespace baokeeper::resources
