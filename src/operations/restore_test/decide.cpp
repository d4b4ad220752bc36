#include "decide.hpp"

#include "decide_parts.hpp"

namespace baokeeper::operations::drill {

using StepKind = Step::Kind;

Step step(StepKind kind, Reason reason, std::string message) {
  Step made;
  made.kind = kind;
  made.reason = std::move(reason);
  made.message = std::move(message);
  return made;
}

Step decide(const Record& record, const Observation& seen) {
  return record.backup.restore_test.active ? decide_running(record, seen)
                                           : decide_due(record, seen);
}

api::Condition standing(const api::RestoreTestStatus& test) {
  api::Condition condition;
  condition.type = api::kRestoreTestPassed;
  if (!test.last) {
    condition.reason = "NotTested";
    condition.message = "No restore test has ended yet.";
    return condition;
  }
  using Status = api::ConditionStatus;
  condition.status = test.last->passed                 ? Status::True
                     : test.last->reason == kWithdrawn ? Status::Unknown
                                                       : Status::False;
  condition.reason = test.last->reason;
  condition.message = test.last->message;
  return condition;
}

}  // namespace baokeeper::operations::drill
