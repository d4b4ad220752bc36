#include "snapshot_job_reading.hpp"

#include "../job/outdated.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations {
namespace {

using SnapshotVerdictKind = SnapshotVerdict::Kind;

Reason default_reason(job::SnapshotFailure failure) {
  switch (failure) {
    case job::SnapshotFailure::Config:
      return "BackupConfig";
    case job::SnapshotFailure::Login:
      return "BackupLogin";
    case job::SnapshotFailure::Leader:
      return "BackupLeader";
    case job::SnapshotFailure::Snapshot:
      return "BackupSnapshot";
    case job::SnapshotFailure::Storage:
      return "BackupStorage";
    case job::SnapshotFailure::Verification:
      return "BackupVerification";
    case job::SnapshotFailure::None:
      break;
  }
  return "BackupFailed";
}

SnapshotVerdict judge_end(const resources::SnapshotOrder& order,
                          const SnapshotJobReading& reading) {
  if (!reading.report) {
    return {SnapshotVerdictKind::Failed, "BackupReportUnreadable", reading.job.sentence + "."};
  }
  const auto& report = *reading.report;
  if (!report.succeeded()) {
    return {SnapshotVerdictKind::Failed,
            report.reason.empty() ? default_reason(report.failure) : report.reason,
            report.message};
  }
  if (report.key != order.key) {
    return {SnapshotVerdictKind::Failed,
            "BackupReportUnreadable",
            fmt::format("Job {} reports another object than the one that it was told to store.",
                        order.job)};
  }
  return {SnapshotVerdictKind::Succeeded, {}, {}};
}

}  // namespace

SnapshotJobReading read_snapshot_job(const api::Cluster& cluster,
                                     const resources::SnapshotOrder& order,
                                     bool created,
                                     const kube::Object* job,
                                     const std::vector<kube::Object>& pods) {
  ExpectedJob expected;
  expected.name = order.job;
  expected.cluster_uid = cluster.uid;
  expected.action = resources::kSnapshotAction;
  expected.operation = order.attempt.operation;
  expected.run_id = resources::run_id(order.attempt);
  expected.created = created;
  SnapshotJobReading reading;
  reading.job = read_job(expected, job, pods);
  reading.outdated = job != nullptr && reading.job.stuck() && is_outdated(*job, cluster);
  auto report = job::parse_snapshot_report(reading.job.words);
  if (report && report->operation == order.attempt.operation) {
    reading.report = std::move(report);
  }
  return reading;
}

SnapshotJobReading read_stored_snapshot_job(const kube::Store& store,
                                            const api::Cluster& cluster,
                                            const resources::SnapshotOrder& order,
                                            bool created) {
  const auto* cached = store.find(kube::kJobs, {cluster.key.namespace_, order.job});
  const kube::Object job = cached == nullptr ? kube::Object{} : kube::Store::parse(*cached);
  std::vector<kube::Object> pods;
  for (const auto* pod : store.of_cluster(cluster.key, kube::kPods)) {
    pods.push_back(kube::Store::parse(*pod));
  }
  return read_snapshot_job(cluster, order, created, cached == nullptr ? nullptr : &job, pods);
}

SnapshotVerdict judge_snapshot(const resources::SnapshotOrder& order,
                               const SnapshotJobReading& reading) {
  using Job = JobReading::Kind;
  const std::string& sentence = reading.job.sentence;
  switch (reading.outdated ? Job::Absent : reading.job.kind) {
    case Job::Absent:
      return {SnapshotVerdictKind::Absent, {}, sentence};
    case Job::Running:
      return {
          SnapshotVerdictKind::Running, "BackupRunning", fmt::format("Job {} runs.", order.job)};
    case Job::NeverScheduled:
      return {SnapshotVerdictKind::Stuck, "BackupJobNotScheduled", sentence};
    case Job::CannotPull:
      return {SnapshotVerdictKind::Stuck, "BackupImageUnavailable", sentence};
    case Job::CannotStart:
      return {SnapshotVerdictKind::Stuck, "BackupJobCannotStart", sentence};
    case Job::Succeeded:
    case Job::Failed:
      return judge_end(order, reading);
    case Job::Evicted:
      return {SnapshotVerdictKind::Failed, "BackupJobEvicted", sentence + "."};
    case Job::NodeLost:
      return {SnapshotVerdictKind::Failed, "NodeLost", sentence + "."};
    case Job::Deleted:
      return {SnapshotVerdictKind::Failed, "BackupJobDeleted", sentence + "."};
    case Job::NotOurs:
      break;
  }
  return {SnapshotVerdictKind::Failed, "BackupJobNameTaken", sentence + "."};
}

std::string given_up(const SnapshotVerdict& stuck) {
  constexpr std::size_t kLongestWords = 180;
  return fmt::format("{} The operator gave up after {} minutes.",
                     abridged(as_sentence(stuck.message), kLongestWords),
                     kSnapshotStartPatience.count());
}

}  // namespace baokeeper::operations
