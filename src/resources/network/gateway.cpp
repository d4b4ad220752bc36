#include "baokeeper/resources/gateway.hpp"

#include "../metadata.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"

#include <array>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::string_view kGatewayGroup = "gateway.networking.k8s.io";
constexpr std::array kHttpRoutes{kube::Resource{kGatewayGroup, "v1", "httproutes", "HTTPRoute"}};
constexpr std::array kTlsRoutes{kube::Resource{kGatewayGroup, "v1", "tlsroutes", "TLSRoute"},
                                kube::Resource{kGatewayGroup, "v1alpha3", "tlsroutes", "TLSRoute"},
                                kube::Resource{kGatewayGroup, "v1alpha2", "tlsroutes", "TLSRoute"}};
constexpr std::array kBackendPolicies{
    kube::Resource{kGatewayGroup, "v1", "backendtlspolicies", "BackendTLSPolicy"},
    kube::Resource{kGatewayGroup, "v1alpha3", "backendtlspolicies", "BackendTLSPolicy"}};
constexpr OptionalKind kHttp{"-httproute", kHttpRoutes};
constexpr OptionalKind kTls{"-tlsroute", kTlsRoutes};
constexpr OptionalKind kBackend{"-backend-tls-policy", kBackendPolicies};
constexpr std::array kKinds{kHttp, kTls, kBackend};

const Object& wanted(const api::Cluster& cluster) {
  return object_at(cluster.spec, schema::kSpec.gateway);
}

/// What both kinds of route say: on which gateway, for which host, to which Service.
Object route(const OptionalKind& kind, const api::Cluster& cluster) {
  const Object& gateway = wanted(cluster);
  Object object =
      new_object(kind.versions.front(), cluster, cluster.key.name + std::string(kind.ending));
  const Object& annotations = object_at(gateway, schema::kGateway.annotations);
  if (!annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = annotations;
  }
  const auto other = text_at(gateway, schema::kGateway.gatewayRef.namespace_);
  Object parent{{"group", kGatewayGroup},
                {"kind", "Gateway"},
                {"name", text_at(gateway, schema::kGateway.gatewayRef.name)},
                {"namespace", other.empty() ? std::string_view(cluster.key.namespace_) : other}};
  if (const auto listener = text_at(gateway, schema::kGateway.listenerName); !listener.empty()) {
    parent["sectionName"] = listener;
  }
  object["spec"] = {{"parentRefs", array{std::move(parent)}},
                    {"hostnames", array{text_at(gateway, schema::kGateway.hostname)}}};
  return object;
}

array backend(const api::Cluster& cluster) {
  return {
      Object{{"name", api::public_service_name(cluster)}, {"port", api::service_port(cluster)}}};
}

Object http_route(const api::Cluster& cluster) {
  Object object = route(kHttp, cluster);
  const auto path = text_at(wanted(cluster), schema::kGateway.path);
  const Object prefix{{"type", "PathPrefix"}, {"value", path.empty() ? "/" : path}};
  kube::make_at(object, {"spec"})["rules"] = array{
      Object{{"matches", array{Object{{"path", prefix}}}}, {"backendRefs", backend(cluster)}}};
  return object;
}

Object tls_route(const api::Cluster& cluster) {
  Object object = route(kTls, cluster);
  kube::make_at(object, {"spec"})["rules"] = array{Object{{"backendRefs", backend(cluster)}}};
  return object;
}

/// So that the gateway talks TLS to the servers, and to these alone.
Object backend_policy(const api::Cluster& cluster) {
  Object object = new_object(
      kBackendPolicies.front(), cluster, cluster.key.name + std::string(kBackend.ending));
  const std::string service = api::public_service_name(cluster);
  const auto host = text_at(wanted(cluster), schema::kGateway.backendTLS.hostname);
  object["spec"] = {
      {"targetRefs", array{Object{{"group", ""}, {"kind", "Service"}, {"name", service}}}},
      {"validation",
       {{"caCertificateRefs",
         array{Object{{"group", ""}, {"kind", "ConfigMap"}, {"name", api::tls_ca_name(cluster)}}}},
        {"hostname",
         host.empty() ? service + "." + cluster.key.namespace_ + ".svc" : std::string(host)}}}};
  if (!api::public_secret_name(cluster).empty()) {
    kube::make_at(object, {"spec"})["validation"] = {
        {"wellKnownCACertificates", "System"},
        {"hostname", host.empty() ? text_at(wanted(cluster), schema::kGateway.hostname) : host}};
  }
  return object;
}

}  // namespace

std::span<const OptionalKind> route_kinds() { return kKinds; }

std::vector<Desired> routes(const api::Cluster& cluster) {
  const Object& gateway = wanted(cluster);
  std::vector<Desired> found;
  if (!flag_at(gateway, schema::kGateway.enabled)) {
    return found;
  }
  if (flag_at(gateway, schema::kGateway.tlsPassthrough)) {
    found.push_back(sealed(kTlsRoutes.front(), tls_route(cluster)));
    return found;
  }
  found.push_back(sealed(kHttpRoutes.front(), http_route(cluster)));
  if (cluster.tls_enabled() && flag_at(gateway, schema::kGateway.backendTLS.enabled, true)) {
    found.push_back(sealed(kBackendPolicies.front(), backend_policy(cluster)));
  }
  return found;
}

Desired gateway_authority_map(const api::Cluster& cluster, const std::string& ca_pem) {
  Object object = new_object(kube::kConfigMaps, cluster, api::tls_ca_name(cluster));
  object["data"] = {{"ca.crt", ca_pem}};
  return sealed(kube::kConfigMaps, std::move(object));
}

}  // namespace baokeeper::resources
