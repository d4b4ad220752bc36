#include "questions.hpp"

#include "../lock/read_live.hpp"
#include "observe.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/servers/inventory.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

/// For so long the Secrets of a snapshot Job are not asked for again.
constexpr std::chrono::seconds kSecretsKnown{5};
constexpr kube::Resource kControllerRevisions{
    "apps", "v1", "controllerrevisions", "ControllerRevision"};

/// spec.template of one revision of the StatefulSet; empty where it cannot be read.
async::Task<kube::Object> template_of(const Sources& sources,
                                      std::string ns,
                                      std::string revision) {
  kube::Ref ref{kControllerRevisions, {std::move(ns), std::move(revision)}};
  const auto found = co_await sources.api.get(std::move(ref));
  co_return found ? kube::object_at(*found, {"data", "spec", "template"}) : kube::Object{};
}

/// A snapshot may have to be begun.
bool may_need_secrets(const api::Cluster& cluster, const Record& record) {
  if (!record.upgrade || record.upgrade->failure || !api::backup_spec(cluster) ||
      !api::snapshots_before_upgrade(cluster, false)) {
    return false;
  }
  const auto phase = record.upgrade->phase.value_or(api::UpgradePhase::Preflight);
  return phase == api::UpgradePhase::Preflight ||
         (phase == api::UpgradePhase::Snapshot && !is_under_way(record.upgrade->snapshot));
}

/// How the templates of the pods and the newest one differ, from memory where it is known.
async::Task<RevisionDifference> compare_templates(const Sources& sources,
                                                  std::string ns,
                                                  Revisions revisions,
                                                  Memory& memory) {
  const RevisionDifference& known = memory.difference;
  if (known.before == revisions.current && known.after == revisions.update) {
    co_return known;
  }
  RevisionDifference difference{revisions.current, revisions.update, {}, {}};
  if (revisions.current == revisions.update) {
    difference.kind = TemplateDifference::None;
    co_return difference;
  }
  const auto before = co_await template_of(sources, ns, std::move(revisions.current));
  const auto after = co_await template_of(sources, std::move(ns), std::move(revisions.update));
  if (!before.empty() && !after.empty()) {
    difference.kind = difference_of(before, after, difference.text);
    memory.difference = difference;
  }
  co_return difference;
}

/// Nothing where the plugins stay as they are. The servers run with the accepted spec, which is
/// another one where the plugins were edited together with the version.
async::Task<std::optional<servers::PluginVerdict>> compare_plugins(
    const Sources& sources,
    std::shared_ptr<const api::Cluster> cluster,
    bao::Endpoint leader,
    bao::Token token) {
  using Kind = servers::PluginVerdict::Kind;
  const auto release = cluster->release();
  if (!release) {
    co_return std::nullopt;
  }
  kube::Ref ref{
      kube::kConfigMaps,
      {cluster->key.namespace_, api::accepted_map_name(*cluster, api::serving_revision(*cluster))}};
  const auto map = co_await sources.api.get(std::move(ref));
  if (!map && !map.is(ErrorKind::NotFound)) {
    co_return servers::PluginVerdict{
        Kind::Unknown,
        fmt::format("The plugins that the servers have could not be read: {}.",
                    map.error().message)};
  }
  api::Cluster accepted = *cluster;
  if (map) {
    accepted.spec = resources::accepted_spec(*map);
  }
  servers::PluginChange change;
  change.version = cluster->version();
  change.before = api::plugin_set(accepted, release->version);
  change.after = api::plugin_set(*cluster, change.version);
  if (change.before == change.after) {
    co_return std::nullopt;
  }
  const auto inventory =
      co_await servers::ask_plugins(sources.bao, std::move(leader), std::move(token));
  if (!inventory) {
    co_return servers::PluginVerdict{
        Kind::Unknown,
        fmt::format(
            "The plugin catalog cannot be checked: {}. Or add {} to spec.upgrade.skipChecks.",
            inventory.error().message,
            servers::kPluginsMatch)};
  }
  co_return servers::judge_plugins(change, *inventory);
}

}  // namespace

async::Task<std::optional<SecretsView>> ask_snapshot_secrets(
    const Sources& sources, std::shared_ptr<const api::Cluster> cluster, Memory& memory) {
  if (!memory.snapshot_secrets || sources.clock.now() >= memory.snapshot_secrets_until) {
    auto trouble = co_await ask_secrets(sources.api, std::move(cluster));
    if (trouble && trouble->passing) {
      co_return std::nullopt;
    }
    memory.snapshot_secrets = SecretsView{std::move(trouble)};
    memory.snapshot_secrets_until = sources.clock.now() + kSecretsKnown;
  }
  co_return *memory.snapshot_secrets;
}

async::Task<Answers> ask(const Sources& sources,
                         std::shared_ptr<const api::Cluster> cluster,
                         Record record,
                         Endpoints servers,
                         Revisions revisions,
                         Memory& memory) {
  Answers answers;
  Membership members;
  members.servers = co_await servers::ask_servers(sources, servers);
  answers.servers = members.servers;
  const auto phase = record.upgrade ? record.upgrade->phase : std::nullopt;
  const bool starting =
      phase.value_or(api::UpgradePhase::Preflight) == api::UpgradePhase::Preflight;
  if (phase == api::UpgradePhase::AcceptTemplate && !revisions.update.empty()) {
    answers.difference =
        co_await compare_templates(sources, cluster->key.namespace_, std::move(revisions), memory);
  }
  if (record.lock && record.lock->holder != api::kUpgradeHolder) {
    answers.lock_holder =
        co_await lock::ask_holder(sources.api, cluster->key.namespace_, record.lock->holder);
  }
  if (may_need_secrets(*cluster, record)) {
    answers.snapshot_secrets = co_await ask_snapshot_secrets(sources, cluster, memory);
  }
  const auto leader = only_leader(answers.servers);
  if (!leader) {
    co_return answers;
  }
  const auto token = co_await ask_leader(sources, cluster, *leader, servers, members, memory);
  answers.login = std::move(members.login);
  answers.raft = std::move(members.raft);
  answers.autopilot = answers.raft ? answers.raft->autopilot : std::nullopt;
  answers.raft_withheld = members.raft_withheld;
  answers.versions_led = std::move(members.versions_led);
  if (!token) {
    co_return answers;
  }
  if (starting) {
    co_await ask_before_start(sources, cluster, servers.at(*leader), *token, answers);
    co_await ask_rooms(sources, std::move(servers), *token, answers.rooms);
  }
  co_return answers;
}

async::Task<void> ask_rooms(const Sources& sources,
                            Endpoints servers,
                            bao::Token token,
                            std::map<int, VolumeRoom>& into) {
  for (const auto& [ordinal, endpoint] : servers) {
    auto asking = sources.bao.file_systems(endpoint, token);
    const auto found = co_await async::with_deadline<std::vector<bao::FileSystem>>(
        sources.clock, sources.clock.now() + servers::kPatience, std::move(asking));
    if (!found) {
      continue;
    }
    for (const auto& system : *found) {
      if (system.path == kDataDirectory) {
        into[ordinal] = volume_room(system.total, system.available);
      }
    }
  }
}

async::Task<void> ask_before_start(const Sources& sources,
                                   std::shared_ptr<const api::Cluster> cluster,
                                   bao::Endpoint leader,
                                   bao::Token token,
                                   BeforeStart& answers) {
  const auto seal = co_await sources.bao.seal_status(leader);
  if (seal) {
    answers.seal_type = seal->type;
  }
  auto mounts = co_await servers::ask_mounts(sources.bao, leader, token);
  if (mounts) {
    answers.mounts = std::move(mounts).value();
  } else {
    answers.mounts_trouble = mounts.error().message;
    answers.mounts_withheld = mounts.is(ErrorKind::Forbidden);
    answers.namespace_closed = mounts.is(ErrorKind::Sealed);
  }
  if (api::plugin_set(*cluster, cluster->version()).has_catalog_plugin() ||
      (answers.mounts && std::ranges::any_of(*answers.mounts, &MountView::external))) {
    answers.plugins =
        co_await compare_plugins(sources, std::move(cluster), std::move(leader), std::move(token));
  }
}

}  // namespace baokeeper::operations::upgrade
