// What restore Jobs say in tests, and Jobs and pods as the API server shows them.
#pragma once

#include "baokeeper/api/names.hpp"
#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/kube/object.hpp"
#include "baokeeper/resources/executor.hpp"
#include "baokeeper/resources/restore_job.hpp"

#include <string>

namespace baokeeper::operations::restore::words {

inline constexpr const char* kRestoreUid = "u-r";
inline constexpr const char* kClusterUid = "u-c";

/// Of the Job that was made first, second, ...
inline std::string job_uid(int made) { return "u-job-" + std::to_string(made); }

inline job::Submission submission_of(job::RestoreFailure failure) {
  switch (failure) {
    case job::RestoreFailure::Refused:
      return job::Submission::Refused;
    case job::RestoreFailure::None:
    case job::RestoreFailure::NotRestored:
    case job::RestoreFailure::Unverified:
      return job::Submission::Accepted;
    case job::RestoreFailure::Unknown:
      return job::Submission::Unknown;
    default:
      return job::Submission::NotSent;
  }
}

inline job::RestoreReport report(job::RestoreFailure failure) {
  job::RestoreReport made{
      .operation = kRestoreUid,
      .failure = failure,
      .reason = failure == job::RestoreFailure::None ? Reason() : Reason::from_text("Because"),
      .message = "Words of the Job.",
      .submission = submission_of(failure),
      .verified = failure == job::RestoreFailure::None,
      .target = "c-0",
      .key = "a/b.snap",
      .digest = "sha256:" + std::string(64, 'a'),
      .size = 100,
      .cluster_id = "id",
      .version = "2.6.2",
      .snapshot_version = "2.6.2"};
  if (made.submission == job::Submission::NotSent) {
    made.message += " Nothing was sent.";
  }
  return made;
}

inline kube::Object metadata(std::string_view name,
                             std::string_view uid,
                             std::string_view controller) {
  kube::Object owner{{"uid", controller}, {"controller", true}};
  kube::Object annotations{{api::kOwnerUidAnnotation, kClusterUid},
                           {api::kUpgradeActionAnnotation, resources::kRestoreAction},
                           {api::kUpgradeRunIdAnnotation, resources::run_id({kRestoreUid, 1})}};
  return {{"name", name},
          {"namespace", "ns"},
          {"uid", uid},
          {"ownerReferences", kube::json::array{std::move(owner)}},
          {"annotations", std::move(annotations)}};
}

inline kube::Object job(bool failed, int made_as = 1) {
  kube::Object made{{"metadata", metadata("restore-r", job_uid(made_as), kClusterUid)}};
  if (failed) {
    kube::Object condition{{"type", "Failed"}, {"status", "True"}, {"message", "It failed"}};
    kube::make_at(made, {"status"})["conditions"] = kube::json::array{std::move(condition)};
  }
  return made;
}

/// A pod of a Job; `message`: null while it runs.
inline kube::Object pod(int number, const std::string* message, bool well = false, int of_job = 1) {
  const auto digits = std::to_string(number);
  kube::Object made{{"metadata", metadata("pod-" + digits, "u-pod-" + digits, job_uid(of_job))}};
  kube::make_at(made, {"metadata"})["creationTimestamp"] = "2027-01-16T03:0" + digits + ":00Z";
  kube::Object& status = kube::make_at(made, {"status"});
  status["phase"] = message == nullptr ? "Running" : well ? "Succeeded" : "Failed";
  if (message != nullptr) {
    kube::Object ended{{"exitCode", well ? 0 : 1}, {"message", *message}};
    kube::Object container{{"name", "restore"},
                           {"state", kube::Object{{"terminated", std::move(ended)}}}};
    status["containerStatuses"] = kube::json::array{std::move(container)};
  }
  return made;
}

}  // namespace baokeeper::operations::restore::words
