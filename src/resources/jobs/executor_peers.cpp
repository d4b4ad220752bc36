// Executor Jobs of blue-green upgrades: the actions on the Raft configuration.
#include "executor_parts.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {
namespace {

std::string joined(const std::vector<std::string>& pods) {
  std::string text;
  for (const auto& pod : pods) {
    text += (text.empty() ? "" : ",") + pod;
  }
  return text;
}

}  // namespace

std::string peer_job_name(const api::Cluster& cluster, const Attempt& attempt, const PeerJob& job) {
  const auto action = job.remove.empty() ? job.action : job.action + "-" + job.remove;
  return executor_job_name(cluster, action, attempt);
}

Desired peer_job(const Inputs& inputs, const Attempt& attempt, const PeerJob& job) {
  std::vector<std::string> arguments{"--blue=" + joined(job.blue), "--green=" + joined(job.green)};
  if (!job.remove.empty()) {
    arguments.push_back("--remove=" + job.remove);
  }
  arguments.push_back("--sync-threshold=" + std::to_string(job.sync_threshold));
  ExecutorJob executor{.name = peer_job_name(inputs.cluster, attempt, job),
                       .action = job.action,
                       .annotations = {{api::kUpgradeOperationAnnotation, attempt.operation},
                                       {api::kBlueRevisionAnnotation, job.blue_revision},
                                       {api::kGreenRevisionAnnotation, job.green_revision}},
                       .arguments = std::move(arguments),
                       .timeout_seconds = job.timeout_seconds};
  return executor_job(inputs, attempt, std::move(executor));
}

}  // namespace baokeeper::resources
