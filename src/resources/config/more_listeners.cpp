#include "more_listeners.hpp"

#include "listener_settings.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

void write_public_listener(HclWriter& hcl, const api::Cluster& cluster) {
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address", fmt::format("[::]:{}", api::kAcmePort));
  write_request_limits(hcl, cluster);
  write_proxy_protocol(hcl, cluster);
  write_forwarded_for(hcl, cluster, Callers::OnlyClients);
  hcl.attribute("tls_cert_file", fmt::format("{}/tls.crt", kPublicTlsDirectory));
  hcl.attribute("tls_key_file", fmt::format("{}/tls.key", kPublicTlsDirectory));
  write_tls_settings(hcl, cluster);
  hcl.end();
}

void write_extra_listener(HclWriter& hcl,
                          const api::Cluster& cluster,
                          const api::ExtraListener& listener) {
  hcl.begin("listener", {"tcp"});
  hcl.attribute("address",
                fmt::format("{}:{}", listener.loopback ? "127.0.0.1" : "[::]", listener.port));
  write_request_limits(hcl, cluster);
  if (!listener.loopback) {
    write_proxy_protocol(hcl, cluster);
    write_forwarded_for(hcl, cluster, Callers::OnlyClients);
  }
  if (listener.tls) {
    write_tls_files(hcl, cluster);
    write_tls_settings(hcl, cluster);
  } else {
    hcl.attribute("tls_disable", std::int64_t{1});
  }
  if (listener.allows_generate_root) {
    hcl.attribute("disable_unauthed_generate_root_endpoints", false);
  }
  hcl.end();
}

}  // namespace

void write_more_listeners(HclWriter& hcl, const api::Cluster& cluster) {
  if (!api::public_secret_name(cluster).empty()) {
    write_public_listener(hcl, cluster);
  }
  for (const api::ExtraListener& listener : api::extra_listeners(cluster)) {
    write_extra_listener(hcl, cluster, listener);
  }
}

}  // namespace baokeeper::resources
