#include "step.hpp"

#include "baokeeper/base/sentences.hpp"

#include <array>

namespace baokeeper::operations::upgrade {
namespace {

constexpr std::array<std::string_view, 16> kActs{"AcquireLock",
                                                 "CreatePullPod",
                                                 "DeletePullPods",
                                                 "CreateSnapshotJob",
                                                 "DeleteSnapshotJob",
                                                 "CreateStepDownJob",
                                                 "DeleteStepDownJob",
                                                 "StepDown",
                                                 "AcceptRelease",
                                                 "MendImage",
                                                 "PatchPodInPlace",
                                                 "LowerPartition",
                                                 "DeletePod",
                                                 "LookAgain",
                                                 "MakeCommit",
                                                 "ReleaseLock"};
constexpr std::array<std::string_view, 12> kNotes{"BeginSnapshot",
                                                  "FinishSnapshot",
                                                  "FailSnapshot",
                                                  "BeginStepDown",
                                                  "FinishStepDown",
                                                  "CompletePod",
                                                  "FallBack",
                                                  "Pause",
                                                  "Resume",
                                                  "Retry",
                                                  "AcknowledgeRetry",
                                                  "Abandon"};
constexpr std::array<std::string_view, 8> kKinds{
    "Idle", "Act", "Advance", "Note", "Wait", "Fail", "Retarget", "Done"};

}  // namespace

std::string_view to_string(Act act) { return kActs.at(static_cast<std::size_t>(act)); }
std::string_view to_string(Note note) { return kNotes.at(static_cast<std::size_t>(note)); }
std::string_view to_string(Step::Kind kind) { return kKinds.at(static_cast<std::size_t>(kind)); }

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
  return why.empty() ? what : what + " Tried again after: " + as_sentence(why);
}

}  // namespace baokeeper::operations::upgrade
