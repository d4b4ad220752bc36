// How clients outside reach the servers: spec.ingress and spec.gateway.
#include "field_rules.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

void check_needed(const Cluster& cluster,
                  const schema::Block& block,
                  const schema::Text& field,
                  Problems& problems) {
  if (is_missing(cluster.spec, field)) {
    invalid(
        problems, "spec." + path_of(field), "must be set while " + path_of(block) + " is enabled");
  }
}

}  // namespace

void check_edge(const Cluster& cluster, Problems& problems) {
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled)) {
    check_needed(cluster, schema::kSpec.ingress, schema::kSpec.ingress.host, problems);
  }
  if (flag_at(cluster.spec, schema::kSpec.gateway.enabled)) {
    check_needed(cluster, schema::kSpec.gateway, schema::kSpec.gateway.hostname, problems);
    check_needed(cluster, schema::kSpec.gateway, schema::kSpec.gateway.gatewayRef.name, problems);
    if (flag_at(cluster.spec, schema::kSpec.gateway.tlsPassthrough, false) &&
        !cluster.tls_enabled()) {
      invalid(problems, "spec.gateway.tlsPassthrough", "needs spec.tls.enabled: true");
    }
  }
}

void notice_edge(const Cluster& cluster, Problems& notices) {
  const auto& network = object_at(cluster.spec, schema::kSpec.network);
  const bool open = array_at(network, schema::kNetwork.trustedIngressPeers).empty();
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled) && open) {
    notices.push_back(
        {"spec.network.trustedIngressPeers",
         "ServersOpenToAll",
         "spec.ingress is enabled, and nobody says where its controller runs: the "
         "network policy lets everybody reach the servers. Name the controller's pods "
         "in spec.network.trustedIngressPeers."});
  }
}

}  // namespace baokeeper::api
