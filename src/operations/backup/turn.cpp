#include "turn.hpp"

#include "../known_cluster.hpp"
#include "../refused_fields.hpp"
#include "../restore/history.hpp"
#include "../snapshot/ask_snapshot.hpp"
#include "../snapshot/gate.hpp"
#include "../snapshot/make_snapshot_job.hpp"
#include "decide.hpp"
#include "memory.hpp"
#include "next_status.hpp"
#include "observation.hpp"
#include "tell.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"
#include "baokeeper/resources/inputs.hpp"
#include "baokeeper/servers/read.hpp"

#include <functional>
#include <memory>
#include <string>

namespace baokeeper::operations::backup {
namespace {

/// A backup's lock that nothing here accounts for may still have its Job.
std::string other_job(const kube::Store& store, const api::Cluster& cluster) {
  for (const auto* cached : store.of_cluster(cluster.key, kube::kJobs)) {
    const kube::Object job = kube::Store::parse(*cached);
    const bool ended = kube::array_at(job, {"status", "conditions"}).size() > 0;
    if (kube::label_of(job, api::kComponentLabel) == api::kBackupComponent && !ended &&
        kube::label_of(job, api::kBackupTypeLabel) != resources::kStoreCheckType &&
        !kube::is_deleting(job)) {
      return kube::key_of(job).name;
    }
  }
  return {};
}

std::optional<UpgradeJob> upgrade_job(const kube::Store& store,
                                      const api::Cluster& cluster,
                                      const Record& record) {
  const SnapshotGate gate = record.upgrade      ? gate_of(*record.upgrade)
                            : record.blue_green ? gate_of(*record.blue_green)
                                                : SnapshotGate{};
  if (!is_under_way(gate.snapshot)) {
    return std::nullopt;
  }
  const auto order = order_under_way(gate);
  return UpgradeJob{gate.snapshot->started_at.value_or(gate.phase_started_at),
                    judge_snapshot(order, read_stored_snapshot_job(store, cluster, order, false))};
}

/// What `cluster` and its objects in `store` say. What has to be asked (`restore`, `secret`,
/// `lock_holder`) is left as if nothing were in the way: see questions.hpp.
Observation observe(const kube::Store& store,
                    const api::Cluster& cluster,
                    const Record& record,
                    const Memory& memory,
                    WallTime now) {
  Observation seen;
  seen.namespace_ = cluster.key.namespace_;
  seen.cluster = cluster.key.name;
  seen.cluster_uid = cluster.uid;
  seen.now = now;
  seen.deleting = cluster.deleting;
  seen.paused = cluster.paused();
  seen.initialized = cluster.initialized();
  seen.initializing = cluster.phase() == "Initializing";
  // Only the primary takes backups; the schedule begins anew where that is after a switch-over.
  seen.spec = api::backup_spec(cluster);
  if (seen.spec) {
    seen.blocker = api::blocker(api::Action::Backup, cluster, {.takes_lock = true});
  }
  if (seen.blocker && seen.blocker->refused) {
    seen.spec.reset();
  }
  if (seen.spec) {
    const auto refused = api::validate(cluster);
    seen.refused_field = refusal_of_backups(refused);
    seen.target = object_at(cluster.spec, schema::kSpec.backup.target);
    seen.spec_refused = !refused.empty();
  }
  seen.trigger = api::manual_trigger(cluster);
  if (seen.initializing && seen.trigger == api::first_backup_request(cluster)) {
    seen.trigger.clear();  // it waits for the other servers, which is nothing to warn of
  }
  seen.can_log_in =
      !api::backup_role(cluster).empty() || !api::backup_token_secret(cluster).empty();
  seen.restore.state = RestoreView::State::None;
  if (record.backup.active) {
    const auto order = resources::order_of(*record.backup.active);
    const bool created = memory.created.contains(order.job);
    seen.snapshot = read_stored_snapshot_job(store, cluster, order, created);
  } else if (record.lock && record.lock->holder == api::kBackupHolder) {
    seen.other_job = other_job(store, cluster);
  } else if (seen.spec) {
    seen.upgrade_job = upgrade_job(store, cluster, record);
  }
  return seen;
}

/// One that cannot be read has not.
bool has_ended(kube::Object restore) {
  const auto parsed = api::parse_restore(std::move(restore));
  return parsed && (parsed->settled() || operations::restore::awaits_confirmation(*parsed));
}

async::Task<RestoreView> ask_restores(kube::Api& api, ClusterKey key) {
  RestoreView view;
  kube::ListOptions options;
  do {
    const auto found = co_await api.list(kube::kOpenBaoRestores, key.namespace_, options);
    if (!found) {
      view.state = RestoreView::State::Unknown;
      co_return view;
    }
    for (const auto& restore : found->items) {
      if (text_at(restore, schema::kOpenBaoRestore.spec.cluster) == key.name &&
          !has_ended(restore)) {
        view.state = RestoreView::State::Active;
        view.name = kube::key_of(restore).name;
        co_return view;
      }
    }
    options.continue_token = found->continue_token;
  } while (!options.continue_token.empty());
  view.state = RestoreView::State::None;
  co_return view;
}

/// `seen` with the answers. Never fails: a restore that cannot be ruled out counts as one, and a
/// Secret that could not be read is trouble.
async::Task<Observation> ask(kube::Api& api,
                             std::shared_ptr<const api::Cluster> cluster,
                             std::optional<api::OperationLock> lock,
                             Observation seen) {
  seen.restore = co_await ask_restores(api, cluster->key);
  seen.secret = co_await ask_secrets(api, cluster);
  if (lock) {
    seen.lock_holder =
        co_await lock::ask_holder(api, cluster->key.namespace_, std::move(lock->holder));
  }
  co_return seen;
}

/// While something is in the way that no watch tells of: a Secret, a restore.
constexpr async::Duration kBlocked = std::chrono::seconds{60};

class BackupTurn final : public ClusterTurn {
 public:
  BackupTurn(const Services& services, std::shared_ptr<const api::Cluster> cluster, Memory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.kind == Step::Kind::Act; }
  async::Task<Outcome> perform() override;
  bool conclude(const Outcome& outcome) override {
    next_ = next_status(record_, step_, outcome, seen_);
    return next_ != record_;
  }
  void tell(bool stored) override;
  Rest rest() override;

 private:
  Memory& memory_;
  Observation seen_;
  Step step_;
};

bool waits_for_edit(const Step& step) { return step.reason == api::kBackupFieldRefused; }

bool needs_answers(const Step& step) {
  return (step.kind == Step::Kind::Blocked && !waits_for_edit(step) &&
          !api::is_stuck_job(step.reason)) ||
         (step.kind == Step::Kind::Act && step.act == Act::Begin);
}

async::Task<Result<Done>> BackupTurn::look() {
  seen_ = observe(services_.store, *cluster_, record_, memory_, services_.clock.wall_now());
  if (seen_.spec && seen_.refused_field.empty()) {
    seen_.unverified = api::unverified_program(*cluster_, services_.operator_image);
  }
  step_ = decide(record_, seen_);
  if (needs_answers(step_)) {
    seen_ = co_await ask(services_.api, cluster_, record_.lock, seen_);
    step_ = decide(record_, seen_);
  }
  if (step_.kind == Step::Kind::Fail) {
    auto snapshot = co_await with_words(
        services_.api, cluster_, resources::order_of(*record_.backup.active), seen_.snapshot);
    CO_RETURN_IF_ERROR(snapshot);
    seen_.snapshot = std::move(snapshot).value();
    step_ = decide(record_, seen_);
  }
  co_return Done{};
}

async::Task<Outcome> BackupTurn::perform() {
  switch (step_.act) {
    case Act::Begin:
      co_return co_await take_lock(claim_of(*step_.active), seen_.lock_holder, seen_.now);
    case Act::CreateJob:
      co_return co_await make_snapshot_job(services_,
                                           cluster_,
                                           record_,
                                           resources::order_of(*record_.backup.active),
                                           servers::running_replicas(services_.store, *cluster_),
                                           memory_.created);
    case Act::DeleteJob:
      break;
  }
  co_return co_await delete_snapshot_job(services_, cluster_, record_.backup.active->job);
}

void BackupTurn::tell(bool stored) {
  const Teller teller(services_, *cluster_, api::kBackupOperation);
  if (stored) {
    backup::tell(teller, step_, record_, next_, seen_);
  }
  measure(teller, next_);
}

Rest BackupTurn::rest() {
  const async::Duration until = time_until(step_.until, services_.clock.wall_now());
  switch (step_.kind) {
    case Step::Kind::Idle:
      return {until, true};
    case Step::Kind::Wait:
      return {until};
    case Step::Kind::Blocked:
      return waits_for_edit(step_) ? Rest{kNever, true} : Rest{std::min(until, kBlocked)};
    default:
      return {};
  }
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  auto cluster = cluster_in(services, key);
  if (!cluster) {
    return nullptr;
  }
  Memory& memory = memories.of(key, cluster->uid);
  return std::make_unique<BackupTurn>(services, std::move(cluster), memory);
}

}  // namespace baokeeper::operations::backup
