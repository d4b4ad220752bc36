#include "keep_template.hpp"

#include "../rollout/decide_rollout.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/servers/judge.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

using resources::Accepted;

std::string settings_hash(const kube::Object& stateful_set) {
  return std::string(kube::annotation_of(stateful_set, api::kSettingsHashAnnotation));
}

bool is_colour_removed(const api::Cluster& cluster, const std::string& revision) {
  return std::ranges::count(api::rendered_colours(cluster), revision, &api::Colour::revision) == 0;
}

/// Nothing where it is not there or the call failed, which is noted.
async::Task<std::optional<kube::Object>> get(Pass& pass, kube::Ref ref) {
  const std::string what = ref.text() + " could not be read";
  auto found = co_await pass.services.api.get(std::move(ref));
  if (!found && !found.is(ErrorKind::NotFound)) {
    pass.failed(found.error(), what);
  }
  co_return found ? std::optional(std::move(found).value()) : std::nullopt;
}

/// The template of a StatefulSet, without what nobody may set.
kube::Object pods_of(const kube::Object& stateful_set) {
  kube::Object pods = kube::object_at(stateful_set, {"spec", "template"});
  kube::make_at(pods, {"metadata"}).erase("creationTimestamp");
  return pods;
}

/// <c>-accepted is lost, or `noted` tells of another template than the store has.
async::Task<std::optional<Accepted>> from_running(Pass& pass,
                                                  std::string revision,
                                                  std::optional<Accepted> noted) {
  auto set = co_await get(
      pass, pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster, revision)));
  if (!set) {
    co_return std::nullopt;
  }
  if (noted) {  // an upgrade noted its image, and ended before the StatefulSet had it
    resources::use_server_image(*noted, server_image(*set));
    // Of the set as it is now: the store may be behind.
    if (resources::template_hash(noted->pods) == workload::template_hash(*set)) {
      co_return noted;
    }
  }
  Accepted accepted;
  accepted.settings = settings_hash(*set);
  accepted.pods = pods_of(*set);
  const std::string name = resources::mounted_config(accepted.pods);
  if (accepted.settings.empty() || name.empty()) {
    co_return std::nullopt;  // another operator's
  }
  const auto config = co_await get(pass, pass.ref(kube::kConfigMaps, name));
  if (!config) {
    co_return std::nullopt;
  }
  accepted.config = kube::text_at(*config, {"data", api::kConfigKey});
  co_return accepted;
}

std::string_view plugin_mode_of(const kube::Object& stateful_set) {
  return kube::annotation_of(kube::object_at(stateful_set, {"spec", "template"}),
                             api::kPluginsAnnotation);
}

}  // namespace

/// The upgrade has stopped at a server that cannot lead, and spec still asks for its target. The
/// cause may be in the settings, so corrected ones reach the servers that were upgraded, and a
/// retry.
static bool awaits_correction(const api::Cluster& cluster) {
  const auto upgrade = api::upgrade_status(cluster);
  return upgrade && upgrade->failure && upgrade->failure->reason == servers::kCannotLead &&
         !api::is_locked(cluster) && cluster.version() == upgrade->target_version;
}

bool keeps_template(const api::Cluster& cluster,
                    const LiveSet& live,
                    const kube::Object& desired,
                    const std::string& image) {
  if (!is_paced(cluster)) {
    return false;
  }
  if (!live.view) {
    return true;
  }
  if (is_new_to_us(live)) {
    return true;  // accepted as it runs
  }
  const bool upgrades = (api::upgrade_status(cluster) || api::follows_peer(cluster)) &&
                        server_image(live.object) != image;
  if (upgrades && !is_frozen(cluster) && api::has_others_pods(live.object)) {
    return false;  // the pods change anyway, and get ours with it
  }
  if (upgrades && !is_frozen(cluster) && plugin_mode_of(live.object) != plugin_mode_of(desired)) {
    return false;  // with the configuration that runs, the new version might never lead
  }
  if (settings_hash(live.object) == settings_hash(desired)) {
    return live.view->template_hash != template_hash(desired);
  }
  // Only its own change may reach the pods while an upgrade walks through them.
  const bool walking = api::upgrade_status(cluster) && server_image(live.object) == image;
  return (walking && !awaits_correction(cluster)) || is_frozen(cluster);
}

async::Task<std::optional<Accepted>> accept_running(Pass& pass, resources::Inputs inputs) {
  const auto set = co_await get(
      pass, pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster, inputs.revision)));
  if (!set) {
    co_return std::nullopt;
  }
  Accepted accepted = resources::render_accepted(inputs);
  accepted.pods = pods_of(*set);
  const std::string name = resources::mounted_config(accepted.pods);
  if (!name.empty()) {
    const auto config = co_await get(pass, pass.ref(kube::kConfigMaps, name));
    const std::string text(config ? kube::text_at(*config, {"data", api::kConfigKey}) : "");
    accepted.config = text.empty() ? accepted.config : text;  // lost: ours fits the pods, too
  }
  co_return pass.error ? std::nullopt : std::optional(std::move(accepted));
}

async::Task<std::optional<Accepted>> read_accepted(Pass& pass,
                                                   std::string revision,
                                                   std::string template_hash) {
  const auto is_live = [&template_hash](const Accepted& accepted) {
    return template_hash.empty() || resources::template_hash(accepted.pods) == template_hash;
  };
  auto& known = pass.memory.objects.accepted[revision];
  // Nothing is written for a StatefulSet that is being removed, so what is remembered will do.
  if (known &&
      (template_hash.empty() ? is_colour_removed(pass.cluster, revision) : is_live(*known))) {
    co_return *known;
  }
  const auto map = co_await get(
      pass, pass.ref(kube::kConfigMaps, api::accepted_map_name(pass.cluster, revision)));
  if (pass.error) {
    co_return std::nullopt;
  }
  auto accepted = map && is_ours(*map, pass.cluster) ? resources::parse_accepted(*map)
                                                     : std::optional<Accepted>();
  if ((!accepted || !is_live(*accepted)) && !template_hash.empty()) {
    accepted = co_await from_running(pass, revision, std::move(accepted));
  }
  pass.memory.objects.accepted[revision] = accepted;
  co_return accepted;
}

}  // namespace baokeeper::workload
