#include "../builders.hpp"
#include "../canonical_quantity.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

array claim_templates(const api::Cluster& cluster) {
  const auto& storage = object_at(cluster.spec, schema::kSpec.storage);
  Object claim{
      {"accessModes", array{"ReadWriteOnce"}},
      {"resources",
       {{"requests", {{"storage", canonical_quantity(at(storage, schema::kStorage.size))}}}}}};
  if (const auto name = text_at(storage, schema::kStorage.storageClassName); !name.empty()) {
    claim["storageClassName"] = name;
  }
  // The annotation is what proves later that a volume is this cluster's and not that of another of
  // its name.
  return array{Object{{"metadata",
                       {{"name", "data"},
                        {"labels", api::base_labels(cluster.key.name)},
                        {"annotations", {{api::kOwnerUidAnnotation, cluster.uid}}}}},
                      {"spec", std::move(claim)}}};
}

/// The live templates where they are not ours with defaults filled in: Kubernetes refuses any
/// change (volumes grow one by one instead).
array kept_claim_templates(const api::Cluster& cluster, const Object* live) {
  array wanted = claim_templates(cluster);
  if (live == nullptr) {
    return wanted;
  }
  const auto& present = kube::at(*live, {"spec", "volumeClaimTemplates"});
  if (!present.is_array() || kube::contains(present, wanted)) {
    return wanted;
  }
  array kept;
  for (const auto& element : present.get_array()) {
    if (const auto* claim = element.if_object()) {
      Object metadata = kube::object_at(*claim, {"metadata"});
      metadata.erase("creationTimestamp");
      kept.push_back(
          Object{{"metadata", std::move(metadata)}, {"spec", kube::at(*claim, {"spec"})}});
    }
  }
  return kept;
}

std::string_view pod_management_policy(const Object* live) {
  if (live == nullptr) {
    return "Parallel";  // joins run side by side; updates go one by one all the same
  }
  const auto policy = kube::text_at(*live, {"spec", "podManagementPolicy"});
  return policy.empty() ? "OrderedReady" : policy;
}

Object update_strategy(const Inputs& inputs) {
  return inputs.on_delete ? Object{{"type", "OnDelete"}}
                          : Object{{"type", "RollingUpdate"},
                                   {"rollingUpdate", {{"partition", inputs.partition}}}};
}

}  // namespace

Object pod_selector(const Inputs& inputs) {
  if (inputs.read_replicas) {
    return api::read_labels(inputs.cluster.key.name);
  }
  Object selector = api::base_labels(inputs.cluster.key.name, inputs.revision);
  if (inputs.live_stateful_set != nullptr) {
    const auto& live =
        kube::object_at(*inputs.live_stateful_set, {"spec", "selector", "matchLabels"});
    if (const auto* pool = live.if_contains(api::kPoolLabel)) {
      selector[api::kPoolLabel] = *pool;
    }
  }
  return selector;
}

Object stateful_set(const Inputs& inputs, const Accepted& accepted) {
  const auto& cluster = inputs.cluster;
  Object object =
      new_object(kube::kStatefulSets,
                 cluster,
                 inputs.read_replicas ? api::read_set_name(cluster)
                                      : api::stateful_set_name(cluster, inputs.revision));
  Object& annotations = kube::make_at(object, {"metadata", "annotations"});
  annotations[api::kTemplateHashAnnotation] = template_hash(accepted.pods);
  annotations[api::kSettingsHashAnnotation] = accepted.settings;
  if (cluster.maintenance()) {
    annotations[api::kMaintenanceAnnotation] = "true";
  }
  object["spec"] = {
      {"serviceName", api::headless_service_name(cluster)},
      {"replicas", inputs.replicas},
      {"podManagementPolicy", pod_management_policy(inputs.live_stateful_set)},
      {"updateStrategy", update_strategy(inputs)},
      {"selector", {{"matchLabels", pod_selector(inputs)}}},
      {"template", accepted.pods},
      {"volumeClaimTemplates", kept_claim_templates(cluster, inputs.live_stateful_set)}};
  return object;
}

}  // namespace baokeeper::resources
