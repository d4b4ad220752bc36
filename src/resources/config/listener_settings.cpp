#include "listener_settings.hpp"

#include "setting.hpp"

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

}  // namespace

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
