#include "listener_settings.hpp"

#include "setting.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

constexpr Setting kProxyProtocol[] = {
    {schema::kListener.proxyProtocolBehavior, "proxy_protocol_behavior"},
    {schema::kListener.proxyProtocolAuthorizedAddrs, "proxy_protocol_authorized_addrs"},
};

constexpr Setting kListenerTls[] = {
    {schema::kListener.tlsMinVersion, "tls_min_version"},
    {schema::kListener.tlsMaxVersion, "tls_max_version"},
    {schema::kListener.tlsKeyExchangePreferences, "tls_key_exchange_preferences"},
};

constexpr Setting kRequestSizes[] = {
    {schema::kListener.maxRequestSize, "max_request_size"},
    {schema::kListener.maxRequestJSONMemory, "max_request_json_memory"},
    {schema::kListener.maxRequestJSONStrings, "max_request_json_strings"},
};

constexpr Setting kForwardedSettings[] = {
    {schema::kForwardedFor.authorizedAddrs, "x_forwarded_for_authorized_addrs"},
    {schema::kForwardedFor.hopSkips, "x_forwarded_for_hop_skips"},
    {schema::kForwardedFor.rejectNotAuthorized, "x_forwarded_for_reject_not_authorized"},
};

}  // namespace

std::string tls_file(std::string_view name) { return fmt::format("/etc/bao/tls/{}", name); }

void write_tls_files(HclWriter& hcl, const api::Cluster& cluster) {
  if (cluster.tls_enabled()) {
    hcl.attribute("tls_cert_file", tls_file("tls.crt"));
    hcl.attribute("tls_key_file", tls_file("tls.key"));
    hcl.attribute("tls_client_ca_file", tls_file("ca.crt"));
  }
}

void write_request_limits(HclWriter& hcl, const api::Cluster& cluster) {
  const auto& listener = object_at(cluster.spec, schema::kSpec.configuration.listener);
  const auto duration = text_at(listener, schema::kListener.maxRequestDuration);
  hcl.attribute("max_request_duration", duration.empty() ? "90s" : duration);
  // The server stops reading a request after 30 s otherwise, and a snapshot that is put back is
  // one.
  hcl.attribute("http_read_timeout", fmt::format("{}s", api::kRequestRead.count()));
  write_settings(hcl, listener, kRequestSizes);
  kube::Object by_status;
  for (const auto& header : object_at(listener, schema::kListener.responseHeaders)) {
    kube::make_at(by_status, {"default"})[header.key()].emplace_array().push_back(header.value());
  }
  if (!by_status.empty()) {
    hcl.attribute("custom_response_headers", kube::json::value(std::move(by_status)));
  }
}

void write_forwarded_for(HclWriter& hcl, const api::Cluster& cluster, Callers callers) {
  const auto& wanted = object_at(cluster.spec, schema::kSpec.configuration.listener.xForwardedFor);
  if (wanted.empty()) {
    return;
  }
  write_settings(hcl, wanted, kForwardedSettings);
  hcl.attribute(
      "x_forwarded_for_reject_not_present",
      callers == Callers::OnlyClients && flag_at(wanted, schema::kForwardedFor.rejectNotPresent));
}

void write_proxy_protocol(HclWriter& hcl, const api::Cluster& cluster) {
  kube::Object listener = object_at(cluster.spec, schema::kSpec.configuration.listener);
  // Up to 2.7 the two mean the same. With go-proxyproto 0.15, use_always demands the header, which
  // the probes, the operator and joining servers do not send; allow_authorized never does.
  if (text_at(listener, schema::kListener.proxyProtocolBehavior) == "use_always") {
    put_at(listener, schema::kListener.proxyProtocolBehavior) = "allow_authorized";
    put_at(listener, schema::kListener.proxyProtocolAuthorizedAddrs) =
        kube::json::array{"0.0.0.0/0", "::/0"};
  }
  write_settings(hcl, listener, kProxyProtocol);
}

void write_tls_settings(HclWriter& hcl, const api::Cluster& cluster) {
  if (cluster.tls_enabled()) {
    write_settings(
        hcl, object_at(cluster.spec, schema::kSpec.configuration.listener), kListenerTls);
  }
}

}  // namespace baokeeper::resources
