// Compares an edit of the plugins with the leader's catalog and mounts before any server restarts
// with it (servers/plugins.hpp). Asks nothing while the StatefulSet has the settings that spec has.
#include "../objects/live_set.hpp"
#include "../pass.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/inventory.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// No watch reports that somebody has tuned a mount.
constexpr std::chrono::seconds kPluginsRecheck{10};
/// An election is over by then. After it the edit goes on unchecked, because it may be the repair.
constexpr std::chrono::seconds kPluginsLeaderWait{15};
constexpr Reason kPluginsUnchecked = "PluginsUnchecked";

bool pods_may_have_plugins(const LiveSet& live) {
  const auto& pods = kube::object_at(live.object, {"spec", "template"});
  const auto is_for_plugins = [](const kube::json::value& volume) {
    return volume.is_object() && kube::text_at(volume.get_object(), {"name"}) == "plugins";
  };
  return !kube::annotation_of(pods, api::kPluginsAnnotation).empty() ||
         std::ranges::any_of(kube::array_at(pods, {"spec", "volumes"}), is_for_plugins);
}

bool may_change_plugins(const Pass& pass) {
  const auto release = pass.cluster.release();
  const auto& skipped = array_at(pass.cluster.spec, schema::kSpec.upgrade.skipChecks);
  if (!release || !pass.cluster.initialized() ||
      std::ranges::count(skipped, kube::json::value(servers::kPluginsMatch)) > 0) {
    return false;
  }
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster));
  if (!live.view || is_new_to_us(live) ||
      (!api::plugin_set(pass.cluster, release->version).has_catalog_plugin() &&
       !pods_may_have_plugins(live))) {
    return false;
  }
  const auto inputs = rendering_inputs(pass, api::serving_colour(pass.cluster), live);
  return resources::settings_hash(inputs) !=
         kube::annotation_of(live.object, api::kSettingsHashAnnotation);
}

/// Nothing where the plugins stay as they are, or the accepted spec cannot be read.
async::Task<std::optional<servers::PluginChange>> read_plugin_change(Pass& pass) {
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps,
               api::accepted_map_name(pass.cluster, api::serving_revision(pass.cluster))));
  if (!map) {
    if (!map.is(ErrorKind::NotFound)) {
      pass.failed(map.error(), "The plugins that the servers have could not be read");
    }
    co_return std::nullopt;
  }
  api::Cluster accepted = pass.cluster;
  accepted.spec = resources::accepted_spec(*map);
  servers::PluginChange change;
  change.version = api::serving_colour(pass.cluster).version;
  change.before = api::plugin_set(accepted, change.version);
  change.after = api::plugin_set(pass.cluster, change.version);
  if (change.before == change.after ||
      (!change.before->has_catalog_plugin() && !change.after.has_catalog_plugin())) {
    co_return std::nullopt;
  }
  if (rollout_pending(pass.observe())) {
    change.before.reset();  // the leader may still have the settings from before those
  }
  co_return change;
}

async::Task<std::optional<bao::Endpoint>> find_plugins_leader(Pass& pass) {
  const Services& services = pass.services;
  const servers::Sources sources{services.context, services.clock, services.api, services.bao, {}};
  const auto cluster = std::make_shared<const api::Cluster>(pass.cluster);
  // The step that reads the CA for the pass comes later.
  servers::Access access;
  co_await servers::read_authority(sources, cluster, access);
  servers::Endpoints endpoints;
  const Observation& seen = pass.observe();
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      if (servers::may_answer(pod)) {
        endpoints.emplace(static_cast<int>(endpoints.size()),
                          servers::endpoint_of(*cluster, pod, access.ca_pem));
      }
    }
  }
  const auto answers = co_await servers::ask_servers(sources, endpoints);
  for (const auto& [number, server] : answers) {
    if (server.active) {
      co_return endpoints.at(number);
    }
  }
  co_return std::nullopt;
}

async::Task<Result<servers::PluginInventory>> read_plugin_inventory(Pass& pass,
                                                                    bao::Endpoint leader) {
  auto token = co_await operator_token(pass, leader);
  CO_RETURN_IF_ERROR(token);
  co_return co_await servers::ask_plugins(
      pass.services.bao, std::move(leader), std::move(token).value());
}

void report_unchecked(Pass& pass, std::string_view why) {
  pass.event(true,
             kPluginsUnchecked,
             "Reconcile",
             fmt::format("The servers get the changed spec.plugins without a comparison with "
                         "OpenBao's catalog and mounts: {}.",
                         why));
}

void hold_edit(Pass& pass, const servers::PluginVerdict& verdict) {
  pass.facts.refused = true;
  const bool conflicts = verdict.kind == servers::PluginVerdict::Kind::Conflict;
  pass.problem({.reason = servers::kPluginsDiffer,
                .message = excerpt(verdict.message, 250),
                .needs_person = conflicts,
                .ways = {conflicts ? way::edit("spec.plugins") : way::wait(),
                         way::edit("spec.upgrade.skipChecks",
                                   fmt::format("To go on without this check, add {}",
                                               servers::kPluginsMatch))}});
  pass.poll_after(kPluginsRecheck);
}

}  // namespace

async::Task<bool> check_plugins(Pass& pass) {
  using Kind = servers::PluginVerdict::Kind;
  std::optional<servers::PluginChange> change;
  if (may_change_plugins(pass)) {
    change = co_await read_plugin_change(pass);
  }
  std::optional<bao::Endpoint> leader;
  if (change) {
    leader = co_await find_plugins_leader(pass);
  }
  const bool gives_up =
      pass.timed_out(kPluginsUnchecked, change && !leader ? "no leader" : "", kPluginsLeaderWait);
  if (!change) {
    co_return !pass.error;
  }
  if (gives_up) {
    report_unchecked(pass, "no server leads");
    co_return true;
  }
  if (!leader) {
    hold_edit(pass, {Kind::Unknown, "The changed spec.plugins is checked once a server leads."});
    pass.requeue_after(std::chrono::seconds{2});
    co_return false;
  }
  const auto inventory = co_await read_plugin_inventory(pass, std::move(*leader));
  if (inventory.is(ErrorKind::NotFound) || inventory.is(ErrorKind::Forbidden)) {
    report_unchecked(pass, inventory.error().message);  // no login or no right: waiting is no help
    co_return true;
  }
  const servers::PluginVerdict verdict =
      inventory ? servers::judge_plugins(*change, *inventory)
                : servers::PluginVerdict{
                      Kind::Unknown,
                      fmt::format("The changed spec.plugins could not be checked yet: {}.",
                                  inventory.error().message)};
  if (verdict.kind != Kind::Fits) {
    hold_edit(pass, verdict);
  }
  co_return verdict.kind == Kind::Fits;
}

}  // namespace baokeeper::workload
