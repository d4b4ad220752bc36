#include "room.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/executor.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using kube::Object;
using kube::text_at;

constexpr double kOne = 1000;
constexpr double kTwo = 2 * kOne;

const Object& first_of(const kube::json::array& list) {
  static const Object kNone;
  return list.empty() || !list.front().is_object() ? kNone : list.front().get_object();
}

Object job_spec(const resources::Inputs& inputs) {
  if (api::executor_role(inputs.cluster).empty()) {
    return {};
  }
  resources::PeerJob job;
  job.action = api::to_string(api::MeshAction::Promote);
  const auto rendered = resources::peer_job(inputs, {"00000000", 1}, job);
  return kube::object_at(rendered.body, {"spec", "template", "spec"});
}

/// Of a pod that names none.
std::optional<std::string> default_priority_class(const Twin& twin) {
  const bool named = !text_at(twin.pod_template, {"priorityClassName"}).empty();
  return twin.pod.empty() || named
             ? std::nullopt
             : std::optional(std::string(text_at(twin.pod, {"priorityClassName"})));
}

PodDemand pods_of(Object spec, int count, bool as_admitted, const Twin& twin) {
  PodDemand pods;
  pods.count = count;
  pods.spec = std::move(spec);
  pods.as_admitted = as_admitted;
  pods.priority_class = default_priority_class(twin);
  const bool like_twin = text_at(pods.spec, {"priorityClassName"}) ==
                         text_at(twin.pod_template, {"priorityClassName"});
  if (!twin.pod.empty() && like_twin) {
    pods.priority = kube::number_at(twin.pod, {"priority"});
  }
  return pods;
}

/// What every quota lacks, each as a sentence.
std::string quotas_trouble(const NamespaceDemand& demand, const std::vector<Object>& quotas) {
  std::string all;
  for (const Object& quota : quotas) {
    const std::string trouble = quota_trouble(quota, demand);
    if (!trouble.empty()) {
      all += fmt::format(
          "{}ResourceQuota {} {}.", all.empty() ? "" : " ", kube::key_of(quota).name, trouble);
    }
  }
  return all;
}

}  // namespace

GreenDemand green_demand(const api::Cluster& cluster,
                         const api::Colour& green,
                         std::string_view operator_image,
                         resources::Platform platform) {
  api::Release release = *cluster.release();
  release.version = green.version;
  release.image = green.image;
  resources::Inputs inputs{cluster, std::move(release), std::string(operator_image)};
  inputs.revision = green.revision;
  inputs.platform = platform;
  inputs.replicas = green.replicas;
  const Object set = resources::render_revision(inputs).back().body;
  GreenDemand demand;
  demand.replicas = green.replicas;
  demand.pod_spec = kube::object_at(set, {"spec", "template", "spec"});
  demand.claim =
      kube::object_at(first_of(kube::array_at(set, {"spec", "volumeClaimTemplates"})), {"spec"});
  if (const auto& claims = kube::array_at(set, {"spec", "volumeClaimTemplates"});
      claims.size() > 1) {
    demand.audit_claim = kube::object_at(claims.back().as_object(), {"spec"});
  }
  demand.job_spec = job_spec(inputs);
  return demand;
}

NamespaceDemand namespace_demand(const GreenDemand& green, const Twin& twin) {
  NamespaceDemand demand;
  Object server = as_admitted(green.pod_spec, twin.pod_template, twin.pod);
  demand.pods.push_back(pods_of(std::move(server), green.replicas, !twin.pod.empty(), twin));
  demand.objects = {{"count/statefulsets.apps", kOne},
                    {"count/controllerrevisions.apps", kOne},
                    {"configmaps", kTwo},
                    {"count/configmaps", kTwo}};
  if (!green.job_spec.empty()) {
    demand.pods.push_back(pods_of(green.job_spec, 1, true, twin));
    demand.objects["count/jobs.batch"] = kOne;
  }
  demand.claim = green.claim;
  demand.audit_claim = green.audit_claim;
  demand.claims = green.replicas;
  if (!twin.claim.empty()) {
    demand.storage_class = text_at(twin.claim, {"storageClassName"});
  }
  return demand;
}

RoomView decide_room(const NamespaceDemand& demand,
                     const std::vector<Object>& quotas,
                     const std::optional<NodeSupply>& nodes) {
  const PodDemand& servers = demand.pods.front();
  const std::string beside = fmt::format("{} new servers do not fit: ", servers.count);
  if (const std::string lacking = quotas_trouble(demand, quotas); !lacking.empty()) {
    return {false, beside + lacking + " Raise it, or make room in the namespace."};
  }
  if (!nodes) {
    return {true, "Only the quotas of the namespace were looked at: nodes may not be read here."};
  }
  if (nodes->nodes.empty()) {
    return {true, "Only the quotas of the namespace were looked at: no node is shown."};
  }
  const std::string lacking = nodes_trouble(nodes->nodes, nodes->loads, servers);
  if (lacking.empty()) {
    return {true, {}};
  }
  if (nodes->grows) {
    return {true, "Nodes are added on demand here. As they are, " + lacking};
  }
  return {false,
          beside + lacking +
              " Add a node, or with an autoscaler add RoomForGreen to spec.upgrade.skipChecks."};
}

}  // namespace baokeeper::operations::blue_green
