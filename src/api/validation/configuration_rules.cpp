// Rules about the server's configuration: what the real server refuses to start with, or would read
// as something else than it says.

#include "field_rules.hpp"
#include "server_duration.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

using kube::text_at;

/// The lifetime of a server certificate: a longer rotation period would reissue it on every pass.
constexpr std::chrono::hours kCertificateLifetime{365 * 24};
// What the server takes for both lease lifetimes where the configuration says nothing.
constexpr std::chrono::hours kServersLeaseTtl{768};
constexpr std::chrono::minutes kShortestDeadServerThreshold{1};
constexpr std::int64_t kLeastQuorum = 3;
// The server's default, which its own entries count on, and twice the largest request that it
// takes.
constexpr std::int64_t kLeastEntrySize = std::int64_t{1} << 20;
constexpr std::int64_t kLargestEntrySize = std::int64_t{64} << 20;

void check_key_exchange(const Object& listener, Problems& problems) {
  // The operator and the probes speak these; post-quantum groups only the server and newer clients
  // do.
  static constexpr std::array<std::string_view, 4> kClassic{
      "X25519", "CurveP256", "CurveP384", "CurveP521"};
  static constexpr std::array<std::string_view, 4> kPostQuantum{
      "X25519MLKEM768", "SecP256r1MLKEM768", "SecP384r1MLKEM1024", "MLKEM1024"};
  const auto& groups = array_at(listener, schema::kListener.tlsKeyExchangePreferences);
  if (groups.empty()) {
    return;
  }
  const std::string path = "spec.configuration.listener.tlsKeyExchangePreferences";
  bool has_classic = false;
  for (const auto& group : groups) {
    const auto* text = group.if_string();
    const std::string_view name = text == nullptr ? std::string_view{} : std::string_view(*text);
    const bool classic = std::find(kClassic.begin(), kClassic.end(), name) != kClassic.end();
    has_classic = has_classic || classic;
    if (!classic &&
        std::find(kPostQuantum.begin(), kPostQuantum.end(), name) == kPostQuantum.end()) {
      invalid(problems,
              path,
              "holds \"" + std::string(name) +
                  "\", which the server does not know; it knows X25519, CurveP256, CurveP384, "
                  "CurveP521, X25519MLKEM768, SecP256r1MLKEM768, SecP384r1MLKEM1024, MLKEM1024");
    }
  }
  if (!has_classic) {
    not_supported(problems,
                  path,
                  "the operator and the probes speak no post-quantum key exchange, so every "
                  "server would look dead; add X25519");
  }
}

/// Without them the server does not start.
void check_proxies(const Object& listener, Problems& problems) {
  const bool chosen =
      text_at(listener, schema::kListener.proxyProtocolBehavior) == "allow_authorized";
  const bool named = !array_at(listener, schema::kListener.proxyProtocolAuthorizedAddrs).empty();
  if (chosen && !named) {
    invalid(problems,
            "spec.configuration.listener.proxyProtocolAuthorizedAddrs",
            "is needed with allow_authorized: the addresses of your proxies, such as 10.0.0.0/8");
  }
}

void check_durations_order(const Cluster& cluster, Problems& problems) {
  const auto& configuration = object_at(cluster.spec, schema::kSpec.configuration);
  const auto usual = [&configuration](const schema::Text& field) {
    return server_duration(text_at(configuration, field)).value_or(kServersLeaseTtl);
  };
  if (usual(schema::kConfiguration.defaultLeaseTTL) <= usual(schema::kConfiguration.maxLeaseTTL)) {
    return;
  }
  if (text_at(configuration, schema::kConfiguration.defaultLeaseTTL).empty()) {
    invalid(problems,
            "spec.configuration.maxLeaseTTL",
            "is shorter than 768h, the server's own defaultLeaseTTL, so the server would not "
            "start; set defaultLeaseTTL as well");
    return;
  }
  invalid(problems,
          "spec.configuration.defaultLeaseTTL",
          "is longer than maxLeaseTTL, so the server would not start; make it shorter");
}

void check_autopilot(const Cluster& cluster, Problems& problems) {
  const auto& autopilot = object_at(cluster.spec, schema::kSpec.configuration.raft.autopilot);
  const std::string path = "spec.configuration.raft.autopilot";
  const auto threshold =
      server_duration(text_at(autopilot, schema::kAutopilot.deadServerLastContactThreshold));
  if (threshold && *threshold < kShortestDeadServerThreshold) {
    invalid(problems,
            path + ".deadServerLastContactThreshold",
            "must be at least 1m; the server refuses less");
  }
  if (!at(autopilot, schema::kAutopilot.minQuorum).is_null() &&
      number_at(autopilot, schema::kAutopilot.minQuorum) < kLeastQuorum) {
    invalid(problems, path + ".minQuorum", "must be at least 3");
  }
}

void check_entry_size(const Cluster& cluster, Problems& problems) {
  const auto& raft = object_at(cluster.spec, schema::kSpec.configuration.raft);
  const std::int64_t size = number_at(raft, schema::kRaft.maxEntrySize);
  if (at(raft, schema::kRaft.maxEntrySize).is_number() &&
      (size < kLeastEntrySize || size > kLargestEntrySize)) {
    invalid(problems,
            "spec.configuration.raft.maxEntrySize",
            "must be between 1048576 (1 MiB, the default) and 67108864 (64 MiB) bytes");
  }
}

}  // namespace

void check_listener(const Cluster& cluster, Problems& problems) {
  const bool tls = cluster.tls_enabled();
  const auto& listener = object_at(cluster.spec, schema::kSpec.configuration.listener);
  if (const auto* disable = at(listener, schema::kListener.tlsDisable).if_bool();
      disable != nullptr && *disable == tls) {
    invalid(problems,
            "spec.configuration.listener.tlsDisable",
            tls ? "is true while spec.tls.enabled is true; remove it, or set tls.enabled to false"
                : "is false while spec.tls.enabled is false; remove it, or set tls.enabled to "
                  "true");
  }
  if (text_at(listener, schema::kListener.tlsMinVersion) == "tls13" &&
      text_at(listener, schema::kListener.tlsMaxVersion) == "tls12") {
    invalid(problems,
            "spec.configuration.listener.tlsMaxVersion",
            "is older than tlsMinVersion; set it to tls13 or remove it");
  }
  check_key_exchange(listener, problems);
  check_proxies(listener, problems);
  if (const auto period = parse_duration(text_at(cluster.spec, schema::kSpec.tls.rotationPeriod));
      period.ok() && *period >= kCertificateLifetime) {
    invalid(problems,
            "spec.tls.rotationPeriod",
            "must be shorter than 8760h, the lifetime of a certificate; 720h is usual");
  }
  const auto port = cluster.metrics_only_port();
  // The server opens a cluster listener on the port above each listener's own.
  if (port && (*port < 1024 || *port > 65534 || *port == kApiPort - 1 || *port == kApiPort ||
               *port == kClusterPort)) {
    invalid(problems,
            "spec.observability.metrics.metricsOnlyListener.port",
            "must be between 1024 and 65534 and none of 8199, 8200 and 8201; 8202 is usual");
  }
}

void check_tuning(const Cluster& cluster, Problems& problems) {
  check_durations_order(cluster, problems);
  check_autopilot(cluster, problems);
  check_entry_size(cluster, problems);
}

}  // namespace baokeeper::api
