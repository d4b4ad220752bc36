#include "undo.hpp"

#include "../../known_cluster.hpp"
#include "../../refused_fields.hpp"
#include "../../snapshot/make_snapshot_job.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

/// The cluster whose data the restore changes; null where that is a new or an empty one.
std::shared_ptr<const api::Cluster> cluster_at_stake(const kube::Store& store,
                                                     const api::Restore& restore) {
  if (const std::string live = api::secrets_for(restore); !live.empty()) {
    return cluster_in(store, {restore.key.namespace_, live});
  }
  return restore.fresh() || !restore.replaces().empty() ? nullptr
                                                        : cluster_in(store, restore.cluster());
}

bool declines_snapshot(const api::Restore& restore) {
  return !flag_at(restore.spec, schema::kRestoreSpec.preRestoreSnapshot, true);
}

std::string obstacle_to_snapshot(const Services& services,
                                 const api::Restore& restore,
                                 const api::Cluster& cluster) {
  if (declines_snapshot(restore)) {
    return "spec.preRestoreSnapshot is false";
  }
  if (!api::backup_spec(cluster)) {
    return "the cluster has no spec.backup";
  }
  if (std::string refusal = refusal_of_backups(api::validate(cluster)); !refusal.empty()) {
    return refusal;
  }
  if (api::backup_role(cluster).empty() && api::backup_token_secret(cluster).empty()) {
    return "the cluster's backups have no login";
  }
  return api::unverified_program(cluster, services.operator_image);
}

/// Such a restore has passed its own checks, and waits only for this one.
bool is_awaited_by_undo(const kube::Store& store, const api::Restore& restore) {
  return std::ranges::any_of(
      store.of_cluster(restore.cluster(), kube::kOpenBaoRestores), [&restore](const auto* cached) {
        const auto other = api::parse_restore(kube::Store::parse(*cached));
        if (!other || other->deleting || other->status.phase != api::RestorePhase::Validating) {
          return false;
        }
        const auto* checked =
            api::find(other->status.conditions, api::condition::kRestoreConfigurationReady);
        return other->source().key == restore.status.undo->snapshot->key && checked != nullptr &&
               checked->reason == "OperationLockBlocked";
      });
}

}  // namespace

UndoView observe_undo(const Services& services,
                      const api::Restore& restore,
                      const Memory& memory,
                      WallTime now) {
  UndoView view;
  const auto cluster = cluster_at_stake(services.store, restore);
  if (!cluster) {
    return view;
  }
  view.applies = true;
  view.wanted = api::backup_spec(*cluster) && !declines_snapshot(restore);
  if (!restore.status.execution) {
    return view;
  }
  const SnapshotGate gate = undo_gate(restore);
  view.sight.now = now;
  if (is_under_way(gate.snapshot)) {
    const auto order = order_under_way(gate);
    view.sight.job = read_stored_snapshot_job(
        services.store, *cluster, order, memory.created.contains(order.job));
  } else if (restore.status.undo && restore.status.undo->is_stored()) {
    view.is_asked_for = restore.status.phase == api::RestorePhase::Unknown &&
                        is_awaited_by_undo(services.store, restore);
  } else if (!restore.settled()) {
    view.obstacle = obstacle_to_snapshot(services, restore, *cluster);
    view.target = object_at(cluster->spec, schema::kSpec.backup.target);
    view.sight.next = next_order(*cluster, gate, now);
    view.sight.secrets_asked = true;
  }
  return view;
}

async::Task<Result<SnapshotSight>> ask_undo(const Services& services,
                                            std::shared_ptr<const api::Restore> restore,
                                            Change step,
                                            SnapshotSight sight) {
  const auto cluster = cluster_at_stake(services.store, *restore);
  if (!cluster) {
    co_return make_error(ErrorKind::Conflict, "the cluster is gone");
  }
  if (step == Change::BeginSnapshot && api::backup_spec(*cluster)) {
    sight.secrets = co_await ask_secrets(services.api, cluster);
    if (sight.secrets && sight.secrets->passing) {
      co_return make_error(ErrorKind::Unreachable, sight.secrets->message);
    }
  } else if (sight.job) {
    auto asking =
        with_words(services.api, cluster, order_under_way(undo_gate(*restore)), *sight.job);
    auto reading = co_await std::move(asking);
    CO_RETURN_IF_ERROR(reading);
    sight.job = std::move(reading).value();
  }
  co_return sight;
}

async::Task<Outcome> perform_undo(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  Act what,
                                  Memory& memory) {
  const auto cluster = cluster_at_stake(services.store, *restore);
  if (!cluster) {
    co_return failed("the cluster is gone");
  }
  const auto order = order_under_way(undo_gate(*restore));
  if (what == Act::DeleteSnapshotJob) {
    co_return co_await delete_snapshot_job(services, cluster, order.job);
  }
  // Status would name another store than the Job writes to.
  if (object_at(cluster->spec, schema::kSpec.backup.target) != restore->status.undo->target) {
    if (read_stored_snapshot_job(services.store, *cluster, order, false).outdated) {
      memory.created.erase(order.job);
      auto deleted = co_await delete_snapshot_job(services, cluster, order.job);
      if (!deleted.done()) {
        co_return deleted;
      }
    }
    co_return refused("spec.backup.target was changed before the Job was created.");
  }
  auto making = make_snapshot_job(services,
                                  cluster,
                                  record_of(*cluster),
                                  order,
                                  servers::running_replicas(services.store, *cluster),
                                  memory.created);
  co_return co_await std::move(making);
}

}  // namespace baokeeper::operations::restore
