#include "listener_settings.hpp"

#include "setting.hpp"

namespace baokeeper::resources {
namespace {

constexpr Setting kProxyProtocol[] = {
    {{"proxyProtocolBehavior"}, "proxy_protocol_behavior", Setting::Text},
    {{"proxyProtocolAuthorizedAddrs"}, "proxy_protocol_authorized_addrs", Setting::Texts},
};

constexpr Setting kListenerTls[] = {
    {{"tlsMinVersion"}, "tls_min_version", Setting::Text},
    {{"tlsMaxVersion"}, "tls_max_version", Setting::Text},
    {{"tlsKeyExchangePreferences"}, "tls_key_exchange_preferences", Setting::Texts},
};

}  // namespace

void write_proxy_protocol(HclWriter& hcl, const api::Cluster& cluster) {
  kube::Object listener = kube::object_at(cluster.spec, {"configuration", "listener"});
  // Up to 2.7 the two mean the same. With go-proxyproto 0.15, use_always demands the header, which
  // the probes, the operator and joining servers do not send; allow_authorized never does.
  if (kube::text_at(listener, {"proxyProtocolBehavior"}) == "use_always") {
    listener["proxyProtocolBehavior"] = "allow_authorized";
    listener["proxyProtocolAuthorizedAddrs"] = kube::json::array{"0.0.0.0/0", "::/0"};
  }
  write_settings(hcl, listener, kProxyProtocol);
}

void write_tls_settings(HclWriter& hcl, const api::Cluster& cluster) {
  if (cluster.tls_enabled()) {
    write_settings(hcl, kube::object_at(cluster.spec, {"configuration", "listener"}), kListenerTls);
  }
}

}  // namespace baokeeper::resources
