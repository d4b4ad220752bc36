#include "observe.hpp"

#include "../job/lost_pods.hpp"
#include "../job/pod_trouble.hpp"
#include "../known_cluster.hpp"
#include "../restore/isolation.hpp"
#include "needs.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace baokeeper::operations::rehearsal {
namespace {

/// The annotation may stay after its upgrade, so a version that is not ahead asks for nothing.
std::optional<Target> target_of_annotation(const api::Cluster& live,
                                           const api::Release& running,
                                           std::string_view repository) {
  Target target{{}, {}, std::string(live.annotation(api::kRehearseAnnotation))};
  std::string token;
  std::istringstream(target.request) >> target.version >> token >> target.image;
  if (target.version.empty() || is_newer(running.version, target.version)) {
    return std::nullopt;
  }
  target.image = target.image.empty() ? live.image() : target.image;
  const api::Release wanted = api::wanted_release(asking_for(live, target), repository);
  target.version = wanted.version;
  target.image = wanted.image;
  const bool runs = wanted.version == running.version && wanted.image == running.image;
  return runs ? std::nullopt : std::optional(target);
}

std::optional<Target> target_of(const Services& services,
                                const api::Cluster& live,
                                const Observation& seen) {
  if (seen.asked.version == seen.running.version && seen.asked.image == seen.running.image) {
    return target_of_annotation(live, seen.running, services.openbao_repository);
  }
  return api::may_rehearse(live) ? std::optional(Target{seen.asked.version, seen.asked.image, {}})
                                 : std::nullopt;
}

std::string why_held_up(const api::Cluster& live, const ClusterMemory& memory) {
  if (live.deleting) {
    return "The cluster is being deleted.";
  }
  if (const auto blocker = api::blocker(api::Action::Rehearse, live)) {
    return blocker->message();
  }
  return memory.spec_problem.empty() ? "" : "spec cannot work: " + memory.spec_problem;
}

CopyView view_copy(const kube::Store& store,
                   const api::Cluster& copy,
                   const api::RehearsalStatus& status) {
  CopyView view;
  view.initialized = copy.initialized();
  view.asked_for_target =
      copy.version() == status.target_version && copy.image() == status.target_image;
  const auto degraded = api::read_condition(copy.status, api::condition::kDegraded);
  if (degraded && degraded->status == api::ConditionStatus::True) {
    view.trouble = degraded->message;
  }
  const servers::ServerSet set = servers::read_set(store, copy, "");
  if (const auto pod = set.pods.find(0); pod != set.pods.end()) {
    view.pod = pod->second;
    const auto release = copy.release();
    const auto& workload = set.stateful_set;
    view.runs_target =
        view.asked_for_target && release && workload && release->version == status.target_version &&
        (release->image != status.from_image || status.target_image == status.from_image) &&
        workload->image == release->image && workload->status_is_current &&
        pod->second.revision == workload->update_revision;
    // A server with a borrowed account may not label its pod.
    view.leads = pod->second.ready && (pod->second.labelled_active || api::borrows_account(copy));
  }
  return view;
}

const kube::Object& end_of_stage(const kube::Object& pod, std::string_view stage) {
  static const kube::Object kNotEnded;
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const auto& entry : kube::array_at(pod, {"status", list})) {
      if (entry.is_object() && kube::text_at(entry.get_object(), {"name"}) == stage) {
        return kube::object_at(entry.get_object(), {"state", "terminated"});
      }
    }
  }
  return kNotEnded;
}

ExaminerView view_examiner(const kube::Object& pod) {
  ExaminerView view;
  view.proven_pod = kube::annotation_of(pod, api::kProvenPodAnnotation);
  const auto trouble = trouble_of(pod);
  view.trouble = trouble ? trouble->sentence : "";
  view.lost = kube::is_deleting(pod) || (trouble && trouble->kind == PodTrouble::Kind::Evicted);
  for (const std::string_view stage : api::kExaminerStages) {
    const kube::Object& end = end_of_stage(pod, stage);
    if (end.empty()) {
      break;
    }
    const auto report = job::parse_rehearsal_report(kube::text_at(end, {"message"}));
    const auto reason = kube::text_at(end, {"reason"});
    view.reports.push_back(report.value_or(job::RehearsalReport{
        .failure = fmt::format("The examiner's container {} ended without a report ({}).{}",
                               stage,
                               reason,
                               reason == "OOMKilled" ? " Raise spec.jobResources." : "")}));
    view.lost = view.lost || !report;
    view.trouble = report ? view.trouble : view.reports.back().failure;
  }
  return view;
}

void observe_objects(const kube::Store& store,
                     const api::Cluster& live,
                     const Status& status,
                     Observation& seen) {
  const ClusterKey key{live.key.namespace_, api::rehearsal_copy_name(live.key, live.uid)};
  const ClusterKey reader{key.namespace_, api::reader_name(key.name)};
  const auto* examiner = store.find(kube::kPods, reader);
  seen.remains = examiner != nullptr || !store.of_cluster(key).empty();
  if (!seen.remains && (!status || status->has_ended())) {
    return;
  }
  seen.stand_in = api::rehearsal_restore(live);
  seen.stand_in.status.target.emplace();  // unmet_need() has checked what comes before that
  seen.has_policy = store.find(kube::kNetworkPolicies, reader) != nullptr;
  seen.isolation = restore::observe_isolation(store, seen.stand_in);
  const auto copy = cluster_in(store, key);
  const bool has_copy =
      copy && !copy->deleting && copy->annotation(api::kRestoreTargetAnnotation) == live.uid;
  if (has_copy && status &&
      copy->annotation(api::kRehearsalAttemptAnnotation) == status->operation_id) {
    seen.copy = view_copy(store, *copy, *status);
  }
  if (examiner != nullptr) {
    const kube::Object pod = kube::Store::parse(*examiner);
    seen.examiner = view_examiner(pod);
    seen.lost_node = is_lost(pod) ? kube::text_at(pod, {"spec", "nodeName"}) : "";
  }
  for (const auto* cached : store.of_cluster(key, kube::kPods)) {
    const kube::Object pod = kube::Store::parse(*cached);
    const auto given_up = node_given_up_at(pod, {is_loss_confirmed(store, live.key, pod)});
    if (is_lost(pod) || (given_up && *given_up <= seen.now)) {
      seen.lost_node = kube::text_at(pod, {"spec", "nodeName"});
    }
  }
  seen.undeleted = seen.has_policy || has_copy || (examiner != nullptr && !examiner->deleting()) ||
                   seen.isolation.canary_exists || seen.isolation.canary_policy_exists;
}

}  // namespace

api::Cluster asking_for(const api::Cluster& live, const Target& target) {
  api::Cluster asked = live;
  put_at(asked.spec, schema::kSpec.version) = target.version;
  put_at(asked.spec, schema::kSpec.image) = target.image;
  return asked;
}

Observation observe(const Services& services,
                    const api::Cluster& live,
                    const Status& status,
                    const ClusterMemory& memory) {
  Observation seen;
  seen.now = services.clock.wall_now();
  seen.watching_since = memory.watching_since;
  seen.cluster_uid = live.uid;
  seen.running = live.release().value_or(api::Release{});
  seen.asked = api::wanted_release(live, services.openbao_repository);
  seen.target = target_of(services, live, seen);
  seen.retry = api::retry_token(live);
  seen.overrides = api::overrides_rehearsal(live);
  seen.checks_version = std::ranges::count(array_at(live.spec, schema::kSpec.upgrade.skipChecks),
                                           kube::json::value("ImageMatchesVersion")) == 0;
  if (seen.target) {
    seen.held_up = why_held_up(live, memory);
  }
  observe_objects(services.store, live, status, seen);
  if (needs_checks(status, seen)) {
    seen.need = unmet_need(live, {seen.target->version, seen.target->image, false});
  }
  return seen;
}

}  // namespace baokeeper::operations::rehearsal
