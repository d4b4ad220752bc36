#include "decide.hpp"

#include "decide_parts.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/resources/restore_job.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::restore {

using api::ExecutionStage;
using api::RestorePhase;

Step wait(Reason reason, std::string message) {
  Step made;
  made.wait = true;
  made.reason = std::move(reason);
  made.message = std::move(message);
  return made;
}

Step act(Act what, Change change) {
  Step made;
  made.act = what;
  made.change = change;
  return made;
}

Step change(Change what, Reason reason, std::string message) {
  Step made;
  made.change = what;
  made.reason = std::move(reason);
  made.message = std::move(message);
  return made;
}

Step doubt(const std::string& why) {
  constexpr std::size_t kLongestDoubt = 120;
  return change(Change::Doubt,
                "RestoreExecutionUnknown",
                fmt::format("{} Nobody knows whether the data was replaced, so the operator waits "
                            "for your decision.",
                            abridged(why, kLongestDoubt)));
}

Step nothing_sent(Reason reason, const std::string& why) {
  const std::string safe = "Nothing was sent to the servers.";
  const std::string told = sentences({why});
  // A command that people copy stands at the end.
  const bool command = !told.ends_with('.');
  return change(Change::Fail, std::move(reason), command ? safe + " " + told : told + " " + safe);
}

std::string as_told(std::string_view words) {
  std::string sentence = sentences({std::string(words)});
  const auto small = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto first = std::find_if_not(sentence.begin(), sentence.end(), small);
  // Anything but a plain word is a name, which keeps its letters.
  if (first != sentence.begin() && first != sentence.end() && *first == ' ') {
    sentence.front() = static_cast<char>(sentence.front() - 'a' + 'A');
  }
  return sentence;
}

bool concludes(const api::Restore& restore, const Step& step) {
  return restore.status.execution && restore.status.execution->stage <= ExecutionStage::Created &&
         (step.change == Change::Fail || step.change == Change::Doubt ||
          step.change == Change::Observe || step.act == Act::CreateJob ||
          step.reason == "NodeLost" || step.reason == "RestoreJobLost");
}

bool concludes_of_cluster(const api::Restore& restore, const Step& step) {
  const bool of_target = step.change == Change::EndCleanup ||
                         step.change == Change::NoteBootstrap || step.reason == "TargetNameTaken";
  return step.reason == "ClusterGone" || step.reason == "RestoreLockLost" ||
         (restore.fresh() && of_target);
}

bool passes(const Reason& reason) {
  return reason == "Restarting" || reason == "WaitingForPod" || reason == "VoterHealthUnavailable";
}

std::optional<api::Disposition> chosen(const api::Restore& restore, const Observation& seen) {
  const auto said = restore.acknowledged();
  return !said && seen.undo.is_asked_for ? api::Disposition::Resume : said;
}

lock::Claim claim_of(const api::Restore& restore) {
  return {std::string(api::kRestoreOperation),
          api::restore_holder(restore),
          restore.uid,
          fmt::format("Restore of {}.", restore.source().description())};
}

bool holds(const api::Restore& restore, const Observation& seen) {
  return seen.cluster && seen.cluster->hold == restore.uid;
}

namespace {

Step decide_by_stage(const api::Restore& restore, const Observation& seen) {
  // Also one that is deleted at once must first learn that the copy is its own.
  if (seen.came_back && (!restore.deleting || left_its_copy(restore, seen))) {
    return decide_return(restore, seen);
  }
  if (restore.deleting) {
    return decide_deletion(restore, seen);
  }
  const auto& status = restore.status;
  const bool lacks_finalizer = !restore.has_finalizer(api::kRestoreFinalizer);
  if (restore.settled()) {
    const Step release = decide_release(restore, seen);
    // Also an earlier release's restore gets the mark, so that it is known when it comes back.
    const bool marks = seen.unmarked || (lacks_finalizer && restore.owes_cleanup());
    return marks && release.act == Act::None ? act(Act::AddFinalizer) : release;
  }
  // Status comes first: a finalizer or a mark without status then proves that status was lost.
  if (!status.execution && (!status.phase || status.phase == RestorePhase::Pending)) {
    return change(Change::Begin);
  }
  if (lacks_finalizer || seen.unmarked) {
    return act(Act::AddFinalizer);
  }
  if (status.phase == RestorePhase::Unknown) {
    return decide_doubt(restore, seen);
  }
  if (!status.execution && status.phase == RestorePhase::Running) {
    // Begun by an operator that keeps no account of its Job: another one could be a second restore.
    return doubt("Another operator began this restore and did not record its Job.");
  }
  if (!status.execution) {
    return decide_checks(restore, seen);
  }
  if (!seen.cluster || seen.cluster->uid != status.execution->target_uid) {
    return change(
        Change::Fail, "ClusterGone", "The cluster was deleted after the restore had begun.");
  }
  switch (status.execution->stage) {
    case ExecutionStage::Prepared:
    case ExecutionStage::Committed:
    case ExecutionStage::Created:
      return decide_execution(restore, seen);
    case ExecutionStage::TerminalObserved:
    case ExecutionStage::FollowThroughComplete:
      return decide_recovery(restore, seen);
    case ExecutionStage::Unknown:
      break;
  }
  return doubt(
      "This operator does not know the stage in status.execution.stage. A newer operator may have "
      "written it.");
}

}  // namespace

Step decide(const api::Restore& restore, const Observation& seen) {
  Step step = decide_by_stage(restore, seen);
  if (step.change == Change::Doubt && !restore.replaces().empty()) {
    // An empty cluster has nothing to lose, and its id tells the workload pass what came of it.
    step = change(Change::Fail,
                  "RestoreUnverified",
                  "The Job could not confirm the restore. The cluster goes on if its server has "
                  "the snapshot's data, and tries again otherwise.");
  }
  return seen.reader.wanted ? decide_with_reader(restore, seen, std::move(step)) : step;
}

std::string_view to_string(Act act) { return enum_name(act); }

std::string_view to_string(Change change) { return enum_name(change); }

}  // namespace baokeeper::operations::restore
