#include "step_return.hpp"

#include "../annotate_cluster.hpp"
#include "../health/decide_trouble.hpp"
#include "../prepare/decide_adopted_upgrade.hpp"
#include "../raft/decide_empty_volume.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../storage/data_claims.hpp"
#include "../ways.hpp"
#include "copied_volumes.hpp"
#include "find_remains.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kNoLeaderAfterReturn = "NoLeaderAfterReturn";
/// Long enough for volumes to be attached and images to be pulled.
constexpr std::chrono::minutes kReturnPatience{3};
/// No OpenBaoRestore has this UID, so the hold stays until a person removes it.
constexpr const char* kInterruptedRestore = "interrupted";

/// `fields`, and what status has of the other members that operations own.
async::Task<bool> write_operations(Pass& pass, kube::Object fields) {
  for (const auto member : status::members_of(status::kOperationsManager)) {
    if (const auto* known = pass.cluster.status.if_contains(member)) {
      fields.emplace(member, *known);
    }
  }
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kOperationsManager), std::move(fields));
  if (!written) {
    pass.failed(written.error(), "Status could not be written");
    co_return false;
  }
  pass.take(std::move(written).value());
  co_return true;
}

/// status.release is written last: until it is there, an interrupted return begins again.
async::Task<void> begin_return(Pass& pass, Remains remains) {
  if (remains.record && remains.record->restoring &&
      pass.cluster.annotation(api::kRestoreHoldAnnotation).empty()) {
    const bool held = co_await annotate_cluster(
        pass, std::string(api::kRestoreHoldAnnotation), kInterruptedRestore);
    if (!held) {
      co_return;
    }
  }
  const api::Release wanted =
      api::wanted_release(pass.cluster, pass.services.settings.openbao_repository);
  ReturnDecision decision =
      decide_return(pass.cluster, remains, wanted, pass.services.clock.wall_now());
  decision.workload.images = pass.workload.images;
  decision.workload.kept_fields = pass.workload.kept_fields;
  decision.workload.last_error = pass.workload.last_error;
  pass.workload = std::move(decision.workload);
  const bool kept = co_await persist(pass);
  if (!kept) {
    co_return;
  }
  const bool written = co_await write_operations(pass, std::move(decision.operations));
  if (!written) {
    co_return;
  }
  pass.audit("ClusterReturned", {{"version", decision.release.version}});
  if (!same_version(decision.release.version, wanted.version) && !api::green_colour(pass.cluster)) {
    const bool behind = is_newer(decision.release.version, wanted.version);
    pass.event(behind,
               "VersionOfData",
               "Reconcile",
               fmt::format("The volumes hold data of version {0}, so the servers run {0} and not "
                           "{1}. {2}",
                           decision.release.version,
                           wanted.version,
                           behind ? "Set spec.version to the version of the data."
                                  : "The upgrade begins once a server leads."));
  }
  pass.requeue_after(async::Duration::zero());
}

/// Other servers that a copy's record names are its own only if its spec names them, too.
void forget_peers_of_original(const api::Cluster& copy, kube::Object& recorded) {
  if (!at(copy.spec, schema::kSpec.standby).is_object()) {
    recorded.erase("standby");
  }
  if (!at(copy.spec, schema::kSpec.moveFrom).is_object()) {
    recorded.erase("moveIn");
  }
}

/// Every server is unsealed, or waits for a leader in front of an empty volume.
bool all_servers_open(const Observation& seen) {
  return seen.stateful_set && static_cast<int>(seen.pods.size()) == seen.stateful_set->replicas &&
         std::ranges::all_of(seen.pods, [&](const auto& entry) {
           const auto server = seen.servers.find(entry.first);
           return entry.second.waits_for_name ||
                  (server != seen.servers.end() && server->second.answered &&
                   server->second.initialized && !server->second.sealed);
         });
}

/// A backup may have caught a rolling upgrade half way, with servers of two versions.
std::optional<api::UpgradeStatus> unfinished_upgrade(const Pass& pass) {
  Observation seen = pass.observe();
  const auto release = pass.cluster.release();
  const auto other = std::ranges::find_if(seen.servers, [&](const auto& entry) {
    return release && !entry.second.version.empty() &&
           !same_version(entry.second.version, release->version);
  });
  if (!release || other == seen.servers.end() || api::green_colour(pass.cluster) ||
      api::upgrade_status(pass.cluster)) {
    return std::nullopt;
  }
  seen.cluster.status["upgrade"] =
      kube::Object{{"fromVersion", other->second.version}, {"targetVersion", release->version}};
  auto upgrade = adopted_upgrade(seen, seen.now);
  if (upgrade) {
    // In place, a pod would keep its old settings and count as current.
    upgrade->mode = api::UpgradeMode::Replace;
    upgrade->mode_reason = "The template of the restored pods is not known.";
  }
  return upgrade;
}

}  // namespace

async::Task<bool> step_return(Pass& pass) {
  const bool restored = is_restored_object(pass);
  // The watch may still show the volumes of a cluster that was deleted with all of them, and not
  // yet those that were copied a moment ago.
  const auto claims = co_await list_data_claims(pass);
  if (!claims) {
    co_return false;
  }
  if (restored) {
    const bool waits = co_await awaits_restored_objects(pass, *claims);
    if (waits) {
      co_return false;
    }
  }
  if (claims->empty()) {
    co_return true;
  }
  const std::size_t problems = pass.problems.current().size();
  auto remains = co_await find_remains(pass, *claims);
  if (!remains) {
    co_return !pass.error && pass.problems.current().size() == problems;
  }
  const bool may_start = co_await isolate_if_copied(pass, claims->front(), remains->record);
  if (may_start) {
    if (remains->record && api::is_kept_copy(pass.cluster)) {
      forget_peers_of_original(pass.cluster, remains->record->status);
    }
    co_await begin_return(pass, std::move(*remains));
  }
  co_return false;
}

void await_leader(Pass& pass) {
  auto& returning = pass.workload.returning;
  const auto release = pass.cluster.release();
  if (!returning || !release || api::is_moving_in(pass.cluster)) {
    return;  // in a move an old server may lead, and the move says what it waits for
  }
  if (!returning->leaderless && pass.timed_out("Returning", "no leader", kReturnPatience)) {
    returning->leaderless = true;
    pass.requeue_after(std::chrono::milliseconds{100});
  }
  const bool unexplained = pass.problems.current().empty() && all_servers_open(pass.observe()) &&
                           !is_everything_lost(pass.observe());
  const bool may_go_back = returning->leaderless && !returning->earlier_version.empty() &&
                           !same_version(returning->earlier_version, release->version);
  if (!pass.debounce(
          kNoLeaderAfterReturn, unexplained || may_go_back ? "no leader" : "", kTroublePatience)) {
    return;
  }
  Ways ways;
  if (!returning->earlier_version.empty()) {
    ways.push_back(way::set("spec.version",
                            returning->earlier_version.c_str(),
                            "To go back to the version before the unfinished upgrade"));
  }
  if (std::ranges::any_of(pass.observe().pods,
                          [](const auto& one) { return one.second.waits_for_name; })) {
    ways.push_back(
        way::recover("If too many voters have an empty volume, to go on from one that is left"));
  }
  ways.push_back(way::edit("spec.version", "If a later version has led on this data"));
  ways.push_back(way::read_log(pass.observe().pod_name(0)));
  pass.facts.leaderless = true;
  pass.problem(stalling(kNoLeaderAfterReturn,
                        fmt::format("No server leads with version {} on the volumes of an earlier "
                                    "cluster. Check spec.version, and port 8201 between the pods.",
                                    release->version),
                        std::move(ways)));
}

async::Task<bool> end_return(Pass& pass) {
  const auto upgrade = is_paced(pass.cluster) ? unfinished_upgrade(pass) : std::nullopt;
  if (upgrade) {
    kube::Object fields;
    fields["upgrade"] = api::to_json(*upgrade);
    const bool written = co_await write_operations(pass, std::move(fields));
    if (!written) {
      co_return false;
    }
    pass.event(false,
               "UpgradeTakenUp",
               "Upgrade",
               fmt::format("The upgrade from {} to {} was not finished, and goes on with the "
                           "servers that are left.",
                           upgrade->from_version,
                           upgrade->target_version));
  }
  // A leader that was started with two seals has moved the data. Status must say so before an
  // older spec.unseal counts again, or the seal change would be taken back.
  if (pass.workload.seal_change && pass.workload.seal_change->both) {
    note_seal_of_data(pass);
  }
  co_return true;
}

}  // namespace baokeeper::workload
