#include "turn.hpp"

#include "../restore/isolation.hpp"
#include "../teller.hpp"
#include "../upgrade/trial.hpp"
#include "copy_turn.hpp"
#include "observe.hpp"
#include "perform.hpp"

#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::rehearsal {
namespace {

using api::RehearsalPhase;

// The copy's objects do not wake the live cluster. A look at them in the store costs no request.
constexpr std::chrono::milliseconds kSoon{250};
constexpr std::chrono::seconds kLater{2};
constexpr std::chrono::seconds kYoungPhase{30};

class RehearsalTurn final : public ClusterTurn {
 public:
  RehearsalTurn(const Services& services,
                std::shared_ptr<const api::Cluster> cluster,
                upgrade::Memory& memory)
      : ClusterTurn(services, std::move(cluster)),
        memory_(memory),
        status_(api::rehearsal_status(*cluster_)) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.act != Act::None; }
  async::Task<Outcome> perform() override {
    return rehearsal::perform(services_, cluster_, step_, seen_, memory_);
  }
  bool conclude(const Outcome& outcome) override;
  void tell(bool stored) override;
  Rest rest() override;

 private:
  async::Task<void> ask_checks();
  bool begins() const {
    return step_.next && (!status_ || status_->operation_id != step_.next->operation_id);
  }

  upgrade::Memory& memory_;
  Status status_;
  Observation seen_;
  Step step_;
};

/// What would refuse the upgrade is said without a copy. What may pass is the upgrade's matter.
async::Task<void> RehearsalTurn::ask_checks() {
  auto asked = std::make_shared<const api::Cluster>(asking_for(*cluster_, *seen_.target));
  const auto result = co_await upgrade::check_as_if(services_, cluster_, asked, record_, memory_);
  const std::string as_if =
      seen_.target->request.empty()
          ? ""
          : fmt::format("If spec asked for what annotation {} names, a check would refuse it: ",
                        api::kRehearseAnnotation);
  for (const api::UpgradeCheck& check : result.checks) {
    const auto rows = upgrade::checks();
    const auto row = std::ranges::find(rows, check.name, &upgrade::CheckRow::name);
    if (!seen_.refusal && row != rows.end() && !row->transient &&
        check.verdict == api::CheckVerdict::Refused) {
      seen_.refusal = Problem{row->reason, as_if + check.message};
    }
    if (row != rows.end() && !row->transient && check.verdict == api::CheckVerdict::Unknown) {
      seen_.doubt = check.message;
    }
    if (check.name == "OneLeader") {
      seen_.has_leader = check.verdict == api::CheckVerdict::Passed;
    }
  }
}

async::Task<Result<Done>> RehearsalTurn::look() {
  seen_ = observe(services_, *cluster_, status_, memory_);
  if (needs_checks(status_, seen_)) {
    co_await ask_checks();
  }
  if (needs_isolation_proof(status_, seen_)) {
    restore::Observation as_restore;
    as_restore.isolation = seen_.isolation;
    const auto asked = co_await restore::ask_isolation(
        services_.api, std::make_shared<const api::Restore>(seen_.stand_in), as_restore);
    CO_RETURN_IF_ERROR(asked);
    seen_.isolation = asked->isolation;
    seen_.isolation_asked = true;
  }
  step_ = decide(status_, seen_);
  co_return Done{};
}

bool RehearsalTurn::conclude(const Outcome& outcome) {
  if (outcome.refused() && step_.next) {
    step_.next =
        failed_with(*step_.next,
                    {"RehearsalNotPossible", "The copy cannot be made: " + outcome.message},
                    seen_.now);
  }
  next_ = record_;
  if (step_.next != status_) {
    next_.write(schema::kStatus.rehearsal, step_.next);
  }
  // The retry has had its effect here. A blue-green upgrade that was taken back still needs it.
  const bool is_awaited = record_.blue_green && record_.blue_green->failed_target;
  if (begins() && step_.next->request.empty() && !seen_.retry.empty() && !is_awaited) {
    next_.handled.retry = seen_.retry;
  }
  return next_ != record_;
}

void RehearsalTurn::tell(bool stored) {
  if (!stored) {
    return;
  }
  const Teller teller(services_, *cluster_, "Upgrade");
  const Status& now = step_.next;
  if (!step_.withdrawn.empty()) {
    teller.event("RehearsalWithdrawn",
                 fmt::format("The rehearsal of {} is given up, and its copy is deleted. {}",
                             status_->target_version,
                             step_.withdrawn));
  } else if (begins()) {
    teller.event("Rehearsing",
                 fmt::format("The upgrade from {} to {} is rehearsed on a copy; no server changes "
                             "meanwhile.",
                             now->from_version,
                             now->target_version));
  } else if (now && now->has_ended() && !status_->has_ended()) {
    const bool passed = now->phase == RehearsalPhase::Passed;
    teller.count("openbao_upgrade_rehearsals_total", {passed ? "passed" : "failed"});
    teller.audit(passed ? "RehearsalPassed" : "RehearsalFailed",
                 {{"target_version", now->target_version}, {"reason", now->reason}});
    if (!passed) {
      teller.warn("RehearsalFailed", now->reason + ": " + now->message);
    } else if (now->reason == "RehearsalIncomplete") {
      teller.warn(now->reason, now->message);
    } else {
      teller.event(now->reason, now->message);
    }
  } else if (now && now->overridden && !status_->overridden) {
    teller.warn("RehearsalOverridden",
                fmt::format("The rehearsal of {} failed, and spec.upgrade.skipChecks lets the "
                            "upgrade begin: {}",
                            now->target_version,
                            now->message));
  }
}

Rest RehearsalTurn::rest() {
  const Status& now = step_.next;
  const bool moved =
      now.has_value() != status_.has_value() || (now && (now->phase != status_->phase || begins()));
  if (moved) {
    // The upgrade begins before the copy is deleted, or a restart that has waited would come first.
    return now && now->phase == RehearsalPhase::Passed ? Rest{kSoon} : Rest{};
  }
  if (!now || now->has_ended()) {
    return acts() ? Rest{kLater} : Rest{kNever, true};
  }
  const bool asks = needs_checks(status_, seen_);
  return {!asks && seen_.now - now->phase_started_at < kYoungPhase ? async::Duration(kSoon)
                                                                   : async::Duration(kLater)};
}

}  // namespace

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<upgrade::Memory>& memories) {
  upgrade::Memory& memory = memory_of(services, key, memories);
  auto cluster = known_in(services, key, memory);
  if (!cluster) {
    return nullptr;
  }
  const ClusterKey live{key.namespace_,
                        std::string(cluster->annotation(api::kRehearsalOfAnnotation))};
  const auto live_uid = cluster->annotation(api::kRestoreTargetAnnotation);
  if (!live.name.empty() && key.name == api::rehearsal_copy_name(live, live_uid)) {
    return turn_of_copy(services, std::move(cluster), memory);
  }
  return std::make_unique<RehearsalTurn>(services, std::move(cluster), memory);
}

}  // namespace baokeeper::operations::rehearsal
