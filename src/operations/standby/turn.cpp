#include "turn.hpp"

#include "../cluster_memory.hpp"
#include "../job/make_once.hpp"
#include "../known_cluster.hpp"
#include "../phased/progress.hpp"
#include "../recovery/decide.hpp"
#include "../removal.hpp"
#include "decide.hpp"
#include "next_status.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/job/peer_action.hpp"
#include "baokeeper/servers/raft.hpp"

namespace baokeeper::operations::standby {
namespace {

using api::StandbyPhase;

constexpr std::chrono::seconds kAtRest{10};

class StandbyTurn final : public ClusterTurn {
 public:
  StandbyTurn(const Services& services, std::shared_ptr<const api::Cluster> cluster, Memory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.act != Act::None; }
  async::Task<Outcome> perform() override;
  bool conclude(const Outcome& outcome) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  bool confirms_rejoin() const {
    return record_.recovery && recovery::awaits_peer_leader(*record_.recovery);
  }
  async::Task<Outcome> move_peers();
  servers::Verdict ask_gate(servers::Change change, const std::string& server) const;
  async::Task<Outcome> remove_peer();
  async::Task<Outcome> replace_server();

  Memory& memory_;
  Observation seen_;
  Step step_;
  bool skipped_ = false;
  bool succeeded_ = true;
};

async::Task<Result<Done>> StandbyTurn::look() {
  seen_ = glance(services_, *cluster_, memory_);
  // A recovery changes much within seconds, and must not wait for a peer that is gone each time.
  const auto recovering = api::recovery_phase(*cluster_);
  skipped_ =
      !confirms_rejoin() && recovering != api::RecoveryPhase::Idle &&
      (recovering >= api::RecoveryPhase::Fencing || services_.clock.now() < memory_.next_look);
  if (skipped_) {
    step_ = go_on(record_);
    co_return Done{};
  }
  if (seen_.peer && record_.standby && !record_.standby->nonce.empty()) {
    seen_ = co_await observe(services_, cluster_, memory_);
    memory_.next_look = services_.clock.now() + kAtRest;
    const auto now_known = known_in(services_, cluster_->key, memory_);
    if (!now_known || now_known->generation != cluster_->generation ||
        now_known->annotations != cluster_->annotations) {
      co_return make_error(ErrorKind::Conflict, "the cluster has changed");
    }
  }
  step_ = decide(record_, seen_);
  co_return Done{};
}

async::Task<Outcome> StandbyTurn::move_peers() {
  job::PeerInputs inputs;
  inputs.action = step_.subject;
  inputs.operation = standby_of(record_).nonce;
  inputs.blue = peer_ids(seen_);
  inputs.green = seen_.our_ids();
  if (step_.subject == "join") {  // here it only takes votes back
    std::erase_if(inputs.green, [this](const std::string& id) {
      return servers::find_peer(seen_.raft, id) == nullptr;
    });
  }
  auto places = endpoints_of(*cluster_, seen_, memory_);
  for (const auto* ids : {&inputs.blue, &inputs.green}) {
    for (const std::string& id : *ids) {
      inputs.servers[id] = places[id];
    }
  }
  inputs.login.secret = memory_.token.value_or(bao::Token());
  inputs.sync_threshold = 100;
  inputs.timeout = std::chrono::seconds{20};  // then the next iteration looks at everything again
  job::PeerAction action(services_.context, services_.clock, services_.bao, std::move(inputs));
  co_await action.run();
  co_return action.result().outcome == job::Outcome::Failed ? refused(action.result().message)
                                                            : Outcome{};
}

servers::Verdict StandbyTurn::ask_gate(servers::Change change, const std::string& server) const {
  servers::Quorum quorum = servers::quorum_of({&seen_.ours}, seen_.raft);
  if (!seen_.raft) {  // it is joining, and has no login yet
    assume_votes(quorum, {});
    quorum.member(seen_.peer_leader).leads = true;
  }
  return may(std::move(quorum), change, server);
}

async::Task<Outcome> StandbyTurn::remove_peer() {
  auto places = endpoints_of(*cluster_, seen_, memory_);
  const auto verdict = ask_gate(servers::Change::RemovePeer, step_.subject);
  if (!verdict.permit) {
    co_return failed(verdict.message);
  }
  const servers::Leader leader{
      seen_.peer_leader, places[seen_.peer_leader], memory_.token.value_or(bao::Token())};
  co_return outcome_of(co_await servers::send_change(services_.bao, leader, *verdict.permit));
}

async::Task<Outcome> StandbyTurn::replace_server() {
  const std::string& ns = cluster_->key.namespace_;
  std::vector<std::pair<kube::Ref, std::string>> objects;
  if (step_.act == Act::ReplaceVolume) {
    const servers::ClaimView& claim = seen_.ours.claims.at(step_.ordinal);
    objects.emplace_back(kube::Ref{kube::kPersistentVolumeClaims, {ns, claim.name}}, claim.uid);
  }
  if (const auto pod = seen_.ours.pods.find(step_.ordinal); pod != seen_.ours.pods.end()) {
    objects.emplace_back(kube::Ref{kube::kPods, {ns, pod->second.name}}, pod->second.uid);
  }
  const auto verdict = ask_gate(
      step_.act == Act::ReplaceVolume ? servers::Change::EmptyVolume : servers::Change::Restart,
      seen_.ours.pod_name(step_.ordinal));
  for (const auto& [ref, uid] : objects) {
    auto gone = co_await take_down(services_, cluster_, verdict, ref.resource, uid);
    if (!gone.done()) {
      co_return gone;
    }
    // The next decision must not take this server for one that runs.
    const auto read = co_await services_.api.get(ref);
    if (read) {
      services_.store.write_through(ref.resource, *read, 0);
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> StandbyTurn::perform() {
  return step_.act == Act::MovePeers    ? move_peers()
         : step_.act == Act::RemovePeer ? remove_peer()
                                        : replace_server();
}

bool StandbyTurn::conclude(const Outcome& outcome) {
  succeeded_ = outcome.done();
  next_ = step_.next;
  if (outcome.refused()) {
    api::StandbyStatus& status = standby_of(next_);
    status.waiting_reason = "StandbyBlocked";
    status.waiting_for = phased::retry_message(
        step_.message.empty() ? "Votes move between the sites." : step_.message, outcome.message);
  }
  return next_ != record_;
}

void StandbyTurn::tell(bool /*stored*/) {
  const Teller teller{services_, *cluster_, "Standby"};
  if (succeeded_ && !step_.event.empty()) {
    teller.audit(step_.event, {{"message", step_.message}});
    if (step_.event == "SwitchOverRefused" || step_.event == "VolumeReplaced") {
      teller.warn(step_.event, step_.message);
    } else {
      teller.event(step_.event, step_.message);
    }
  }
  const auto is_in = [this](StandbyPhase phase) {
    return next_.standby && next_.standby->phase == phase;
  };
  for (int row = 0; row <= static_cast<int>(StandbyPhase::HandingOver); ++row) {
    const auto phase = static_cast<StandbyPhase>(row);
    teller.set("openbao_standby_phase",
               is_in(phase) ? std::optional(1.0) : std::nullopt,
               {std::string(api::to_string(phase))});
  }
  if (!is_in(StandbyPhase::Following)) {
    teller.set("baokeeper_cluster_standby_lag_seconds", std::nullopt);
  } else if (seen_.caught_up_at) {
    teller.set("baokeeper_cluster_standby_lag_seconds",
               std::chrono::duration<double>(seen_.lag).count());
  }
}

Rest StandbyTurn::rest() {
  if (!next_.standby) {
    return {kNever, true};
  }
  if (succeeded_ && (step_.act == Act::MovePeers || (!acts() && !step_.event.empty()))) {
    memory_.waits = 0;
    return {};
  }
  const api::StandbyStatus& status = *next_.standby;
  const bool on_its_way =
      status.switch_requested_at || confirms_rejoin() || acts() ||
      status.waiting_reason == "PrimaryUnreachable" ||
      (status.phase != StandbyPhase::Following && status.phase != StandbyPhase::Leading) ||
      (status.phase == StandbyPhase::Leading && seen_.our_leader.empty());
  if (skipped_ || seen_.paused || !on_its_way) {
    memory_.waits = 0;
    return {kAtRest};
  }
  constexpr unsigned kEagerLooks = 60;
  return {memory_.waits++ < kEagerLooks ? std::chrono::seconds{1} : kAtRest};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  const auto read = cluster_in(services, key);
  // Without its finalizer, a cluster may also lack the annotations that say that it is a copy.
  if (read && !read->status.contains("standby") &&
      (!api::standby_spec(*read) || !api::field_of_original(*read).empty() ||
       !read->has_finalizer(api::kClusterFinalizer))) {
    return nothing_to_do();
  }
  Memory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  return cluster && cluster->release()
             ? std::make_unique<StandbyTurn>(services, std::move(cluster), memory)
             : nullptr;
}

}  // namespace baokeeper::operations::standby
