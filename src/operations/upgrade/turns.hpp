// What the turns of upgrades have in common: how they look, when they look again, the cluster as
// the store has it, and which waits are worth a write. Reactor thread only.
#pragma once

#include "../driver.hpp"
#include "../snapshot/ask_snapshot.hpp"
#include "../snapshot/gate.hpp"
#include "../teller.hpp"
#include "memory.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/store.hpp"

#include <memory>
#include <optional>
#include <string>

namespace baokeeper::operations::upgrade {

/// While somebody else has to act and no watch tells: a lock, a person.
inline constexpr std::chrono::seconds kRarely{30};
/// A wait is written down once it lasts: most are over before anybody has read them.
inline constexpr std::chrono::seconds kWaitThatLasts{3};
/// Whether `next` may stay unwritten, because all that it adds is a wait for `words` that has only
/// begun. Else `next` says since when it waits. Status: of one kind of upgrade.
template <class Status>
bool is_passing_wait(const std::string& words,
                     const std::optional<Status>& before,
                     std::optional<Status>& next,
                     Memory& memory,
                     WallTime now) {
  if (memory.waits_for != words) {
    memory.waits_for = words;
    memory.waits_since = now;
  }
  if (!before || !next || before->failure || before->paused_at) {
    return false;
  }
  if (now - memory.waits_since >= kWaitThatLasts) {
    next->waiting_since =
        next->waiting_for == before->waiting_for
            ? before->waiting_since
            : std::optional(std::chrono::floor<std::chrono::seconds>(memory.waits_since));
    return false;
  }
  return next->way_back == before->way_back && next->elections == before->elections;
}

/// How a turn of either kind of upgrade looks and decides. The types are those of one kind;
/// observe() and decide() are found beside them.
template <class Memory, class Answers, class Observation, class Step>
class TurnOfUpgrade : public ClusterTurn {
 public:
  TurnOfUpgrade(const Services& services,
                std::shared_ptr<const api::Cluster> cluster,
                Memory& memory)
      : ClusterTurn(services, std::move(cluster)), memory_(memory) {}

  async::Task<Result<Done>> look() final {
    if (has_nothing_to_do()) {
      memory_.token.reset();
      memory_.waits = 0;
      co_return Done{};
    }
    co_await servers::read_authority(services_, cluster_, memory_);
    const Answers answers = co_await ask_servers();
    // Spec and pods may have changed while the servers were asked.
    auto now_known = known_in(services_, cluster_->key, memory_);
    if (!now_known) {
      co_return Done{};
    }
    asked_ = true;
    cluster_ = std::move(now_known);
    read_record();
    seen_ = observed(answers);
    if (seen_.snapshot) {
      auto snapshot =
          co_await with_words(services_.api, cluster_, order_under_way(gate()), *seen_.snapshot);
      CO_RETURN_IF_ERROR(snapshot);
      seen_.snapshot = std::move(snapshot).value();
    }
    step_ = decide(record_, seen_);
    reconsider();
    co_return Done{};
  }

 protected:
  /// Judged by the cluster and its objects alone, before anybody is asked.
  virtual bool has_nothing_to_do() = 0;
  virtual async::Task<Answers> ask_servers() = 0;
  /// May put another step before step_, for a reason that only memory has.
  virtual void reconsider() {}
  /// Sets record_ from cluster_.
  virtual void read_record() { record_ = record_of(*cluster_); }
  /// REQUIRES: record_ has an upgrade of this kind.
  virtual SnapshotGate gate() const = 0;

  Teller teller() const { return {services_, *cluster_, api::kUpgradeOperation}; }
  Observation observed(const Answers& answers) const {
    return observe(services_.store,
                   *cluster_,
                   record_,
                   answers,
                   memory_,
                   services_.openbao_repository,
                   services_.clock.wall_now());
  }

  Memory& memory_;
  Observation seen_;
  Step step_;
  bool asked_ = false;  // the servers: there is an upgrade, or one begins
  bool quiet_ = false;
  bool in_vain_ = false;
};

/// A turn of one kind of upgrade, on the cluster as it is now.
template <class UpgradeTurn, class Memory>
std::unique_ptr<Turn> begin_upgrade(const Services& services,
                                    const ClusterKey& key,
                                    Memories<Memory>& memories) {
  Memory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  // In these states another operation answers the requests in spec, or says which version runs.
  using enum api::State;
  for (const api::State state : {MovingIn, Fenced, Standby, SwitchingOver}) {
    if (cluster && api::is_in(state, *cluster)) {
      return nullptr;
    }
  }
  return cluster ? std::make_unique<UpgradeTurn>(services, std::move(cluster), memory) : nullptr;
}

}  // namespace baokeeper::operations::upgrade
