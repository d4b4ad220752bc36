// How clients outside reach the servers: spec.service, spec.ingress and spec.gateway.
#include "field_rules.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"

#include <fmt/format.h>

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

void check_edge_labels(const Cluster& cluster, const schema::Block& labels, Problems& problems) {
  for (const auto& label : object_at(cluster.spec, labels)) {
    if (is_reserved_pod_label(label.key())) {
      invalid(problems,
              fmt::format("spec.{}[{}]", path_of(labels), std::string_view(label.key())),
              "belongs to the operator; choose another key");
    }
  }
}

/// Kubernetes refuses a Service with fields that its type does not have.
void check_service(const Cluster& cluster, Problems& problems) {
  const auto& service = schema::kSpec.service;
  const auto type = text_at(cluster.spec, service.type);
  const auto needs_type = [&](schema::Fields fields, std::string_view types) {
    for (const auto* field : fields) {
      const auto& value = at(cluster.spec, *field);
      if (!value.is_null() && value != "" && value != kube::json::array()) {
        invalid(problems,
                "spec." + path_of(*field),
                fmt::format("needs spec.service.type {}; set that, or remove the field", types));
      }
    }
  };
  if (type != "LoadBalancer") {
    needs_type(
        {&service.loadBalancerIP, &service.loadBalancerClass, &service.loadBalancerSourceRanges},
        "LoadBalancer");
  }
  if (type != "LoadBalancer" && type != "NodePort") {
    needs_type({&service.nodePort, &service.externalTrafficPolicy}, "NodePort or LoadBalancer");
  }
  constexpr int kHighestPort = 65535;
  const int port = service_port(cluster);
  if (port < 1 || port > kHighestPort ||
      std::ranges::count(extra_listeners(cluster), port, &ExtraListener::port) > 0) {
    invalid(problems, "spec.service.port", "must be from 1 to 65535, and no extra listener's port");
  }
  check_edge_labels(cluster, service.labels, problems);
}

/// The Ingress then names the Secret in which the servers have their own certificate.
bool ingress_names_own_secret(const Cluster& cluster) {
  const auto certificate = text_at(cluster.spec, schema::kSpec.ingress.certificate);
  return (certificate.empty() || certificate == "Secret") &&
         is_missing(cluster.spec, schema::kSpec.ingress.tlsSecretName) &&
         public_secret_name(cluster).empty();
}

void check_ingress(const Cluster& cluster, Problems& problems) {
  const auto& ingress = schema::kSpec.ingress;
  check_needed(cluster, ingress, ingress.host, problems);
  check_edge_labels(cluster, ingress.labels, problems);
  const auto certificate = text_at(cluster.spec, ingress.certificate);
  if (!certificate.empty() && certificate != "Secret" &&
      !is_missing(cluster.spec, ingress.tlsSecretName)) {
    invalid(problems,
            "spec.ingress.tlsSecretName",
            "needs spec.ingress.certificate: Secret; remove one of them");
  }
  const Object& annotations = object_at(cluster.spec, ingress.annotations);
  const bool asks_cert_manager = annotations.contains("cert-manager.io/cluster-issuer") ||
                                 annotations.contains("cert-manager.io/issuer") ||
                                 kube::text_at(annotations, {"kubernetes.io/tls-acme"}) == "true";
  // With mode External, cert-manager may well be who writes that Secret.
  if (asks_cert_manager && ingress_names_own_secret(cluster) && cluster.tls_enabled() &&
      cluster.tls_mode() != TlsMode::External) {
    invalid(problems,
            "spec.ingress.tlsSecretName",
            "is needed with an annotation for cert-manager, which would otherwise overwrite the "
            "servers' own certificate; name a new Secret");
  }
}

}  // namespace

void check_edge(const Cluster& cluster, Problems& problems) {
  check_service(cluster, problems);
  const auto policy = text_at(cluster.spec, schema::kSpec.network.policy);
  if (!policy.empty() && policy != "Enabled" && is_disposable_copy(cluster)) {
    invalid(problems,
            "spec.network.policy",
            "must be Enabled for a restored copy, which would otherwise revoke leases and rotate "
            "passwords of the original; remove the field");
  } else if (!policy.empty() && policy != "Enabled" && is_kept_copy(cluster)) {
    invalid(problems,
            "spec.network.policy",
            "must be Enabled for a copy of another cluster; remove the field, or annotation "
            "openbao.org/copy-of if the original is off for good");
  }
  if (const auto field = field_of_original(cluster); !field.empty()) {
    invalid(problems,
            std::string(field),
            "must not be set in a copy of another cluster; remove the field, or annotation "
            "openbao.org/copy-of if the original is off for good");
  }
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled)) {
    check_ingress(cluster, problems);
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
  const bool open = array_at(network, schema::kNetwork.trustedIngressPeers).empty() &&
                    policy_mode(cluster) != PolicyMode::Disabled;
  const auto annotations =
      kube::canonical_text(object_at(cluster.spec, schema::kSpec.ingress.annotations));
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled) && !cluster.tls_enabled() &&
      ingress_names_own_secret(cluster) &&
      annotations.find("cert-manager.io/") == std::string::npos) {
    notices.push_back(
        {"spec.ingress.certificate",
         "IngressSecretMissing",
         fmt::format("The Ingress names Secret {}-tls-server, which the operator does "
                     "not create without TLS. Set spec.ingress.tlsSecretName, or "
                     "spec.ingress.certificate to ControllerDefault or None.",
                     cluster.key.name)});
  }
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
