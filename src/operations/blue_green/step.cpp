#include "step.hpp"

namespace baokeeper::operations::blue_green {
namespace {

Step of(Step::Kind kind, Reason reason, std::string message) {
  Step step;
  step.kind = kind;
  step.reason = std::move(reason);
  step.message = std::move(message);
  return step;
}

}  // namespace

std::string_view to_string(Act act) { return enum_name(act); }
std::string_view to_string(Note note) { return enum_name(note); }
std::string_view to_string(StepKind kind) { return enum_name(kind); }

Step idle() { return {}; }

Step act(Act what, std::string message) {
  Step step = of(Step::Kind::Act, {}, std::move(message));
  step.act = what;
  return step;
}

Step note(Note what, std::string message) {
  Step step = of(Step::Kind::Note, {}, std::move(message));
  step.note = what;
  return step;
}

Step advance(api::BlueGreenPhase to) {
  Step step = of(Step::Kind::Advance, {}, {});
  step.phase = to;
  return step;
}

Step wait(Reason reason, std::string message) {
  return of(Step::Kind::Wait, std::move(reason), std::move(message));
}

Step fail(Reason reason, std::string message) {
  return of(Step::Kind::Fail, std::move(reason), std::move(message));
}

}  // namespace baokeeper::operations::blue_green
