#include "turn.hpp"

#include "../../known_cluster.hpp"
#include "../../refused_fields.hpp"
#include "../../snapshot/make_snapshot_job.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::operations::store_check {
namespace {

/// To watch Secrets, the operator would need the right to list all of them. With the Job's time, a
/// change is tested within six minutes.
constexpr async::Duration kReadSecret = std::chrono::minutes{4};
constexpr async::Duration kReadSecretSoon = std::chrono::seconds{30};
constexpr std::size_t kInputsDigits = 16;

std::string inputs_of(const api::Cluster& cluster, WallTime since) {
  const auto& spec = schema::kSpec;
  kube::json::array inputs{at(cluster.spec, spec.backup.target),
                           at(cluster.spec, spec.backup.retention),
                           at(cluster.spec, spec.backup.image),
                           at(cluster.spec, spec.network),
                           at(cluster.spec, spec.profile),
                           cluster.uid,
                           since.time_since_epoch().count(),
                           cluster.annotation(api::kAcknowledgeOtherDataAnnotation)};
  // These may be why no Job has started. A test that passes is followed by the missing backup.
  for (const auto* of_pod : {&at(cluster.spec, spec.jobResources),
                             &at(cluster.spec, spec.scheduling),
                             &at(cluster.spec, spec.imagePullSecrets)}) {
    if (!of_pod->is_null()) {
      inputs.push_back(*of_pod);
    }
  }
  return sha256_hex(kube::canonical_text(kube::Object{{"inputs", inputs}}))
      .substr(0, kInputsDigits);
}

std::optional<WallTime> stored_at(const auto& upgrade) {
  return upgrade && upgrade->snapshot ? upgrade->snapshot->completed_at : std::nullopt;
}

Observation observe(const Services& services, const api::Cluster& cluster) {
  Observation seen;
  seen.cluster = cluster.key.name;
  seen.now = services.clock.wall_now();
  const auto since = api::initialized_since(cluster);
  if (!since || !at(cluster.spec, schema::kSpec.backup).is_object()) {
    return seen;
  }
  const auto blocker = api::blocker(api::Action::Backup, cluster, {.takes_lock = true});
  seen.wanted = !blocker || !blocker->refused;
  seen.since = *since;
  seen.restoring = api::is_in(api::State::Restoring, cluster);
  seen.upgrade_snapshot_at =
      std::max(stored_at(api::upgrade_status(cluster)), stored_at(api::blue_green_status(cluster)));
  seen.target = object_at(cluster.spec, schema::kSpec.backup.target);
  seen.inputs = inputs_of(cluster, *since);
  seen.may_begin = !blocker && !seen.restoring && !cluster.deleting &&
                   cluster.phase() != "Initializing" &&
                   !text_at(cluster.status, schema::kStatus.activeLeader).empty() &&
                   api::unverified_program(cluster, services.operator_image).empty();
  return seen;
}

/// Nothing where the API server gave no answer.
async::Task<std::optional<SecretState>> read_secret(kube::Api& api,
                                                    std::string ns,
                                                    api::StoreTarget target) {
  if (target.credentials_secret.empty()) {
    co_return SecretState{};
  }
  kube::Ref ref{kube::kSecrets, {std::move(ns), target.credentials_secret}};
  const auto found = co_await api.get(std::move(ref));
  if (!found && !found.is(ErrorKind::NotFound)) {
    co_return std::nullopt;
  }
  const MountedSecret mounted{target.credentials_secret,
                              "spec.backup.target.credentialsSecretRef",
                              credential_keys(target)};
  // The version and not a hash of the data, from which a weak password could be guessed.
  co_return SecretState{found ? std::string(kube::resource_version_of(*found)) : std::string(),
                        judge_secret(found, mounted, kBackupSecretReasons)};
}

class CheckTurn final : public ClusterTurn {
 public:
  CheckTurn(const Services& services, std::shared_ptr<const api::Cluster> cluster, Memory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.act != Step::Act::None; }
  async::Task<Outcome> perform() override;
  bool conclude(const Outcome& outcome) override;
  void tell(bool /*stored*/) override {}  // condition Degraded and its Events do
  Rest rest() override;

 private:
  api::StoreCheck check() const { return record_.backup.store_check.value_or(api::StoreCheck{}); }

  Memory& memory_;
  Observation seen_;
  Step step_;
};

async::Task<Result<Done>> CheckTurn::look() {
  seen_ = observe(services_, *cluster_);
  if (!seen_.may_begin && memory_.secret && memory_.secret->trouble) {
    memory_.secret_read_for.clear();  // it may be corrected by the time that a test can run
  }
  const bool is_due =
      memory_.secret_read_for != seen_.inputs || services_.clock.now() >= memory_.read_secret_at;
  if (seen_.may_begin && is_due) {
    auto reading =
        read_secret(services_.api, cluster_->key.namespace_, api::store_target(seen_.target));
    memory_.secret = co_await std::move(reading);
    memory_.secret_read_for = seen_.inputs;
    const bool is_fine = memory_.secret && !memory_.secret->trouble;
    memory_.read_secret_at = services_.clock.now() + (is_fine ? kReadSecret : kReadSecretSoon);
  }
  seen_.secret = memory_.secret;
  const auto order = order_of(check());
  if (order.job.empty()) {
    memory_.created.clear();
  } else {
    const bool created = memory_.created.contains(order.job);
    auto stored = read_stored_snapshot_job(services_.store, *cluster_, order, created);
    auto reading = with_words(services_.api, cluster_, order, std::move(stored));
    auto job = co_await std::move(reading);
    CO_RETURN_IF_ERROR(job);
    seen_.job = std::move(job).value();
  }
  step_ = decide(record_.backup, seen_);
  // Validation is too dear for every look at a settled cluster.
  if ((acts() || step_.next != record_.backup) &&
      !refusal_of_backups(api::validate(*cluster_)).empty()) {
    seen_.may_begin = false;
    step_ = decide(record_.backup, seen_);
  }
  co_return Done{};
}

async::Task<Outcome> CheckTurn::perform() {
  const auto order = order_of(check());
  if (step_.act == Step::Act::DeleteJob) {
    memory_.created.erase(order.job);  // if status is not stored, the test just runs again
    co_return co_await delete_snapshot_job(services_, cluster_, order.job);
  }
  const auto replicas = servers::running_replicas(services_.store, *cluster_);
  co_return co_await make_snapshot_job(
      services_, cluster_, record_, order, replicas, memory_.created);
}

bool CheckTurn::conclude(const Outcome& outcome) {
  next_ = record_;
  if (step_.act == Step::Act::CreateJob && outcome.refused()) {
    next_.backup = failed(record_.backup, "BackupJobRefused", outcome.message, seen_.now);
  } else if (outcome.done() || outcome.refused()) {
    next_.backup = step_.next;
  }
  return next_ != record_;
}

Rest CheckTurn::rest() {
  if (acts() || next_ != record_) {
    return {};
  }
  async::Duration after = time_until(step_.until, services_.clock.wall_now());
  if (seen_.may_begin && !api::store_target(seen_.target).credentials_secret.empty()) {
    after = std::min(after,
                     std::max<async::Duration>(memory_.read_secret_at - services_.clock.now(),
                                               std::chrono::milliseconds{1}));
  }
  return {after, check().job.empty(), seen_.wanted};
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
  return std::make_unique<CheckTurn>(services, std::move(cluster), memory);
}

}  // namespace baokeeper::operations::store_check
