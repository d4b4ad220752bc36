// Optional members that are not set are left out. There is no service_registration, because a
// server with it cannot start or lead while the API server is away. The pod's program writes the
// labels.

#include "baokeeper/resources/server_config.hpp"

#include "../server/plugin_directory.hpp"
#include "acme.hpp"
#include "listener_settings.hpp"
#include "more_listeners.hpp"
#include "plugin_config.hpp"
#include "seal.hpp"
#include "setting.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

constexpr std::int64_t kEntriesPerTransaction = 8;  // as between the server's defaults

constexpr Setting kConfiguration[] = {
    {schema::kConfiguration.logLevel, "log_level"},
    {schema::kConfiguration.logging.format, "log_format"},
    {schema::kConfiguration.logging.file, "log_file"},
    {schema::kConfiguration.logging.rotateDuration, "log_rotate_duration"},
    {schema::kConfiguration.logging.rotateBytes, "log_rotate_bytes"},
    {schema::kConfiguration.logging.rotateMaxFiles, "log_rotate_max_files"},
    {schema::kConfiguration.logging.pidFile, "pid_file"},
    {schema::kConfiguration.plugin.fileUID, "plugin_file_uid"},
    {schema::kConfiguration.plugin.filePermissions, "plugin_file_permissions"},
    {schema::kConfiguration.plugin.autoDownload, "plugin_auto_download"},
    {schema::kConfiguration.plugin.autoRegister, "plugin_auto_register"},
    {schema::kConfiguration.plugin.downloadBehavior, "plugin_download_behavior"},
    {schema::kConfiguration.defaultLeaseTTL, "default_lease_ttl"},
    {schema::kConfiguration.maxLeaseTTL, "max_lease_ttl"},
    {schema::kConfiguration.cacheSize, "cache_size"},
    {schema::kConfiguration.disableCache, "disable_cache"},
    {schema::kConfiguration.detectDeadlocks, "detect_deadlocks", Setting::Text},
    {schema::kConfiguration.rawStorageEndpoint, "raw_storage_endpoint"},
    {schema::kConfiguration.introspectionEndpoint, "introspection_endpoint"},
    {schema::kConfiguration.impreciseLeaseRoleTracking, "imprecise_lease_role_tracking"},
    {schema::kConfiguration.unsafeAllowAPIAuditCreation, "unsafe_allow_api_audit_creation"},
    {schema::kConfiguration.allowAuditLogPrefixing, "allow_audit_log_prefixing"},
    {schema::kConfiguration.enableResponseHeaderHostname, "enable_response_header_hostname"},
    {schema::kConfiguration.enableResponseHeaderRaftNodeID, "enable_response_header_raft_node_id"},
    {schema::kConfiguration.logRequestsLevel, "log_requests_level"},
};

constexpr Setting kRaftSnapshots[] = {
    {schema::kRaft.snapshotThreshold, "snapshot_threshold"},
    {schema::kRaft.snapshotInterval, "snapshot_interval"},
    {schema::kRaft.trailingLogs, "trailing_logs"},
};

constexpr Setting kLockoutSettings[] = {
    {schema::kUserLockout.threshold, "lockout_threshold"},
    {schema::kUserLockout.duration, "lockout_duration"},
    {schema::kUserLockout.counterReset, "lockout_counter_reset"},
    {schema::kUserLockout.disabled, "disable_lockout"},
};

constexpr Setting kTelemetry[] = {
    {schema::kTelemetry.usageGaugePeriod, "usage_gauge_period"},
    {schema::kTelemetry.maximumGaugeCardinality, "maximum_gauge_cardinality"},
    {schema::kTelemetry.disableHostname, "disable_hostname", Setting::FlagIfTrue},
    {schema::kTelemetry.enableHostnameLabel, "enable_hostname_label", Setting::FlagIfTrue},
    {schema::kTelemetry.metricsPrefix, "metrics_prefix"},
    {schema::kTelemetry.leaseMetricsEpsilon, "lease_metrics_epsilon"},
    {schema::kTelemetry.prometheusRetentionTime, "prometheus_retention_time"},
    {schema::kTelemetry.statsiteAddress, "statsite_address"},
    {schema::kTelemetry.statsdAddress, "statsd_address"},
    {schema::kTelemetry.dogStatsdAddress, "dogstatsd_addr"},
    {schema::kTelemetry.dogStatsdTags, "dogstatsd_tags"},
    {schema::kTelemetry.circonusAPIKey, "circonus_api_token"},
    {schema::kTelemetry.circonusAPIApp, "circonus_api_app"},
    {schema::kTelemetry.circonusAPIURL, "circonus_api_url"},
    {schema::kTelemetry.circonusSubmissionInterval, "circonus_submission_interval"},
    {schema::kTelemetry.circonusCheckID, "circonus_check_id"},
    {schema::kTelemetry.circonusCheckForceMetricActivation,
     "circonus_check_force_metric_activation"},
    {schema::kTelemetry.circonusCheckInstanceID, "circonus_check_instance_id"},
    {schema::kTelemetry.circonusCheckSearchTag, "circonus_check_search_tag"},
    {schema::kTelemetry.circonusCheckDisplayName, "circonus_check_display_name"},
    {schema::kTelemetry.circonusCheckTags, "circonus_check_tags"},
    {schema::kTelemetry.circonusBrokerID, "circonus_broker_id"},
    {schema::kTelemetry.circonusBrokerSelectTag, "circonus_broker_select_tag"},
    {schema::kTelemetry.stackdriverProjectID, "stackdriver_project_id"},
    {schema::kTelemetry.stackdriverLocation, "stackdriver_location"},
    {schema::kTelemetry.stackdriverNamespace, "stackdriver_namespace"},
    {schema::kTelemetry.stackdriverDebugLogs, "stackdriver_debug_logs", Setting::FlagIfTrue},
    {schema::kTelemetry.prefixFilter, "prefix_filter"},
    {schema::kTelemetry.filterDefault, "filter_default"},
};

void write_identity(HclWriter& hcl, const api::Cluster& cluster) {
  const std::string host =
      "${HOSTNAME}." + api::headless_service_name(cluster) + "." + cluster.key.namespace_ + ".svc:";
  hcl.attribute("ui", flag_at(cluster.spec, schema::kSpec.configuration.ui, true));
  hcl.attribute("cluster_name", cluster.key.name);
  const std::string own =
      (cluster.tls_enabled() ? "https://" : "http://") + host + std::to_string(api::kApiPort);
  const auto wanted = text_at(cluster.spec, schema::kSpec.configuration.apiAddress);
  hcl.attribute("api_addr", wanted.empty() ? std::string_view(own) : wanted);
  // Servers speak TLS with certificates of their own among each other, whatever clients do.
  hcl.attribute("cluster_addr", "https://" + host + std::to_string(api::kClusterPort));
  if (uses_plugin_directory(cluster)) {
    hcl.attribute("plugin_directory", plugin_directory(cluster));
  }
}

void write_tls_disable(HclWriter& hcl, const api::Cluster& cluster) {
  const auto& wanted = at(cluster.spec, schema::kSpec.configuration.listener.tlsDisable);
  if (!cluster.tls_enabled() || wanted.is_bool()) {
    hcl.attribute("tls_disable", std::int64_t{cluster.tls_enabled() ? 0 : 1});
  }
}

void write_listener(HclWriter& hcl, const api::Cluster& cluster) {
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", "[::]:" + std::to_string(api::kApiPort));
  hcl.attribute("cluster_address", "[::]:" + std::to_string(api::kClusterPort));
  write_tls_disable(hcl, cluster);
  write_request_limits(hcl, cluster);
  write_proxy_protocol(hcl, cluster);
  write_forwarded_for(hcl, cluster, Callers::AlsoOperator);
  write_tls_files(hcl, cluster);
  write_tls_settings(hcl, cluster);
  hcl.end();
}

void write_metrics_listener(HclWriter& hcl, const api::Cluster& cluster) {
  const auto port = cluster.metrics_only_port();
  if (!port) {
    return;
  }
  const auto& wanted =
      object_at(cluster.spec, schema::kSpec.observability.metrics.metricsOnlyListener);
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", "[::]:" + std::to_string(*port));
  write_tls_disable(hcl, cluster);
  write_tls_files(hcl, cluster);
  write_tls_settings(hcl, cluster);
  hcl.begin("telemetry");
  hcl.attribute("metrics_only", true);
  hcl.attribute("unauthenticated_metrics_access",
                flag_at(wanted, schema::kMetricsListener.unauthenticatedMetricsAccess));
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
  const auto& raft = object_at(cluster.spec, schema::kSpec.configuration.raft);
  if (at(raft, schema::kRaft.performanceMultiplier).is_number()) {
    hcl.attribute("performance_multiplier", number_at(raft, schema::kRaft.performanceMultiplier));
  } else if (release.fast_raft_timings) {
    hcl.attribute("performance_multiplier", std::int64_t{1});
  }
  if (const std::int64_t largest = number_at(raft, schema::kRaft.maxEntrySize); largest > 0) {
    hcl.attribute("max_entry_size", largest);
    // Many writes are transactions, whose limit does not follow by itself.
    hcl.attribute("max_transaction_size", largest * kEntriesPerTransaction);
  }
  write_settings(hcl, raft, kRaftSnapshots);
  if (release.fast_raft_timings) {
    hcl.attribute("autopilot_reconcile_interval", "1s");
    hcl.attribute("autopilot_update_interval", "500ms");
  }
  hcl.begin("retry_join");
  const int generation = api::raft_generation(cluster);
  hcl.attribute(
      "auto_join",
      "provider=k8s namespace=" + cluster.key.namespace_ +
          " label_selector=\"openbao.org/cluster=" + cluster.key.name +
          (generation > 0 ? fmt::format(",{}={}", api::kGenerationLabel, generation) : "") + "\"");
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
  if (!at(cluster.spec, schema::kSpec.telemetry).is_object() && !cluster.metrics_enabled()) {
    return;
  }
  kube::Object wanted = object_at(cluster.spec, schema::kSpec.telemetry);
  if (cluster.metrics_enabled()) {
    put_at(wanted, schema::kTelemetry.disableHostname) = true;
    if (text_at(wanted, schema::kTelemetry.prometheusRetentionTime).empty()) {
      put_at(wanted, schema::kTelemetry.prometheusRetentionTime) = "30s";
    }
  }
  hcl.begin("telemetry");
  write_settings(hcl, wanted, kTelemetry);
  hcl.end();
}

void write_configuration(HclWriter& hcl, const api::Cluster& cluster) {
  kube::Object wanted = object_at(cluster.spec, schema::kSpec.configuration);
  if (flag_at(wanted, schema::kConfiguration.detectDeadlocks)) {
    put_at(wanted, schema::kConfiguration.detectDeadlocks) =
        "statelock,quotas,expiration";  // every lock that it can watch
  }
  if (api::forwards_reads(cluster)) {
    hcl.attribute("disable_standby_reads", true);
  }
  write_settings(hcl, wanted, kConfiguration);
  for (const auto& entry : array_at(wanted, schema::kConfiguration.userLockout)) {
    const kube::Object& lockout = entry.as_object();
    hcl.begin("user_lockout", {std::string(text_at(lockout, schema::kUserLockout.type))});
    write_settings(hcl, lockout, kLockoutSettings);
    hcl.end();
  }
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
  write_more_listeners(hcl, cluster);
  write_seal(hcl, cluster, seal_key_id, seal_credentials);
  write_storage(hcl, cluster, release);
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
