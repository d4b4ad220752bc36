#include "gate.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/progress.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>

namespace baokeeper::operations {
namespace {

using api::WallTime;
using StepKind = SnapshotStep::Kind;
using Verdict = SnapshotVerdict::Kind;

/// After the first attempt that failed; after the second, twice as long.
constexpr std::chrono::seconds kBetweenAttempts{30};
constexpr std::chrono::minutes kLongSnapshot{15};
constexpr std::size_t kLongestCause = 180;  // all of it is in the record of the snapshot

WallTime whole(WallTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

SnapshotStep wait(std::string message, std::optional<WallTime> until = {}) {
  return {StepKind::Wait, kSnapshotFailed, std::move(message), until};
}

std::string type_label(const SnapshotGate& gate) { return std::string(to_string(gate.type)); }

SnapshotVerdict verdict_of(const SnapshotGate& gate, const SnapshotSight& seen) {
  return seen.job ? judge_snapshot(order_under_way(gate), *seen.job) : SnapshotVerdict{};
}

/// The Job does not get to run: that is borne for a while.
SnapshotStep decide_stuck(const SnapshotGate& gate,
                          const SnapshotSight& seen,
                          const SnapshotVerdict& verdict) {
  const WallTime since = gate.snapshot->started_at.value_or(gate.phase_started_at);
  const api::Progress pauses{.paused = gate.paused, .paused_at = gate.paused_at};
  if (api::counted_time(pauses, since, seen.now) >= kSnapshotStartPatience) {
    return {StepKind::DeleteJob, verdict.reason, given_up(verdict), {}};
  }
  return wait(
      abridged(as_sentence(verdict.message), kLongestCause) + " " + how_to_decline(seen.field),
      since + gate.paused + kSnapshotStartPatience);
}

SnapshotStep decide_attempt(const SnapshotGate& gate, const SnapshotSight& seen) {
  const auto verdict = verdict_of(gate, seen);
  if (verdict.kind == Verdict::Absent) {
    return {StepKind::CreateJob,
            {},
            fmt::format("Take the snapshot before the upgrade with Job {}.", gate.snapshot->job),
            {}};
  }
  if (verdict.kind == Verdict::Stuck) {
    return decide_stuck(gate, seen, verdict);
  }
  // The phase's timeout repeats the last of these messages.
  const bool lasts = seen.now - gate.snapshot->started_at.value_or(seen.now) > kLongSnapshot;
  return wait("The snapshot before the upgrade is taken: " + verdict.message +
              (lasts ? " " + how_to_decline(seen.field) : ""));
}

SnapshotStep decide_next_attempt(const SnapshotGate& gate, const SnapshotSight& seen) {
  const api::UpgradeSnapshot snapshot = gate.snapshot.value_or(api::UpgradeSnapshot{});
  if (snapshot.attempts >= kSnapshotAttempts) {
    return {StepKind::GiveUp,
            kSnapshotFailed,
            fmt::format("The snapshot before the upgrade failed {} times ({}): {}",
                        snapshot.attempts,
                        snapshot.failure_reason,
                        abridged(as_sentence(snapshot.failure_message), kLongestCause)),
            {}};
  }
  const WallTime next =
      snapshot.failed_at.value_or(WallTime{}) + gate.paused + kBetweenAttempts * snapshot.attempts;
  if (snapshot.failed_at && seen.now < next) {
    return wait(
        fmt::format("Attempt {} of {} at the snapshot failed with {}: {} It is tried again.",
                    snapshot.attempts,
                    kSnapshotAttempts,
                    snapshot.failure_reason,
                    abridged(as_sentence(snapshot.failure_message), kLongestCause)),
        next);
  }
  if (!seen.secrets_asked || !seen.next) {
    return wait("Whether a snapshot can be taken is not known yet.");
  }
  if (seen.secrets) {
    return {StepKind::Fail, seen.secrets->reason, seen.secrets->message, {}};
  }
  return {StepKind::Begin, {}, fmt::format("Job {}.", seen.next->job), {}};
}

}  // namespace

std::string how_to_decline(std::string_view field) {
  return fmt::format("To upgrade without a snapshot, set {} to false.", field);
}

bool is_under_way(const std::optional<api::UpgradeSnapshot>& snapshot) {
  return snapshot && !snapshot->job.empty();
}

resources::SnapshotOrder order_under_way(const SnapshotGate& gate) {
  const api::UpgradeSnapshot& snapshot = *gate.snapshot;
  return {{gate.operation_id, snapshot.attempts}, type_label(gate), snapshot.key, snapshot.job};
}

std::optional<resources::SnapshotOrder> next_order(const api::Cluster& cluster,
                                                   const SnapshotGate& gate,
                                                   WallTime now) {
  const auto spec = api::backup_spec(cluster);
  if (!spec) {
    return std::nullopt;
  }
  const int before = gate.snapshot ? gate.snapshot->attempts : 0;
  resources::SnapshotOrder order;
  order.attempt = {gate.operation_id, before + 1};
  order.type = type_label(gate);
  order.job =
      gate.type == snapshot::SnapshotType::PreRestore
          ? bounded_name_with("backup-" + cluster.key.name + "-" + order.type,
                              "-" + resources::run_id(order.attempt))
          : resources::executor_job_name(cluster, resources::kSnapshotAction, order.attempt);
  // What an attempt left behind that broke off is not in the way of the next one.
  order.key =
      snapshot::object_key({spec->target.path_prefix, cluster.key.namespace_, cluster.key.name},
                           {order.type,
                            std::chrono::floor<std::chrono::seconds>(now),
                            sha256_hex(resources::run_id(order.attempt)).substr(0, 8)});
  return order;
}

SnapshotStep decide_snapshot(const SnapshotGate& gate, const SnapshotSight& seen) {
  return is_under_way(gate.snapshot) ? decide_attempt(gate, seen) : decide_next_attempt(gate, seen);
}

std::optional<SnapshotStep> decide_snapshot_end(const SnapshotGate& gate,
                                                const SnapshotSight& seen) {
  if (!is_under_way(gate.snapshot)) {
    return std::nullopt;
  }
  const auto verdict = verdict_of(gate, seen);
  if (verdict.kind == Verdict::Succeeded) {
    return SnapshotStep{StepKind::Finish, {}, {}, {}};
  }
  return verdict.kind == Verdict::Failed
             ? std::optional(SnapshotStep{StepKind::Fail, verdict.reason, verdict.message, {}})
             : std::nullopt;
}

std::optional<SnapshotStep> cancel_snapshot(const SnapshotGate& gate) {
  return is_under_way(gate.snapshot)
             ? std::optional(SnapshotStep{StepKind::DeleteJob,
                                          {},
                                          "The snapshot before the upgrade is not wanted any more.",
                                          {}})
             : std::nullopt;
}

api::UpgradeSnapshot begun(const resources::SnapshotOrder& order, WallTime now) {
  return {.attempts = order.attempt.number,
          .job = order.job,
          .key = order.key,
          .started_at = whole(now)};
}

api::UpgradeSnapshot finished(api::UpgradeSnapshot snapshot,
                              const job::SnapshotReport& report,
                              WallTime now) {
  snapshot.job.clear();
  snapshot.completed_at = whole(now);
  snapshot.size = static_cast<std::int64_t>(report.size);
  snapshot.digest = report.digest;
  snapshot.store = report.store;
  return snapshot;
}

api::UpgradeSnapshot failed_with(std::optional<api::UpgradeSnapshot> before,
                                 Reason reason,
                                 std::string message,
                                 WallTime now) {
  auto snapshot = std::move(before).value_or(api::UpgradeSnapshot{});
  snapshot.attempts += snapshot.job.empty() ? 1 : 0;
  snapshot.job.clear();
  snapshot.failed_at = whole(now);
  snapshot.failure_reason = std::move(reason);
  snapshot.failure_message = std::move(message);
  return snapshot;
}

}  // namespace baokeeper::operations
