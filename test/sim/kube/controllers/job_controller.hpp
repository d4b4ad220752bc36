// The Job controller: one pod after the other until one succeeds, the back-off limit is passed or
// the deadline comes; TTL afterwards. A test decides how Jobs end by `outcome`; without it the pods
// wait for whoever plays the node. Source: pkg/controller/job. Not here: the job-tracking finalizer
// of pods, indexed Jobs, restartPolicy OnFailure inside one pod, podFailurePolicy.
#pragma once

#include "sim/kube/controllers/controller.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::sim {

/// On a pod whose end is played: no simulated node runs its program.
inline constexpr std::string_view kPlayedAnnotation = "sim.baokeeper.io/played";

struct JobOutcome {
  bool succeeded = true;
  async::Duration after = std::chrono::seconds{1};     // from the start of the pod
  std::string message;                                 // the container's termination message
  int exit_code = 1;                                   // of a failure
  std::function<void(const std::string& uid)> begins;  // with the pod's UID; may be empty
};

class JobController final : public Controller {
 public:
  JobController(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

  /// How the next pod of `job` ends; nullopt leaves it to the simulated node. `attempt` counts
  /// from 1. Empty by default.
  std::function<std::optional<JobOutcome>(const Object& job, int attempt)> outcome;
  /// Whether that node reports nothing, so that no pod ends there. May be empty.
  std::function<bool(const std::string& node)> is_silent;
  /// A pod for which no node has room gets no outcome, and is left to the scheduler. May be empty.
  std::function<bool(const Object& pod)> has_room;
  /// A pod that is deleted has failed, and its Job fails only when no pod is Terminating any more.
  /// Off, such a pod just gets a successor.
  bool counts_deleted_pods = false;

 private:
  struct Count;

  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
  Count count_pods(const Object& job) const;
  void start_pod(const Object& job, int attempt);
  async::Task<void> play_pod(Ref pod, JobOutcome outcome);
  void finish(const Ref& ref, std::string type, std::string reason, const Count& count);
  void set_counts(const Ref& ref, const Count& count);
  void expire(const Ref& ref, const Object& job);

  async::TaskGroup& players_;
  std::map<std::string, std::set<std::string>> deleted_pods_;  // UIDs, by the UID of their Job
};

}  // namespace baokeeper::sim
