#include "../builders.hpp"
#include "../canonical_quantity.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/pod_extras.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::json::array;

/// The annotation is what proves later that a volume is this cluster's and not that of another of
/// its name.
Object claim_template(const api::Cluster& cluster,
                      std::string_view name,
                      const kube::json::value& size,
                      std::string_view storage_class) {
  Object claim{{"accessModes", array{"ReadWriteOnce"}},
               {"resources", {{"requests", {{"storage", canonical_quantity(size)}}}}}};
  if (!storage_class.empty()) {
    claim["storageClassName"] = storage_class;
  }
  Object made{{"metadata", api::claim_metadata(cluster)}, {"spec", std::move(claim)}};
  kube::make_at(made, {"metadata"})["name"] = name;
  kube::make_at(made, {"metadata", "annotations"})[api::kOwnerUidAnnotation] = cluster.uid;
  if (api::awaits_snapshot(cluster)) {
    kube::make_at(made, {"metadata", "annotations"})[api::kUnusedVolumeAnnotation] = "true";
  }
  add_labels(made, api::base_labels(cluster.key.name));
  return made;
}

/// The pods decide, not spec: they may be kept from before an edit.
bool needs_audit_claim(const Object& pods) {
  const auto has_it = [](const array& list) {
    return std::ranges::any_of(list, [](const kube::json::value& entry) {
      return kube::text_at(entry.as_object(), {"name"}) == api::kAuditClaimTemplate;
    });
  };
  const auto mounts_it = [&has_it](const kube::json::value& container) {
    return has_it(kube::array_at(container.as_object(), {"volumeMounts"}));
  };
  return std::ranges::any_of(kube::array_at(pods, {"spec", "containers"}), mounts_it) &&
         !has_it(kube::array_at(pods, {"spec", "volumes"}));
}

array claim_templates(const api::Cluster& cluster, const Object& pods) {
  const auto& size = at(cluster.spec, schema::kSpec.storage.size);
  array templates;
  templates.push_back(data_claim_template(cluster));
  if (needs_audit_claim(pods)) {
    const auto& own = at(cluster.spec, schema::kSpec.auditFileStorage.size);
    templates.push_back(
        claim_template(cluster,
                       api::kAuditClaimTemplate,
                       own.is_null() ? size : own,
                       text_at(cluster.spec, schema::kSpec.auditFileStorage.storageClassName)));
  }
  return templates;
}

/// An apply would remove what spec no longer has: keys of storage.metadata, the class of the
/// volumes, and the mark of a cluster that waited for a snapshot.
bool has_nothing_removed(const array& present, const array& wanted) {
  const auto keys_of = [](const array& templates) {
    return kube::annotation_of(templates.front().as_object(), api::kClaimMetadataAnnotation);
  };
  const auto audit_class = [](const array& templates) {
    return kube::text_at(templates.back().as_object(), {"spec", "storageClassName"});
  };
  const auto data_class = [](const array& templates) {
    return kube::text_at(templates.front().as_object(), {"spec", "storageClassName"});
  };
  const auto mark_of = [](const array& templates) {
    return kube::annotation_of(templates.front().as_object(), api::kUnusedVolumeAnnotation);
  };
  return keys_of(present) == keys_of(wanted) && mark_of(present) == mark_of(wanted) &&
         data_class(present) == data_class(wanted) &&
         (wanted.size() == 1 || audit_class(present) == audit_class(wanted));
}

/// The live templates where they are not ours with defaults filled in: Kubernetes refuses any
/// change (volumes grow one by one instead).
array kept_claim_templates(const api::Cluster& cluster, const Object& pods, const Object* live) {
  array wanted = claim_templates(cluster, pods);
  if (live == nullptr) {
    return wanted;
  }
  const auto& present = kube::at(*live, {"spec", "volumeClaimTemplates"});
  if (!present.is_array() ||
      (present.get_array().size() == wanted.size() && kube::contains(present, wanted) &&
       has_nothing_removed(present.get_array(), wanted))) {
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

Object data_claim_template(const api::Cluster& cluster) {
  return claim_template(cluster,
                        "data",
                        at(cluster.spec, schema::kSpec.storage.size),
                        text_at(cluster.spec, schema::kSpec.storage.storageClassName));
}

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
  object["spec"] = {{"serviceName", api::headless_service_name(cluster)},
                    {"replicas", inputs.replicas},
                    {"podManagementPolicy", pod_management_policy(inputs.live_stateful_set)},
                    {"updateStrategy", update_strategy(inputs)},
                    {"selector", {{"matchLabels", pod_selector(inputs)}}},
                    {"template", accepted.pods},
                    {"volumeClaimTemplates",
                     kept_claim_templates(cluster, accepted.pods, inputs.live_stateful_set)}};
  return object;
}

}  // namespace baokeeper::resources
