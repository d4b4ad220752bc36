// Fields of spec about what is outside of the servers: metrics, Services, routes, the network.
#include "fields.hpp"
#include "target_rules.hpp"
#include "value_checks.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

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

}  // namespace

std::vector<FieldRow> observability_rows() {
  return {
      {.path = "observability", .shape = Shape::Object},
      {.path = "observability.metrics", .shape = Shape::Object},
      {.path = "observability.metrics.enabled", .shape = Shape::Flag},
      {.path = "observability.metrics.scrapeProfile", .one_of = "Active|AllNodes"},
      {.path = "observability.metrics.metricsOnlyListener", .shape = Shape::Object},
      {.path = "observability.metrics.metricsOnlyListener.enabled", .shape = Shape::Flag},
      {.path = "observability.metrics.metricsOnlyListener.port", .shape = Shape::Integer},
      {.path = "observability.metrics.metricsOnlyListener.unauthenticatedMetricsAccess",
       .shape = Shape::Flag},
      {.path = "observability.metrics.serviceMonitor", .shape = Shape::Object},
      {.path = "observability.metrics.serviceMonitor.enabled", .shape = Shape::Flag},
      {.path = "observability.metrics.serviceMonitor.interval", .check = check_duration},
      {.path = "observability.metrics.serviceMonitor.scrapeTimeout", .check = check_duration},
      {.path = "observability.metrics.serviceMonitor.labels", .shape = Shape::TextMap},
      {.path = "observability.metrics.serviceMonitor.annotations", .shape = Shape::TextMap},
      {.path = "observability.metrics.serviceMonitor.jobLabel"},
      {.path = "observability.metrics.serviceMonitor.authorization", .shape = Shape::Tree},
      {.path = "observability.metrics.serviceMonitor.tlsConfig", .shape = Shape::Tree},
      {.path = "telemetry", .shape = Shape::Object},
      {.path = "telemetry.usageGaugePeriod", .check = check_server_duration},
      {.path = "telemetry.maximumGaugeCardinality",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "telemetry.disableHostname", .shape = Shape::Flag},
      {.path = "telemetry.enableHostnameLabel", .shape = Shape::Flag},
      {.path = "telemetry.metricsPrefix"},
      {.path = "telemetry.leaseMetricsEpsilon", .check = check_server_duration},
      {.path = "telemetry.prometheusRetentionTime", .check = check_server_duration},
      {.path = "telemetry.statsiteAddress"},
      {.path = "telemetry.statsdAddress"},
      {.path = "telemetry.dogStatsdAddress"},
      {.path = "telemetry.dogStatsdTags", .shape = Shape::Texts},
      {.path = "telemetry.circonusAPIKey"},
      {.path = "telemetry.circonusAPIApp"},
      {.path = "telemetry.circonusAPIURL"},
      {.path = "telemetry.circonusSubmissionInterval"},
      {.path = "telemetry.circonusCheckID"},
      {.path = "telemetry.circonusCheckForceMetricActivation"},
      {.path = "telemetry.circonusCheckInstanceID"},
      {.path = "telemetry.circonusCheckSearchTag"},
      {.path = "telemetry.circonusCheckDisplayName"},
      {.path = "telemetry.circonusCheckTags"},
      {.path = "telemetry.circonusBrokerID"},
      {.path = "telemetry.circonusBrokerSelectTag"},
      {.path = "telemetry.stackdriverProjectID"},
      {.path = "telemetry.stackdriverLocation"},
      {.path = "telemetry.stackdriverNamespace"},
      {.path = "telemetry.stackdriverDebugLogs", .shape = Shape::Flag},
  };
}

std::vector<FieldRow> network_rows() {
  return {
      {.path = "service", .shape = Shape::Object},
      {.path = "service.type", .one_of = "ClusterIP|NodePort|LoadBalancer"},
      {.path = "service.annotations", .shape = Shape::TextMap},
      {.path = "service.ipFamilyPolicy", .one_of = "SingleStack|PreferDualStack|RequireDualStack"},
      {.path = "service.ipFamilies", .shape = Shape::Texts, .check = check_ip_families},
      {.path = "ingress", .shape = Shape::Object},
      {.path = "ingress.enabled", .shape = Shape::Flag},
      {.path = "ingress.className", .check = check_dns_subdomain},
      {.path = "ingress.host", .check = check_host},
      {.path = "ingress.path", .check = check_path},
      {.path = "ingress.pathType", .one_of = "Prefix|Exact|ImplementationSpecific"},
      {.path = "ingress.tlsSecretName", .check = check_dns_subdomain},
      {.path = "ingress.annotations", .shape = Shape::TextMap},
      {.path = "ingress.readinessMode", .one_of = "LoadBalancerPublished|Created"},
      {.path = "gateway", .shape = Shape::Object},
      {.path = "gateway.enabled", .shape = Shape::Flag},
      {.path = "gateway.gatewayRef", .shape = Shape::Object},
      {.path = "gateway.gatewayRef.name", .check = check_dns_subdomain},
      {.path = "gateway.gatewayRef.namespace", .check = check_dns_label},
      {.path = "gateway.listenerName", .check = check_dns_subdomain},
      {.path = "gateway.hostname", .check = check_host},
      {.path = "gateway.path", .check = check_path},
      {.path = "gateway.annotations", .shape = Shape::TextMap},
      {.path = "gateway.tlsPassthrough", .shape = Shape::Flag},
      {.path = "gateway.backendTLS", .shape = Shape::Object},
      {.path = "gateway.backendTLS.enabled", .shape = Shape::Flag},
      {.path = "gateway.backendTLS.hostname", .check = check_host},
      {.path = "network", .shape = Shape::Object},
      {.path = "network.apiServerCIDR", .check = check_cidr},
      {.path = "network.apiServerEndpointIPs", .shape = Shape::Texts, .check = check_ip_addresses},
      {.path = "network.apiServerEgress", .shape = Shape::Object},
      {.path = "network.apiServerEgress.mode", .one_of = "Cilium"},
      {.path = "network.apiServerEgress.port", .shape = Shape::Integer},
      {.path = "network.httpsProxy", .check = check_server_proxy},
      {.path = "network.noProxy", .shape = Shape::Texts, .check = check_direct_hosts},
      {.path = "network.dnsNamespace", .check = check_dns_label},
      {.path = "network.dnsEndpointIPs", .shape = Shape::Texts, .check = check_ip_addresses},
      {.path = "network.egressRules", .shape = Shape::Trees},
      {.path = "network.ingressRules", .shape = Shape::Trees},
      {.path = "network.trustedIngressPeers", .shape = Shape::Trees},
  };
}

std::vector<FieldRow> move_rows() {
  return {
      {.path = "moveFrom", .shape = Shape::Object},
      {.path = "moveFrom.addresses", .shape = Shape::Texts},
      {.path = "moveFrom.caSecretRef", .shape = Shape::Object},
      {.path = "moveFrom.caSecretRef.name", .check = check_dns_subdomain},
      {.path = "moveFrom.tokenSecretRef", .shape = Shape::Object},
      {.path = "moveFrom.tokenSecretRef.name", .check = check_dns_subdomain},
      {.path = "moveFrom.unsealKeysSecretRef", .shape = Shape::Object},
      {.path = "moveFrom.unsealKeysSecretRef.name", .check = check_dns_subdomain},
  };
}

}  // namespace baokeeper::api
