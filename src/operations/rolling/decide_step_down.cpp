// A step-down, from the moment it is begun to the moment its Job has ended. The attempt is
// persisted before the Job exists, and the Job is gone or finished before anything else happens: a
// step-down that is forgotten could come at the worst time.
#include "decide_phases.hpp"

#include "baokeeper/base/raft_timing.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {
namespace {

int ordinal_of(const Observation& seen, std::string_view pod) {
  for (const auto& [ordinal, view] : seen.pods) {
    if (seen.pod_name(ordinal) == pod) {
      return ordinal;
    }
  }
  return -1;
}

std::optional<Step> wait_after_last(const Record& record, const Observation& seen, int ordinal) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (!upgrade.last_step_down || seen.now >= *upgrade.last_step_down + kBetweenStepDowns) {
    return std::nullopt;
  }
  Step step = wait("StepDownFailed",
                   fmt::format("12 s must pass before {} may be asked to step down: the last "
                               "leader sits out 10 s, and nobody would lead if Raft chose it.",
                               seen.pod_name(ordinal)));
  step.until = *upgrade.last_step_down + kBetweenStepDowns;
  return step;
}

std::string gives_up(const Observation& seen, int ordinal) {
  return fmt::format("{} leads and gives up leadership.", seen.pod_name(ordinal));
}

}  // namespace

Step begin_step_down(const Record& record, const Observation& seen, int ordinal) {
  const auto held = wait_after_last(record, seen, ordinal);
  return held ? *held : note(Note::BeginStepDown, ordinal, gives_up(seen, ordinal));
}

Step ask_to_step_down(const Record& record, const Observation& seen, int ordinal) {
  const auto held = wait_after_last(record, seen, ordinal);
  return held ? *held : act_on(Act::StepDown, ordinal, gives_up(seen, ordinal));
}

Step decide_step_down(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const int ordinal = ordinal_of(seen, upgrade.step_down_pod);
  const bool overdue =
      !upgrade.last_step_down || seen.now >= *upgrade.last_step_down + kStepDownTime;
  if (!seen.step_down) {
    const bool leads = ordinal >= 0 && leader_of(seen) == ordinal;
    if (leads && !overdue) {
      return act_on(Act::CreateStepDownJob, ordinal);
    }
    return note(Note::FinishStepDown,
                ordinal,
                leads ? fmt::format("{} could not be asked in time.", upgrade.step_down_pod)
                      : fmt::format("{} does not lead any more.", upgrade.step_down_pod));
  }
  switch (seen.step_down->state) {
    case WorkView::State::Succeeded:
      return note(Note::FinishStepDown, ordinal);
    case WorkView::State::Failed: {
      Step step = note(Note::FinishStepDown, ordinal, seen.step_down->message);
      step.reason = "StepDownFailed";
      return step;
    }
    case WorkView::State::Running:
      break;
  }
  if (overdue) {
    return act_on(Act::DeleteStepDownJob,
                  ordinal,
                  fmt::format("The step-down of {} took more than 60 s: {}",
                              upgrade.step_down_pod,
                              seen.step_down->message));
  }
  Step step = wait("StepDownTimeout",
                   fmt::format("{} is asked to give up leadership.", upgrade.step_down_pod));
  step.until = *upgrade.last_step_down + kStepDownTime;
  return step;
}

}  // namespace baokeeper::operations::upgrade
