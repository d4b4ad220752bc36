// Rules about the listeners besides that on port 8200, and about the limits of requests.

#include "field_rules.hpp"
#include "fields.hpp"
#include "server_duration.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::api {
namespace {

constexpr int kLowestListenerPort = 1024;
constexpr int kHighestListenerPort = 65534;
constexpr std::size_t kLongestPortName = 15;

std::string check_request_duration(const kube::json::value& value) {
  const auto duration = server_duration(text_of(value));
  return duration && *duration >= std::chrono::seconds{30}
             ? ""
             : "must be a duration of at least 30s, or the operator's own requests may not finish";
}

std::string check_snapshot_interval(const kube::json::value& value) {
  const auto duration = server_duration(text_of(value));
  return duration && *duration >= std::chrono::seconds{1} ? ""
                                                          : "must be a duration of at least 1s";
}

std::string check_api_address(const kube::json::value& value) {
  const auto address = text_of(value);
  const bool has_scheme = address.starts_with("https://") || address.starts_with("http://");
  return has_scheme && address.find('@') == std::string_view::npos && parse_server_address(address)
             ? ""
             : "must be a URL without a path or a password, such as https://bao.example.com";
}

std::string check_response_headers(const kube::json::value& value) {
  const auto is_valid = [](const auto& header) {
    const std::string name = lower(std::string_view(header.key()));
    // The others would change how the operator and the probes read an answer.
    return !name.empty() && check_lines(header.value()).empty() &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos &&
           !name.starts_with("x-vault-") && name != "content-length" &&
           name != "content-encoding" && name != "transfer-encoding" && name != "connection";
  };
  return std::ranges::all_of(value.as_object(), is_valid)
             ? ""
             : "must have headers with values of one line, and none of X-Vault-*, Connection, "
               "Content-Length, Content-Encoding and Transfer-Encoding";
}

std::string check_prefix_filter(const kube::json::value& value) {
  const auto has_sign = [](const kube::json::value& prefix) {
    return text_of(prefix).starts_with('+') || text_of(prefix).starts_with('-');
  };
  return std::ranges::all_of(value.as_array(), has_sign)
             ? ""
             : "must have + or - before each prefix, such as -vault.route";
}

bool is_port_name(const std::string& name) {
  return is_dns_label(name) && name.size() <= kLongestPortName &&
         name.find("--") == std::string::npos;
}

void check_hardened_listener(const ExtraListener& listener,
                             const std::string& path,
                             Problems& problems) {
  if (!listener.tls) {
    invalid(problems, path + ".tls.disabled", "needs loopback: true for profile Hardened");
  }
  if (listener.allows_generate_root) {
    invalid(problems, path + ".allowGenerateRoot", "needs loopback: true for profile Hardened");
  }
}

void check_extra_listeners(const Cluster& cluster, Problems& problems) {
  std::set<std::string> names{"api", "cluster", "metrics", "acme", "public"};
  // The server opens a cluster listener on the port above each listener's own.
  std::set<int> ports{kApiPort, kClusterPort, kClusterPort + 1, kAcmePort, kAcmePort + 1};
  if (const auto metrics = cluster.metrics_only_port()) {
    ports.insert({*metrics, *metrics + 1});
  }
  std::size_t index = 0;
  for (const ExtraListener& listener : extra_listeners(cluster)) {
    const std::string path = fmt::format("spec.configuration.extraListeners[{}]", index++);
    if (!is_port_name(listener.name) || !names.insert(listener.name).second) {
      invalid(problems,
              path + ".name",
              "must be a unique port name of at most 15 lower-case letters, digits and hyphens, "
              "and none of api, cluster, metrics, acme and public");
    }
    if (listener.port < kLowestListenerPort || listener.port > kHighestListenerPort ||
        !ports.insert(listener.port).second || !ports.insert(listener.port + 1).second) {
      invalid(problems,
              path + ".port",
              "must be from 1024 to 65534, outside of 8199 to 8204, and two away from every other "
              "listener, such as 8300 or 8302");
    }
    if (listener.loopback && !listener.from.empty()) {
      invalid(problems, path + ".from", "has no use with loopback; remove one of them");
    }
    if (cluster.profile() == Profile::Hardened && !listener.loopback) {
      check_hardened_listener(listener, path, problems);
    }
  }
}

void check_forwarded_for(const Cluster& cluster, Problems& problems) {
  const auto& wanted = at(cluster.spec, schema::kSpec.configuration.listener.xForwardedFor);
  if (!wanted.is_object()) {
    return;
  }
  const std::string path = "spec.configuration.listener.xForwardedFor";
  if (array_at(wanted.get_object(), schema::kForwardedFor.authorizedAddrs).empty()) {
    invalid(problems, path + ".authorizedAddrs", "must name your proxies, such as 10.0.0.0/8");
  }
  const auto listeners = extra_listeners(cluster);
  const bool has_own = !public_secret_name(cluster).empty() ||
                       !std::ranges::all_of(listeners, &ExtraListener::loopback);
  if (flag_at(wanted.get_object(), schema::kForwardedFor.rejectNotPresent) && !has_own) {
    invalid(problems,
            path + ".rejectNotPresent",
            "cannot hold on port 8200, where probes, Jobs and servers send no such header; set it "
            "to false, or give the proxy a port in spec.configuration.extraListeners");
  }
}

void check_lowest_values(const Cluster& cluster, Problems& problems) {
  constexpr std::int64_t kMebibyte = 1 << 20;
  const auto& configuration = schema::kSpec.configuration;
  const std::pair<const schema::Integer*, std::int64_t> lowest_values[] = {
      {&configuration.listener.maxRequestSize, kMebibyte},
      {&configuration.listener.maxRequestJSONMemory, kMebibyte},
      {&configuration.listener.maxRequestJSONStrings, 1000},
      {&configuration.raft.snapshotThreshold, 1},
      {&configuration.raft.trailingLogs, 1}};
  for (const auto& [field, lowest] : lowest_values) {
    if (number_at(cluster.spec, *field, lowest) < lowest) {
      invalid(problems, "spec." + path_of(*field), fmt::format("must be at least {}", lowest));
    }
  }
}

/// Before 2.7.3 the leader checks a forwarded request against the default limits.
void notice_forwarded_limits(const Cluster& cluster, Problems& notices) {
  constexpr std::int64_t kDefaultSize = std::int64_t{32} << 20;
  constexpr std::int64_t kDefaultMemory = kDefaultSize + (std::int64_t{512} << 10);
  const bool has_standbys = cluster.replicas() + read_replicas(cluster) > 1;
  if (!has_standbys || !cluster.public_service_wanted() || service_targets_leader(cluster) ||
      !is_newer("2.7.3", text_at(cluster.spec, schema::kSpec.version))) {
    return;
  }
  const auto& listener = schema::kSpec.configuration.listener;
  const std::pair<const schema::Integer*, std::int64_t> defaults[] = {
      {&listener.maxRequestSize, kDefaultSize},
      {&listener.maxRequestJSONMemory, kDefaultMemory},
      {&listener.maxRequestJSONStrings, 1000}};
  for (const auto& [field, usual] : defaults) {
    if (number_at(cluster.spec, *field, usual) > usual) {
      const std::string path = "spec." + path_of(*field);
      notices.push_back(
          {path,
           "SettingWithoutEffect",
           fmt::format("{} has no effect on requests that a standby server forwards: before "
                       "OpenBao 2.7.3 the leader applies the default of {} to them. Set "
                       "spec.service.target: Active, so that Service {} leads only to the leader.",
                       path,
                       usual,
                       public_service_name(cluster))});
    }
  }
}

}  // namespace

void add_listener_rules(FieldTable& table) {
  using schema::kSpec;
  table.add({
      {kSpec.configuration.apiAddress, check_api_address},
      {kSpec.configuration.listener.maxRequestDuration, check_request_duration},
      {kSpec.configuration.listener.responseHeaders, check_response_headers},
      {kSpec.configuration.listener.xForwardedFor.authorizedAddrs, check_networks},
      {kSpec.configuration.listener.xForwardedFor.hopSkips, check_not_negative},
      {.field = each(kSpec.configuration.extraListeners).from, .opaque = true},
      {kSpec.configuration.raft.snapshotInterval, check_snapshot_interval},
      {each(kSpec.configuration.userLockout).threshold, check_not_negative},
      {each(kSpec.configuration.userLockout).duration, check_server_duration},
      {each(kSpec.configuration.userLockout).counterReset, check_server_duration},
      {kSpec.telemetry.prefixFilter, check_prefix_filter},
  });
}

void check_more_listeners(const Cluster& cluster, Problems& problems) {
  check_extra_listeners(cluster, problems);
  check_forwarded_for(cluster, problems);
  check_lowest_values(cluster, problems);
  if (is_missing(cluster.spec, schema::kSpec.tls.publicSecretName)) {
    return;
  }
  if (!cluster.tls_enabled() || acme(cluster)) {
    invalid(problems,
            "spec.tls.publicSecretName",
            "needs spec.tls.enabled: true, with mode OperatorManaged or External");
  }
  const auto metrics = cluster.metrics_only_port();
  if (metrics && (*metrics == kAcmePort || *metrics == kAcmePort + 1)) {
    invalid(problems,
            "spec.observability.metrics.metricsOnlyListener.port",
            "must not be 8203 or 8204, which spec.tls.publicSecretName takes");
  }
}

void notice_listeners(const Cluster& cluster, Problems& notices) {
  notice_forwarded_limits(cluster, notices);
  std::size_t index = 0;
  for (const ExtraListener& listener : extra_listeners(cluster)) {
    const std::string path = fmt::format("spec.configuration.extraListeners[{}].from", index++);
    if (!listener.loopback && listener.from.empty() &&
        policy_mode(cluster) != PolicyMode::Disabled) {
      notices.push_back({path,
                         "ClientsNotAdmitted",
                         fmt::format("{} is empty, so the network policy admits nobody to port {}. "
                                     "Name the clients there, such as [{{namespaceSelector: "
                                     "{{matchLabels: {{kubernetes.io/metadata.name: NAME}}}}}}].",
                                     path,
                                     listener.port)});
    }
  }
}

}  // namespace baokeeper::api
