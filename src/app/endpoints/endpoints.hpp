// What the process answers over HTTP: /healthz and /readyz in clear text for the kubelet, /metrics
// behind TLS for who may read it. Lifetime: outlives the servers' tasks; whatever it refers to
// outlives it.
#pragma once

#include "metrics_access.hpp"

#include "baokeeper/net/http_server.hpp"
#include "baokeeper/telemetry/metrics.hpp"

#include <functional>
#include <string>

namespace baokeeper::app {

struct HealthAnswers {
  std::function<bool()> ready;  // stores synced, or standing by for leadership with them
};

/// Handler of the probes: 200 "ok", or 503 while not ready.
net::HttpHandler health_handler(HealthAnswers answers);

/// Handler of /metrics. `access` null: everybody may read (metrics without TLS were asked for).
net::HttpHandler metrics_handler(telemetry::Metrics& metrics, MetricsAccess* access);

/// "host:port" or ":port" of a flag. Misconfigured when it is neither; port 0 turns the endpoint
/// off.
Result<net::HttpServerOptions> listen_options(const std::string& bind_address);

}  // namespace baokeeper::app
