#include "baokeeper/resources/service_monitor.hpp"

#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"

#include <array>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::array kMonitors{
    kube::Resource{"monitoring.coreos.com", "v1", "servicemonitors", "ServiceMonitor"}};
constexpr std::array kMonitorKinds{OptionalKind{"", kMonitors}};
constexpr std::string_view kPort = "metrics";

std::string_view otherwise(std::string_view text, std::string_view usual) {
  return text.empty() ? usual : text;
}

Object key_of_object(const Object& named, std::string_view usual) {
  return {{"name", text_at(named, schema::kKeyRef.name)},
          {"key", otherwise(text_at(named, schema::kKeyRef.key), usual)}};
}

/// Whom Prometheus trusts: the CA of the cluster, unless spec names another one.
Object tls_config(const api::Cluster& cluster, const Object& wanted) {
  Object made{{"serverName",
               otherwise(text_at(wanted, schema::kServiceMonitorTlsConfig.serverName),
                         api::tls_server_name(cluster))}};
  if (flag_at(wanted, schema::kServiceMonitorTlsConfig.insecureSkipVerify)) {
    made["insecureSkipVerify"] = true;
    return made;
  }
  const Object& map = object_at(wanted, schema::kServiceMonitorTlsConfig.caConfigMap);
  const Object& secret = object_at(wanted, schema::kServiceMonitorTlsConfig.caSecret);
  const Object own{{"name", api::tls_ca_name(cluster)}};
  made["ca"] = map.empty()
                   ? Object{{"secret", key_of_object(secret.empty() ? own : secret, "ca.crt")}}
                   : Object{{"configMap", key_of_object(map, "ca.crt")}};
  return made;
}

/// The Prometheus Operator drops a ServiceMonitor whose timeout is longer than its interval.
std::string_view timeout_within(std::string_view timeout, std::string_view interval) {
  const auto longest = parse_duration(interval);
  const auto asked = parse_duration(timeout);
  return longest && asked && *asked > *longest ? interval : timeout;
}

Object endpoint(const api::Cluster& cluster, const Object& wanted) {
  const auto interval = otherwise(text_at(wanted, schema::kServiceMonitor.interval), "30s");
  const auto timeout = otherwise(text_at(wanted, schema::kServiceMonitor.scrapeTimeout), "10s");
  Object made{{"port", kPort},
              {"path", "/v1/sys/metrics"},
              {"params", {{"format", array{"prometheus"}}}},
              {"scheme", cluster.tls_enabled() ? "https" : "http"},
              {"interval", interval},
              {"scrapeTimeout", timeout_within(timeout, interval)}};
  if (cluster.tls_enabled()) {
    made["tlsConfig"] = tls_config(cluster, object_at(wanted, schema::kServiceMonitor.tlsConfig));
  }
  const Object& token = object_at(wanted, schema::kServiceMonitor.authorization.credentialsSecret);
  if (!token.empty()) {
    const auto type = text_at(wanted, schema::kServiceMonitor.authorization.type);
    made["authorization"] = {{"type", otherwise(type, "Bearer")},
                             {"credentials", key_of_object(token, "token")}};
  }
  return made;
}

}  // namespace

std::span<const OptionalKind> monitor_kinds() { return kMonitorKinds; }

std::vector<Desired> monitors(const api::Cluster& cluster) {
  if (!cluster.service_monitor_wanted()) {
    return {};
  }
  const Object& wanted =
      object_at(cluster.spec, schema::kSpec.observability.metrics.serviceMonitor);
  Object object = new_object(kMonitors.front(), cluster, cluster.key.name);
  Object& metadata = kube::make_at(object, {"metadata"});
  for (const auto& label : object_at(wanted, schema::kServiceMonitor.labels)) {
    Object& labels = kube::make_at(metadata, {"labels"});
    if (!labels.contains(label.key())) {
      labels[label.key()] = label.value();
    }
  }
  if (const Object& annotations = object_at(wanted, schema::kServiceMonitor.annotations);
      !annotations.empty()) {
    metadata["annotations"] = annotations;
  }
  object["spec"] = {
      {"jobLabel",
       otherwise(text_at(wanted, schema::kServiceMonitor.jobLabel), "app.kubernetes.io/name")},
      {"selector",
       {{"matchLabels",
         {{api::kClusterLabel, cluster.key.name}, {api::kMetricsServiceLabel, "true"}}}}},
      {"endpoints", array{endpoint(cluster, wanted)}}};
  return {sealed(kMonitors.front(), std::move(object))};
}

Desired metrics_service(const api::Cluster& cluster) {
  Object object = new_object(kube::kServices, cluster, api::metrics_service_name(cluster));
  kube::make_at(object, {"metadata", "labels"})[api::kMetricsServiceLabel] = "true";
  // Pods of Jobs have the base labels, too, and none of them leads.
  Object servers = cluster.scrapes_every_server() ? api::server_labels(cluster.key.name)
                                                  : api::base_labels(cluster.key.name);
  if (!cluster.scrapes_every_server()) {
    servers[api::kActiveLabel] = "true";
  }
  const int port = cluster.metrics_only_port().value_or(api::kApiPort);
  object["spec"] = {
      {"type", "ClusterIP"},
      {"clusterIP", "None"},
      {"selector", std::move(servers)},
      {"ports",
       array{Object{{"name", kPort}, {"port", port}, {"targetPort", port}, {"protocol", "TCP"}}}}};
  return sealed(kube::kServices, std::move(object));
}

}  // namespace baokeeper::resources
