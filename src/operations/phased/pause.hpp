// When an operation with phases is suspended: while the cluster is paused or its spec is invalid.
// Only the user can end either, so that time does not count towards the phase's timeout. Pure.
#pragma once

#include "baokeeper/api/progress.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::phased {

/// The step that records the start of a pause, waits in it, or records its end. Returns nothing
/// while the operation runs. `spec_problem` is empty for a valid spec. `Step` is the operation's
/// own type, which needs the notes Pause and Resume.
template <class Step>
std::optional<Step> decide_pause(const api::Progress& progress,
                                 bool spec_paused,
                                 const std::string& spec_problem) {
  using Note = decltype(Step::note);
  const bool suspended = spec_paused || !spec_problem.empty();
  if (!suspended && !progress.paused_at) {
    return std::nullopt;
  }
  Step step;
  if (suspended && progress.paused_at) {
    step.kind = Step::Kind::Wait;
    step.reason = spec_paused ? Reason("Paused") : Reason("SpecRefused");
    step.message = spec_paused ? "spec.paused is set." : "spec cannot work: " + spec_problem;
  } else {
    step.kind = Step::Kind::Note;
    step.note = suspended ? Note::Pause : Note::Resume;
  }
  return step;
}

}  // namespace baokeeper::operations::phased
