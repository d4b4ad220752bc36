#include "tell.hpp"

#include "decide.hpp"

#include <fmt/format.h>

#include <array>

namespace baokeeper::operations::drill {
namespace {

constexpr std::string_view kLastSuccess = "openbao_backup_restore_test_last_success_timestamp";
constexpr std::string_view kLastOutcome = "openbao_backup_restore_test_last_outcome";
constexpr std::string_view kInProgress = "openbao_backup_restore_test_in_progress";
constexpr std::string_view kBlocked = "openbao_backup_restore_test_blocked";
constexpr std::string_view kNext = "openbao_backup_restore_test_next_timestamp";
constexpr std::string_view kProven =
    "baokeeper_cluster_restore_test_last_success_timestamp_seconds";
constexpr std::string_view kFailed = "baokeeper_cluster_restore_test_failed";

void tell_begun(const Teller& teller, const Step& step) {
  const auto& active = *step.active;
  teller.audit("RestoreTestStarted",
               {{"restore", active.namespace_ + "/" + active.name},
                {"key", active.key},
                {"digest", active.digest}});
  teller.event("RestoreTestStarted", step.message);
}

void tell_ended(const Teller& teller, const api::LastRestoreTest& last) {
  const std::string restore = last.namespace_ + "/" + last.name;
  if (last.passed) {
    teller.audit("RestoreTestPassed", {{"restore", restore}, {"digest", last.digest}});
    teller.event("RestoreTestPassed", last.message);
    teller.count("openbao_backup_restore_test_success_total");
    return;
  }
  const bool withdrawn = last.reason == kWithdrawn;
  teller.audit(withdrawn ? "RestoreTestWithdrawn" : "RestoreTestFailed",
               {{"restore", restore}, {"reason", last.reason}});
  if (withdrawn) {
    teller.event("RestoreTestWithdrawn", last.message);
    return;
  }
  teller.warn("RestoreTestFailed", last.reason + ": " + last.message);
  teller.count("openbao_backup_restore_test_failure_total");
}

std::string said(const Record& record) {
  const auto* condition = api::find(record.backup.restore_test.conditions, api::kRestoreTestPassed);
  return condition == nullptr ? std::string() : condition->reason;
}

bool is_blocked(const api::RestoreTestStatus& test) {
  const auto* condition = api::find(test.conditions, api::kRestoreTestPassed);
  return condition != nullptr && !test.active && condition->reason != standing(test).reason;
}

}  // namespace

void tell(const Teller& teller, const Step& step, const Record& before, const Record& after) {
  const auto& was = before.backup.restore_test;
  const auto& is = after.backup.restore_test;
  if (step.kind == Step::Kind::Blocked && said(before) != said(after)) {
    teller.warn("RestoreTestBlocked", step.reason + ": " + step.message);
  }
  if (step.kind == Step::Kind::Begin) {
    tell_begun(teller, step);
  }
  if (is.last && is.last != was.last) {
    tell_ended(teller, *is.last);
  }
}

void measure(const Teller& teller, const Record& record) {
  const auto& test = record.backup.restore_test;
  const auto seconds = [](const std::optional<WallTime>& at) {
    return at ? std::optional(static_cast<double>(std::chrono::system_clock::to_time_t(*at)))
              : std::nullopt;
  };
  if (!api::restore_test_spec(teller.cluster()) && !test.active) {
    for (const auto name :
         std::array{kLastSuccess, kLastOutcome, kInProgress, kBlocked, kNext, kProven, kFailed}) {
      teller.set(name, std::nullopt);
    }
    return;
  }
  teller.set(kInProgress, test.active ? 1 : 0);
  teller.set(kBlocked, is_blocked(test) ? 1 : 0);
  teller.set(kLastSuccess, seconds(test.last_success));
  teller.set(kProven, seconds(test.last_success));
  teller.set(kNext, seconds(test.next_scheduled));
  if (test.last && test.last->reason != kWithdrawn) {
    teller.set(kLastOutcome, test.last->passed ? 1 : 0);
    teller.set(kFailed, test.last->passed ? 0 : 1);
  }
}

}  // namespace baokeeper::operations::drill
