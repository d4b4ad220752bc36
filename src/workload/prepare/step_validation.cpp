// What has to be so before anything is made: the finalizer is on, the spec can work, and the
// release that pods run is decided and persisted. Under a refused spec a running cluster is
// repaired as the last accepted one says.
#include "../bootstrap/decide_initialization.hpp"
#include "../login/audience.hpp"
#include "../objects/live_set.hpp"
#include "../report/restore_facts.hpp"
#include "../return/copy_policy.hpp"
#include "../return/decide_return.hpp"
#include "../return/former_life.hpp"
#include "../return/step_return.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "decide_adopted_upgrade.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/kept_fields.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/resources/accepted.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

async::Task<bool> ensure_finalizer(Pass& pass) {
  if (pass.cluster.has_finalizer(api::kClusterFinalizer)) {
    co_return true;
  }
  const auto lost = co_await lost_copy_annotations(pass);
  if (!lost) {
    co_return false;
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  if (!lost->empty()) {
    metadata["annotations"] = *lost;
  }
  metadata["resourceVersion"] = pass.cluster.resource_version;
  metadata["uid"] = pass.cluster.uid;
  kube::json::array finalizers;
  for (const auto& finalizer : pass.cluster.finalizers) {
    finalizers.emplace_back(finalizer);
  }
  finalizers.emplace_back(api::kClusterFinalizer);
  metadata["finalizers"] = std::move(finalizers);
  auto written = co_await pass.patch(pass.ref(kube::kOpenBaoClusters, pass.cluster.key.name),
                                     std::move(patch));
  if (!written) {
    pass.failed(written.error(), "The finalizer could not be set");
    co_return false;
  }
  pass.services.store.write_through(kube::kOpenBaoClusters, written.value(), 0);
  auto parsed = api::parse_cluster(std::move(written).value());
  if (!parsed) {
    co_return false;
  }
  pass.take(std::move(parsed).value());
  if (!lost->empty()) {
    pass.requeue_after(async::Duration::zero());  // its spec was validated as that of no copy
  }
  co_return lost->empty();
}

/// What a StatefulSet runs that was made by another operator: the servers are as it says, whatever
/// spec asks for by now. Its Raft timings are its own.
api::Release adopted_release(const Pass& pass, const kube::Object& live, api::Release wanted) {
  const std::string image = server_image(live);
  wanted.fast_raft_timings = false;
  if (image.empty() || same_image(image, wanted.image)) {
    wanted.image = image.empty() ? wanted.image : image;  // as the pods spell it
    return wanted;
  }
  const std::string current = pass.cluster.current_version();
  const std::string tag(image_tag(image));
  if (!current.empty() || !tag.empty()) {
    wanted.version = !current.empty() ? current : tag;
    wanted.image = image;
  }
  return wanted;
}

/// A rolling upgrade that another operator left half done.
void take_up_upgrade(Pass& pass, api::Release& release, kube::Object& fields) {
  const auto upgrade = adopted_upgrade(pass.observe(), pass.services.clock.wall_now());
  if (!upgrade) {
    return;
  }
  release.version = upgrade->target_version;
  release.image = upgrade->target_image;
  fields["upgrade"] = api::to_json(*upgrade);
  pass.event(false,
             "UpgradeTakenUp",
             "Upgrade",
             fmt::format("Another operator began the upgrade from {} to {} and did not end it: it "
                         "goes on with the servers that are left.",
                         upgrade->from_version,
                         upgrade->target_version));
}

/// Nothing has lived yet: a mistake in the first version or image is simply corrected.
bool may_choose_again(const Pass& pass, const api::Release& running, const api::Release& wanted) {
  const bool differs = running.version != wanted.version || running.image != wanted.image;
  if (differs && pass.workload.returning) {
    return takes_spec_directly(pass.cluster, *pass.workload.returning, wanted);
  }
  // Servers of a move have data long before the cluster is initialized, also while none runs.
  const auto move = api::move_in_status(pass.cluster);
  const bool joined = move && move->phase > api::BlueGreenPhase::DeployingGreen;
  // The checks of a move have passed for one version. Only its image may still be corrected.
  const bool unchecked = move && move->phase == api::BlueGreenPhase::DeployingGreen &&
                         !move->version.empty() && !same_version(move->version, wanted.version);
  if (!differs || is_paced(pass.cluster) || joined || unchecked) {
    return false;
  }
  const Observation& seen = pass.observe();
  const bool lives = std::any_of(seen.servers.begin(),
                                 seen.servers.end(),
                                 [](const auto& entry) {
                                   return entry.second.answered && entry.second.initialized;
                                 }) ||
                     std::any_of(seen.pods.begin(), seen.pods.end(), [](const auto& entry) {
                       return entry.second.labelled_initialized;
                     });
  return !lives;
}

/// No volumes are in the way of a cluster that begins under a name that was used before. A restore
/// makes its own cluster, and looks itself.
bool may_begin(Pass& pass) {
  if (api::blue_green_colours(pass.cluster) ||
      !pass.cluster.annotation(api::kRestoreTargetAnnotation).empty()) {
    return true;
  }
  std::vector<std::string> claims;
  for (const auto* claim :
       pass.services.store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims)) {
    if (!claim->deleting()) {
      claims.emplace_back(claim->name());
    }
  }
  std::string why = obstacle(pass.cluster, revisions_with_volumes(pass.cluster, claims));
  if (why.empty()) {
    return true;
  }
  pass.problem(stalling("VolumesOfAnotherLife", std::move(why), {way::repair()}));
  return false;
}

/// Decides what the pods run, once: a cluster that we make starts with what spec asks for.
async::Task<bool> ensure_release(Pass& pass) {
  const auto running = pass.cluster.release();
  if (!running && !pass.cluster.initialized()) {
    const bool is_new = co_await step_return(pass);
    if (!is_new) {
      co_return false;
    }
  }
  api::Release release =
      api::wanted_release(pass.cluster, pass.services.settings.openbao_repository);
  if (running && !may_choose_again(pass, *running, release)) {
    co_return true;
  }
  const auto* live = pass.services.store.find(
      kube::kStatefulSets, {pass.cluster.key.namespace_, api::stateful_set_name(pass.cluster)});
  // One of an earlier cluster of this name, that a watch has not taken from the store yet, is not
  // this one's.
  const bool adopted = !running && live != nullptr && live->controller_uid() == pass.cluster.uid;
  if (!running && !adopted && !may_begin(pass)) {
    co_return false;
  }
  release.fast_raft_timings = !running || running->fast_raft_timings;
  kube::Object fields;
  // What the operator before this one knew of backups stays known, and which servers serve.
  for (const auto member : status::members_of(status::kOperationsManager)) {
    const auto* known = pass.cluster.status.if_contains(member);
    if (known != nullptr && member != "upgrade") {  // that is taken up below
      fields[member] = *known;
    }
  }
  if (adopted) {
    release = adopted_release(pass, kube::Store::parse(*live), std::move(release));
    take_up_upgrade(pass, release, fields);
  }
  fields["release"] = api::to_json(release);
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kOperationsManager), std::move(fields));
  if (!written) {
    pass.failed(written.error(), "The release to run could not be recorded");
    co_return false;
  }
  pass.first_life = !running && live == nullptr && !pass.cluster.initialized();
  pass.take(std::move(written).value());
  co_return true;
}

/// While a restore holds the cluster it is only looked at. What was sent to the servers before is
/// sent again after it, because the restored data has its own.
void note_restore(Pass& pass) {
  std::vector<api::Restore> restores;
  for (const auto* cached :
       pass.services.store.of_cluster(pass.cluster.key, kube::kOpenBaoRestores)) {
    auto parsed = api::parse_restore(kube::Store::parse(*cached));
    if (parsed) {
      restores.push_back(std::move(parsed).value());
    }
  }
  using State = status::Restoring::State;
  pass.facts.restoring = restore_facts(pass.cluster, restores);
  const State state = pass.facts.restoring.state;
  const bool returns =
      !pass.cluster.initialized() && (!pass.cluster.release() || pass.workload.returning);
  if (returns && (state == State::Orphaned || state == State::Unknown)) {
    pass.facts.restoring = {};  // a person is to check the data, and needs servers for that
  }
  // Once a person has chosen to go on with the data, its restarts may need a vote or a volume back.
  const bool resumed = std::ranges::any_of(restores, [&pass](const api::Restore& restore) {
    return restore.status.restart &&
           restore.uid == pass.cluster.annotation(api::kRestoreHoldAnnotation);
  });
  pass.held = pass.facts.restoring.state != State::None && !resumed;
  if (api::follows_peer(pass.cluster)) {
    pass.workload.autopilot_hash.clear();  // the peer sends its own meanwhile
  }
  if (pass.held) {
    pass.workload.autopilot_hash.clear();
    pass.workload.login_keys.clear();  // a snapshot brings the keys of its time
    expect_restored_audience(pass, restores);
  }
  if (auto problem = restore_problem(pass.cluster, pass.facts.restoring, restores)) {
    pass.problem(std::move(*problem));
  }
}

/// Goes on with the spec that was accepted last, so that a field that cannot work keeps nobody from
/// being repaired. What a person says about the operator itself counts at once. Of a cluster that
/// another operator made, none was accepted yet: there today's spec counts without the fields that
/// `problems` are about.
async::Task<bool> take_accepted_spec(Pass& pass, std::vector<api::FieldProblem> problems) {
  if (!pass.cluster.initialized()) {
    co_return false;
  }
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps,
               api::accepted_map_name(pass.cluster, api::serving_revision(pass.cluster))));
  if (map.is(ErrorKind::NotFound) && !problems.empty()) {
    auto rest = api::without_unsupported(pass.cluster, problems);
    if (!rest) {
      co_return false;
    }
    pass.cluster.spec = std::move(*rest);
    co_return true;
  }
  if (!map) {
    co_return false;
  }
  api::Cluster accepted = pass.cluster;
  accepted.spec = resources::accepted_spec(*map);
  for (const auto* said : schema::Fields{
           &schema::kSpec.paused, &schema::kSpec.deletionPolicy, &schema::kSpec.maintenance}) {
    erase_at(accepted.spec, *said);
    if (const auto* value = pass.cluster.spec.if_contains(name_of(*said))) {
      put_at(accepted.spec, *said) = *value;
    }
  }
  if (!api::validate(accepted).empty()) {
    // Data that came back may lack the login that backups were accepted with. No pod needs them.
    erase_at(accepted.spec, schema::kSpec.backup);
  }
  if (!is_ours(*map, pass.cluster) || !api::validate(accepted).empty()) {
    co_return false;
  }
  pass.cluster = std::move(accepted);
  co_return true;
}

/// What spec is refused for. Fields that only a rule of this release refuses are noted in status
/// first, because the next edit takes away the proof that they were accepted.
async::Task<std::vector<api::FieldProblem>> problems_of_spec(Pass& pass) {
  auto& known = pass.derived().broken_rules;
  if (!known) {
    known = api::broken_rules(pass.cluster);
  }
  const auto broken = *known;
  std::vector<std::string> kept = api::fields_to_keep(pass.cluster, broken);
  auto refused = api::without_kept(pass.cluster, broken, kept);
  const auto news = api::without_kept(pass.cluster, broken, pass.workload.kept_fields);
  if (news.size() == refused.size()) {
    if (refused.empty()) {  // an edit that is refused may be taken back
      pass.workload.kept_fields = std::move(kept);
    }
    co_return refused;
  }
  pass.workload.kept_fields = std::move(kept);
  const bool noted = co_await persist(pass);
  if (noted) {
    pass.event(true,
               "FieldKept",
               "Reconcile",
               "A new rule of this release applies when you next change the field: " +
                   excerpt(api::summary(news), 220));
  }
  co_return refused;
}

/// Whether spec lacks only what a standby needs to start without data. The manifest of a primary
/// does, and is still good for the volumes of an earlier cluster of this name.
bool is_good_with_data(const api::Cluster& cluster) {
  api::Cluster primary = cluster;
  put_at(primary.spec, schema::kSpec.standby.startAs) = "Primary";
  return api::validate(primary).empty();
}

}  // namespace

async::Task<Next> step_validation(Pass& pass) {
  pass.facts.paused = pass.cluster.paused();
  const auto problems = co_await problems_of_spec(pass);
  if (!problems.empty() && api::awaits_peer(pass.cluster)) {
    pass.derived().broken_rules.reset();  // they depend on status here
    if (!pass.facts.paused && !pass.cluster.release() && is_good_with_data(pass.cluster)) {
      const bool is_new = co_await step_return(pass);
      if (!is_new) {
        co_return Next::Stop;
      }
    }
  }
  if (!problems.empty()) {
    pass.facts.refused = true;
    for (const auto& refused : problems) {
      const bool in_spec = refused.path.starts_with("spec");
      pass.problem(stalling(refused.reason,
                            refused.message,
                            {!in_spec                ? way::repair()
                             : refused.unknown_field ? way::set(refused.path, nullptr)
                                                     : way::edit(refused.path)}));
    }
    pass.as_accepted = co_await take_accepted_spec(pass, problems);
  }
  co_return continue_if((problems.empty() || pass.as_accepted) && !pass.facts.paused);
}

async::Task<Next> step_images_and_plugins(Pass& pass) {
  if (pass.as_accepted) {
    co_return Next::Continue;
  }
  bool may_start = co_await check_images(pass);
  if (may_start && !api::follows_peer(pass.cluster)) {  // only a leader registers plugins
    may_start = co_await check_plugins(pass);
  }
  pass.as_accepted = !may_start && !pass.error && co_await take_accepted_spec(pass, {});
  co_return continue_if(may_start || pass.as_accepted);
}

async::Task<Next> step_restore_hold(Pass& pass) {
  note_restore(pass);
  if (api::is_in(api::State::Restoring, pass.cluster)) {
    // A restore sends every standby a snapshot, so the stale caches after it are no loop.
    pass.memory.rollout.cache_restarts.clear();
  }
  co_return Next::Continue;
}

async::Task<Next> step_finalizer(Pass& pass) {
  const bool is_set = co_await ensure_finalizer(pass);
  co_return continue_if(is_set);
}

async::Task<Next> step_release(Pass& pass) {
  const bool is_recorded = co_await ensure_release(pass);
  co_return continue_if(is_recorded);
}

}  // namespace baokeeper::workload
