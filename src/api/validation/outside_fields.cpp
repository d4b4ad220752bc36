// Fields of spec about what is outside of the servers: metrics, Services, routes, the network.
#include "fields.hpp"
#include "target_rules.hpp"
#include "value_checks.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using schema::kSpec;

std::string check_server_proxy(const kube::json::value& value) {
  return text_of(value).find('@') == std::string_view::npos
             ? check_proxy_url(value)
             : "must not hold a password, because everybody who may read pods would see it; let "
               "the proxy admit the pods by their addresses";
}

std::string check_direct_hosts(const kube::json::value& value) {
  const bool well = std::ranges::all_of(value.as_array(), [](const auto& host) {
    constexpr std::string_view kOfNames = "abcdefghijklmnopqrstuvwxyz0123456789.-:*";
    return !text_of(host).empty() && text_of(host).find_first_not_of(kOfNames) == std::string::npos;
  });
  return well ? "" : "must hold names in small letters, one in each entry, such as kms.example.com";
}

std::string check_one_address(const kube::json::value& value) {
  return is_ip_address(text_of(value)) ? "" : "must be an IP address such as 192.0.2.20";
}

std::string check_source_ranges(const kube::json::value& value) {
  const auto is_range = [](const kube::json::value& range) { return is_cidr(text_of(range)); };
  return std::ranges::all_of(value.as_array(), is_range)
             ? ""
             : "must hold ranges in CIDR form, such as 198.51.100.0/24";
}

}  // namespace

void add_observability_rules(FieldTable& table) {
  table.add({
      {kSpec.observability.metrics.serviceMonitor.interval, check_duration},
      {kSpec.observability.metrics.serviceMonitor.scrapeTimeout, check_duration},
      {.field = kSpec.observability.metrics.serviceMonitor.authorization, .opaque = true},
      {.field = kSpec.observability.metrics.serviceMonitor.tlsConfig, .opaque = true},
      {kSpec.telemetry.usageGaugePeriod, check_server_duration},
      {kSpec.telemetry.maximumGaugeCardinality, check_not_negative},
      {kSpec.telemetry.leaseMetricsEpsilon, check_server_duration},
      {kSpec.telemetry.prometheusRetentionTime, check_server_duration},
  });
}

void add_network_rules(FieldTable& table) {
  table.add({
      {kSpec.service.ipFamilies, check_ip_families},
      {kSpec.service.loadBalancerIP, check_one_address},
      {kSpec.service.loadBalancerSourceRanges, check_source_ranges},
      {.field = kSpec.clientConfig.namespaceSelector, .opaque = true},
      {kSpec.ingress.className, check_dns_subdomain},
      {kSpec.ingress.host, check_host},
      {kSpec.ingress.path, check_path},
      {kSpec.ingress.tlsSecretName, check_dns_subdomain},
      {kSpec.gateway.gatewayRef.name, check_dns_subdomain},
      {kSpec.gateway.gatewayRef.namespace_, check_dns_label},
      {kSpec.gateway.listenerName, check_dns_subdomain},
      {kSpec.gateway.hostname, check_host},
      {kSpec.gateway.path, check_path},
      {kSpec.gateway.backendTLS.hostname, check_host},
      {kSpec.network.apiServerCIDR, check_cidr},
      {kSpec.network.apiServerEndpointIPs, check_ip_addresses},
      {kSpec.network.httpsProxy, check_server_proxy},
      {kSpec.network.noProxy, check_direct_hosts},
      {kSpec.network.dnsNamespace, check_dns_label},
      {kSpec.network.dnsEndpointIPs, check_ip_addresses},
      {.field = kSpec.network.egressRules, .opaque = true},
      {.field = kSpec.network.ingressRules, .opaque = true},
      {.field = kSpec.network.trustedIngressPeers, .opaque = true},
  });
}

void add_move_rules(FieldTable& table) {
  table.add({
      {kSpec.moveFrom.caSecretRef.name, check_dns_subdomain},
      {kSpec.moveFrom.tokenSecretRef.name, check_dns_subdomain},
      {kSpec.moveFrom.unsealKeysSecretRef.name, check_dns_subdomain},
      {kSpec.standby.peer.name, check_dns_label},
      {kSpec.standby.peer.namespace_, check_dns_label},
      {kSpec.standby.peer.cidrs, check_source_ranges},
      {kSpec.standby.peer.caSecretRef.name, check_dns_subdomain},
      {kSpec.standby.tokenSecretRef.name, check_dns_subdomain},
  });
}

}  // namespace baokeeper::api
