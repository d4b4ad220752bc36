// How clients outside reach the servers: spec.ingress and spec.gateway.
#include "field_rules.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

bool is_on(const Cluster& cluster, std::string_view block) {
  return kube::flag_at(cluster.spec, {block, "enabled"}, false);
}

void check_needed(const Cluster& cluster,
                  std::initializer_list<std::string_view> steps,
                  Problems& problems) {
  const kube::Object* object = &cluster.spec;
  std::string path = "spec";
  for (const auto* step = steps.begin(); step != steps.end(); ++step) {
    path += "." + std::string(*step);
    if (step + 1 == steps.end()) {
      if (is_missing(*object, *step)) {
        invalid(problems, path, "must be set while " + std::string(*steps.begin()) + " is enabled");
      }
    } else {
      object = &kube::object_at(*object, {*step});
    }
  }
}

}  // namespace

void check_edge(const Cluster& cluster, Problems& problems) {
  if (is_on(cluster, "ingress")) {
    check_needed(cluster, {"ingress", "host"}, problems);
  }
  if (is_on(cluster, "gateway")) {
    check_needed(cluster, {"gateway", "hostname"}, problems);
    check_needed(cluster, {"gateway", "gatewayRef", "name"}, problems);
    if (kube::flag_at(cluster.spec, {"gateway", "tlsPassthrough"}, false) &&
        !cluster.tls_enabled()) {
      invalid(problems, "spec.gateway.tlsPassthrough", "needs spec.tls.enabled: true");
    }
  }
}

void notice_edge(const Cluster& cluster, Problems& notices) {
  const auto& network = kube::object_at(cluster.spec, {"network"});
  const bool open = kube::array_at(network, {"trustedIngressPeers"}).empty();
  if (is_on(cluster, "ingress") && open) {
    notices.push_back(
        {"spec.network.trustedIngressPeers",
         "ServersOpenToAll",
         "spec.ingress is enabled, and nobody says where its controller runs: the "
         "network policy lets everybody reach the servers. Name the controller's pods "
         "in spec.network.trustedIngressPeers."});
  }
}

}  // namespace baokeeper::api
