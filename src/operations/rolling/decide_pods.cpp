// The walk: one server at a time, from the highest ordinal down.
#include "../upgrade/between_versions.hpp"
#include "../upgrade/preflight.hpp"
#include "decide_phases.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradeMode;
using api::WayBack;

// Step-downs of one upgrade; more only disturb.
constexpr int kMostStepDowns = 5;
// kube-proxy's own, by default.
constexpr std::chrono::seconds kBetweenRoutes{1};
// Less than the time that a server has for its turn.
constexpr std::chrono::minutes kForReadReplicas{2};

bool contains(const std::vector<int>& list, int value) {
  return std::find(list.begin(), list.end(), value) != list.end();
}

/// A new server leads, and standbys that are not upgraded yet cannot hand requests on to it.
bool strands_standbys(const Record& record, const Observation& seen) {
  const auto leader = leader_of(seen);
  return leader && record.upgrade->replicas > 1 &&
         std::any_of(seen.servers.begin(), seen.servers.end(), [&](const auto& entry) {
           return entry.second.answered &&
                  !can_forward(entry.second.version, seen.servers.at(*leader).version);
         });
}

/// A server that has the target also has to be able to lead. Of the others only the vote is needed,
/// and so it is on the way back.
std::optional<Trouble> not_ready_to_take_over(const Record& record,
                                              const Observation& seen,
                                              int ordinal) {
  const auto trouble = not_back(seen, ordinal);
  const bool has_target = is_updated(record, seen, ordinal) && !is_revert(*record.upgrade);
  return trouble || !has_target ? trouble : cannot_lead(seen, ordinal);
}

/// One server at a time: `target` has its turn when all others are back. Nothing: they are.
std::optional<Step> guard(const Record& record, const Observation& seen, int target) {
  const int replicas = record.upgrade->replicas;
  if (replicas <= 1) {
    return std::nullopt;
  }
  const bool hurry = must_hurry(record, seen);
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    if (ordinal == target) {
      continue;
    }
    if (ordinal > target && pod != seen.pods.end() && !is_updated(record, seen, ordinal)) {
      return wait("PodNotReady",
                  fmt::format("{} is not at the newest template any more; the StatefulSet brings "
                              "it there.",
                              seen.pod_name(ordinal)));
    }
    if (lacks_commit(seen, ordinal)) {
      return act_on(Act::MakeCommit, ordinal);
    }
    const auto trouble = not_ready_to_take_over(record, seen, ordinal);
    if (!trouble || (hurry && trouble->ordinal >= 0)) {
      continue;
    }
    if (!is_broken(seen, ordinal)) {
      return wait(*trouble);
    }
    if (is_updated(record, seen, ordinal)) {
      return stop(record, seen, "PodNotReady", trouble->message);
    }
    if (!contains(record.upgrade->replaced_pods, ordinal)) {
      return act_on(Act::DeletePod, ordinal, trouble->message);
    }
    return wait(*trouble);
  }
  return std::nullopt;
}

/// What a person should hear before this step, if it closes the way back or is hurried.
std::string announcement(const Record& record, const Observation& seen, int target) {
  const auto& upgrade = *record.upgrade;
  if (strands_standbys(record, seen)) {
    return fmt::format(
        "A server of {0} leads already, and those of {1} cannot hand requests on to it: clients "
        "that ask them are redirected until they are upgraded, which happens at once.",
        upgrade.target_version,
        upgrade.from_version);
  }
  if (must_hurry(record, seen)) {
    return fmt::format(
        "A server of {} leads while most are older, and none of those could take over from it: "
        "the upgrade goes on without waiting for servers that have trouble of their own.",
        upgrade.target_version);
  }
  const bool crosses = upgrade.way_back == WayBack::Open &&
                       is_newer(upgrade.target_version, upgrade.from_version) &&
                       (upgrade.replicas <= 1 || leader_of(seen) == target);
  if (!crosses) {
    return {};
  }
  return fmt::format(
      "{}A server of {} {} lead next. After that, only a restore brings {} back.",
      upgrade.replicas <= 1 ? "The only server is restarted, so there is an outage. " : "",
      upgrade.target_version,
      target == 0 ? "will" : "may",  // others of the old version are left
      upgrade.from_version);
}

/// A pod that is replaced takes its address along. Nodes hear of changed addresses once a second:
/// they would go on sending clients there, to no answer at all, if another pod has just come back.
std::optional<Step> wait_for_routes(const Observation& seen, int target) {
  WallTime routed{};
  for (const auto& [ordinal, pod] : seen.pods) {
    routed = std::max(routed, ordinal == target ? WallTime{} : pod.ready_since + kBetweenRoutes);
  }
  if (seen.now >= routed) {
    return std::nullopt;
  }
  Step step = wait("PodNotReady",
                   fmt::format("The nodes learn where the last server is before {} is replaced.",
                               seen.pod_name(target)));
  step.until = routed;
  return step;
}

/// Standbys get a new version before a server of it leads. The workload pass restarts the read
/// replicas meanwhile; no quorum needs them, so the leader does not wait for them for long.
std::optional<Step> wait_for_read_replicas(const Record& record,
                                           const Observation& seen,
                                           int target) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const WallTime end =
      upgrade.pod_started_at.value_or(WallTime{}) + upgrade.paused + kForReadReplicas;
  if (leader_of(seen) != target || seen.now >= end || must_hurry(record, seen)) {
    return std::nullopt;
  }
  for (const auto& [ordinal, pod] : seen.read_replicas) {
    if (pod.ready && !may_stand_for(pod.image, upgrade.target_image)) {
      Step step = wait(
          "PodNotReady",
          fmt::format("The read replicas get {} before the leader does.", upgrade.target_version));
      step.until = end;
      return step;
    }
  }
  return std::nullopt;
}

Step begin_pod(const Record& record, const Observation& seen, int target) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (const auto held = guard(record, seen, target)) {
    return *held;
  }
  if (const auto held = wait_for_read_replicas(record, seen, target)) {
    return *held;
  }
  const auto pod = seen.pods.find(target);
  if (pod != seen.pods.end() && pod->second.lost_since) {
    return wait("PodNotReady",
                fmt::format("{} cannot get {} while its node {} does not respond.",
                            pod->second.name,
                            upgrade.target_version,
                            pod->second.node));
  }
  const bool in_place = upgrade.mode == UpgradeMode::InPlace;
  if (in_place && (pod == seen.pods.end() || pod->second.deleting)) {
    return wait("PodNotReady", fmt::format("{} is not there yet.", seen.pod_name(target)));
  }
  if (in_place && !pod->second.node.empty()) {
    const auto pull = seen.pulls.find(pod->second.node);
    if (pull == seen.pulls.end()) {
      Step step = act(Act::CreatePullPod,
                      fmt::format("{} moved to node {}, which has no image yet.",
                                  seen.pod_name(target),
                                  pod->second.node));
      step.node = pod->second.node;
      return step;
    }
    if (pull->second.state == WorkView::State::Running) {
      return wait("ImagePullFailed",
                  fmt::format("Node {} is pulling the image.", pod->second.node));
    }
    if (pull->second.state == WorkView::State::Failed) {
      return note(Note::FallBack,
                  -1,
                  fmt::format("On node {} the image could not be pulled first: {}",
                              pod->second.node,
                              pull->second.message));
    }
  }
  const bool leads = upgrade.replicas > 1 && leader_of(seen) == target;
  if (leads && seen.wish.step_down_jobs &&
      hand_over_of(seen.servers.at(target).version) == HandOver::StepDownJob &&
      has_successor(seen, target, upgrade.replicas)) {
    if (upgrade.attempt >= kMostStepDowns) {
      return stop(
          record,
          seen,
          "StepDownFailed",
          fmt::format(
              "{} still leads after {} step-downs.", seen.pod_name(target), upgrade.attempt));
    }
    Step step = begin_step_down(record, seen, target);
    step.announce = step.kind == Step::Kind::Note ? announcement(record, seen, target) : "";
    return step;
  }
  if (leads && seen.pods.at(target).of_another && upgrade.attempt < kMostStepDowns &&
      has_successor(seen, target, upgrade.replicas)) {
    Step step = ask_to_step_down(record, seen, target);
    step.announce = step.kind == Step::Kind::Act ? announcement(record, seen, target) : "";
    return step;
  }
  // A leader takes more than a second to end, so that the nodes know in time.
  const bool goes_at_once = !in_place && leader_of(seen) != target;
  if (const auto routed = goes_at_once ? wait_for_routes(seen, target) : std::nullopt) {
    return *routed;
  }
  Step step = act_on(in_place ? Act::PatchPodInPlace : Act::LowerPartition,
                     target,
                     fmt::format("{} gets {}.", seen.pod_name(target), upgrade.target_version));
  step.partition = target;
  step.image = upgrade.target_image;
  step.revision = seen.stateful_set->update_revision;
  step.announce = announcement(record, seen, target);
  return step;
}

/// The pod has the new template: is its server back?
Step await_server(const Record& record, const Observation& seen, int target) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const PodView& pod = seen.pods.at(target);
  const std::string name = seen.pod_name(target);
  if (is_broken(seen, target)) {
    return stop(
        record,
        seen,
        "PodNotReady",
        fmt::format("{} does not start with {}{}", name, upgrade.target_version, words_of(pod)));
  }
  if (!pod.running || !pod.runs_spec_image) {
    return wait("PodNotReady", fmt::format("{} is being started{}", name, words_of(pod)));
  }
  const auto asked = seen.servers.find(target);
  const ServerView server = asked == seen.servers.end() ? ServerView{} : asked->second;
  const bool image_says_other = std::find(seen.wish.skip_checks.begin(),
                                          seen.wish.skip_checks.end(),
                                          "ImageMatchesVersion") != seen.wish.skip_checks.end();
  const bool is_new = image_says_other || same_version(server.version, upgrade.target_version);
  // Before the pod is Ready: a server that was away hears nothing of its leader where nothing is
  // written, and the probe waits for that.
  const bool open = server.answered && server.initialized && !server.sealed;
  if (open && is_new && leader_of(seen) && upgrade.commit_for != pod.start()) {
    return act_on(Act::MakeCommit, target, fmt::format("See whether {} follows.", name));
  }
  if (open && is_new && server.applied_index < upgrade.commit_target) {
    return wait("NotFollowing", fmt::format("{} is up and does not follow the leader yet.", name));
  }
  if (const auto trouble = not_up(seen, target)) {
    return wait(*trouble);
  }
  if (!is_new) {
    return wait("HealthCheckFailed",
                fmt::format("{} does not run {} yet.", name, upgrade.target_version));
  }
  if (!leader_of(seen)) {
    return wait(leader_trouble(seen));
  }
  if (const auto trouble = not_ready_to_take_over(record, seen, target)) {
    return lacks_commit(seen, target) ? act_on(Act::MakeCommit, target) : wait(*trouble);
  }
  return note(Note::CompletePod, target);
}

}  // namespace

bool is_updated(const Record& record, const Observation& seen, int ordinal) {
  const auto pod = seen.pods.find(ordinal);
  return pod != seen.pods.end() && !pod->second.deleting &&
         pod->second.revision == seen.stateful_set->update_revision &&
         may_stand_for(pod->second.image, record.upgrade->target_image);
}

Step through_gate(Step step, const Record& record, const Observation& seen) {
  using servers::Change;
  using servers::Ground;
  const auto is = [&step](Act act) { return step.kind == Step::Kind::Act && step.act == act; };
  const bool steps_down = is(Act::StepDown) || is(Act::CreateStepDownJob) ||
                          (step.kind == Step::Kind::Note && step.note == Note::BeginStepDown);
  const bool restarts = is(Act::DeletePod) || is(Act::PatchPodInPlace) || is(Act::MendImage) ||
                        (is(Act::LowerPartition) && !is_updated(record, seen, step.ordinal));
  if (!steps_down && !restarts) {
    return step;
  }
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const std::string name = seen.pod_name(step.ordinal);
  servers::Quorum quorum = servers::quorum_of({&seen}, leader_of(seen) ? seen.raft : std::nullopt);
  const auto pod = seen.pods.find(step.ordinal);
  if (seen.seal_failure && pod != seen.pods.end() && pod->second.ready) {
    quorum.member(name).can_unseal =
        servers::known(may_restart(*seen.seal_failure, seen, pod->second));
  }
  quorum.wanted = upgrade.replicas;
  const auto outages = upgrade.failure ? servers::Outages{Ground::TooFewServers, Ground::NoService}
                       : upgrade.replicas <= 1 ? servers::Outages{Ground::TooFewServers}
                                               : servers::Outages{};
  // A leader steps down only for a restart, so that has to be possible, too.
  servers::Verdict verdict = may(quorum, Change::Restart, name, outages);
  if (steps_down && verdict.permit) {
    verdict = may(quorum, Change::StepDown, name);
  }
  for (int ordinal = 0; !verdict.permit && seen.raft && ordinal < upgrade.replicas; ++ordinal) {
    if (lacks_commit(seen, ordinal)) {
      return act_on(Act::MakeCommit, ordinal);
    }
  }
  step.permit = std::move(verdict.permit);
  return step.permit ? step : wait(verdict.reason, verdict.message);
}

bool must_hurry(const Record& record, const Observation& seen) {
  const auto& upgrade = *record.upgrade;
  const auto leader = leader_of(seen);
  if (!leader || upgrade.replicas <= 1) {
    return false;
  }
  const std::string& version = seen.servers.at(*leader).version;
  int as_new = 0;
  for (const auto& [ordinal, server] : seen.servers) {
    as_new += server.answered && !is_newer(version, server.version) ? 1 : 0;
  }
  return strands_standbys(record, seen) || (is_newer(version, upgrade.from_version) &&
                                            as_new < servers::majority_of(upgrade.replicas));
}

Step decide_pods(const Record& record, const Observation& seen) {
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const auto& set = seen.stateful_set;
  if (!set || !set->status_is_current || set->image != upgrade.target_image ||
      set->partition < upgrade.current_partition) {
    return wait("TemplateNotRendered",
                "The StatefulSet does not carry the target and its partition any more.");
  }
  if (const auto stopped = decide_failed_setup(record, seen)) {
    return *stopped;
  }
  const int target = target_of(upgrade);
  if (target < 0) {
    return advance_from(api::UpgradePhase::Pods, record, seen);
  }
  const auto pod = seen.pods.find(target);
  if (is_updated(record, seen, target)) {
    if (in_flight(upgrade)) {
      return await_server(record, seen, target);
    }
    // It came here before: by an earlier attempt, or by a patch whose answer was lost.
    Step step = act_on(Act::LowerPartition, target);
    step.partition = target;
    return step;
  }
  if (!in_flight(upgrade)) {
    return begin_pod(record, seen, target);
  }
  const std::string name = seen.pod_name(target);
  if (set->partition > target) {
    return wait("TemplateNotRendered",
                fmt::format("The StatefulSet does not let {} through yet.", name));
  }
  // The StatefulSet controller does not always replace a pod that never became Ready. From 1.37 on
  // it also keeps a Ready one while another is not, which an upgrade in a hurry does not wait for.
  // And it goes by the revision alone, which a pod keeps when only its image was taken back.
  const auto is_unready = [](const auto& entry) { return !entry.second.ready; };
  const bool held_back = pod != seen.pods.end() && !pod->second.deleting &&
                         (pod->second.revision == set->update_revision ||
                          (must_hurry(record, seen) && std::ranges::any_of(seen.pods, is_unready)));
  if (pod != seen.pods.end() && (is_broken(seen, target) || held_back) &&
      !contains(upgrade.replaced_pods, target)) {
    return act_on(Act::DeletePod, target, fmt::format("{}{}", name, words_of(pod->second)));
  }
  return wait("PodNotReady", fmt::format("{} is being replaced.", name));
}

}  // namespace baokeeper::operations::upgrade
