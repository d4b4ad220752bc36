#include "pod_problems.hpp"

#include "../health/decide_trouble.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::workload {
namespace {

/// The subject of a pod that its node ended is its bare name, which its replacement has too.
std::string subject_of(const PodView& pod) {
  return pod.failed ? pod.name : fmt::format("{} {} {}", pod.name, pod.image, pod.waiting_image);
}

api::Problem problem_of(const Pass& pass,
                        const ServerSet& set,
                        const PodView& pod,
                        const Reason& reason) {
  if (auto volume = volume_awaited(pod, set)) {
    return std::move(*volume);
  }
  // The leader of servers that move in, or of a standby, is not one of ours.
  const bool is_led = pass.facts.active.size() == 1 || api::awaits_move(pass.cluster) ||
                      api::has_no_votes(pass.cluster);
  const bool is_new = !pass.workload.initialized && !pass.observe().lived_before;
  const auto claim = set.claims.find(pod.ordinal);
  if (reason == "Unschedulable" && claim != set.claims.end() && claim->second.bound &&
      (is_led || is_new)) {
    return unschedulable_problem(pod, claim->second, pass.cluster, set);
  }
  api::Problem problem = pod_problem(pod, reason);
  if (reason != "ImagePullBackOff") {
    return problem;
  }
  // A registry's answer differs with every try (ports, wording), and says the same: the first one
  // stays.
  if (const api::Problem* before = pass.problems.reported(reason, subject_of(pod))) {
    problem.message = before->message;
  }
  for (const auto& [ordinal, other] : set.pods) {
    if (ordinal > pod.ordinal && other.waiting_reason == reason &&
        other.waiting_image == pod.waiting_image) {
      problem.subjects.push_back(other.name);
    }
  }
  return problem;
}

/// A Green server that has run and now finds no node holds up the run, which cannot mend that.
void note_unschedulable_green(Pass& pass, const Observation& seen) {
  const auto colours = api::blue_green_colours(pass.cluster);
  if (!colours || colours->phase < api::BlueGreenPhase::JoiningMesh ||
      colours->phase > api::BlueGreenPhase::DemotingBlue) {
    return;
  }
  for (const auto& [ordinal, pod] : seen.green.pods) {
    if (pod_trouble(pod, seen.now) == "Unschedulable") {
      api::Problem problem = pod_problem(pod, "Unschedulable");
      problem.subject = subject_of(pod);
      problem.ways = joined(std::move(problem.ways), rollback_ways(seen));
      pass.problem(std::move(problem));
    } else if (servers::waits_for_node(pod)) {
      pass.requeue_after(kSchedulingPatience);
    }
  }
}

}  // namespace

const ServerSet& serving_set(const Observation& seen) {
  const std::string revision = api::traffic_colour(seen.cluster).revision;
  return revision == api::serving_revision(seen.cluster) ? seen : seen.green;
}

void note_pod_trouble(Pass& pass, const Observation& seen) {
  std::set<std::string> missing_images;
  const ServerSet& serving = serving_set(seen);
  for (const auto& [ordinal, pod] : serving.pods) {
    if (pass.lost_pods.contains(pod.name)) {
      continue;  // the rest of its status is old
    }
    const Reason reason = pod_trouble(pod, seen.now);
    if (reason == "ImagePullBackOff" && !missing_images.insert(pod.waiting_image).second) {
      continue;  // one pod is enough to say it
    }
    if (!reason.empty()) {
      api::Problem problem = problem_of(pass, serving, pod, reason);
      problem.subject = subject_of(pod);
      pass.problem(std::move(problem));
      continue;
    }
    if (pod.deleting) {
      pass.requeue_after(std::max<async::Duration>(pod.ends_by + kTroublePatience - seen.now,
                                                   std::chrono::seconds{1}));
      continue;
    }
    // A node may end the replacement of a pod as it ended the pod. That shows only after its start.
    const bool starting = !pod.ready && seen.now - pod.created_at < kSchedulingPatience;
    const bool replaced = starting && pass.problems.unchanged_about(pod.name);
    if (replaced || (!pod.waiting_reason.empty() && !pod.ready)) {
      pass.requeue_after(kSchedulingPatience);
    }
  }
  note_unschedulable_green(pass, seen);
}

}  // namespace baokeeper::workload
