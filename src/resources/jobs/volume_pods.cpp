#include "baokeeper/resources/volume_pods.hpp"

#include "../builders.hpp"
#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "executor_parts.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

using kube::json::array;

Object claim_volume(std::string_view name, const std::string& server, bool read_only) {
  Object claim{{"claimName", "data-" + server}};
  if (read_only) {
    claim["readOnly"] = true;
  }
  return {{"name", name}, {"persistentVolumeClaim", std::move(claim)}};
}

/// A survey shares the volume with a server that runs, so it goes to that node whatever the
/// scheduler thinks. A copy needs the scheduler, which may also place the new volume: where a
/// server may run, and if possible where the old volume is attached already.
void place_volume_pod(Object& pod, const api::Cluster& cluster, const VolumeTask& task) {
  if (task.generation == 0 && !task.node.empty()) {
    pod["nodeName"] = task.node;
    pod["tolerations"] = array{Object{{"operator", "Exists"}}};
    return;
  }
  place_job(pod, cluster);
  if (task.node.empty()) {
    return;
  }
  const Object same_node{
      {"key", "metadata.name"}, {"operator", "In"}, {"values", array{task.node}}};
  kube::make_at(pod,
                {"affinity", "nodeAffinity"})["preferredDuringSchedulingIgnoredDuringExecution"] =
      array{Object{{"weight", 100}, {"preference", Object{{"matchFields", array{same_node}}}}}};
}

}  // namespace

std::string volume_pod_name(const api::Cluster& cluster, const VolumeTask& task) {
  const std::string_view action = task.generation > 0 ? "save" : task.stopped ? "check" : "survey";
  return bounded_name_with(
      fmt::format("{}-{}", action, task.server),
      "-" + sha256_hex(cluster.uid + task.operation + task.server).substr(0, 8));
}

Desired volume_pod(const Inputs& inputs, const VolumeTask& task) {
  const api::Cluster& cluster = inputs.cluster;
  std::vector<std::string> args{"pod", task.generation > 0 ? "save" : "survey", "--data-dir=/old"};
  array mounts{Object{{"name", "old"}, {"mountPath", "/old"}, {"readOnly", true}}};
  array volumes{claim_volume("old", task.server, true)};
  if (task.generation > 0) {
    const std::string revision = api::revision_of_generation(task.generation);
    const std::string first = api::pod_name(cluster, revision, 0);
    args.emplace_back("--to=/new");
    args.push_back("--server=" + first);
    args.push_back(
        fmt::format("--address={}:{}", api::pod_host(cluster, revision, 0), api::kClusterPort));
    args.push_back("--request=" + task.operation);
    mounts.push_back(Object{{"name", "new"}, {"mountPath", "/new"}});
    volumes.push_back(claim_volume("new", first, false));
  } else if (task.stopped) {
    args.emplace_back("--stopped");
  }
  // Not spec.initContainer.image, which may pin a release without these commands.
  Object container{{"name", api::kRecoveryContainer},
                   {"image", api::as_verified(cluster, inputs.operator_image)},
                   {"command", array{"/baokeeper"}},
                   {"args", texts(args)},
                   {"volumeMounts", std::move(mounts)},
                   {"terminationMessagePolicy", "FallbackToLogsOnError"},
                   {"resources", job_resources(cluster, small_resources())},
                   {"securityContext", restricted_container()}};
  Object spec{{"serviceAccountName", api::service_account_name(cluster)},
              {"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"restartPolicy", "Never"},
              {"terminationGracePeriodSeconds", 1},
              {"securityContext", server_security_context(inputs)},
              {"containers", array{std::move(container)}},
              {"volumes", std::move(volumes)}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    spec["imagePullSecrets"] = pull_secrets;
  }
  place_volume_pod(spec, cluster, task);
  Object labels = api::base_labels(cluster.key.name);
  labels[api::kComponentLabel] = api::kRecoveryComponent;
  Object object = new_object(kube::kPods, cluster, volume_pod_name(cluster, task));
  for (const auto& part :
       short_lived_metadata(cluster, api::kRecoveryContainer, std::move(labels), {})) {
    kube::make_at(object, {"metadata"})[part.key()] = part.value();
  }
  object["spec"] = std::move(spec);
  return sealed(kube::kPods, std::move(object));
}

Desired first_claim(const api::Cluster& cluster,
                    int generation,
                    std::string_view operation,
                    std::string_view least_size,
                    std::string_view node) {
  const std::string revision = api::revision_of_generation(generation);
  Object claim = data_claim_template(cluster);
  claim["apiVersion"] = "v1";
  claim["kind"] = kube::kPersistentVolumeClaims.kind;
  Object& metadata = kube::make_at(claim, {"metadata"});
  metadata["name"] = "data-" + api::pod_name(cluster, revision, 0);
  metadata["namespace"] = cluster.key.namespace_;
  kube::make_at(metadata, {"labels"})[api::kRevisionLabel] = revision;
  kube::make_at(metadata, {"annotations"})[api::kUpgradeOperationAnnotation] = operation;
  if (!node.empty()) {
    kube::make_at(metadata, {"annotations"})[kSelectedNodeAnnotation] = node;
  }
  auto& size = kube::make_at(claim, {"spec", "resources", "requests"})["storage"];
  const auto wanted = parse_quantity(size.as_string());
  if (const auto least = parse_quantity(least_size); wanted && least && *least > *wanted) {
    size = least_size;
  }
  return sealed(kube::kPersistentVolumeClaims, std::move(claim));
}

}  // namespace baokeeper::resources
