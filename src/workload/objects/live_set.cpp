#include "live_set.hpp"

#include "../storage/decide_storage.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/resources/spread_rules.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace baokeeper::workload {
namespace {

LiveSet read_live_set(const Pass& pass, const std::string& name) {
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

/// Everything in `inputs` that does not follow from the cluster and its objects. The binding stops
/// compiling when Inputs gets another member.
std::string fingerprint_of(const resources::Inputs& inputs) {
  const auto& [cluster,
               release,
               image,
               platform,
               api_server,
               oidc,
               operator_namespace,
               account,
               replicas,
               partition,
               on_delete,
               self_init,
               key_id,
               credentials,
               members,
               labelled,
               forward_reads,
               label_themselves,
               revision,
               traffic,
               live,
               accepted,
               serve_acme,
               join,
               read_replicas,
               domain,
               authority,
               trust,
               login_mount,
               holds_drains,
               holds_last_volume,
               refuses_anti_affinity,
               server_pods] = inputs;
  std::string text;
  const auto add = [&text](const auto&... part) { ((text.append(part) += '\0'), ...); };
  add(authority,
      trust,
      login_mount,
      release.version,
      release.image,
      image,
      api_server.cidr,
      oidc.issuer,
      oidc.default_audience,
      operator_namespace,
      account,
      key_id,
      members,
      revision,
      traffic.first,
      traffic.second,
      join,
      domain);
  add(fmt::format("{} {} {}",
                  fmt::join(oidc.jwks_pems, ","),
                  fmt::join(credentials, ","),
                  fmt::join(std::vector<std::int64_t>{release.fast_raft_timings,
                                                      static_cast<int>(platform),
                                                      replicas,
                                                      partition,
                                                      on_delete,
                                                      self_init,
                                                      labelled,
                                                      forward_reads,
                                                      label_themselves,
                                                      live != nullptr,
                                                      serve_acme,
                                                      read_replicas,
                                                      holds_drains,
                                                      holds_last_volume,
                                                      refuses_anti_affinity},
                            ",")));
  for (const std::string& pod : server_pods) {
    add(pod);
  }
  for (const auto& endpoint : api_server.endpoints) {
    add(endpoint.address, std::to_string(endpoint.port));
  }
  return text;
}

}  // namespace

const LiveSet& live_set(const Pass& pass, const std::string& name) {
  auto& known = pass.derived().live_sets;
  const auto found = known.find(name);
  return (found != known.end() ? found : known.emplace(name, read_live_set(pass, name)).first)
      ->second;
}

Rendering render_objects(const Pass& pass, const resources::Inputs& inputs, Derived& basis) {
  const auto render = [&inputs] {
    return std::make_shared<const std::vector<resources::Desired>>(resources::render(inputs));
  };
  if (pass.full || inputs.accepted != nullptr || &basis != &pass.derived()) {
    return render();
  }
  std::string fingerprint = fingerprint_of(inputs);
  if (basis.rendering == nullptr || basis.rendering_inputs != fingerprint) {
    basis.rendering = render();
    basis.rendering_inputs = std::move(fingerprint);
  }
  return basis.rendering;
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
  inputs.trust_hash = pass.workload.trust_hash;
  inputs.cluster_domain = settings.cluster_domain;
  inputs.platform = settings.platform;
  inputs.api_server = settings.api_server;
  inputs.api_server.endpoints = pass.services.api_endpoints.current();
  inputs.operator_namespace = settings.operator_namespace;
  inputs.operator_service_account = settings.operator_service_account;
  inputs.oidc.default_audience = settings.jwt_audience;
  inputs.live_stateful_set = live.view ? &live.object : nullptr;
  // After a restart of the operator, a template with only one of the two rules tells of the
  // refusal.
  bool& refused = pass.memory.objects.refuses_anti_affinity;
  refused = refused || (resources::obeys_spread_label(live.object, api::kSpreadPair) &&
                        !resources::obeys_spread_label(live.object, api::kSpreadAlone));
  inputs.refuses_anti_affinity = refused;
  return inputs;
}

void note_running_pods(const Observation& seen, resources::Inputs& inputs) {
  inputs.pods_carry_component =
      std::all_of(seen.pods.begin(), seen.pods.end(), [](const auto& entry) {
        return entry.second.labelled_server || entry.second.labelled_leaving;
      });
  inputs.holds_drains = inputs.holds_last_volume = !pods_losing_volumes(seen).empty();
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    inputs.pods_serve_acme &= std::all_of(
        pods->begin(), pods->end(), [](const auto& entry) { return entry.second.serves_acme; });
    inputs.pods_forward_reads &=
        std::ranges::all_of(*pods, [](const auto& entry) { return entry.second.forwards_reads; });
    inputs.pods_label_themselves &=
        std::ranges::all_of(*pods, [](const auto& entry) { return entry.second.labels_itself; });
    inputs.holds_drains |= std::ranges::any_of(*pods, [](const auto& entry) {
      return entry.second.in_services && !entry.second.not_serving.empty();
    });
  }
}

std::vector<std::string> server_pods(const Pass& pass) {
  const kube::Store& store = pass.services.store;
  std::set<std::string> names;
  for (const auto* pod : store.of_cluster(pass.cluster.key, kube::kPods)) {
    names.emplace(pod->name());
  }
  for (const auto* set : store.of_cluster(pass.cluster.key, kube::kStatefulSets)) {
    const std::string name(set->name());
    const auto& view = live_set(pass, name).view;
    for (int ordinal = 0; view && ordinal < view->replicas; ++ordinal) {
      names.insert(fmt::format("{}-{}", name, ordinal));
    }
  }
  std::erase_if(names, [&pass](const std::string& name) {
    return !api::revision_of_pod(pass.cluster, name) && !api::is_read_replica(pass.cluster, name);
  });
  return {names.begin(), names.end()};
}

bool prerequisites_met(const Pass& pass) { return pass.tls.ready && pass.seal.ready; }

}  // namespace baokeeper::workload
