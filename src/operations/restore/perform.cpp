#include "perform.hpp"

#include "../job/make_once.hpp"
#include "../job/meet_quota.hpp"
#include "../job/outdated.hpp"
#include "../removal.hpp"
#include "decide.hpp"
#include "isolation.hpp"
#include "kept_copy.hpp"
#include "perform_target.hpp"
#include "reader/reader.hpp"
#include "undo/undo.hpp"
#include "volume_history.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/restore_job.hpp"
#include "baokeeper/servers/read.hpp"
#include "baokeeper/status/workload_status.hpp"

namespace baokeeper::operations::restore {
namespace {

using RestorePtr = std::shared_ptr<const api::Restore>;
using ClusterPtr = std::shared_ptr<const api::Cluster>;

kube::Ref ref_of(const api::Restore& restore) { return {kube::kOpenBaoRestores, restore.key}; }

async::Task<Outcome> patch(const Services& services, kube::Ref ref, kube::Object body) {
  kube::WriteOptions options = as_operations(false);
  auto written = co_await services.api.merge_patch(ref, std::move(body), std::move(options));
  if (!written) {
    co_return outcome_of(written.error());
  }
  if (kube::is_deleting(*written) && kube::array_at(*written, {"metadata", "finalizers"}).empty()) {
    services.store.erase(ref.resource, *written);
  } else {
    services.store.write_through(ref.resource, written.value(), 0);
  }
  co_return Outcome{};
}

/// What a patch of exactly this version of an object begins with.
kube::Object exactly(std::string_view uid, std::string_view version) {
  kube::Object body;
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["uid"] = uid;
  metadata["resourceVersion"] = version;
  return body;
}

kube::Object with_finalizer(const api::Restore& restore, bool ours) {
  kube::json::array finalizers;
  for (const auto& finalizer : restore.finalizers) {
    if (finalizer != api::kRestoreFinalizer) {
      finalizers.emplace_back(finalizer);
    }
  }
  if (ours) {
    finalizers.emplace_back(api::kRestoreFinalizer);
  }
  kube::Object body = exactly(restore.uid, restore.resource_version);
  kube::make_at(body, {"metadata"})["finalizers"] = std::move(finalizers);
  if (ours) {
    kube::make_at(body, {"metadata", "annotations"})[kMarkAnnotation] = mark_of(restore);
  }
  // A backup has no use for a record, except that a Disposable one deletes its copy.
  if (ours && !restore.disposable()) {
    kube::make_at(body, {"metadata", "labels"})[kVeleroExcludeLabel] = "true";
  }
  return body;
}

/// null: it goes.
kube::Object with_hold(const api::Cluster& cluster, kube::json::value value) {
  kube::Object body = exactly(cluster.uid, cluster.resource_version);
  kube::make_at(body, {"metadata", "annotations"})[api::kRestoreHoldAnnotation] = std::move(value);
  return body;
}

/// Reads the lock where nobody else can have changed it since, and decides on that.
async::Task<Outcome> take_lock(
    const Services& services, RestorePtr restore, ClusterPtr cluster, Step step, Observation seen) {
  auto live = co_await services.api.get(kube::Ref{kube::kOpenBaoClusters, cluster->key});
  if (!live) {
    co_return outcome_of(live.error());
  }
  auto fresh = api::parse_cluster(std::move(live).value());
  if (!fresh || fresh->uid != cluster->uid || fresh->deleting) {
    co_return failed("the cluster is another one now, or is being deleted");
  }
  Record record = record_of(*fresh);
  const bool same_holder = record.lock && seen.cluster->lock &&
                           record.lock->holder == seen.cluster->lock->holder &&
                           record.lock->operation_id == seen.cluster->lock->operation_id;
  // What was found out of a holder, or is taken by force from it, is of that one alone.
  const auto existence = step.by_force && same_holder ? lock::Existence::Gone
                         : same_holder                ? seen.lock_holder
                                                      : lock::Existence::Unknown;
  const auto decision = lock::acquire(record.lock, claim_of(*restore), existence, seen.now);
  if (decision.kind == lock::Decision::Kind::Held) {
    co_return Outcome{Outcome::Kind::Held, decision.held->message};
  }
  if (!decision.lock) {
    co_return Outcome{};
  }
  record.lock = decision.lock;
  if (step.by_force) {
    record.backup.active.reset();  // its Job may end as it likes: nobody waits for it any more
  }
  const auto written = co_await services.status.write(fresh.value(),
                                                      std::string(status::kOperationsManager),
                                                      to_fields(record),
                                                      fresh->resource_version);
  co_return written ? Outcome{} : outcome_of(written.error());
}

async::Task<Outcome> release_lock(const Services& services,
                                  RestorePtr restore,
                                  ClusterPtr cluster) {
  Record record = record_of(*cluster);
  if (lock::release(record.lock, claim_of(*restore)).kind != lock::Decision::Kind::Clear) {
    co_return Outcome{};
  }
  record.lock.reset();
  const auto written = co_await services.status.write(*cluster,
                                                      std::string(status::kOperationsManager),
                                                      to_fields(record),
                                                      cluster->resource_version);
  co_return written ? Outcome{} : outcome_of(written.error());
}

async::Task<Outcome> grant_access(const Services& services,
                                  RestorePtr restore,
                                  ClusterPtr cluster) {
  auto noted = co_await write_history(services, cluster->key);
  if (!noted.done()) {
    co_return noted;
  }
  auto objects = resources::restore_access(*cluster, *restore);
  for (auto& desired : objects) {
    kube::WriteOptions options = as_operations(true);
    const auto written =
        co_await services.api.apply(desired.ref, std::move(desired.body), std::move(options));
    if (!written) {
      co_return outcome_of(written.error());
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> set_finalizer(const Services& services, RestorePtr restore, bool ours) {
  if (!ours) {
    // Only the restore itself can say that it changed nothing. A refusal does not keep it.
    auto noted = co_await write_history(services, restore->cluster());
    if (!noted.done() && !noted.refused()) {
      co_return noted;
    }
  }
  kube::Object body = with_finalizer(*restore, ours);
  kube::Ref ref = ref_of(*restore);
  auto outcome = co_await patch(services, std::move(ref), std::move(body));
  co_return outcome;
}

async::Task<Outcome> create_job(const Services& services,
                                RestorePtr restore,
                                ClusterPtr cluster,
                                Memory& memory) {
  auto job = resources::restore_job(job_inputs(services,
                                               *cluster,
                                               cluster->release(),
                                               servers::running_replicas(services.store, *cluster)),
                                    *restore);
  job = co_await meet_quota(services.api, cluster, with_spec_generation(std::move(job), *cluster));
  kube::WriteOptions options = as_operations(false);
  const auto made = co_await services.api.create(job.ref, std::move(job.body), std::move(options));
  if (!made) {
    co_return outcome_of(made.error());
  }
  memory.made = true;
  services.store.write_through(job.ref.resource, made.value(), 0);
  co_return with_uid(std::string(kube::uid_of(*made)));
}

async::Task<Outcome> delete_job(const Services& services, RestorePtr restore, std::string uid) {
  kube::Ref ref{kube::kJobs, {restore->key.namespace_, resources::restore_job_name(*restore)}};
  kube::DeleteOptions options;
  options.propagation = "Background";
  options.uid = std::move(uid);
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

async::Task<Outcome> restart_server(const Services& services, ClusterPtr cluster, Step step) {
  const servers::Verdict verdict{step.permit.value()};
  auto gone = co_await take_down(services, cluster, verdict, kube::kPods, step.pod_uid);
  // Of another UID it has been restarted already.
  co_return gone.kind == Outcome::Kind::Failed ? Outcome{} : gone;
}

}  // namespace

async::Task<Outcome> perform(const Services& services,
                             RestorePtr restore,
                             ClusterPtr cluster,
                             Step step,
                             Observation seen,
                             Memory& memory) {
  Outcome outcome;
  switch (step.act) {
    case Act::None:
      break;
    case Act::AddFinalizer:
    case Act::RemoveFinalizer:
      outcome = co_await set_finalizer(services, std::move(restore), step.act == Act::AddFinalizer);
      break;
    case Act::CreateCanary:
      if (seen.copy.wanted) {
        outcome = co_await create_proof(
            services, std::move(restore), std::move(cluster), seen.copy.proof.canary_address);
      } else {
        outcome = co_await create_canary(services, std::move(restore));
      }
      break;
    case Act::MarkCopy:
    case Act::UnmarkCopy: {
      kube::Object body = exactly(cluster->uid, cluster->resource_version);
      kube::make_at(body, {"metadata"})["annotations"] =
          marks_patch(*restore, step.act == Act::MarkCopy, true_original(seen));
      kube::Ref ref{kube::kOpenBaoClusters, cluster->key};
      outcome = co_await patch(services, std::move(ref), std::move(body));
      break;
    }
    case Act::DeleteCanary:
      outcome = co_await delete_canary(services, std::move(restore));
      break;
    case Act::CreateTarget:
      outcome = co_await create_target(services, std::move(restore), seen.isolation.canary_address);
      break;
    case Act::CreateReader:
      outcome = co_await create_reader(services, std::move(restore), std::move(cluster));
      break;
    case Act::DeleteRestore:
      outcome = co_await delete_restore(services, std::move(restore));
      break;
    case Act::DeleteTarget:
      outcome = co_await delete_target(services, std::move(restore));
      break;
    case Act::DeleteClaim:
      outcome = co_await delete_claim(services, std::move(restore));
      break;
    case Act::TakeLock:
      outcome = co_await take_lock(
          services, std::move(restore), std::move(cluster), std::move(step), std::move(seen));
      break;
    case Act::CreateSnapshotJob:
    case Act::DeleteSnapshotJob:
      outcome = co_await perform_undo(services, std::move(restore), step.act, memory);
      break;
    case Act::ReleaseLock:
      outcome = co_await release_lock(services, std::move(restore), std::move(cluster));
      break;
    case Act::Hold:
    case Act::Unhold:
    case Act::PauseAndUnhold: {
      kube::json::value hold;
      if (step.act == Act::Hold) {
        hold = kube::json::value(restore->uid);
      }
      kube::Object body = with_hold(*cluster, std::move(hold));
      if (step.act == Act::PauseAndUnhold) {
        put_at(body, schema::kOpenBaoCluster.spec.paused) = true;
      }
      outcome = co_await patch(
          services, kube::Ref{kube::kOpenBaoClusters, cluster->key}, std::move(body));
      break;
    }
    case Act::GrantAccess:
      outcome = co_await grant_access(services, std::move(restore), std::move(cluster));
      break;
    case Act::CreateJob:
      outcome = co_await create_job(services, std::move(restore), std::move(cluster), memory);
      break;
    case Act::DeleteJob: {
      outcome = co_await delete_job(services, std::move(restore), seen.job_uid);
      break;
    }
    case Act::RestartServer:
      outcome = co_await restart_server(services, std::move(cluster), std::move(step));
      break;
  }
  co_return outcome;
}

}  // namespace baokeeper::operations::restore
