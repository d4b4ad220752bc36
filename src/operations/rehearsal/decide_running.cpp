// The phases of a rehearsal. Until the copy is upgraded, whatever goes wrong says nothing about the
// target. Start time and memory are only reported: they count as a difference where the kubelet
// acts on them, at the limit of memory or of the startup probe, because any other bound would stop
// upgrades by chance.
#include "../phased/deadline.hpp"
#include "../restore/decide_parts.hpp"
#include "decide.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::rehearsal {
namespace {

using api::RehearsalPhase;
using api::RehearsalStatus;
using std::chrono::seconds;

constexpr Reason kNotPossible = "RehearsalNotPossible";
constexpr Reason kTargetFails = "RehearsalTargetFails";

constexpr std::chrono::minutes kTimeToStart{10};
constexpr std::chrono::hours kTimeForData{2};
constexpr std::chrono::minutes kTimeForChecks{2};
constexpr std::chrono::minutes kTimeToPull{2};
/// The target may take so many times as long to start as the version before it.
constexpr int kSlowerStart = 3;
/// One crash may be chance, such as a KMS that did not answer.
constexpr int kCrashes = 2;

class Phases {
 public:
  Phases(RehearsalStatus status, const Observation& seen)
      : status_(std::move(status)), seen_(seen) {}

  Step checking();
  Step preparing();
  Step with_examiner();

 private:
  Step restoring();
  Step reading();
  Step upgrading();
  Step finish(const job::RehearsalReport& report);

  Step act(Act what) const { return {status_, what}; }
  Step stop(Reason reason, std::string message) const {
    return {failed_with(status_, {std::move(reason), std::move(message)}, seen_.now)};
  }
  Step enter(RehearsalPhase phase) {
    status_.phase = phase;
    status_.phase_started_at = std::chrono::floor<seconds>(seen_.now);
    status_.waiting_for.clear();
    return {status_};
  }
  WallTime began() const { return std::max(status_.phase_started_at, seen_.watching_since); }
  bool has_lasted(seconds time) const { return seen_.now - began() >= time; }

  /// `what` is a sentence.
  Step wait(std::string what, seconds patience, Reason reason = kNotPossible) {
    if (has_lasted(patience)) {
      return stop(std::move(reason),
                  fmt::format("Timed out after {}: {}", phased::shown_time(patience), what));
    }
    status_.waiting_for = std::move(what);
    return {status_};
  }
  /// What restores decide about a copy's isolation, as a step of a rehearsal.
  Step step_of(const restore::Step& step) {
    if (step.change == restore::Change::Fail) {
      return stop(step.reason, step.message);
    }
    return step.act == restore::Act::CreateCanary ? act(Act::CreateCanary)
                                                  : wait(step.message, kTimeToStart);
  }
  std::string with_trouble(std::string what) const;
  std::string why_it_cannot_run(const std::string& version) const;
  api::RehearsedStart start_of(const job::RehearsalReport& report) const;

  RehearsalStatus status_;
  const Observation& seen_;
};

/// A copy has conditions that do not matter here, so they are shown only once the wait is long.
std::string Phases::with_trouble(std::string what) const {
  if (seen_.copy && seen_.copy->pod && seen_.copy->pod->lacks_image) {
    return fmt::format("{} It cannot get image {} yet.", what, seen_.copy->pod->image);
  }
  const bool says = seen_.copy && !seen_.copy->trouble.empty() && has_lasted(seconds{60});
  return says ? what + " Its own condition says: " + as_sentence(seen_.copy->trouble) : what;
}

/// "" while there is hope.
std::string Phases::why_it_cannot_run(const std::string& version) const {
  const auto& pod = seen_.copy->pod;
  if (!pod) {
    return {};
  }
  if (pod->end_reason == "OOMKilled") {
    return fmt::format("With {}, the copy was killed for lack of memory{}.",
                       version,
                       pod->memory_limit.empty()
                           ? ""
                           : ", at the limit of " + pod->memory_limit + " in spec.resources");
  }
  if (pod->server_restarts() >= kCrashes && !pod->ended_by_node) {
    return fmt::format(
        "With {}, the copy's server ended {} times, by a crash or at the limit of spec.probes{}",
        version,
        pod->server_restarts(),
        servers::words_of(*pod));
  }
  if (!pod->setup_error.empty()) {
    return fmt::format("With {}, the copy's server cannot lead: {}", version, pod->setup_error);
  }
  if (pod->lacks_image && has_lasted(kTimeToPull)) {
    return fmt::format("The copy cannot get image {}: {}", pod->image, pod->waiting_message);
  }
  return {};
}

/// Both times are of the node's clock, and in whole seconds.
api::RehearsedStart Phases::start_of(const job::RehearsalReport& report) const {
  api::RehearsedStart start{seconds{0}, report.memory};
  const auto& pod = seen_.copy->pod;
  const auto started = parse_rfc3339(pod ? pod->started_at : "");
  if (started && report.leads_since && *report.leads_since >= *started &&
      pod->uid != seen_.examiner->proven_pod) {
    start.start = std::max(seconds{1}, std::chrono::ceil<seconds>(*report.leads_since - *started));
  }
  return start;
}

Step Phases::checking() {
  if (seen_.undeleted) {
    return act(Act::Clear);
  }
  // A copy on a node that is only cut off runs on, so it must keep its NetworkPolicy.
  if (!seen_.lost_node.empty()) {
    return wait(fmt::format("A pod of the earlier attempt does not end on node {}. If that lasts, "
                            "bring the node back, or make sure that it is off and delete the Node.",
                            seen_.lost_node),
                kTimeForData);
  }
  if (seen_.remains) {
    return wait(fmt::format("What is left of the earlier copy {} is being deleted.",
                            seen_.stand_in.key.name),
                kTimeToStart);
  }
  for (const auto& problem : {seen_.refusal, seen_.need}) {
    if (problem) {
      return stop(problem->reason, problem->message);
    }
  }
  if (seen_.has_leader && !seen_.doubt.empty()) {
    return wait(as_sentence(seen_.doubt), kTimeForChecks, "PreflightFailed");
  }
  return seen_.has_leader ? enter(RehearsalPhase::Preparing)
                          : wait("The cluster needs a leader to give a snapshot.", kTimeToStart);
}

Step Phases::preparing() {
  if (seen_.examiner) {
    return enter(RehearsalPhase::Restoring);
  }
  if (!seen_.has_policy) {
    return act(Act::CreatePolicy);
  }
  api::Restore stand_in = seen_.stand_in;
  stand_in.status.target.emplace().reserved_at = began();
  restore::Observation as_restore;
  as_restore.now = seen_.now;
  as_restore.isolation = seen_.isolation;
  if (!seen_.copy) {
    const auto canary = restore::decide_canary(stand_in, as_restore);
    return canary ? step_of(*canary) : act(Act::CreateCopy);
  }
  const bool is_up = seen_.copy->initialized && seen_.copy->pod && seen_.copy->pod->running;
  if (!is_up || (seen_.isolation.required && !seen_.isolation_asked)) {
    return wait(with_trouble(fmt::format("The empty copy {} starts.", stand_in.key.name)),
                kTimeToStart);
  }
  const auto doubt = restore::decide_isolation(stand_in, as_restore);
  return doubt ? step_of(*doubt) : act(Act::CreateExaminer);
}

Step Phases::with_examiner() {
  if (!seen_.copy || !seen_.examiner || seen_.examiner->lost) {
    const std::string why = seen_.examiner ? seen_.examiner->trouble : "";
    return stop(kNotPossible,
                fmt::format("The {} before the rehearsal had ended{}{}",
                            seen_.copy ? "examiner's pod was removed" : "copy was deleted",
                            why.empty() ? "" : ": ",
                            why));
  }
  if (seen_.isolation.finding == restore::IsolationView::Finding::Open) {
    return stop("NetworkPolicyNotEnforced",
                "After its restart the copy made a connection that its NetworkPolicy forbids, so "
                "it is deleted. Check the policies of this namespace.");
  }
  const bool is_upgraded = status_.phase == RehearsalPhase::Upgrading && seen_.copy->runs_target;
  const Reason reason = is_upgraded ? kTargetFails : kNotPossible;
  std::string why = why_it_cannot_run(is_upgraded ? status_.target_version : status_.from_version);
  if (const auto& reports = seen_.examiner->reports; why.empty() && !reports.empty()) {
    why = reports.back().failure;
  }
  if (!why.empty()) {
    return stop(reason, std::move(why));
  }
  if (status_.phase == RehearsalPhase::Restoring) {
    return restoring();
  }
  return status_.phase == RehearsalPhase::Reading ? reading() : upgrading();
}

Step Phases::restoring() {
  if (!seen_.examiner->reports.empty()) {
    return enter(RehearsalPhase::Reading);
  }
  const std::string& trouble = seen_.examiner->trouble;
  return trouble.empty() ? wait("A fresh snapshot goes into the copy.", kTimeForData)
                         : wait(as_sentence("The examiner does not run: " + trouble), kTimeToStart);
}

/// The restart makes the two inventories and the two starts alike.
Step Phases::reading() {
  if (const auto& reports = seen_.examiner->reports; reports.size() > 1) {
    status_.before = start_of(reports[1]);
    return enter(RehearsalPhase::Upgrading);
  }
  const auto& pod = seen_.copy->pod;
  if (pod && pod->uid == seen_.examiner->proven_pod && !pod->deleting) {
    return act(Act::RestartCopy);
  }
  return wait(with_trouble(fmt::format("The copy restarts with {}, and its inventory is taken.",
                                       status_.from_version)),
              kTimeForData);
}

Step Phases::upgrading() {
  if (const auto& reports = seen_.examiner->reports; reports.size() > 2) {
    return finish(reports[2]);
  }
  if (!seen_.copy->asked_for_target) {
    return act(Act::UpgradeCopy);
  }
  const std::string what = fmt::format("The copy restarts with {}, and its inventory is compared.",
                                       status_.target_version);
  if (seen_.copy->runs_target && seen_.copy->leads) {
    return wait(what, kTimeForData, kTargetFails);
  }
  const bool has_started = seen_.copy->runs_target && seen_.copy->pod->running;
  const auto patience =
      std::chrono::ceil<std::chrono::minutes>(kTimeToStart + kSlowerStart * status_.before.start);
  if (has_started && has_lasted(patience)) {
    return stop(kTargetFails,
                with_trouble(fmt::format("With {}, the copy did not come to lead within {}.",
                                         status_.target_version,
                                         phased::shown_time(patience))));
  }
  return wait(with_trouble(what), patience);
}

Step Phases::finish(const job::RehearsalReport& report) {
  // The examiner takes any new leadership for that of the target.
  if (!seen_.copy->runs_target || start_of(report).start == seconds{0}) {
    return stop(
        seen_.copy->runs_target && seen_.copy->pod->restarts > 0 ? kTargetFails : kNotPossible,
        "The copy restarted out of turn, so what was compared is not the server that runs "
        "the target now.");
  }
  if (seen_.checks_version && !same_version(report.version, status_.target_version)) {
    return stop("ImageVersionMismatch",
                fmt::format("{} says that it is {}, and not {}.",
                            status_.target_image,
                            report.version,
                            status_.target_version));
  }
  status_.after = start_of(report);
  return {concluded(status_, report, seen_.now)};
}

}  // namespace

Step decide_running(RehearsalStatus status, const Observation& seen) {
  const RehearsalPhase phase = status.phase;
  Phases phases(std::move(status), seen);
  if (phase == RehearsalPhase::Checking) {
    return phases.checking();
  }
  return phase == RehearsalPhase::Preparing ? phases.preparing() : phases.with_examiner();
}

}  // namespace baokeeper::operations::rehearsal
