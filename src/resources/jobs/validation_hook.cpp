#include "baokeeper/resources/validation_hook.hpp"

#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "executor_parts.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr std::size_t kNameDigits = 12;
constexpr int kHookUser = 65532;

Object labels_of(const api::Cluster& cluster) {
  Object labels = api::base_labels(cluster.key.name);
  labels[api::kComponentLabel] = api::kValidationHookComponent;
  return labels;
}

Object security_of(const Inputs& inputs) {
  Object context = restricted_pod(inputs, kHookUser);
  if (inputs.platform == Platform::Kubernetes) {
    context["runAsGroup"] = context["fsGroup"] = kHookUser;
  }
  return context;
}

Object container_of(const api::Cluster& cluster, const ValidationHook& hook) {
  const Object usual{{"requests", {{"cpu", "100m"}, {"memory", "128Mi"}}},
                     {"limits", {{"cpu", "500m"}, {"memory", "512Mi"}}}};
  Object container{{"name", api::kHookContainer},
                   {"image", api::as_verified(cluster, hook.image)},
                   {"resources", job_resources(cluster, usual)},
                   {"securityContext", restricted_container()}};
  if (!hook.command.empty()) {
    container["command"] = texts(hook.command);
  }
  if (!hook.args.empty()) {
    container["args"] = texts(hook.args);
  }
  return container;
}

}  // namespace

std::string validation_hook_hash(const ValidationHook& hook) {
  Object all{{"image", hook.image},
             {"command", texts(hook.command)},
             {"args", texts(hook.args)},
             {"timeoutSeconds", hook.timeout_seconds}};
  return sha256_hex(kube::json::serialize(all));
}

std::string validation_hook_job_name(const api::Cluster& cluster,
                                     std::string_view operation,
                                     std::string_view green_revision,
                                     const ValidationHook& hook) {
  return validation_hook_job_name(
      cluster.key.name, operation, green_revision, validation_hook_hash(hook));
}

std::string validation_hook_job_name(std::string_view cluster,
                                     std::string_view operation,
                                     std::string_view green_revision,
                                     std::string_view hash) {
  const std::string identity =
      std::string(operation) + "|" + std::string(green_revision) + "|" + std::string(hash);
  const auto tail = "-validation-hook-" + sha256_hex(identity).substr(0, kNameDigits);
  return bounded_name_with("upgrade-" + std::string(cluster), tail);
}

Desired validation_hook_job(const Inputs& inputs,
                            std::string_view operation,
                            std::string_view green_revision,
                            const ValidationHook& hook) {
  const auto& cluster = inputs.cluster;
  Object annotations{{api::kOwnerUidAnnotation, cluster.uid},
                     {api::kUpgradeActionAnnotation, kValidationHookAction},
                     {api::kUpgradeRunIdAnnotation, operation},
                     {api::kUpgradeOperationAnnotation, operation},
                     {api::kGreenRevisionAnnotation, green_revision},
                     {api::kHookHashAnnotation, validation_hook_hash(hook)}};
  Object pod{{"automountServiceAccountToken", false},
             {"enableServiceLinks", false},
             {"restartPolicy", "Never"},
             {"securityContext", security_of(inputs)},
             {"containers", array{container_of(cluster, hook)}}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    pod["imagePullSecrets"] = pull_secrets;
  }
  place_job(pod, cluster);
  Object object = new_object(
      kube::kJobs, cluster, validation_hook_job_name(cluster, operation, green_revision, hook));
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata["labels"] = labels_of(cluster);
  metadata["annotations"] = annotations;
  object["spec"] = {
      {"backoffLimit", 0},
      {"activeDeadlineSeconds", hook.timeout_seconds},
      {"template",
       {{"metadata",
         short_lived_metadata(
             cluster, api::kHookContainer, labels_of(cluster), std::move(annotations))},
        {"spec", std::move(pod)}}}};
  return sealed(kube::kJobs, std::move(object));
}

}  // namespace baokeeper::resources
