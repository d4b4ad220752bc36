#include "tell.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

void tell_replacement_begun(const Teller& teller, const api::Replacement& replacement) {
  teller.audit("ReplacementStarted",
               {{"server", replacement.server},
                {"size", replacement.size},
                {"storage_class", replacement.storage_class}});
  const std::string what =
      replacement.server.empty()
          ? fmt::format("The servers move to new volumes of {} and {}",
                        replacement.size,
                        replacement.storage_class.empty() ? std::string("the default class")
                                                          : "class " + replacement.storage_class)
          : fmt::format("{} gets a new volume", replacement.server);
  teller.event("ReplacementStarted", what + ". That begins with checks; nothing changes yet.");
}

void tell_replacement_ended(const Teller& teller, const api::Replacement& replacement) {
  const bool done = replacement.result == api::Replacement::Result::Succeeded;
  const bool failed = replacement.result == api::Replacement::Result::Failed;
  const Reason reason = done     ? Reason("VolumesReplaced")
                        : failed ? Reason("ReplacementFailed")
                                 : Reason("ReplacementCancelled");
  teller.audit(reason, {{"reason", replacement.reason}});
  teller.count("baokeeper_volume_replacements_total",
               {done     ? "Succeeded"
                : failed ? "Failed"
                         : "Cancelled"});
  if (!failed) {  // condition Degraded tells that, with the way out
    teller.event(reason, replacement.message);
  }
}

}  // namespace

void tell_replacement(const Teller& teller,
                      const Step& step,
                      const api::BlueGreenStatus& before,
                      const api::BlueGreenStatus& after) {
  if (!replaces_volumes(before)) {
    tell_replacement_begun(teller, *after.replacement);
  } else if (!replaces_volumes(after)) {
    tell_replacement_ended(teller, *after.replacement);
  } else if (step.kind == Step::Kind::TakeBack) {
    teller.warn(
        "RollbackStarted",
        fmt::format("The replacement is being rolled back: {}: {}", step.reason, step.message));
  } else if (step.kind == Step::Kind::Advance && step.reason == "NotCompacted") {
    teller.warn("NotCompacted", step.message);
  } else if (step.kind == Step::Kind::Note && step.note == Note::LogFilled) {
    teller.event(
        "LogFilled",
        "The Raft log has enough entries now for the leader to drop its beginning. The new "
        "servers then get a snapshot, without what was deleted.");
  }
}

}  // namespace baokeeper::operations::blue_green
