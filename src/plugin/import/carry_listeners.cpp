// The listeners: TLS and the settings of port 8200, and each further one.
#include "draft.hpp"
#include "readers/yaml_scalars.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/names.hpp"

namespace baokeeper::plugin::chart {
namespace {

constexpr const auto& kListenerField = kSpec.configuration.listener;

constexpr Mapping kListenerKeys[] = {
    {"proxy_protocol_behavior", kListenerField.proxyProtocolBehavior},
    {"proxy_protocol_authorized_addrs", kListenerField.proxyProtocolAuthorizedAddrs},
    {"max_request_size", kListenerField.maxRequestSize},
    {"max_request_duration", kListenerField.maxRequestDuration},
    {"max_request_json_memory", kListenerField.maxRequestJSONMemory},
    {"max_request_json_strings", kListenerField.maxRequestJSONStrings},
};
constexpr Mapping kForwardedKeys[] = {
    {"x_forwarded_for_authorized_addrs", kListenerField.xForwardedFor.authorizedAddrs},
    {"x_forwarded_for_hop_skips", kListenerField.xForwardedFor.hopSkips},
    {"x_forwarded_for_reject_not_authorized", kListenerField.xForwardedFor.rejectNotAuthorized},
    {"x_forwarded_for_reject_not_present", kListenerField.xForwardedFor.rejectNotPresent},
};
constexpr Mapping kTlsKeys[] = {
    {"tls_min_version", kListenerField.tlsMinVersion},
    {"tls_max_version", kListenerField.tlsMaxVersion},
    {"tls_key_exchange_preferences", kListenerField.tlsKeyExchangePreferences},
};
constexpr Mapping kAcmeKeys[] = {
    {"tls_acme_ca_directory", kSpec.tls.acme.directoryURL},
    {"tls_acme_domains", kSpec.tls.acme.domains},
    {"tls_acme_email", kSpec.tls.acme.email},
};

/// Flags that say nothing while they are false.
constexpr std::string_view kOffByDefault =
    "tls_require_and_verify_client_cert tls_disable_client_certs cors_enabled "
    "require_request_header "
    "unauthenticated_metrics_access unauthenticated_pprof_access metrics_only disallow_metrics "
    "unauthenticated_in_flight_requests_access";

std::int64_t port_of(const Node& listener) {
  const std::string address = listener["address"].text(":8200");
  const json::value port = typed_scalar(address.substr(address.rfind(':') + 1));
  return port.is_int64() ? port.get_int64() : api::kApiPort;
}

bool is_on_loopback(const Node& listener) {
  const std::string address = listener["address"].text();
  return address.starts_with("127.") || address.starts_with("[::1]") ||
         address.starts_with("localhost");
}

bool has_tls(const Node& listener) { return !listener["tls_disable"].flag(); }

Node inner_block(const Node& listener, std::string_view name) {
  const auto blocks = listener[name].blocks();
  return blocks.empty() ? Node() : blocks.front();
}

void carry_certificate(Draft& draft, const Node& listener) {
  const Node certificate = listener["tls_cert_file"];
  if (!certificate && (listener["tls_acme_ca_directory"] || listener["tls_acme_domains"])) {
    draft.set(kSpec.tls.mode, "ACME");
    draft.set(kSpec.tls.acme.directoryURL, "https://acme-v02.api.letsencrypt.org/directory");
    draft.set(kSpec.tls.acme.sharedCache, Object{{"mode", "ManagedPVC"}, {"size", "1Gi"}});
    draft.carry(listener, kAcmeKeys);
    draft.ledger.otherwise(listener["tls_acme_cache_path"], "The servers share a cache for ACME.");
    draft.note("spec.tls.acme.sharedCache needs a storage class with ReadWriteMany.");
    return;
  }
  const Node key = listener["tls_key_file"];
  const SecretSource crt = draft.file_source(certificate.text(), certificate);
  const SecretSource pem = draft.file_source(key.text(), key);
  draft.made.certificate = crt;
  // The chart puts each pod's name in place of HOSTNAME, and one Secret cannot follow that.
  const bool is_at_hand = !crt.secret.empty() && !pem.secret.empty() &&
                          !has_text(crt.key, "HOSTNAME") && !has_text(crt.key, "POD_IP");
  const bool fits = is_at_hand && !crt.in_config_map() && crt.secret == pem.secret &&
                    crt.key == "tls.crt" && pem.key == "tls.key" &&
                    !crt.secret.ends_with("-tls-server");
  if (fits || (is_at_hand && draft.runs())) {
    const std::string secret = fits ? crt.secret : draft.name + "-public-tls";
    draft.carry(kSpec.tls.publicSecretName, json::value(secret), certificate);
    draft.ledger.carried(key);
    draft.note_by_hand(
        "Service " + draft.name +
        "-public shows the old certificate, so add that Service's name to it if clients use "
        "it. Service " +
        draft.name + "-active shows one of the operator's CA, which is in ConfigMap " + draft.name +
        "-connection.");
    if (!fits) {
      draft.ask_for_secret(secret,
                           {{"tls.crt", crt}, {"tls.key", pem}},
                           "a copy of the old certificate and its key");
      draft.note("Nothing renews the copy of the old certificate in Secret " + secret +
                 ". The cluster's status warns before it ends.");
    }
    return;
  }
  for (const Node& file : {certificate, key}) {
    // The clients of a release that runs trust the old CA, and would refuse the new servers.
    draft.ledger.mark(
        file,
        draft.runs() ? Fate::Lost : Fate::Otherwise,
        "The operator issues the certificates, so clients need its CA from ConfigMap " +
            draft.name +
            "-connection. To keep yours, put it into a Secret as tls.crt and tls.key, and name "
            "that in spec.tls.publicSecretName.");
  }
}

void carry_headers(Draft& draft, const Node& listener) {
  const Node usual = inner_block(listener, "custom_response_headers")["default"];
  Object headers;
  for (const Node& block : usual.blocks()) {
    for (const Node& header : block.members()) {
      std::string joined = header.text();
      for (const Node& part : header.items()) {
        joined += (joined.empty() ? "" : "; ") + part.text();
      }
      headers[header.name] = joined;
    }
  }
  if (!headers.empty()) {
    draft.carry(kListenerField.responseHeaders, json::value(std::move(headers)), usual);
  }
}

void carry_open_metrics(Draft& draft, const Node& flag, const Node& listener) {
  const auto& metrics = kSpec.observability.metrics;
  if (api::is_before(text_at(draft.spec, kSpec.version), "2.5.0")) {
    draft.ledger.otherwise(flag,
                           "spec.observability.metrics.metricsOnlyListener serves metrics "
                           "without a token from OpenBao 2.5.0 on. Set it after the upgrade.");
    return;
  }
  draft.set(metrics.enabled, true);
  draft.set(metrics.metricsOnlyListener.enabled, true);
  draft.set(metrics.metricsOnlyListener.unauthenticatedMetricsAccess, true);
  draft.ledger.carried(flag);
  if (listener.value == nullptr) {
    draft.note("Metrics without a token move from port 8200 to port 8202.");
  } else {
    draft.carry(metrics.metricsOnlyListener.port, port_of(listener), listener["address"]);
  }
}

/// What is the same for every listener.
void judge_listener(Draft& draft, const Node& listener) {
  for (const Node& block : {listener,
                            inner_block(listener, "telemetry"),
                            inner_block(listener, "profiling"),
                            inner_block(listener, "inflight_requests_logging")}) {
    for (const Node& key : block.members()) {
      if (is_among(key.name, "address tls_disable") ||
          (is_among(key.name, kOffByDefault) && !key.flag(true))) {
        draft.ledger.carried(key);
      } else if (key.name == "cluster_address") {
        draft.ledger.otherwise(key, "The operator sets the addresses among the servers.");
      } else if (key.name.starts_with("tls_") && !has_tls(listener)) {
        draft.ledger.no_effect(key, "TLS is off on this listener.");
      } else if (is_among(key.name,
                          "tls_client_ca_file tls_auto_reload tls_auto_reload_interval")) {
        draft.ledger.otherwise(key, "The operator issues the certificates among the servers.");
      } else if (is_among(key.name,
                          "tls_ca_file tls_ca_cert tls_ca_cert_file "
                          "tls_prefer_server_cipher_suites tls_skip_verify") ||
                 (block.value == listener.value
                      ? key.name == "unauthenticated_metrics_access"
                      : is_among(key.name, "disable_hostname prometheus_retention_time"))) {
        draft.ledger.no_effect(key, "A listener has no such setting.");
      } else if (key.name == "http_read_timeout") {
        draft.ledger.otherwise(key, "The operator allows an hour, for restores.");
      }
      if (const Mount* mount = draft.mount_of(key.name.starts_with("tls_") ? key.text() : "")) {
        draft.ledger.otherwise(mount->node,
                               "The operator issues the certificates among the servers.");
      }
    }
  }
}

void carry_further_listener(Draft& draft, const Node& listener, const Node& main) {
  const Node telemetry = inner_block(listener, "telemetry");
  const Node open = telemetry["unauthenticated_metrics_access"];
  const Node generate_root = listener["disable_unauthed_generate_root_endpoints"];
  if (telemetry["metrics_only"].flag() && open.flag()) {
    carry_open_metrics(draft, open, listener);
    draft.ledger.carried(telemetry["metrics_only"]);
    if (has_tls(listener) != has_tls(main)) {
      draft.note("The listener for metrics has TLS if port 8200 has, unlike the old one.");
    }
  } else if (port_of(listener) == port_of(main)) {
    draft.ledger.otherwise(listener, "Port 8200 listens on every address.");
    return;
  } else {
    Object extra{{"name", "port-" + std::to_string(port_of(listener))},
                 {"port", port_of(listener)}};
    if (has_tls(listener) && !has_tls(main)) {
      draft.ledger.lost(listener, "A further listener has TLS only if port 8200 has it.");
      return;
    }
    if (has_tls(main) && !has_tls(listener)) {
      put_at(extra, schema::kExtraListener.tls.disabled) = true;
    }
    if (is_on_loopback(listener)) {
      put_at(extra, schema::kExtraListener.loopback) = true;
    }
    if (!generate_root.flag(true)) {
      put_at(extra, schema::kExtraListener.allowGenerateRoot) = true;
    }
    draft.append(kSpec.configuration.extraListeners, std::move(extra), listener["address"]);
    if (open.flag()) {
      carry_open_metrics(draft, open, {});
    }
  }
  draft.ledger.carried(generate_root);
  judge_listener(draft, listener);
  for (const Node& key : listener.members()) {  // all listeners share the settings of port 8200
    if (const Node same = main.member(key.name);
        same.value != nullptr && *same.value == *key.value) {
      draft.ledger.carried(key);
    }
  }
}

}  // namespace

void carry_listeners(Draft& draft) {
  std::vector<Node> listeners = draft.config["listener"].labelled();
  std::erase_if(listeners, [](const Node& one) { return one.name != "tcp"; });
  if (listeners.empty()) {
    draft.set(kSpec.tls.enabled, !draft.values["global.tlsDisable"].flag(true));
    draft.note("The configuration has no listener, so spec.tls.enabled follows global.tlsDisable.");
    return;
  }
  const Node main = *std::ranges::min_element(listeners, {}, [](const Node& one) {
    return std::pair(port_of(one) != api::kApiPort, is_on_loopback(one));
  });
  const bool unknown = has_placeholder(main["tls_disable"].text());
  const bool tls = unknown ? !draft.values["global.tlsDisable"].flag(true) : has_tls(main);
  draft.set(kSpec.tls.enabled, tls);
  if (unknown) {
    draft.note("tls_disable is a placeholder, so spec.tls.enabled follows global.tlsDisable.");
  }
  for (const Node& key : main.members()) {
    if (!tls && key.name.starts_with("tls_") && key.name != "tls_disable") {
      draft.ledger.no_effect(key, "TLS is off on this listener.");
    }
  }
  draft.old_port = port_of(main);
  if (port_of(main) != api::kApiPort) {
    draft.ledger.lost(main["address"],
                      "The servers listen on port 8200. spec.service.port can differ.");
  }
  draft.carry(main, kListenerKeys);
  if (main[kForwardedKeys[0].key]) {
    draft.carry(main, kForwardedKeys);
  }
  for (const Mapping& forwarded : kForwardedKeys) {
    draft.ledger.no_effect(main[forwarded.key], "It needs x_forwarded_for_authorized_addrs.");
  }
  carry_headers(draft, main);
  if (tls) {
    draft.carry(main, kTlsKeys);
    carry_certificate(draft, main);
  }
  if (const Node open = inner_block(main, "telemetry")["unauthenticated_metrics_access"];
      open.flag()) {
    carry_open_metrics(draft, open, {});
  }
  if (const Node closed = main["disable_unauthed_generate_root_endpoints"]; closed.flag()) {
    draft.ledger.carried(closed);
  }
  judge_listener(draft, main);
  for (const Node& listener : listeners) {
    if (listener.value != main.value) {
      carry_further_listener(draft, listener, main);
    }
  }
}

}  // namespace baokeeper::plugin::chart
