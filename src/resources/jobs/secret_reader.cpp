#include "baokeeper/resources/secret_reader.hpp"

#include "../builders.hpp"
#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "executor_parts.hpp"
#include "store_job.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/resources/server_config.hpp"
#include "baokeeper/resources/unowned.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr int kReaderUser = 1000;
constexpr int kReaderFileMode = 0440;

/// With the live cluster's labels, so that its operator's cache has it.
Object reader_object(const kube::Resource& resource,
                     const api::Cluster& live,
                     const api::Cluster& copy) {
  Object object = new_object(resource, copy, api::reader_name(copy.key.name));
  Object labels = api::base_labels(live.key.name);
  labels[api::kComponentLabel] = api::kRestoreComponent;
  labels[api::kReaderOfLabel] = copy.key.name;
  kube::make_at(object, {"metadata"})["labels"] = std::move(labels);
  return object;
}

Object rule_to_servers(const api::Cluster& cluster, int port) {
  Object peer;
  kube::make_at(peer, {"podSelector"})["matchLabels"] = api::base_labels(cluster.key.name);
  Object rule;
  rule["to"].emplace_array().emplace_back(std::move(peer));
  rule["ports"].emplace_array().emplace_back(Object{{"port", port}, {"protocol", "TCP"}});
  return rule;
}

/// It needs no other policy: the live cluster may have none for its Jobs.
Desired reader_policy(const Inputs& live, const api::Cluster& copy) {
  Object policy = reader_object(kube::kNetworkPolicies, live.cluster, copy);
  kube::make_at(policy, {"metadata"})["labels"] = api::base_labels(copy.key.name);
  Object& spec = kube::make_at(policy, {"spec"});
  kube::make_at(spec, {"podSelector", "matchLabels"})[api::kReaderOfLabel] = copy.key.name;
  spec["policyTypes"] = array{"Ingress", "Egress"};
  spec["egress"] = array{dns_egress(live),
                         rule_to_servers(live.cluster, api::kApiPort),
                         rule_to_servers(copy, api::kReaderPort)};
  return sealed(kube::kNetworkPolicies, std::move(policy));
}

/// Only `key`: these Secrets also hold a CA's private key, or a token.
void mount_one_key(Object& pod,
                   Object& container,
                   const std::string& name,
                   const std::string& secret,
                   std::string_view key) {
  Object source{{"secretName", secret}, {"defaultMode", kReaderFileMode}};
  source["items"].emplace_array().emplace_back(Object{{"key", key}, {"path", key}});
  pod["volumes"].as_array().emplace_back(Object{{"name", name}, {"secret", std::move(source)}});
  container["volumeMounts"].as_array().emplace_back(
      Object{{"name", name}, {"mountPath", "/etc/bao/" + name}, {"readOnly", true}});
}

array reader_environment(const Inputs& inputs, const api::Cluster& copy) {
  const auto& live = inputs.cluster;
  Environment environment;
  environment.add("CLUSTER_NAMESPACE", live.key.namespace_);
  environment.add("CLUSTER_NAME", live.key.name);
  environment.add("STATEFULSET_NAME", api::stateful_set_name(live));
  environment.add("CLUSTER_REPLICAS", std::to_string(inputs.replicas));
  environment.add("TLS_SERVER_NAME", live.tls_enabled() ? api::tls_server_name(live) : "");
  environment.add("COPY_NAME", copy.key.name);
  environment.add("COPY_SERVER_NAME", api::tls_server_name(copy));
  return environment.take();
}

Desired reader_pod(const Inputs& inputs, const api::Cluster& copy, const api::Restore& restore) {
  const auto& live = inputs.cluster;
  Object pod = reader_object(kube::kPods, live, copy);
  Object& metadata = kube::make_at(pod, {"metadata"});
  const Object usual =
      short_lived_metadata(live, api::kReaderContainer, kube::object_at(metadata, {"labels"}), {});
  for (const auto& member : usual) {
    metadata[member.key()] = member.value();
  }
  Object resources = small_resources();
  kube::make_at(resources, {"limits"})["memory"] = "256Mi";  // --print holds a whole subtree
  Object container{
      {"name", api::kReaderContainer},
      {"image", api::as_verified(live, api::restore_image(restore, live, inputs.operator_image))},
      {"command", texts({"/baokeeper"})},
      {"args", texts({"job", "idle"})},
      {"env", reader_environment(inputs, copy)},
      {"volumeMounts", array()},
      {"resources", job_resources(live, std::move(resources))},
      {"securityContext", restricted_container()}};
  Object spec{{"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"restartPolicy", "Never"},
              {"terminationGracePeriodSeconds", 1},
              {"securityContext", restricted_pod(inputs, kReaderUser)},
              {"volumes", array()}};
  if (live.tls_enabled()) {
    mount_one_key(spec, container, "tls", api::tls_ca_name(live), "ca.crt");
  }
  mount_one_key(spec, container, "copy-tls", api::tls_ca_name(copy), "ca.crt");
  mount_one_key(spec, container, "copy-key", api::root_token_name(copy), "recovery-key");
  spec["containers"].emplace_array().emplace_back(std::move(container));
  if (const auto& secrets = array_at(live.spec, schema::kSpec.imagePullSecrets); !secrets.empty()) {
    spec["imagePullSecrets"] = secrets;
  }
  place_job(spec, live);
  pod["spec"] = std::move(spec);
  return sealed(kube::kPods, std::move(pod));
}

}  // namespace

Desired copied_secret(const api::Restore& restore,
                      const api::Cluster& live,
                      const std::string& name,
                      const Object& secret) {
  const auto copy = api::restore_target(restore);
  const ClusterKey key{copy.key.namespace_, name};
  Object metadata{{"namespace", key.namespace_}, {"name", key.name}};
  metadata["labels"] = api::base_labels(copy.key.name);
  metadata["ownerReferences"].emplace_array().emplace_back(
      Object{{"apiVersion", kube::kOpenBaoRestores.api_version()},
             {"kind", kube::kOpenBaoRestores.kind},
             {"name", restore.key.name},
             {"uid", restore.uid}});
  keep_from_pruning(metadata);
  Object data = kube::object_at(secret, {"data"});
  if (name == api::unseal_key_name(copy) && !data.contains("key-id")) {
    const auto known = text_at(live.status, schema::kStatus.workload.sealKeyID);
    data["key-id"] = base64_encode(known.empty() ? kCommonSealKeyId : known);
  }
  Object object{{"apiVersion", kube::kSecrets.api_version()},
                {"kind", kube::kSecrets.kind},
                {"metadata", std::move(metadata)},
                {"type", "Opaque"},
                {"immutable", true},
                {"data", std::move(data)}};
  return {{kube::kSecrets, key}, std::move(object)};
}

std::vector<Desired> reader_objects(const Inputs& live,
                                    const api::Cluster& copy,
                                    const api::Restore& restore) {
  return {reader_policy(live, copy), reader_pod(live, copy, restore)};
}

}  // namespace baokeeper::resources
