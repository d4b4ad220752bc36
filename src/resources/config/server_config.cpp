// The order of blocks and keys is that of the API's older operator, so that a cluster that changes
// hands keeps its file (and its hash) where the real server accepts it. Optional members that are
// not set are left out.

#include "baokeeper/resources/server_config.hpp"

#include "../server/plugin_directory.hpp"
#include "acme.hpp"
#include "listener_settings.hpp"
#include "plugin_config.hpp"
#include "seal.hpp"
#include "setting.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

using kube::array_at;
using kube::at;
using kube::flag_at;
using kube::number_at;
using kube::object_at;
using kube::text_at;

constexpr std::string_view kTlsDirectory = "/etc/bao/tls";
constexpr std::int64_t kEntriesPerTransaction = 8;  // as between the server's defaults

std::string tls_file(std::string_view name) {
  return std::string(kTlsDirectory) + "/" + std::string(name);
}

constexpr Setting kConfiguration[] = {
    {{"logLevel"}, "log_level", Setting::Text},
    {{"logging", "format"}, "log_format", Setting::Text},
    {{"logging", "file"}, "log_file", Setting::Text},
    {{"logging", "rotateDuration"}, "log_rotate_duration", Setting::Text},
    {{"logging", "rotateBytes"}, "log_rotate_bytes", Setting::Integer},
    {{"logging", "rotateMaxFiles"}, "log_rotate_max_files", Setting::Integer},
    {{"logging", "pidFile"}, "pid_file", Setting::Text},
    {{"plugin", "fileUID"}, "plugin_file_uid", Setting::Integer},
    {{"plugin", "filePermissions"}, "plugin_file_permissions", Setting::Text},
    {{"plugin", "autoDownload"}, "plugin_auto_download", Setting::Flag},
    {{"plugin", "autoRegister"}, "plugin_auto_register", Setting::Flag},
    {{"plugin", "downloadBehavior"}, "plugin_download_behavior", Setting::Text},
    {{"defaultLeaseTTL"}, "default_lease_ttl", Setting::Text},
    {{"maxLeaseTTL"}, "max_lease_ttl", Setting::Text},
    {{"cacheSize"}, "cache_size", Setting::Integer},
    {{"disableCache"}, "disable_cache", Setting::Flag},
    {{"detectDeadlocks"}, "detect_deadlocks", Setting::Text},
    {{"rawStorageEndpoint"}, "raw_storage_endpoint", Setting::Flag},
    {{"introspectionEndpoint"}, "introspection_endpoint", Setting::Flag},
    {{"impreciseLeaseRoleTracking"}, "imprecise_lease_role_tracking", Setting::Flag},
    {{"unsafeAllowAPIAuditCreation"}, "unsafe_allow_api_audit_creation", Setting::Flag},
    {{"allowAuditLogPrefixing"}, "allow_audit_log_prefixing", Setting::Flag},
    {{"enableResponseHeaderHostname"}, "enable_response_header_hostname", Setting::Flag},
    {{"enableResponseHeaderRaftNodeID"}, "enable_response_header_raft_node_id", Setting::Flag},
};

constexpr Setting kTelemetry[] = {
    {{"usageGaugePeriod"}, "usage_gauge_period", Setting::Text},
    {{"maximumGaugeCardinality"}, "maximum_gauge_cardinality", Setting::Integer},
    {{"disableHostname"}, "disable_hostname", Setting::FlagIfTrue},
    {{"enableHostnameLabel"}, "enable_hostname_label", Setting::FlagIfTrue},
    {{"metricsPrefix"}, "metrics_prefix", Setting::Text},
    {{"leaseMetricsEpsilon"}, "lease_metrics_epsilon", Setting::Text},
    {{"prometheusRetentionTime"}, "prometheus_retention_time", Setting::Text},
    {{"statsiteAddress"}, "statsite_address", Setting::Text},
    {{"statsdAddress"}, "statsd_address", Setting::Text},
    {{"dogStatsdAddress"}, "dogstatsd_addr", Setting::Text},
    {{"dogStatsdTags"}, "dogstatsd_tags", Setting::Texts},
    {{"circonusAPIKey"}, "circonus_api_token", Setting::Text},
    {{"circonusAPIApp"}, "circonus_api_app", Setting::Text},
    {{"circonusAPIURL"}, "circonus_api_url", Setting::Text},
    {{"circonusSubmissionInterval"}, "circonus_submission_interval", Setting::Text},
    {{"circonusCheckID"}, "circonus_check_id", Setting::Text},
    {{"circonusCheckForceMetricActivation"},
     "circonus_check_force_metric_activation",
     Setting::Text},
    {{"circonusCheckInstanceID"}, "circonus_check_instance_id", Setting::Text},
    {{"circonusCheckSearchTag"}, "circonus_check_search_tag", Setting::Text},
    {{"circonusCheckDisplayName"}, "circonus_check_display_name", Setting::Text},
    {{"circonusCheckTags"}, "circonus_check_tags", Setting::Text},
    {{"circonusBrokerID"}, "circonus_broker_id", Setting::Text},
    {{"circonusBrokerSelectTag"}, "circonus_broker_select_tag", Setting::Text},
    {{"stackdriverProjectID"}, "stackdriver_project_id", Setting::Text},
    {{"stackdriverLocation"}, "stackdriver_location", Setting::Text},
    {{"stackdriverNamespace"}, "stackdriver_namespace", Setting::Text},
    {{"stackdriverDebugLogs"}, "stackdriver_debug_logs", Setting::FlagIfTrue},
};

void write_identity(HclWriter& hcl, const api::Cluster& cluster) {
  const std::string host =
      "${HOSTNAME}." + api::headless_service_name(cluster) + "." + cluster.key.namespace_ + ".svc:";
  hcl.attribute("ui", flag_at(cluster.spec, {"configuration", "ui"}, true));
  hcl.attribute("cluster_name", cluster.key.name);
  hcl.attribute(
      "api_addr",
      (cluster.tls_enabled() ? "https://" : "http://") + host + std::to_string(api::kApiPort));
  // Servers speak TLS with certificates of their own among each other, whatever clients do.
  hcl.attribute("cluster_addr", "https://" + host + std::to_string(api::kClusterPort));
  if (uses_plugin_directory(cluster)) {
    hcl.attribute("plugin_directory", kPluginDirectory);
  }
}

void write_tls_files(HclWriter& hcl, const api::Cluster& cluster) {
  if (cluster.tls_enabled()) {
    hcl.attribute("tls_cert_file", tls_file("tls.crt"));
    hcl.attribute("tls_key_file", tls_file("tls.key"));
    hcl.attribute("tls_client_ca_file", tls_file("ca.crt"));
  }
}

void write_tls_disable(HclWriter& hcl, const api::Cluster& cluster) {
  const auto& wanted = at(cluster.spec, {"configuration", "listener", "tlsDisable"});
  if (!cluster.tls_enabled() || wanted.is_bool()) {
    hcl.attribute("tls_disable", std::int64_t{cluster.tls_enabled() ? 0 : 1});
  }
}

void write_listener(HclWriter& hcl, const api::Cluster& cluster) {
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", "[::]:" + std::to_string(api::kApiPort));
  hcl.attribute("cluster_address", "[::]:" + std::to_string(api::kClusterPort));
  write_tls_disable(hcl, cluster);
  hcl.attribute("max_request_duration", "90s");
  // The server stops reading a request after 30 s otherwise, and a snapshot that is put back is
  // one.
  hcl.attribute("http_read_timeout", fmt::format("{}s", api::kRequestRead.count()));
  write_proxy_protocol(hcl, cluster);
  write_tls_files(hcl, cluster);
  write_tls_settings(hcl, cluster);
  hcl.end();
}

void write_metrics_listener(HclWriter& hcl, const api::Cluster& cluster) {
  const auto port = cluster.metrics_only_port();
  if (!port) {
    return;
  }
  const auto& wanted = object_at(cluster.spec, {"observability", "metrics", "metricsOnlyListener"});
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", "[::]:" + std::to_string(*port));
  write_tls_disable(hcl, cluster);
  write_tls_files(hcl, cluster);
  write_tls_settings(hcl, cluster);
  hcl.begin("telemetry");
  hcl.attribute("metrics_only", true);
  hcl.attribute("unauthenticated_metrics_access",
                flag_at(wanted, {"unauthenticatedMetricsAccess"}));
  hcl.end();
  hcl.end();
}

/// The servers of an upgrade join whoever of the cluster leads it, and look for it as every server
/// does, among all pods of the cluster: their own kind answers that it is not initialised, and the
/// file needs to name no revision that will be gone one day. The older operator gave them an
/// election_timeout of 30 s besides; that is how long a candidate waits for votes and kept no
/// server from standing (only their being non-voters does), but would cost half a minute after a
/// split vote for as long as they serve. So they have the timings of the servers that they join:
/// mixed ones would make those with the shorter patience take the leader for lost. That they come
/// in without a vote is no setting of theirs: `baokeeper pod render` adds it where <c>-members asks
/// for it, so that one configuration serves while they join and afterwards.
void write_storage(HclWriter& hcl, const api::Cluster& cluster, const api::Release& release) {
  hcl.begin("storage", {"raft"});
  hcl.attribute("path", "/bao/data");
  hcl.attribute("node_id", "${HOSTNAME}");
  const auto& raft = object_at(cluster.spec, {"configuration", "raft"});
  if (at(raft, {"performanceMultiplier"}).is_number()) {
    hcl.attribute("performance_multiplier", number_at(raft, {"performanceMultiplier"}));
  } else if (release.fast_raft_timings) {
    hcl.attribute("performance_multiplier", std::int64_t{1});
  }
  if (const std::int64_t largest = number_at(raft, {"maxEntrySize"}); largest > 0) {
    hcl.attribute("max_entry_size", largest);
    // Many writes are transactions, whose limit does not follow by itself.
    hcl.attribute("max_transaction_size", largest * kEntriesPerTransaction);
  }
  if (release.fast_raft_timings) {
    hcl.attribute("autopilot_reconcile_interval", "1s");
    hcl.attribute("autopilot_update_interval", "500ms");
  }
  hcl.begin("retry_join");
  hcl.attribute("auto_join",
                "provider=k8s namespace=" + cluster.key.namespace_ +
                    " label_selector=\"openbao.org/cluster=" + cluster.key.name + "\"");
  if (cluster.tls_enabled()) {
    hcl.attribute("leader_tls_servername", api::tls_server_name(cluster));
    hcl.attribute("leader_ca_cert_file", tls_file("ca.crt"));
    hcl.attribute("leader_client_cert_file", tls_file("tls.crt"));
    hcl.attribute("leader_client_key_file", tls_file("tls.key"));
  } else {
    hcl.attribute("auto_join_scheme", "http");
  }
  hcl.end();
  hcl.end();
}

void write_audit(HclWriter& hcl, const api::Cluster& cluster) {
  for (const DeclaredAudit& device : declared_audit(cluster)) {
    hcl.begin("audit", {device.type, device.path});
    if (!device.description.empty()) {
      hcl.attribute("description", device.description);
    }
    if (!device.options.empty()) {
      hcl.attribute("options", kube::json::value(device.options));
    }
    hcl.end();
  }
}

void write_telemetry(HclWriter& hcl, const api::Cluster& cluster) {
  if (!at(cluster.spec, {"telemetry"}).is_object() && !cluster.metrics_enabled()) {
    return;
  }
  kube::Object wanted = object_at(cluster.spec, {"telemetry"});
  if (cluster.metrics_enabled()) {
    wanted["disableHostname"] = true;
    if (text_at(wanted, {"prometheusRetentionTime"}).empty()) {
      wanted["prometheusRetentionTime"] = "30s";
    }
  }
  hcl.begin("telemetry");
  write_settings(hcl, wanted, kTelemetry);
  hcl.end();
}

void write_configuration(HclWriter& hcl, const api::Cluster& cluster) {
  kube::Object wanted = object_at(cluster.spec, {"configuration"});
  if (flag_at(wanted, {"detectDeadlocks"})) {
    wanted["detectDeadlocks"] = "statelock,quotas,expiration";  // every lock that it can watch
  }
  write_settings(hcl, wanted, kConfiguration);
}

HclWriter written(const api::Cluster& cluster,
                  const api::Release& release,
                  std::string_view seal_key_id,
                  const std::vector<std::string>& seal_credentials) {
  HclWriter hcl(Placeholders::Kept);
  write_identity(hcl, cluster);
  write_listener(hcl, cluster);
  write_metrics_listener(hcl, cluster);
  write_acme_listener(hcl, cluster);
  write_seal(hcl, cluster, seal_key_id, seal_credentials);
  write_storage(hcl, cluster, release);
  hcl.begin("service_registration", {"kubernetes"});
  hcl.end();
  write_configuration(hcl, cluster);
  write_plugin_defaults(hcl, cluster, release.version);
  write_audit(hcl, cluster);
  write_plugins(hcl, cluster, release.version);
  write_telemetry(hcl, cluster);
  return hcl;
}

}  // namespace

std::string server_config(const api::Cluster& cluster,
                          const api::Release& release,
                          std::string_view seal_key_id,
                          const std::vector<std::string>& seal_credentials) {
  return written(cluster, release, seal_key_id, seal_credentials).text();
}

std::vector<std::string> server_config_names(const api::Cluster& cluster,
                                             const api::Release& release) {
  return written(cluster, release, kCommonSealKeyId, {}).names();
}

}  // namespace baokeeper::resources
