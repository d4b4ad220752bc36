#include "step.hpp"

#include "../phased/progress.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {

std::string_view to_string(Act act) { return enum_name(act); }
std::string_view to_string(Note note) { return enum_name(note); }
std::string_view to_string(Step::Kind kind) { return enum_name(kind); }

std::string action_key(const Step& step) {
  return fmt::format("{}/{}/{}", to_string(step.act), step.ordinal, step.node);
}

Step idle() { return {}; }

Step act(Act what, std::string message) { return act_on(what, -1, std::move(message)); }

Step act_on(Act what, int ordinal, std::string message) {
  Step step;
  step.kind = Step::Kind::Act;
  step.act = what;
  step.ordinal = ordinal;
  step.message = std::move(message);
  return step;
}

Step note(Note what, int ordinal, std::string message) {
  Step step;
  step.kind = Step::Kind::Note;
  step.note = what;
  step.ordinal = ordinal;
  step.message = std::move(message);
  return step;
}

Step advance(api::UpgradePhase to) {
  Step step;
  step.kind = Step::Kind::Advance;
  step.phase = to;
  return step;
}

Step wait(Reason reason, std::string message) {
  Step step;
  step.kind = Step::Kind::Wait;
  step.reason = std::move(reason);
  step.message = std::move(message);
  return step;
}

Step fail(Reason reason, std::string message) {
  Step step;
  step.kind = Step::Kind::Fail;
  step.reason = std::move(reason);
  step.message = std::move(message);
  return step;
}

std::string told(const Step& step, std::string_view why) {
  const std::string what =
      step.message.empty() ? std::string(to_string(step.act)) + "." : as_sentence(step.message);
  return why.empty() ? what : phased::retry_message(what, why);
}

}  // namespace baokeeper::operations::upgrade
