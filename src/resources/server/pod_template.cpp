#include "../builders.hpp"
#include "placement.hpp"
#include "pod_parts.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/pod_extras.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/resources/old_servers.hpp"
#include "baokeeper/resources/spread_rules.hpp"

namespace baokeeper::resources {
namespace {

/// A leader that was told to step down sits out 10 s before it exits; one under load takes longer
/// to write what it has.
constexpr int kGraceSeconds = 60;

Object pod_metadata(const Inputs& inputs, const std::string& config_hash) {
  const auto& cluster = inputs.cluster;
  const auto& wanted = object_at(cluster.spec, schema::kSpec.podMetadata);
  Object labels = api::seal_pod_labels(cluster);
  for (const auto& label : object_at(wanted, schema::kPodMetadata.labels)) {
    labels[label.key()] = label.value();
  }
  for (const auto& label :
       api::with_generation(api::server_labels(cluster.key.name, inputs.revision), cluster)) {
    labels[label.key()] = label.value();
  }
  for (const auto& label : pod_selector(inputs)) {
    labels[label.key()] = label.value();
  }
  if (api::forwards_reads(cluster)) {
    labels[api::kForwardsReadsLabel] = "true";
  }
  Object annotations = object_at(wanted, schema::kPodMetadata.annotations);
  annotations[api::kConfigHashAnnotation] = config_hash;
  annotations[api::kLabelsItselfAnnotation] = "true";
  annotations[api::kRequestReadAnnotation] = std::to_string(api::kRequestRead.count());
  if (const auto mode = api::plugin_mode(cluster, inputs.release.version); !mode.empty()) {
    annotations[api::kPluginsAnnotation] = mode;
  }
  if (!inputs.trust_hash.empty()) {
    annotations[api::kTrustHashAnnotation] = inputs.trust_hash;
  }
  if (api::has_public_listener(cluster)) {
    annotations[api::kAcmeAnnotation] = std::to_string(api::kAcmePort);
  }
  if (const auto restart = cluster.restart_at(); !restart.empty()) {
    annotations[api::kRestartAtAnnotation] = restart;
  }
  return {{"labels", std::move(labels)}, {"annotations", std::move(annotations)}};
}

}  // namespace

Object server_security_context(const Inputs& inputs) {
  const auto& spec = inputs.cluster.spec;
  Object context{{"runAsNonRoot", true}, {"seccompProfile", {{"type", "RuntimeDefault"}}}};
  if (inputs.platform == Platform::Kubernetes) {
    context["runAsUser"] = 100;
    context["runAsGroup"] = 1000;
    context["fsGroup"] = 1000;
  }
  // Otherwise the kubelet changes the group of every file at each start. On OpenShift the policy
  // holds for the fsGroup that the platform chooses.
  context["fsGroupChangePolicy"] = "OnRootMismatch";
  if (api::acme(inputs.cluster)) {
    // The server answers the directory on port 443 too while it proves a name, as an ordinary user.
    context["sysctls"] =
        kube::json::array{Object{{"name", "net.ipv4.ip_unprivileged_port_start"}, {"value", "0"}}};
  }
  if (flag_at(spec, schema::kSpec.workloadHardening.appArmorEnabled)) {
    context["appArmorProfile"] = {{"type", "RuntimeDefault"}};
  }
  for (const auto& member : object_at(spec, schema::kSpec.securityContext)) {
    if (!member.value().is_null()) {
      context[member.key()] = member.value();
    }
  }
  return context;
}

Object pod_template(const Inputs& inputs, const std::string& config_hash) {
  const auto& cluster = inputs.cluster;
  Object pod{{"serviceAccountName", api::service_account_name(cluster)},
             {"automountServiceAccountToken", false},
             {"shareProcessNamespace", false},
             {"enableServiceLinks", false},
             {"terminationGracePeriodSeconds", kGraceSeconds},
             {"securityContext", server_security_context(inputs)},
             {"initContainers", init_containers(inputs)},
             {"containers", kube::json::array{server_container(inputs)}},
             {"volumes", pod_volumes(inputs, config_hash)}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    pod["imagePullSecrets"] = pull_secrets;
  }
  if (Object dns = old_servers_dns(cluster, inputs.cluster_domain); !dns.empty()) {
    pod["dnsConfig"] = std::move(dns);  // once the move is over it goes with the next restart
  }
  place_server(pod, inputs);
  Object pods{{"metadata", pod_metadata(inputs, config_hash)}, {"spec", std::move(pod)}};
  note_spread_rules(pods);
  return pods;
}

}  // namespace baokeeper::resources
