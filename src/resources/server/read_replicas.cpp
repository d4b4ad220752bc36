#include "baokeeper/resources/read_replicas.hpp"

#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/resources/server_config.hpp"

namespace baokeeper::resources {
namespace {

/// `replicas`: api::as_read_replicas() of the cluster, which outlives the answer.
Inputs of_read_replicas(const Inputs& inputs, const api::Cluster& replicas) {
  Inputs made{replicas, inputs.release, inputs.operator_image, inputs.platform};
  made.revision = inputs.revision;  // by which <c>-public selects after a blue-green upgrade
  made.cluster_domain = inputs.cluster_domain;
  made.seal_key_id = inputs.seal_key_id;
  made.seal_credentials = inputs.seal_credentials;
  made.trust_hash = inputs.trust_hash;
  made.replicas = inputs.replicas;
  made.live_stateful_set = inputs.live_stateful_set;
  made.on_delete = true;
  made.read_replicas = true;
  return made;
}

const Object& scheduling_of(const api::Cluster& cluster) {
  return object_at(cluster.spec, schema::kSpec.readReplicas.template_.scheduling);
}

Object read_budget(const api::Cluster& cluster) {
  Object object = new_object(kube::kPodDisruptionBudgets, cluster, api::read_budget_name(cluster));
  object["spec"] = {{"maxUnavailable", 1},
                    {"selector", {{"matchLabels", api::read_labels(cluster.key.name)}}}};
  return object;
}

}  // namespace

std::string read_settings(const Inputs& inputs) {
  const api::Cluster replicas = api::as_read_replicas(inputs.cluster);
  Object settings{{"pods", settings_hash(of_read_replicas(inputs, replicas))},
                  {"scheduling", scheduling_of(inputs.cluster)},
                  {"image", inputs.release.image},
                  {"revision", inputs.revision}};
  // Only a restart ends the connections that clients of <c>-public made while it led to them.
  if (api::forwards_reads(inputs.cluster) && inputs.pods_forward_reads) {
    settings["leftOutOfPublic"] = true;
  }
  return sha256_hex(kube::canonical_text(settings)).substr(0, 16);
}

std::vector<Desired> render_read_replicas(const Inputs& inputs) {
  const api::Cluster& cluster = inputs.cluster;
  api::Cluster replicas = api::as_read_replicas(cluster);
  // Only here, and not in the hash of their settings, whose change would restart them.
  put_at(replicas.spec, schema::kSpec.configuration.disableStandbyReads) = false;
  const Inputs own = of_read_replicas(inputs, replicas);
  const std::string_view key_id =
      own.seal_key_id.empty() ? kCommonSealKeyId : std::string_view(own.seal_key_id);
  Accepted rendered;
  rendered.config =
      joining_without_vote(server_config(replicas, own.release, key_id, own.seal_credentials));
  rendered.settings = read_settings(inputs);
  rendered.pods = pod_template(own, sha256_hex(rendered.config));
  kube::make_at(rendered.pods, {"metadata", "annotations"})[api::kSettingsHashAnnotation] =
      rendered.settings;
  for (const auto& member : scheduling_of(cluster)) {
    if (member.key() == name_of(schema::kScheduling.spread)) {
      continue;  // as_read_replicas() has put it where the template is rendered from
    }
    // An empty list or object takes our default away, and the API server would not keep it.
    const auto& value = member.value();
    Object& pod = kube::make_at(rendered.pods, {"spec"});
    if (value == Object() || value == kube::json::array()) {
      pod.erase(member.key());
    } else if (!value.is_null()) {
      pod[member.key()] = value;
    }
  }

  Object map = new_object(kube::kConfigMaps, cluster, api::read_config_map_name(cluster));
  map["data"] = {{api::kConfigKey, rendered.config}};
  std::vector<Desired> desired;
  desired.push_back(sealed(kube::kConfigMaps, std::move(map)));
  desired.push_back(sealed(kube::kStatefulSets, stateful_set(own, rendered)));
  if (api::read_replicas(cluster) > 1) {
    desired.push_back(sealed(kube::kPodDisruptionBudgets, read_budget(cluster)));
  }
  return desired;
}

Desired read_service(const Inputs& inputs, bool by_voters) {
  return sealed(kube::kServices, service_of_read_replicas(inputs, by_voters));
}

}  // namespace baokeeper::resources
