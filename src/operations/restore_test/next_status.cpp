#include "next_status.hpp"

#include "decide.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::operations::drill {
namespace {

using StepKind = Step::Kind;

// The schema's limits.
constexpr std::size_t kLongestReason = 64;
constexpr std::size_t kLongestMessage = 512;

WallTime whole_seconds(WallTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

/// At most `size` bytes, and no half of a character at the end.
std::string cut(std::string text, std::size_t size) {
  if (text.size() <= size) {
    return text;
  }
  constexpr std::string_view kDots = "...";
  std::size_t end = size - kDots.size();
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
    --end;
  }
  return text.substr(0, end).append(kDots);
}

void say(api::RestoreTestStatus& test, api::Condition condition, const Observation& seen) {
  api::set_condition(
      test.conditions, std::move(condition), seen.generation, format_rfc3339(seen.now));
}

void block(api::RestoreTestStatus& test, const Step& step, const Observation& seen) {
  api::Condition condition;
  condition.type = api::kRestoreTestPassed;
  condition.reason = step.reason;
  condition.message = step.message;
  say(test, std::move(condition), seen);
}

void begin(Record& next, const Step& step, const Observation& seen) {
  auto& test = next.backup.restore_test;
  test.active = step.active;
  test.last_scheduled = step.active->started_at;
  test.last_backup_count = next.backup.successful_backups;
  test.next_scheduled = step.window;
  test.schedule_hash = step.hash;
  auto condition = standing(test);
  if (!test.last) {
    condition.reason = "InProgress";
    condition.message = step.message;
  }
  say(test, std::move(condition), seen);
}

void record_end(api::RestoreTestStatus& test,
                bool passed,
                const Reason& reason,
                const std::string& message,
                const Observation& seen) {
  const auto& active = *test.active;
  api::LastRestoreTest last;
  last.name = active.name;
  last.namespace_ = active.namespace_;
  last.key = active.key;
  last.digest = active.digest;
  last.passed = passed;
  last.reason = Reason::from_text(cut(reason, kLongestReason));
  last.message = cut(message, kLongestMessage);
  last.finished_at = whole_seconds(seen.now);
  if (passed) {
    test.last_success = last.finished_at;
  }
  test.last = std::move(last);
  say(test, standing(test), seen);
}

}  // namespace

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen) {
  Record next = record;
  auto& test = next.backup.restore_test;
  switch (step.kind) {
    case StepKind::Idle:
    case StepKind::Wait:
      break;
    case StepKind::Blocked:
      block(test, step, seen);
      break;
    case StepKind::Schedule:
      test.next_scheduled = step.window;
      test.schedule_hash = step.hash;
      say(test, standing(test), seen);
      break;
    case StepKind::Begin:
      begin(next, step, seen);
      break;
    case StepKind::Act:
      if (outcome.kind == Outcome::Kind::Refused) {
        record_end(test, false, outcome.reason, outcome.message, seen);
      }
      break;
    case StepKind::Note:
      test.active->uid = seen.restore.uid;
      break;
    case StepKind::Record:
      record_end(test, step.passed, step.reason, step.message, seen);
      break;
    case StepKind::Clear:
      test.active.reset();
      break;
    case StepKind::Forget:
      test.next_scheduled.reset();
      test.schedule_hash.clear();
      test.conditions.clear();
      break;
  }
  return next;
}

}  // namespace baokeeper::operations::drill
