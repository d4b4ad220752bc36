#include "baokeeper/resources/cilium_policy.hpp"

#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"

namespace baokeeper::resources {
namespace {

constexpr kube::Resource kCiliumPolicies[] = {
    {"cilium.io", "v2", "ciliumnetworkpolicies", "CiliumNetworkPolicy"}};
constexpr OptionalKind kCiliumKinds[] = {{"-api-server", kCiliumPolicies}};
constexpr std::int64_t kUsualApiServerPort = 6443;

}  // namespace

std::span<const OptionalKind> cilium_kinds() { return kCiliumKinds; }

std::string cilium_policy_name(const api::Cluster& cluster) {
  return cluster.key.name + std::string(kCiliumKinds[0].ending);
}

std::vector<Desired> cilium_policies(const api::Cluster& cluster) {
  using kube::json::array;
  const Object& wanted = object_at(cluster.spec, schema::kSpec.network.apiServerEgress);
  if (text_at(wanted, schema::kNetworkApiServerEgress.mode) != "Cilium") {
    return {};
  }
  const Object port{{"port",
                     std::to_string(number_at(
                         wanted, schema::kNetworkApiServerEgress.port, kUsualApiServerPort))},
                    {"protocol", "TCP"}};
  const Object rule{{"toEntities", array{"kube-apiserver"}},
                    {"toPorts", array{Object{{"ports", array{port}}}}}};
  Object policy = new_object(kCiliumPolicies[0], cluster, cilium_policy_name(cluster));
  // It only allows: what is refused stays the business of the NetworkPolicies.
  policy["spec"] = {
      {"endpointSelector", {{"matchLabels", Object{{api::kClusterLabel, cluster.key.name}}}}},
      {"enableDefaultDeny", {{"ingress", false}, {"egress", false}}},
      {"egress", array{rule}}};
  return {sealed(kCiliumPolicies[0], std::move(policy))};
}

Desired cilium_policy_mark(const api::Cluster& cluster) {
  return sealed(kube::kConfigMaps,
                new_object(kube::kConfigMaps, cluster, cilium_policy_name(cluster)));
}

}  // namespace baokeeper::resources
