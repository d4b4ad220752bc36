#include "executor_parts.hpp"

#include "../canonical_quantity.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/mesh.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/quantity.hpp"

namespace baokeeper::resources {
namespace {

constexpr std::size_t kNodeDigits = 10;
constexpr int kGroup = 1000;

}  // namespace

std::string run_id(const Attempt& attempt) {
  return attempt.operation + "-" + std::to_string(attempt.number);
}

std::string executor_job_name(const api::Cluster& cluster,
                              std::string_view action,
                              const Attempt& attempt) {
  return bounded_name_with("upgrade-" + cluster.key.name + "-" + std::string(action),
                           "-" + run_id(attempt));
}

std::string pull_pod_name(const api::Cluster& cluster,
                          std::string_view node,
                          const Attempt& attempt) {
  return bounded_name_with("upgrade-" + cluster.key.name + "-pull",
                           "-" + sha256_hex(node).substr(0, kNodeDigits) + "-" + run_id(attempt));
}

Object upgrade_labels(const api::Cluster& cluster) {
  Object labels = api::base_labels(cluster.key.name);
  labels[api::kComponentLabel] = api::kUpgradeComponent;
  return labels;
}

Object upgrade_annotations(const api::Cluster& cluster,
                           std::string_view action,
                           const Attempt& attempt) {
  return {{api::kOwnerUidAnnotation, cluster.uid},
          {api::kUpgradeActionAnnotation, action},
          {api::kUpgradeRunIdAnnotation, run_id(attempt)}};
}

void add_mount_argument(std::vector<std::string>& arguments, const api::Cluster& cluster) {
  if (const std::string mount = api::login_mount(cluster); mount != api::kLoginMount) {
    arguments.push_back("--mount=" + mount);
  }
}

Object restricted_pod(const Inputs& inputs, int user) {
  Object context{{"runAsNonRoot", true}, {"seccompProfile", {{"type", "RuntimeDefault"}}}};
  if (inputs.platform == Platform::Kubernetes) {
    context["runAsUser"] = user;
    context["runAsGroup"] = kGroup;
    context["fsGroup"] = kGroup;
  }
  if (flag_at(inputs.cluster.spec, schema::kSpec.workloadHardening.appArmorEnabled)) {
    context["appArmorProfile"] = {{"type", "RuntimeDefault"}};
  }
  return context;
}

Object restricted_container() {
  return {{"allowPrivilegeEscalation", false},
          {"capabilities", {{"drop", kube::json::array{"ALL"}}}},
          {"readOnlyRootFilesystem", true}};
}

Object small_resources() {
  return {{"requests", {{"cpu", "10m"}, {"memory", "32Mi"}}},
          {"limits", {{"cpu", "500m"}, {"memory", "256Mi"}}}};
}

Object short_lived_metadata(const api::Cluster& cluster,
                            std::string_view container,
                            Object labels,
                            Object annotations) {
  for (const auto& label : object_at(cluster.spec, schema::kSpec.jobPodMetadata.labels)) {
    labels.emplace(label.key(), label.value());
  }
  for (const auto& entry : object_at(cluster.spec, schema::kSpec.jobPodMetadata.annotations)) {
    annotations.emplace(entry.key(), entry.value());
  }
  annotations.emplace("kubectl.kubernetes.io/default-container", container);
  // No second pod takes up the work of an evicted one, and no PodDisruptionBudget covers it.
  annotations.emplace("karpenter.sh/do-not-disrupt", "true");
  annotations.emplace("cluster-autoscaler.kubernetes.io/safe-to-evict", "false");
  Object metadata{{"labels", std::move(labels)}, {"annotations", std::move(annotations)}};
  api::opt_out_of_meshes(metadata);
  return metadata;
}

Object job_resources(const api::Cluster& cluster, Object usual) {
  const Object given = canonical_resources(object_at(cluster.spec, schema::kSpec.jobResources));
  const auto amount = [](const Object& resources, const char* part, std::string_view name) {
    const auto parsed = parse_milli_quantity(kube::text_at(resources, {part, name}));
    return parsed.ok() ? std::optional(*parsed) : std::nullopt;
  };
  for (const auto& [part, other] : {std::pair{"requests", "limits"}, {"limits", "requests"}}) {
    for (const auto& entry : kube::object_at(given, {part})) {
      kube::make_at(usual, {part})[entry.key()] = entry.value();
      const auto request = amount(usual, "requests", entry.key());
      const auto limit = amount(usual, "limits", entry.key());
      if (request && limit && *request > *limit && !amount(given, other, entry.key())) {
        kube::make_at(usual, {other})[entry.key()] = entry.value();
      }
    }
  }
  return usual;
}

}  // namespace baokeeper::resources
