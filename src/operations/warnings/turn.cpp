#include "turn.hpp"

#include "../known_cluster.hpp"
#include "checks.hpp"
#include "next_status.hpp"
#include "tell.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

constexpr async::Duration kAtRest = std::chrono::seconds{30};
/// A flood fills a small memory limit within two minutes.
constexpr async::Duration kWithLimit = std::chrono::seconds{15};
/// OpenBao's metrics change no faster.
constexpr async::Duration kWhileBusy = std::chrono::seconds{10};
constexpr async::Duration kDuringScan = std::chrono::milliseconds{250};
constexpr async::Duration kHurry = std::chrono::minutes{1};

/// Each look is a TLS handshake, so an operator with very many clusters looks less often.
async::Duration crowd_pause(const Services& services) {
  const auto clusters = static_cast<std::int64_t>(services.store.size(kube::kOpenBaoClusters));
  return std::min<async::Duration>(clusters * std::chrono::milliseconds{100},
                                   std::chrono::minutes{10});
}

/// A new leader has no gauges yet, and a new operator has more urgent work.
async::Duration first_pause(const Services& services, const ClusterKey& key) {
  constexpr std::int64_t kSlots = 1000;
  const auto slot = static_cast<std::int64_t>(std::hash<std::string>()(key.text()) % kSlots);
  return std::chrono::seconds{20} +
         std::chrono::floor<std::chrono::seconds>(crowd_pause(services) * slot / kSlots);
}

/// A standby has its primary's data, and a disposable copy its original's: those warn of it.
bool is_inspected(const api::Cluster& cluster, const api::WarningSettings& settings) {
  const bool is_copy = !cluster.annotation(api::kRestoreTargetAnnotation).empty() &&
                       cluster.deletion_policy() == api::DeletionPolicy::DeleteAll;
  return settings.enabled && !is_copy && !api::follows_peer(cluster);
}

/// Changes when a person edits the thresholds, or any annotation.
std::size_t request_hash(const api::Cluster& cluster) {
  std::string text = kube::canonical_text(at(cluster.spec, schema::kSpec.warnings));
  for (const auto& [name, value] : cluster.annotations) {
    text.append(name).append("=").append(value);
  }
  return std::hash<std::string>()(text);
}

/// Most turns come from changes of other objects, and end here.
class WaitingTurn final : public Turn {
 public:
  explicit WaitingTurn(async::Duration left) : left_(left) {}

  async::Task<Result<Done>> look() override { co_return Done{}; }
  bool acts() const override { return false; }
  async::Task<Outcome> perform() override { co_return Outcome{}; }
  bool conclude(const Outcome& /*outcome*/) override { return false; }
  async::Task<Result<Done>> store(bool /*exclusive*/) override { co_return Done{}; }
  void tell(bool /*stored*/) override {}
  Rest rest() override { return {left_}; }

 private:
  async::Duration left_;
};

class InspectionTurn final : public ClusterTurn {
 public:
  InspectionTurn(const Services& services,
                 std::shared_ptr<const api::Cluster> cluster,
                 Memory& memory)
      : ClusterTurn(services, std::move(cluster)),
        memory_(memory),
        settings_(api::warning_settings(*cluster_)),
        before_(api::warnings_status(cluster_->status)),
        after_(memory.unsaved.value_or(before_)) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return false; }
  async::Task<Outcome> perform() override { co_return Outcome{}; }
  bool conclude(const Outcome& outcome) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  void note_request();
  void stand_still();
  async::Task<void> inspect();

  Memory& memory_;
  api::WarningSettings settings_;
  api::WarningsStatus before_;
  api::WarningsStatus after_;
  bool stands_still_ = false;
};

void InspectionTurn::note_request() {
  const async::TimePoint now = services_.clock.now();
  const std::size_t asked = request_hash(*cluster_);
  const auto earlier = std::exchange(memory_.asked, asked);
  if (!earlier) {
    memory_.next_look = now + first_pause(services_, cluster_->key);
  } else if (*earlier != asked) {
    // The annotation may ask for another operation, which goes first.
    memory_.next_look = now + std::chrono::seconds{3};
    memory_.hurry_until = now + kHurry;
    memory_.login.next_try = memory_.metrics.failing.next_try = {};
    memory_.metrics.last = {};
    memory_.pki = {};
    memory_.placement = {};
  }
}

/// What was read before a restore or a pause says nothing about the time after it.
void InspectionTurn::stand_still() {
  stands_still_ = true;
  memory_.unsaved.reset();
  measure_figures(services_, *cluster_, memory_, std::nullopt);
}

async::Task<void> InspectionTurn::inspect() {
  Visit visit{services_, cluster_, settings_, memory_, after_};
  const std::optional<Time> slow_start = co_await check_starts(visit);
  const bool answers = co_await meet_leader(visit);
  if (answers) {
    co_await check_metrics(visit);
  }
  // A scan could hold up the turns of an upgrade, and nothing that it finds is that urgent.
  const bool scans = answers && api::busy_operation(*cluster_) == nullptr;
  if (scans) {
    co_await check_pki(visit);
  }
  measure_figures(services_,
                  *cluster_,
                  memory_,
                  answers ? std::optional(visit.leader.memory_limit) : std::nullopt);
  async::Duration pause =
      std::max(visit.leader.memory_limit.empty() ? kAtRest : kWithLimit, crowd_pause(services_));
  if (scans && memory_.pki.scan) {
    pause = kDuringScan;
  } else if (memory_.metrics.history.is_rising() || memory_.metrics.follow_up || visit.hurries()) {
    pause = kWhileBusy;
  }
  memory_.next_look =
      visit.now() + std::min(pause, time_until(slow_start, services_.clock.wall_now()));
}

async::Task<Result<Done>> InspectionTurn::look() {
  if (cluster_->deleting || cluster_->paused()) {
    after_ = before_;
    stand_still();
  } else if (!is_inspected(*cluster_, settings_)) {
    after_ = {};
    stand_still();
  } else if (!cluster_->initialized() || api::is_blocked(api::Action::Inspect, *cluster_)) {
    drop_ignored(after_, settings_);
    stand_still();
  } else {
    drop_ignored(after_, settings_);
    note_request();
    const bool is_due = services_.clock.now() >= memory_.next_look;
    if (is_due || crowd_pause(services_) < kAtRest) {
      Visit visit{services_, cluster_, settings_, memory_, after_};
      co_await check_placement(visit);
    }
    if (is_due) {
      co_await inspect();
    }
  }
  co_return Done{};
}

bool InspectionTurn::conclude(const Outcome& /*outcome*/) {
  next_ = record_;
  next_.write(schema::kStatus.warnings, after_.empty() ? std::nullopt : std::optional(after_));
  if (after_ != before_) {
    memory_.unsaved = after_;  // the checks do not read it again if this write fails
  }
  return after_ != before_;
}

void InspectionTurn::tell(bool stored) {
  memory_.unsaved.reset();
  memory_.version = cluster_->resource_version;
  if (stored) {
    tell_changes(services_, *cluster_, before_, after_);
  }
  measure_warnings(services_, *cluster_, after_);
}

Rest InspectionTurn::rest() {
  if (stands_still_) {
    return {kNever, true};  // and the driver drops the memory
  }
  return {std::max<async::Duration>(memory_.next_look - services_.clock.now(),
                                    std::chrono::milliseconds{1})};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories) {
  const auto* cached = services.store.find(kube::kOpenBaoClusters, key);
  Memory& memory = memories.of(key, std::string(cached->uid()));
  const async::Duration left = memory.next_look - services.clock.now();
  if (memory.version == cached->resource_version() && !memory.unsaved &&
      left > async::Duration::zero()) {
    return std::make_unique<WaitingTurn>(left);
  }
  auto cluster = cluster_in(services, key);
  return cluster ? std::make_unique<InspectionTurn>(services, std::move(cluster), memory) : nullptr;
}

}  // namespace baokeeper::operations::warnings
