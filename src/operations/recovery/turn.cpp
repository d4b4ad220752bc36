#include "turn.hpp"

#include "../cluster_memory.hpp"
#include "../job/make_once.hpp"
#include "../job/outdated.hpp"
#include "../known_cluster.hpp"
#include "../phased/progress.hpp"
#include "decide.hpp"
#include "decide_survey.hpp"
#include "next_status.hpp"
#include "observe.hpp"

#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::recovery {
namespace {

using api::RecoveryPhase;

class RecoveryTurn final : public ClusterTurn {
 public:
  RecoveryTurn(const Services& services,
               std::shared_ptr<const api::Cluster> cluster,
               ClusterMemory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.act != Act::None; }
  async::Task<Outcome> perform() override;
  bool conclude(const Outcome& outcome) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  async::Task<void> ask(servers::ServerSet set, bool serves);
  async::Task<void> count_voters(bao::Endpoint leader);
  async::Task<Outcome> create_copy();
  async::Task<Outcome> create_pods();
  async::Task<Outcome> delete_targets();
  RecoveryPhase phase() const {
    return next_.recovery ? next_.recovery->phase : RecoveryPhase::Idle;
  }

  ClusterMemory& memory_;
  Observation seen_;
  Step step_;
  bool succeeded_ = true;
};

async::Task<void> RecoveryTurn::ask(servers::ServerSet set, bool serves) {
  servers::Endpoints endpoints;
  for (const auto& [ordinal, pod] : set.pods) {
    if (servers::may_answer(pod)) {
      endpoints.emplace(ordinal, servers::endpoint_of(*cluster_, pod, memory_.ca_pem));
    }
  }
  set.servers = co_await servers::ask_non_voters(services_, endpoints);
  std::optional<bao::Endpoint> leader;
  for (const auto& [ordinal, server] : set.servers) {
    const servers::PodView& pod = set.pods.at(ordinal);
    if (server.active) {
      seen_.leader = pod.name;
      leader = endpoints.at(ordinal);
    } else if (!server.answered && pod.ready && pod.labelled_active && seen_.obstacle.empty()) {
      seen_.obstacle = fmt::format(
          "{} is Ready and labelled as active, and does not answer the operator: it may well lead. "
          "If it does not, delete that pod.",
          pod.name);
    }
  }
  if (serves) {
    seen_.servers = std::move(set);
  }
  if (leader && api::recovery_phase(*cluster_) == RecoveryPhase::Regrowing) {
    co_await count_voters(std::move(*leader));
  }
}

async::Task<void> RecoveryTurn::count_voters(bao::Endpoint leader) {
  const auto raft = co_await servers::raft_now(services_, cluster_, std::move(leader), memory_);
  if (raft) {
    seen_.voters = static_cast<int>(std::ranges::count(raft->peers, true, &servers::Peer::voter));
  } else if (is_transient(raft.error().kind)) {
    seen_.voters = 0;
  }
}

async::Task<Result<Done>> RecoveryTurn::look() {
  seen_ = observe(services_.store, *cluster_, memory_.spec_problem, services_.clock.wall_now());
  if (needs_answers(record_, seen_)) {
    co_await servers::read_authority(services_, cluster_, memory_);
    co_await ask(seen_.servers, true);
    if (const auto green = api::green_colour(*cluster_)) {
      co_await ask(servers::read_set(services_.store, *cluster_, green->revision), false);
    }
    // A person may have cancelled while the servers were asked.
    const auto now_known = known_in(services_, cluster_->key, memory_);
    if (!now_known || now_known->annotations != cluster_->annotations) {
      co_return make_error(ErrorKind::Conflict, "the cluster has changed");
    }
  }
  step_ = decide(record_, seen_);
  co_return Done{};
}

async::Task<Outcome> RecoveryTurn::create_copy() {
  const api::RecoveryStatus status = recovery_of(record_);
  const Volume* survivor = seen_.volume(status.survivor);
  const auto storage_class = text_at(cluster_->spec, schema::kSpec.storage.storageClassName);
  const std::string node =
      survivor == nullptr ? "" : node_for_copy(status, *survivor, storage_class);
  auto claim = resources::first_claim(*cluster_,
                                      status.next_generation,
                                      status.operation_id,
                                      survivor == nullptr ? "" : survivor->claim.request,
                                      node);
  const std::string name = claim.ref.key.name;
  const auto made = co_await make_once(services_, std::move(claim), memory_.created);
  if (!made) {
    co_return outcome_of(made.error());
  }
  const bool ours =
      !kube::is_deleting(*made) &&
      kube::annotation_of(*made, api::kUpgradeOperationAnnotation) == status.operation_id;
  co_return ours ? Outcome{}
                 : refused(fmt::format("PersistentVolumeClaim {} exists already", name));
}

async::Task<Outcome> RecoveryTurn::create_pods() {
  const resources::Inputs inputs = job_inputs(services_, *cluster_, record_.release, 1);
  for (const resources::VolumeTask& task : step_.tasks) {
    auto pod = with_spec_generation(resources::volume_pod(inputs, task), *cluster_);
    const auto made = co_await make_once(services_, std::move(pod), memory_.created);
    if (!made) {
      co_return outcome_of(made.error());
    }
  }
  co_return Outcome{};
}

/// Pods go by force: one on a node that is gone would never end, and no later server has its name.
/// What proves that a server has stopped is the lock on its files.
async::Task<Outcome> RecoveryTurn::delete_targets() {
  for (const Target& target : step_.targets) {
    kube::DeleteOptions options;
    options.uid = target.uid;
    options.propagation = "Background";
    if (target.ref.resource == kube::kPods) {
      options.grace_seconds = 0;
    }
    options.permit =
        servers::vouch<servers::Ground::Disposed>(servers::Change::Retire, target.ref.key.name)
            .server();
    const auto gone = co_await remove_if_there(services_, target.ref, std::move(options));
    if (gone.is(ErrorKind::Conflict)) {
      break;  // something of its name is still there, and a StatefulSet would make its pods again
    }
    if (!gone) {
      co_return outcome_of(gone.error());
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> RecoveryTurn::perform() {
  switch (step_.act) {
    case Act::TakeLock:
      return take_lock(claim_of(record_), lock::Existence::Gone, seen_.now);
    case Act::CreateCopy:
      return create_copy();
    case Act::CreatePods:
      return create_pods();
    default:
      return delete_targets();
  }
}

bool RecoveryTurn::conclude(const Outcome& outcome) {
  succeeded_ = outcome.done();
  next_ = succeeded_ ? step_.next : record_;
  if (succeeded_ && outcome.lock) {
    next_.lock = outcome.lock;
  }
  if (outcome.refused() && phase() != RecoveryPhase::Idle) {
    api::RecoveryStatus& status = recovery_of(next_);
    status.waiting_reason = "RecoveryBlocked";
    status.waiting_for =
        phased::retry_message("Pods and volumes are created or deleted.", outcome.message);
  }
  return next_ != record_;
}

void RecoveryTurn::tell(bool /*stored*/) {
  const Teller teller{services_, *cluster_, api::kRecoveryOperation};
  if (succeeded_ && !step_.event.empty()) {
    teller.audit(step_.event, {{"phase", std::string(api::to_string(phase()))}});
    if (step_.event == "RecoveryPhase" || step_.event == "RecoveryCompleted") {
      teller.event(step_.event, step_.message);
    } else {
      teller.warn(step_.event, step_.message);
    }
  }
  for (int row = 1; row <= static_cast<int>(RecoveryPhase::Regrowing); ++row) {
    const auto one = static_cast<RecoveryPhase>(row);
    teller.set("openbao_recovery_phase",
               one == phase() ? std::optional(1.0) : std::nullopt,
               {std::string(api::to_string(one))});
  }
}

Rest RecoveryTurn::rest() {
  constexpr std::chrono::seconds kWhileBlocked{5};
  if (!succeeded_) {
    return {kWhileBlocked};
  }
  if (step_.act == Act::Delete) {
    return {std::chrono::milliseconds{100}};  // until the watch has told
  }
  if (acts() || !step_.event.empty()) {
    memory_.waits = 0;
    return {};
  }
  if (phase() == RecoveryPhase::Idle || seen_.paused || seen_.deleting) {
    // After a recovery every change of a pod is worth a look: old servers may have come back.
    return {kNever, api::raft_generation(*cluster_) == 0 && seen_.spent_pods.empty()};
  }
  return {phase() == RecoveryPhase::AwaitingApproval ? kWhileBlocked
                                                     : next_question(memory_.waits++)};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<ClusterMemory>& memories) {
  const auto read = cluster_in(services, key);
  if (read && !read->status.contains("recovery") &&
      read->annotation(api::kRecoverAnnotation).empty()) {
    return nothing_to_do();
  }
  ClusterMemory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  // Without a release, status is being brought back from the volumes.
  return cluster && cluster->release()
             ? std::make_unique<RecoveryTurn>(services, std::move(cluster), memory)
             : nullptr;
}

}  // namespace baokeeper::operations::recovery
