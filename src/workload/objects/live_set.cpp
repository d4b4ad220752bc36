#include "live_set.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::workload {
LiveSet live_set(const Pass& pass, const std::string& name) {
  const auto* cached =
      pass.services.store.find(kube::kStatefulSets, {pass.cluster.key.namespace_, name});
  if (cached == nullptr) {
    return {};
  }
  LiveSet live{std::nullopt, kube::Store::parse(*cached)};  // an assignment would copy it
  if (!cached->deleting()) {
    live.view = servers::view_stateful_set(live.object);
  }
  return live;
}

bool is_new_to_us(const LiveSet& live) {
  return live.view && live.view->template_hash.empty() && live.view->rendered_hash.empty();
}

std::string server_image(const kube::Object& stateful_set) {
  return servers::server_image(
      kube::array_at(stateful_set, {"spec", "template", "spec", "containers"}));
}

std::string template_hash(const kube::Object& stateful_set) {
  return std::string(kube::annotation_of(stateful_set, api::kTemplateHashAnnotation));
}

resources::Inputs rendering_inputs(const Pass& pass,
                                   const api::Colour& colour,
                                   const LiveSet& live) {
  const Settings& settings = pass.services.settings;
  api::Release release = *pass.cluster.release();
  release.version = colour.version;
  release.image = colour.image;
  resources::Inputs inputs{pass.cluster, std::move(release), settings.operator_image};
  inputs.revision = colour.revision;
  inputs.seal_key_id = pass.workload.seal_key_id;
  if (pass.memory.seal.credentials) {
    inputs.seal_credentials = pass.memory.seal.credentials->keys;
  }
  inputs.cluster_domain = settings.cluster_domain;
  inputs.platform = settings.platform;
  inputs.api_server = settings.api_server;
  inputs.api_server.endpoints = pass.services.api_endpoints.current();
  inputs.operator_namespace = settings.operator_namespace;
  inputs.operator_service_account = settings.operator_service_account;
  inputs.oidc.default_audience = settings.jwt_audience;
  inputs.live_stateful_set = live.view ? &live.object : nullptr;
  return inputs;
}

void note_running_pods(const Observation& seen, resources::Inputs& inputs) {
  inputs.pods_carry_component =
      std::all_of(seen.pods.begin(), seen.pods.end(), [](const auto& entry) {
        return entry.second.labelled_server || entry.second.labelled_leaving;
      });
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    inputs.pods_serve_acme &= std::all_of(
        pods->begin(), pods->end(), [](const auto& entry) { return entry.second.serves_acme; });
  }
}

bool prerequisites_met(const Pass& pass) { return pass.tls.ready && pass.seal.ready; }

}  // namespace baokeeper::workload
