// The pre-promotion hook: a person's own Job that must succeed, and that runs at most once for an
// attempt. Its receipt is stored before each thing that could make it run, so that whoever reads it
// later knows whether it may have.
#include "../../phased/deadline.hpp"
#include "decide_phases.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenStatus;
using api::HookReceipt;
using api::HookStage;

bool is_of(const std::optional<HookReceipt>& receipt, const BlueGreenStatus& status) {
  return receipt && receipt->operation_id == status.operation_id &&
         receipt->green_revision == status.green.revision;
}

Step decide_committed(const Observation& seen) {
  if (seen.hook) {
    Step step = note(Note::RecordHook);
    step.uid = seen.hook->uid;
    return step;
  }
  if (seen.hook_unsent) {
    return act(Act::CreateHookJob, "Run the pre-promotion hook.");
  }
  return phased::is_cache_fresh(seen.looked_again, seen.now)
             ? note(Note::LoseHook,
                    "The Job of the hook is not there, and may have run: it is not run again.")
             : act(Act::LookAgain, "See whether the Job of the hook was made.");
}

constexpr Reason kFailed = "ValidationHookFailed";

Step decide_created(const Record& record, const Observation& seen) {
  if (!seen.hook || seen.hook->uid != record.blue_green->hook->job_uid) {
    return note(Note::LoseHook, "The Job of the hook is gone, and its end was not seen.");
  }
  if (seen.hook->state == HookView::State::Running) {
    return seen.hook->stuck ? wait(kFailed, seen.hook->message)
                            : wait("ValidationHookRunning",
                                   "The pre-promotion hook runs. " + seen.hook->message);
  }
  Step step = note(Note::FinishHook, seen.hook->message);
  step.succeeded = seen.hook->state == HookView::State::Succeeded;
  // What kept it from starting, such as an image that does not exist: the Job forgets it.
  if (const auto& status = *record.blue_green;
      !step.succeeded && status.waiting_reason == kFailed) {
    step.message += ". Before that, " + status.waiting_for;
  }
  return step;
}

}  // namespace

bool hook_passed(const BlueGreenStatus& status, const Wish& wish) {
  if (is_of(status.hook, status)) {
    return status.hook->stage == HookStage::TerminalObserved && status.hook->succeeded == true;
  }
  return !wish.hook;
}

std::optional<Step> decide_hook(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  if (hook_passed(status, seen.wish)) {
    return std::nullopt;
  }
  if (!is_of(status.hook, status)) {
    return note(Note::PrepareHook);
  }
  switch (status.hook->stage) {
    case HookStage::Prepared:
      return note(Note::CommitHook);
    case HookStage::Committed:
      return decide_committed(seen);
    case HookStage::Created:
      return decide_created(record, seen);
    case HookStage::TerminalObserved:
      return unwind_if(
          seen.wish.back_on_hook_failure,
          record,
          seen,
          kFailed,
          status.waiting_reason == kFailed
              ? "The pre-promotion hook failed. " + as_sentence(status.waiting_for)
              : fmt::format("The pre-promotion hook, Job {}, failed.", status.hook->job));
    case HookStage::Unknown:
      break;
  }
  return fail(
      "ValidationHookUnknown",
      fmt::format(
          "It is not known whether the pre-promotion hook, Job {}, has run. A retry runs it again.",
          status.hook->job));
}

}  // namespace baokeeper::operations::blue_green
