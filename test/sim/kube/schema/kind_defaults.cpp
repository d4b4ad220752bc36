// Source: pkg/apis/{core,apps,batch,networking,rbac}/v1/defaults.go; Service allocation from
// pkg/registry/core/service/storage.
#include "sim/kube/schema/defaults.hpp"

#include "baokeeper/base/base64.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

void fill(Object& object, std::string_view member, json::value value) {
  if (!object.contains(member)) {
    object[member] = std::move(value);
  }
}

void keep(Object& to, const Object& from, std::string_view member) {
  if (const auto value = from.if_contains(member)) {
    fill(to, member, *value);
  }
}

void default_claim(Object& claim) {
  fill(kube::make_at(claim, {"spec"}), "volumeMode", "Filesystem");
  fill(kube::make_at(claim, {"status"}), "phase", "Pending");
}

void default_stateful_set(Object& object) {
  auto& spec = kube::make_at(object, {"spec"});
  fill(spec, "replicas", 1);
  fill(spec, "podManagementPolicy", "OrderedReady");
  fill(spec, "revisionHistoryLimit", 10);
  fill(spec, "serviceName", "");
  auto& strategy = kube::make_at(spec, {"updateStrategy"});
  fill(strategy, "type", "RollingUpdate");
  if (kube::text_at(strategy, {"type"}) == "RollingUpdate") {
    fill(kube::make_at(strategy, {"rollingUpdate"}), "partition", 0);
  }
  auto& retention = kube::make_at(spec, {"persistentVolumeClaimRetentionPolicy"});
  fill(retention, "whenDeleted", "Retain");
  fill(retention, "whenScaled", "Retain");
  set_pod_spec_defaults(kube::make_at(spec, {"template", "spec"}), false);
  auto& status = kube::make_at(object, {"status"});
  fill(status, "replicas", 0);
  fill(status, "availableReplicas", 0);
  if (const auto claims = spec.if_contains("volumeClaimTemplates"); claims && claims->is_array()) {
    for (auto& claim : claims->get_array()) {
      auto& members = claim.as_object();
      fill(members, "apiVersion", "v1");
      fill(members, "kind", "PersistentVolumeClaim");
      default_claim(members);
    }
  }
}

void default_job(Object& object) {
  auto& spec = kube::make_at(object, {"spec"});
  if (!spec.contains("completions") && !spec.contains("parallelism")) {
    spec["completions"] = 1;
    spec["parallelism"] = 1;
  }
  fill(spec, "parallelism", 1);
  fill(spec, "backoffLimit", 6);
  fill(spec, "completionMode", "NonIndexed");
  fill(spec, "suspend", false);
  fill(spec, "manualSelector", false);
  fill(spec, "podReplacementPolicy", "TerminatingOrFailed");
  set_pod_spec_defaults(kube::make_at(spec, {"template", "spec"}), false);
  fill(object, "status", json::object{});
}

/// The selector and the labels by which a Job finds its pods.
void select_pods_of_job(Object& job) {
  auto& spec = kube::make_at(job, {"spec"});
  if (kube::flag_at(spec, {"manualSelector"})) {
    return;
  }
  const std::string uid(kube::uid_of(job));
  auto& labels = kube::make_at(spec, {"template", "metadata", "labels"});
  const std::string name(kube::text_at(job, {"metadata", "name"}));
  for (const auto prefix : {"", "batch.kubernetes.io/"}) {
    labels[prefix + std::string("controller-uid")] = uid;
    labels[prefix + std::string("job-name")] = name;
  }
  kube::make_at(spec, {"selector", "matchLabels"})["batch.kubernetes.io/controller-uid"] = uid;
}

bool reaches_outside(const Object& spec) {
  const auto type = kube::text_at(spec, {"type"});
  return type == "NodePort" || type == "LoadBalancer";
}

void default_service(Object& object) {
  auto& spec = kube::make_at(object, {"spec"});
  fill(spec, "type", "ClusterIP");
  fill(spec, "sessionAffinity", "None");
  if (kube::text_at(spec, {"type"}) != "ExternalName") {
    fill(spec, "internalTrafficPolicy", "Cluster");
  }
  if (reaches_outside(spec)) {
    fill(spec, "externalTrafficPolicy", "Cluster");
  }
  if (kube::text_at(spec, {"type"}) == "LoadBalancer") {
    fill(spec, "allocateLoadBalancerNodePorts", true);
  }
  if (const auto ports = spec.if_contains("ports"); ports && ports->is_array()) {
    for (auto& value : ports->get_array()) {
      auto& port = value.as_object();
      fill(port, "protocol", "TCP");
      fill(port, "targetPort", port.contains("port") ? port.at("port") : json::value(0));
    }
  }
  fill(object, "status", json::object{{"loadBalancer", json::object{}}});
}

void allocate_service(const Object& before, Object& object, Allocator& allocator) {
  auto& spec = kube::make_at(object, {"spec"});
  if (kube::text_at(spec, {"type"}) != "ExternalName") {
    for (const auto member : {"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"}) {
      keep(spec, kube::object_at(before, {"spec"}), member);
    }
    if (kube::text_at(spec, {"clusterIP"}).empty()) {
      spec["clusterIP"] = allocator.cluster_ip();
    }
    fill(spec, "clusterIPs", json::array{spec.at("clusterIP")});
    fill(spec, "ipFamilies", json::array{"IPv4"});
    fill(spec, "ipFamilyPolicy", "SingleStack");
  }
  const auto ports = spec.if_contains("ports");
  if (!reaches_outside(spec) || !ports || !ports->is_array()) {
    return;
  }
  for (auto& value : ports->get_array()) {
    auto& port = value.as_object();
    if (kube::number_at(port, {"nodePort"}) == 0) {
      for (const auto& old : kube::array_at(before, {"spec", "ports"})) {
        if (kube::at(old.as_object(), {"port"}) == kube::at(port, {"port"})) {
          keep(port, old.as_object(), "nodePort");
        }
      }
      fill(port, "nodePort", allocator.node_port());
    }
  }
}

void default_network_policy(Object& object) {
  auto& spec = kube::make_at(object, {"spec"});
  fill(spec, "podSelector", json::object{});
  if (!spec.contains("policyTypes")) {
    json::array types{"Ingress"};
    if (!kube::array_at(spec, {"egress"}).empty()) {
      types.push_back("Egress");
    }
    spec["policyTypes"] = std::move(types);
  }
  for (const auto direction : {"ingress", "egress"}) {
    const auto rules = spec.if_contains(direction);
    if (!rules || !rules->is_array()) {
      continue;
    }
    for (auto& rule : rules->get_array()) {
      const auto ports = rule.as_object().if_contains("ports");
      if (ports && ports->is_array()) {
        for (auto& port : ports->get_array()) {
          fill(port.as_object(), "protocol", "TCP");
        }
      }
    }
  }
}

void default_role_binding(Object& object) {
  constexpr auto group = "rbac.authorization.k8s.io";
  fill(kube::make_at(object, {"roleRef"}), "apiGroup", group);
  if (const auto subjects = object.if_contains("subjects"); subjects && subjects->is_array()) {
    for (auto& subject : subjects->get_array()) {
      auto& members = subject.as_object();
      if (kube::text_at(members, {"kind"}) != "ServiceAccount") {
        fill(members, "apiGroup", group);
      } else if (kube::text_at(members, {"apiGroup"}).empty()) {
        members.erase("apiGroup");  // "" for a ServiceAccount, and omitted when empty
      }
    }
  }
}

void default_secret(Object& object) {
  fill(object, "type", "Opaque");
  if (const auto text = object.if_contains("stringData"); text && text->is_object()) {
    const Object copy = text->get_object();
    auto& data = kube::make_at(object, {"data"});
    for (const auto& member : copy) {
      data[member.key()] = base64_encode(std::string_view(member.value().as_string()));
    }
    object.erase("stringData");
  }
}

void default_namespace(Object& object) {
  kube::make_at(object, {"metadata", "labels"})["kubernetes.io/metadata.name"] =
      std::string(kube::text_at(object, {"metadata", "name"}));
}

/// Members of the older Event type that are always written.
void complete_event(Object& object) {
  fill(object, "deprecatedSource", json::object{});
  fill(object, "deprecatedFirstTimestamp", nullptr);
  fill(object, "deprecatedLastTimestamp", nullptr);
}

}  // namespace

void set_defaults(const Resource& resource, Object& object) {
  if (resource == kube::kStatefulSets) {
    default_stateful_set(object);
  } else if (resource == kube::kPods) {
    set_pod_spec_defaults(kube::make_at(object, {"spec"}), true);
  } else if (resource == kube::kJobs) {
    default_job(object);
  } else if (resource == kube::kServices) {
    default_service(object);
  } else if (resource == kube::kNetworkPolicies) {
    default_network_policy(object);
  } else if (resource == kube::kRoleBindings) {
    default_role_binding(object);
  } else if (resource == kube::kSecrets) {
    default_secret(object);
  } else if (resource == kube::kNamespaces) {
    default_namespace(object);
  } else if (resource == kube::kPersistentVolumeClaims) {
    default_claim(object);
  }
}

void allocate(const Resource& resource,
              const Object& before,
              Object& object,
              Allocator& allocator) {
  if (resource == kube::kServices) {
    allocate_service(before, object, allocator);
  } else if (resource == kube::kEvents) {
    complete_event(object);
  }
  if (!before.empty()) {
    return;
  }
  if (resource == kube::kPods) {
    admit_pod(object);
  } else if (resource == kube::kJobs) {
    select_pods_of_job(object);
  } else if (resource == kube::kNamespaces) {
    fill(kube::make_at(object, {"spec"}), "finalizers", json::array{"kubernetes"});
    fill(kube::make_at(object, {"status"}), "phase", "Active");
  } else if (resource == kube::kPersistentVolumeClaims) {
    // Admission plugin StorageObjectInUseProtection: a claim outlives the pods that use it.
    fill(kube::make_at(object, {"metadata"}),
         "finalizers",
         json::array{"kubernetes.io/pvc-protection"});
  } else if (resource == kube::kPodDisruptionBudgets) {
    fill(object,
         "status",
         json::object{{"currentHealthy", 0},
                      {"desiredHealthy", 0},
                      {"disruptionsAllowed", 0},
                      {"expectedPods", 0}});
  }
}

}  // namespace baokeeper::sim
