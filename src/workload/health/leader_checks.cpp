#include "leader_checks.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/servers/ask.hpp"

#include <utility>
#include <vector>

namespace baokeeper::workload {
namespace {

class LeaderChecks {
 public:
  LeaderChecks(const Services& services,
               const std::map<ClusterKey, std::unique_ptr<Memory>>& memories,
               std::function<void(const ClusterKey&)> look_at)
      : services_(services),
        memories_(memories),
        look_at_(std::move(look_at)),
        questions_(services.context) {}

  async::Task<void> run() { co_await questions_.close_after(sweep()); }

 private:
  /// Null where there is nobody to ask.
  LeaderMemory* leader_of(const ClusterKey& key) const {
    const auto found = memories_.find(key);
    LeaderMemory* leader = found == memories_.end() ? nullptr : &found->second->health.leader;
    return leader != nullptr && leader->at ? leader : nullptr;
  }

  /// The questions are spread over the period, so that their handshakes do not come at once.
  async::Task<void> sweep() {
    for (;;) {
      const async::TimePoint began = services_.clock.now();
      std::vector<ClusterKey> keys;
      for (const auto& [key, memory] : memories_) {
        if (memory->health.leader.at && services_.may_write()) {
          keys.push_back(key);
        }
      }
      const async::Duration period = kBetweenLeaderChecks;
      for (std::ptrdiff_t turn = 0; turn < std::ssize(keys); ++turn) {
        co_await services_.clock.sleep_until(began + period * turn / std::ssize(keys));
        questions_.spawn("ask a leader", ask(keys[static_cast<std::size_t>(turn)]));
      }
      co_await services_.clock.sleep_until(began + period);
    }
  }

  async::Task<void> ask(ClusterKey key) {
    const LeaderMemory* before = leader_of(key);
    if (before == nullptr) {
      co_return;
    }
    const bao::Endpoint at = *before->at;
    async::Clock& clock = services_.clock;
    const auto health = co_await async::with_deadline<bao::Health>(
        clock, clock.now() + servers::kPatience, services_.bao.health(at));
    LeaderMemory* leader = leader_of(key);
    if (leader == nullptr || leader->at->address != at.address) {
      co_return;
    }
    const bool leads = health && health->active();
    leader->heard_at = leads ? clock.now() : leader->heard_at;
    if (std::exchange(leader->is_in_doubt, !leads) == leads) {
      look_at_(key);
    }
  }

  const Services& services_;
  const std::map<ClusterKey, std::unique_ptr<Memory>>& memories_;
  std::function<void(const ClusterKey&)> look_at_;
  async::TaskGroup questions_;
};

}  // namespace

/// A standby site has no leader of its own, and reports that of its primary.
void note_missing_leader(Pass& pass) {
  // Long enough for one check of the leader.
  constexpr async::Duration kAtFirstLook = kBetweenLeaderChecks + servers::kPatience;
  LeaderMemory& leader = pass.memory.health.leader;
  const async::TimePoint now = pass.services.clock.now();
  const auto ready = api::read_condition(pass.cluster.status, api::condition::kReady);
  if (!leader.heard_at) {
    const bool was_ready = ready && ready->status == api::ConditionStatus::True;
    leader.heard_at = now - kLeaderPatience + (was_ready ? kAtFirstLook : async::Duration{});
  }
  if (api::has_no_votes(pass.cluster) || api::follows_peer(pass.cluster) ||
      (pass.facts.moving.state == status::MovingIn::State::Running && !pass.facts.moving.serves)) {
    return;
  }
  const async::Duration left = *leader.heard_at + kLeaderPatience - now;
  pass.facts.unled = left <= async::Duration::zero();
  if (!pass.facts.unled && (leader.is_in_doubt || pass.facts.active.empty())) {
    pass.requeue_after(left);
  }
}

async::Task<void> check_leaders(const Services& services,
                                const std::map<ClusterKey, std::unique_ptr<Memory>>& memories,
                                std::function<void(const ClusterKey&)> look_at) {
  LeaderChecks checks(services, memories, std::move(look_at));
  co_await checks.run();
}

}  // namespace baokeeper::workload
