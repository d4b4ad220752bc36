// How Prometheus reaches the servers: spec.observability.metrics.
#include "field_rules.hpp"

#include "baokeeper/api/exposure.hpp"

namespace baokeeper::api {
namespace {

constexpr std::string_view kMetrics = "spec.observability.metrics";

bool needs_no_token(const Cluster& cluster) {
  return cluster.metrics_only_port() &&
         flag_at(
             cluster.spec,
             schema::kSpec.observability.metrics.metricsOnlyListener.unauthenticatedMetricsAccess);
}

const Object& monitor(const Cluster& cluster) {
  return object_at(cluster.spec, schema::kSpec.observability.metrics.serviceMonitor);
}

}  // namespace

void check_metrics(const Cluster& cluster, Problems& problems) {
  if (!cluster.metrics_enabled()) {
    return;
  }
  if (cluster.scrapes_every_server() && !needs_no_token(cluster)) {
    invalid(problems,
            std::string(kMetrics) + ".metricsOnlyListener.unauthenticatedMetricsAccess",
            "must be true with scrapeProfile AllNodes, because a standby cannot check a token");
  }
  if (cluster.service_monitor_wanted() && cluster.profile() == Profile::Hardened &&
      flag_at(monitor(cluster), schema::kServiceMonitor.tlsConfig.insecureSkipVerify)) {
    invalid(problems,
            std::string(kMetrics) + ".serviceMonitor.tlsConfig.insecureSkipVerify",
            "must not be true for profile Hardened; remove it, or name your CA in caSecret");
  }
}

void notice_metrics(const Cluster& cluster, Problems& notices) {
  if (!cluster.service_monitor_wanted()) {
    return;
  }
  if (!needs_no_token(cluster) &&
      text_at(monitor(cluster), schema::kServiceMonitor.authorization.credentialsSecret.name)
          .empty()) {
    notices.push_back({std::string(kMetrics) + ".serviceMonitor",
                       "MetricsNeedToken",
                       "Prometheus gets answer 403 without a token that may read sys/metrics. Set "
                       "spec.observability.metrics.serviceMonitor.authorization.credentialsSecret, "
                       "or use metricsOnlyListener with unauthenticatedMetricsAccess."});
  }
  if (array_at(cluster.spec, schema::kSpec.network.trustedIngressPeers).empty() &&
      policy_mode(cluster) != PolicyMode::Disabled) {
    notices.push_back({"spec.network.trustedIngressPeers",
                       "MetricsNotReachable",
                       "The network policy lets no Prometheus of another namespace reach the "
                       "servers: name its pods in spec.network.trustedIngressPeers."});
  }
}

}  // namespace baokeeper::api
