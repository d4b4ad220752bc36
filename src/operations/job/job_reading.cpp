#include "job_reading.hpp"

#include "pod_trouble.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/job/snapshot_report.hpp"

#include <algorithm>

namespace baokeeper::operations {
namespace {

using JobReadingKind = JobReading::Kind;
using kube::text_at;

bool is_ours(const ExpectedJob& expected, const kube::Object& job) {
  const bool identical = std::ranges::all_of(expected.identity, [&](const auto& entry) {
    return kube::annotation_of(job, entry.first) == entry.second;
  });
  return identical && !expected.cluster_uid.empty() &&
         kube::controller_uid_of(job) == expected.cluster_uid &&
         kube::annotation_of(job, api::kOwnerUidAnnotation) == expected.cluster_uid &&
         kube::annotation_of(job, api::kUpgradeActionAnnotation) == expected.action &&
         kube::annotation_of(job, api::kUpgradeRunIdAnnotation) == expected.run_id;
}

/// The Job's last pod: one that was deleted may have had a successor.
const kube::Object* newest_pod(const kube::Object& job, const std::vector<kube::Object>& pods) {
  const kube::Object* newest = nullptr;
  const auto uid = kube::uid_of(job);
  for (const auto& pod : pods) {
    // RFC 3339 in UTC sorts as text.
    if (kube::controller_uid_of(pod) == uid && !uid.empty() &&
        (newest == nullptr || text_at(pod, {"metadata", "creationTimestamp"}) >=
                                  text_at(*newest, {"metadata", "creationTimestamp"}))) {
      newest = &pod;
    }
  }
  return newest;
}

struct Condition {
  bool complete = false;
  bool failed = false;
  bool late = false;
  std::string words;
};

Condition condition_of(const kube::Object& job) {
  Condition found;
  for (const auto& entry : kube::array_at(job, {"status", "conditions"})) {
    const auto* condition = entry.if_object();
    if (condition == nullptr || text_at(*condition, {"status"}) != "True") {
      continue;
    }
    const auto type = text_at(*condition, {"type"});
    found.complete = found.complete || type == "Complete";
    found.failed = found.failed || type == "Failed";
    if (type == "Failed") {
      found.late = text_at(*condition, {"reason"}) == "DeadlineExceeded";
      const auto message = text_at(*condition, {"message"});
      found.words = message.empty() ? text_at(*condition, {"reason"}) : message;
    }
  }
  return found;
}

/// The Job controller writes the start time together with the count of the pods that it has made.
/// A pod that has just ended is in none of the counts for a moment, and listed instead.
bool got_no_pod(const kube::Object& job) {
  const auto count = [&job](const char* kind) { return kube::number_at(job, {"status", kind}); };
  return !text_at(job, {"status", "startTime"}).empty() &&
         !kube::flag_at(job, {"spec", "suspend"}) &&
         kube::object_at(job, {"status", "uncountedTerminatedPods"}).empty() &&
         count("active") + count("succeeded") + count("failed") == 0;
}

job::JobResult result_of_restore(const ExpectedJob& expected, const job::RestoreReport& report) {
  job::JobResult result;
  result.operation = report.operation;
  result.action = expected.action;
  result.outcome = report.succeeded() ? job::Outcome::Succeeded : job::Outcome::Failed;
  result.message = report.message;
  return result;
}

/// Jobs that move snapshots have more to say than the others, in words of their own.
std::optional<job::JobResult> parse_words(const ExpectedJob& expected, std::string_view words) {
  if (const auto restored = job::parse_restore_report(words)) {
    return result_of_restore(expected, *restored);
  }
  auto report = job::parse_snapshot_report(words);
  if (!report) {
    return job::parse_termination_message(words);
  }
  job::JobResult result;
  result.operation = report->operation;
  result.action = expected.action;
  result.outcome = report->succeeded() ? job::Outcome::Succeeded : job::Outcome::Failed;
  result.message = report->succeeded() ? "it made " + report->key : report->message;
  return result;
}

/// The words of a container that has ended, when they are of this very run and agree with its exit
/// code.
std::optional<job::JobResult> result_of(const ExpectedJob& expected, const kube::Object& ended) {
  auto result = parse_words(expected, text_at(ended, {"message"}));
  const bool zero = kube::number_at(ended, {"exitCode"}, -1) == 0;
  const bool trusted = result && result->operation == expected.operation &&
                       result->action == expected.action && result->succeeded() == zero;
  return trusted ? std::move(result) : std::nullopt;
}

JobReading reading(JobReadingKind kind, const ExpectedJob& expected, const std::string& words) {
  return {kind, "Job " + expected.name + ": " + words, std::nullopt, {}};
}

JobReading ended_with(const ExpectedJob& expected, job::JobResult result) {
  auto made = reading(result.succeeded() ? JobReadingKind::Succeeded : JobReadingKind::Failed,
                      expected,
                      result.message);
  made.result = std::move(result);
  return made;
}

JobReading read_trouble(const ExpectedJob& expected, const PodTrouble& trouble) {
  switch (trouble.kind) {
    case PodTrouble::Kind::NeverScheduled:
      return reading(JobReadingKind::NeverScheduled, expected, trouble.sentence);
    case PodTrouble::Kind::CannotPull:
      return reading(JobReadingKind::CannotPull, expected, trouble.sentence);
    case PodTrouble::Kind::CannotStart:
      return reading(JobReadingKind::CannotStart, expected, trouble.sentence);
    case PodTrouble::Kind::NodeLost:
      return reading(JobReadingKind::NodeLost, expected, trouble.sentence);
    case PodTrouble::Kind::Evicted:
      break;
  }
  return reading(JobReadingKind::Evicted, expected, trouble.sentence);
}

/// Its container has ended and left no words that can be believed.
std::string wordless_end(const kube::Object& ended) {
  constexpr std::size_t kQuoted = 200;
  const auto code = std::to_string(kube::number_at(ended, {"exitCode"}));
  const auto reason = text_at(ended, {"reason"});
  const auto message = text_at(ended, {"message"});
  return "it ended with exit code " + code +
         (reason.empty() ? "" : " (" + std::string(reason) + ")") +
         " and left no result that can be read" +
         (message.empty() ? "" : ": " + std::string(message.substr(0, kQuoted)));
}

/// By its exit code alone; nothing while that is not known.
std::optional<JobReading> read_wordless(const ExpectedJob& expected,
                                        const Condition& condition,
                                        const kube::Object& ended) {
  const auto code = kube::number_at(ended, {"exitCode"}, -1);
  if (condition.late) {  // whatever it did when it was told to stop
    return reading(JobReadingKind::Failed, expected, "it was not done in time");
  }
  if (condition.complete || (!ended.empty() && code == 0)) {
    return reading(JobReadingKind::Succeeded, expected, "it succeeded");
  }
  if (!ended.empty()) {
    return reading(
        JobReadingKind::Failed, expected, "it ended with exit code " + std::to_string(code));
  }
  return std::nullopt;
}

JobReading read_finished(const ExpectedJob& expected,
                         const Condition& condition,
                         const kube::Object* pod,
                         const kube::Object& ended) {
  if (condition.complete || (!condition.failed && kube::number_at(ended, {"exitCode"}, -1) == 0)) {
    return reading(JobReadingKind::Succeeded,
                   expected,
                   "it succeeded, but its result cannot be read any more");
  }
  if (!ended.empty()) {
    return reading(JobReadingKind::Failed, expected, wordless_end(ended));
  }
  if (condition.late) {  // which also deletes the pod
    return reading(JobReadingKind::Failed, expected, "it was not done in time");
  }
  if (pod == nullptr) {
    return reading(JobReadingKind::Deleted,
                   expected,
                   "its pod was deleted before it ended" +
                       (condition.words.empty() ? "" : " (" + condition.words + ")"));
  }
  return reading(JobReadingKind::Failed,
                 expected,
                 condition.words.empty() ? "it failed without saying why" : condition.words);
}

}  // namespace

bool JobReading::over() const {
  switch (kind) {
    case JobReadingKind::Succeeded:
    case JobReadingKind::Failed:
    case JobReadingKind::Evicted:
    case JobReadingKind::NodeLost:
    case JobReadingKind::Deleted:
    case JobReadingKind::NotOurs:
      return true;
    default:
      return false;
  }
}

JobReading read_job(const ExpectedJob& expected,
                    const kube::Object* job,
                    const std::vector<kube::Object>& pods) {
  if (job == nullptr) {
    return expected.created
               ? reading(JobReadingKind::Deleted, expected, "it was deleted before it ended")
               : reading(JobReadingKind::Absent, expected, "it has not been made yet");
  }
  if (!is_ours(expected, *job)) {
    return reading(
        JobReadingKind::NotOurs,
        expected,
        "a Job of this name exists already, and this operation did not create it; delete "
        "it if nobody needs it");
  }
  const auto* pod = newest_pod(*job, pods);
  static const kube::Object kNone;
  const auto& ended = pod == nullptr ? kNone : termination_of(*pod);
  if (auto result = expected.wordless ? std::nullopt : result_of(expected, ended)) {
    auto made = ended_with(expected, std::move(*result));
    made.words = text_at(ended, {"message"});
    return made;
  }
  const auto trouble = pod == nullptr ? std::nullopt : trouble_of(*pod);
  if (trouble &&
      (trouble->kind == PodTrouble::Kind::Evicted || trouble->kind == PodTrouble::Kind::NodeLost)) {
    return read_trouble(expected, *trouble);
  }
  const auto condition = condition_of(*job);
  if (expected.wordless) {
    if (auto made = read_wordless(expected, condition, ended)) {
      return *made;
    }
  }
  // With a sidecar the Job gets no condition before its deadline, although our container has ended.
  const bool only_sidecar_runs = !ended.empty() && text_at(*pod, {"status", "phase"}) == "Running";
  if (condition.complete || condition.failed || only_sidecar_runs) {
    return read_finished(expected, condition, pod, ended);
  }
  // A pod whose node is silent may run on. It reads as lost once it is being deleted, too.
  if (kube::is_deleting(*job) && !(pod != nullptr && lost_since(*pod))) {
    return reading(JobReadingKind::Deleted, expected, "it is being deleted before it ended");
  }
  if (trouble) {
    return read_trouble(expected, *trouble);
  }
  if (pod == nullptr && got_no_pod(*job)) {
    return reading(JobReadingKind::CannotStart,
                   expected,
                   "Kubernetes refuses its pod, and \"kubectl describe job " + expected.name +
                       "\" says why. For a LimitRange or a quota, set spec.jobResources");
  }
  return reading(
      JobReadingKind::Running, expected, pod == nullptr ? "no pod of it exists yet" : "it runs");
}

}  // namespace baokeeper::operations
