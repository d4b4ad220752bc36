#include "decide.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::rehearsal {
namespace {

using api::CheckVerdict;
using api::RehearsalPhase;
using api::RehearsalStatus;

/// Whether `status` is the answer to what is asked now, or will be.
bool answers(const RehearsalStatus& status, const Observation& seen) {
  if (!seen.target || status.request != seen.target->request) {
    return false;
  }
  if (!status.request.empty() && status.has_ended()) {
    return true;  // an annotation is answered once
  }
  const bool asked_again =
      status.request.empty() && !seen.retry.empty() && seen.retry != status.retry;
  return !asked_again && status.target_version == seen.target->version &&
         status.target_image == seen.target->image && status.from_version == seen.running.version &&
         status.from_image == seen.running.image;
}

RehearsalStatus begun(const Status& earlier, const Observation& seen) {
  RehearsalStatus status;
  status.operation_id = sha256_hex(fmt::format("{}|{}|{}|{}",
                                               earlier ? earlier->operation_id : "",
                                               seen.cluster_uid,
                                               seen.target->image,
                                               format_rfc3339(seen.now)))
                            .substr(0, 8);
  status.request = seen.target->request;
  status.retry = seen.retry;
  status.from_version = seen.running.version;
  status.from_image = seen.running.image;
  status.target_version = seen.target->version;
  status.target_image = seen.target->image;
  status.start_time = status.phase_started_at = std::chrono::floor<std::chrono::seconds>(seen.now);
  return status;
}

/// A result stays for people to read while spec asks for its target. It must not outlive that: a
/// later upgrade to the same target has other data.
Status kept(RehearsalStatus status, const Observation& seen) {
  if (!status.request.empty()) {
    return status;
  }
  if (status.target_version != seen.asked.version || status.target_image != seen.asked.image) {
    return std::nullopt;
  }
  status.overridden = status.overridden || (status.phase == RehearsalPhase::Failed &&
                                            seen.overrides && answers(status, seen));
  return status;
}

std::string start_time_in_words(const api::RehearsedStart& start) {
  return start.start.count() > 0 ? fmt::format("{} s", start.start.count()) : "unknown";
}

std::string memory_in_words(const api::RehearsedStart& start) {
  return start.memory > 0 ? fmt::format("{} MiB", start.memory >> 20) : "unknown";
}

std::vector<std::string> messages_with(const RehearsalStatus& status, CheckVerdict verdict) {
  std::vector<std::string> messages;
  for (const api::UpgradeCheck& finding : status.findings) {
    if (finding.verdict == verdict) {
      messages.push_back(finding.message);
    }
  }
  return messages;
}

}  // namespace

RehearsalStatus failed_with(RehearsalStatus status, Problem problem, WallTime now) {
  status.phase = RehearsalPhase::Failed;
  status.waiting_for.clear();
  status.completion_time = std::chrono::floor<std::chrono::seconds>(now);
  status.reason = std::move(problem.reason);
  status.message = as_sentence(problem.message);
  return status;
}

RehearsalStatus concluded(RehearsalStatus status,
                          const job::RehearsalReport& report,
                          WallTime now) {
  constexpr std::size_t kLongestMessage = 180;  // status.rehearsal.findings has them all
  status.findings = report.findings;
  if (const auto lost = messages_with(status, CheckVerdict::Refused); !lost.empty()) {
    return failed_with(
        std::move(status), {"RehearsalDiffers", sentences(lost, kLongestMessage)}, now);
  }
  const bool complete = messages_with(status, CheckVerdict::Unknown).empty();
  status.phase = RehearsalPhase::Passed;
  status.waiting_for.clear();
  status.completion_time = std::chrono::floor<std::chrono::seconds>(now);
  status.reason = complete ? Reason("RehearsalPassed") : Reason("RehearsalIncomplete");
  status.message = fmt::format(
      "A copy of the data leads with {}, and nothing differs{}. Its start time is {} (before: {}), "
      "and its memory {} (before: {}).",
      status.target_version,
      complete ? "" : " in what could be read; status.rehearsal.findings names what is unknown",
      start_time_in_words(status.after),
      start_time_in_words(status.before),
      memory_in_words(status.after),
      memory_in_words(status.before));
  return status;
}

bool needs_checks(const Status& status, const Observation& seen) {
  return status && status->phase == RehearsalPhase::Checking && answers(*status, seen) &&
         seen.held_up.empty() && !seen.remains;
}

bool needs_isolation_proof(const Status& status, const Observation& seen) {
  return status && status->phase == RehearsalPhase::Preparing && seen.isolation.required &&
         !seen.examiner && seen.copy && seen.copy->initialized && seen.copy->pod &&
         seen.copy->pod->running;
}

Step decide(const Status& status, const Observation& seen) {
  if (status && !status->has_ended()) {
    if (!answers(*status, seen)) {
      return {std::nullopt, Act::None, "It is no longer what is asked for."};
    }
    if (!seen.lost_node.empty() && status->phase != RehearsalPhase::Checking) {
      return {std::nullopt,
              Act::None,
              fmt::format("Node {} does not respond, so it begins again.", seen.lost_node)};
    }
    return seen.held_up.empty() ? decide_running(*status, seen)
                                : Step{std::nullopt, Act::None, seen.held_up};
  }
  if (seen.undeleted) {
    return {status, Act::Clear};
  }
  if (seen.target && seen.held_up.empty() && !(status && answers(*status, seen))) {
    return {begun(status, seen)};
  }
  return {status ? kept(*status, seen) : std::nullopt};
}

}  // namespace baokeeper::operations::rehearsal
