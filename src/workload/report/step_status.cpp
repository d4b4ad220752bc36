// Says how the cluster is: status by field owner, an Event for each transition that a person cares
// for, metrics. Nothing is written when nothing changed.
#include "../health/decide_trouble.hpp"
#include "../health/leader_checks.hpp"
#include "../health/memory_kills.hpp"
#include "../login/check_logins.hpp"
#include "../read_replicas/read_replica_facts.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../seal/seal_health.hpp"
#include "../steps.hpp"
#include "backup_facts.hpp"
#include "kit_facts.hpp"
#include "lasting_notices.hpp"
#include "measure.hpp"
#include "operation_facts.hpp"
#include "pod_problems.hpp"
#include "raft_facts.hpp"
#include "transitions.hpp"

#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/diagnosis/ranking.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// How long a server that has never been ready is "joining", not "lost".
constexpr std::chrono::minutes kTimeToJoin{5};

/// An election, a restart and a node that is drained take servers away for seconds: that is no
/// trouble before it lasts.
void note_what_lasts(Pass& pass) {
  const bool lacks = pass.workload.initialized && status::lacks_servers(pass.cluster, pass.facts);
  pass.facts.lacks_for_long = pass.timed_out("ServersAway", lacks ? "away" : "", kTroublePatience);
  const bool several = pass.facts.active.size() > 1;
  const bool lasts = pass.timed_out("MultipleLeaders", several ? "several" : "", kTroublePatience);
  pass.facts.leadership_moves = several && !lasts;
}

void count_ready(Pass& pass, const Observation& seen) {
  pass.facts.replicas = api::traffic_colour(pass.cluster).replicas;
  pass.facts.initialized = pass.workload.initialized;
  pass.facts.root_token_kept = pass.workload.initialized && !pass.workload.self_initialized &&
                               !pass.memory.bootstrap.root_token_gone;
  const std::map<int, PodView>& pods = serving_set(seen).pods;
  for (const auto& [ordinal, pod] : pods) {
    const bool is_lost = pass.lost_pods.contains(pod.name);
    pass.facts.ready += pod.ready && !is_lost ? 1 : 0;
    pass.facts.surplus += pod.ready && !is_lost && ordinal >= pass.facts.replicas ? 1 : 0;
    if (pod.ready || is_lost) {
      pass.memory.report.served.insert(ordinal);
    }
  }
  std::erase_if(pass.memory.report.served,
                [&](int ordinal) { return ordinal >= pass.facts.replicas; });
  for (int ordinal = 0; ordinal < pass.facts.replicas; ++ordinal) {
    const auto pod = pods.find(ordinal);
    const bool lost =
        pod != pods.end() && pod->second.waits_for_name && !seen.named.contains(pod->second.name);
    const bool is_new =
        !lost && (pod == pods.end() ||
                  (seen.now - pod->second.created_at < kTimeToJoin && !pod->second.stale_cache));
    pass.facts.joining += is_new && !pass.memory.report.served.contains(ordinal) ? 1 : 0;
  }
}

/// Whether a node refuses a pod for its AppArmor profile. Where the container is refused and not
/// the pod, the kubelet gives no other sign than its words.
void look_at_app_armor(Pass& pass, const Observation& seen) {
  pass.facts.app_armor_wanted =
      flag_at(pass.cluster.spec, schema::kSpec.workloadHardening.appArmorEnabled);
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool refused = pod.failed && pod.waiting_reason == "AppArmor";
    const bool not_made = pod.waiting_reason == "CreateContainerError" &&
                          (pod.waiting_message.find("apparmor") != std::string::npos ||
                           pod.waiting_message.find("AppArmor") != std::string::npos);
    if (refused || not_made) {
      pass.facts.app_armor_refused = fmt::format(
          "The node of pod {} has no AppArmor: {} Set spec.workloadHardening.appArmorEnabled to "
          "false, or keep the pods to nodes that have it.",
          pod.name,
          pod.waiting_message.substr(0, 300));
      return;
    }
  }
}

constexpr async::Duration kBlockedPatience = std::chrono::minutes{5};

/// After what is wrong with the pods, which is why it stands still more often than not.
void note_blocked_restart(Pass& pass) {
  // It is timed from the last restart, because what it waits for may change from pass to pass.
  const std::string since =
      pass.rollout.restart_waits.empty() ? "" : "after " + pass.memory.raft.taken_down;
  if (pass.debounce("RestartBlocked", since, kBlockedPatience)) {
    const bool ends_by_itself = pass.rollout.restart_waits_for == "CrashedLately";
    pass.problem(degrading(
        "RestartBlocked",
        "A restart of the servers has been waiting for minutes: " + pass.rollout.restart_waits,
        {ends_by_itself             ? way::wait()
         : pass.facts.settings_fail ? way::edit("spec")
                                    : way::repair()}));
  }
}

/// A lost quorum is given time to end by itself, unless a lesser problem would come first
/// meanwhile: its advice could delete what a recovery needs.
void note_young_outage(Pass& pass) {
  const auto is_lesser = [](const api::Problem& problem) {
    return api::ranking_of(problem.reason).problem_class > api::ProblemClass::Outage;
  };
  const auto names_its_servers = [&](const api::Problem& problem) {
    const auto& away = pass.young_outage->subjects;
    return is_lesser(problem) && std::ranges::find_first_of(away, problem.subjects) != away.end();
  };
  if (pass.young_outage && std::ranges::any_of(pass.problems.current(), names_its_servers)) {
    pass.problem(*pass.young_outage);
    pass.facts.leaderless = true;
  }
}

/// The steps that make those Secrets say what is wrong with them; this is for the case that none
/// did.
void note_missing_prerequisites(Pass& pass) {
  const bool silent = pass.objects.held_back && pass.problems.current().empty();
  if (pass.debounce("PrerequisitesMissing", silent ? "held back" : "", kTroublePatience)) {
    pass.problem("PrerequisitesMissing",
                 "The servers wait for Secrets that the operator has not created. Check its log, "
                 "and its rights on Secrets in this namespace.");
  }
}

void note_backup_problem(Pass& pass, WallTime now) {
  auto problem = backup_problem(pass.cluster, now, pass.problems.is_reported("BackupFailed"));
  if (problem && !pass.facts.paused) {
    pass.problems.found(std::move(*problem));
  }
}

void note_store_problems(Pass& pass) {
  if (pass.facts.paused || !at(pass.cluster.spec, schema::kSpec.backup).is_object()) {
    return;
  }
  const bool was_unusable = pass.problems.is_reported(api::kBackupStoreUnusable);
  if (auto problem = unusable_store(pass.cluster, was_unusable)) {
    pass.problems.found(std::move(*problem));
  }
  if (auto problem = api::other_data_problem(pass.cluster)) {
    pass.problems.found(std::move(*problem));
  }
}

/// The problems of the checks. An outage that outlasts the reboot of a node needs a person,
/// whatever keeps the servers away.
std::vector<api::Problem> problems_now(Pass& pass) {
  constexpr std::chrono::minutes kOutagePatience{5};
  std::vector<api::Problem> problems = pass.problems.current();
  if (!pass.facts.leaderless || pass.facts.recovery.active) {
    return problems;
  }
  const WallTime now = pass.services.clock.wall_now();
  const auto listed = api::ranked_problems(pass.cluster.status);
  for (api::Problem& problem : problems) {
    if (api::ranking_of(problem.reason).problem_class == api::ProblemClass::Outage) {
      const auto before = std::ranges::find(listed, problem.reason, &api::RankedProblem::reason);
      const auto left = (before == listed.end() ? now : before->since) + kOutagePatience - now;
      problem.needs_person = problem.needs_person || left.count() <= 0;
      if (!problem.needs_person) {
        pass.requeue_after(left);
      }
    }
  }
  return problems;
}

void note_notices(Pass& pass, WallTime now) {
  pass.facts.notices = lasting_notices(pass.cluster, now);
  if (const std::string& error = pass.workload.login.error; !error.empty()) {
    pass.facts.notices.push_back(
        {"LoginNotCreated", "The logins of the operator and its Jobs were not created: " + error});
  }
}

/// CRDs of an earlier release have no field for the diagnosis, and the conditions have to say so.
async::Task<Result<api::Cluster>> write_summary(Pass& pass, kube::Object fields) {
  const std::string manager(status::kStatusManager);
  auto written = co_await pass.services.status.write(pass.cluster, manager, std::move(fields));
  if (written || written.error().reason != "CRDOutdated") {
    co_return written;
  }
  pass.failed(written.error(), "Status could not be written");
  pass.facts.problems = problems_now(pass);
  fields =
      status::summarize(pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
  for (const auto* member : {"problems", "reason", "message"}) {
    fields.erase(member);
  }
  co_return co_await pass.services.status.write(pass.cluster, manager, std::move(fields));
}

void remember_error(Pass& pass) {
  if (pass.problems.current().empty()) {
    if (pass.problems.is_conclusive()) {
      pass.workload.last_error.reset();
    }
    return;
  }
  const auto& first = *std::ranges::min_element(pass.problems.current(), {}, [](const auto& one) {
    return api::ranking_of(one.reason).place;
  });
  const auto& before = pass.workload.last_error;
  if (before && before->reason == first.reason && before->message == first.message) {
    return;
  }
  pass.workload.last_error = status::LastError{
      first.reason, first.message, format_rfc3339(pass.services.clock.wall_now())};
}

/// The other servers of a new cluster come in within a moment of each other: one write tells of
/// all.
bool more_are_coming(Pass& pass, const kube::Object& before, const kube::Object& after) {
  constexpr std::chrono::seconds kMoment{3};
  const auto same = [&](std::string_view member) {
    return kube::text_at(before, {member}) == kube::text_at(after, {member});
  };
  const bool few = pass.problems.current().empty() && pass.facts.joining > 0 &&
                   pass.facts.ready > 1 && kube::text_at(after, {"phase"}) == "Initializing" &&
                   same("phase") && same("activeLeader");
  return few && !pass.timed_out("ServersJoining", "joining", kMoment);
}

/// The edit that is being looked at is not carried out yet: this pass came to nothing, the
/// StatefulSet's controller has not seen what it changed, or pods lack it.
bool rolls_out(const Pass& pass, const Observation& seen) {
  const auto reconciling = api::read_condition(pass.cluster.status, api::condition::kReconciling);
  const bool is_news =
      kube::number_at(pass.cluster.status, {"observedGeneration"}) != pass.cluster.generation ||
      (reconciling && reconciling->status == api::ConditionStatus::True);
  // Pods without a StatefulSet: it is made anew with another claim template.
  const bool pending = seen.stateful_set ? !seen.stateful_set->status_is_current ||
                                               rollout_pending(seen) || pass.error.has_value()
                                         : !seen.pods.empty();
  return is_news && pass.workload.initialized && pending;
}

/// Operations and pods need a moment to answer an edit of a stalled cluster.
bool edit_may_mend(Pass& pass) {
  constexpr std::chrono::seconds kMoment{15};
  const auto stalled = api::read_condition(pass.cluster.status, api::condition::kStalled);
  const bool edited = stalled && (stalled->status == api::ConditionStatus::True
                                      ? stalled->observed_generation != pass.cluster.generation
                                      : stalled->reason == "SpecChanged");
  const std::string edit = edited ? std::to_string(pass.cluster.generation) : "";
  return !pass.timed_out("EditedWhileStalled", edit, kMoment) && edited;
}

status::Ingress ingress_facts(const Pass& pass) {
  const api::Cluster& cluster = pass.cluster;
  if (!flag_at(cluster.spec, schema::kSpec.ingress.enabled)) {
    return status::Ingress::Unwanted;
  }
  const auto* found = pass.services.store.find(
      kube::kIngresses, {cluster.key.namespace_, api::ingress_name(cluster)});
  if (found == nullptr) {
    return status::Ingress::Awaited;
  }
  const bool is_ready =
      text_at(cluster.spec, schema::kSpec.ingress.readinessMode) == "Created" ||
      !kube::array_at(kube::Store::parse(*found), {"status", "loadBalancer", "ingress"}).empty();
  return is_ready ? status::Ingress::Ready : status::Ingress::Awaited;
}

/// An upgrade that begins tells it itself, and takes one server after the other away for a moment:
/// what lasts longer is told.
bool is_upgrade_at_work(Pass& pass, const kube::Object& after) {
  constexpr std::chrono::seconds kMoment{4};
  const bool begins = pass.facts.upgrade.begins && pass.problems.current().empty();
  const bool stuck = pass.timed_out("UpgradeBegins", begins ? "begins" : "", kMoment);
  if (begins && !stuck) {
    return true;
  }
  const kube::Object& before = pass.cluster.status;
  const auto is_same = [&](std::string_view member) {
    return kube::at(before, {member}) == kube::at(after, {member});
  };
  const bool away = pass.facts.upgrade.state == status::Upgrade::State::Running &&
                    pass.problems.current().empty() && is_same("phase") &&
                    is_same("observedGeneration") &&
                    !status::already_so(before, after, status::kStatusManager);
  const bool lasts = pass.timed_out("ServerUpdated", away ? "away" : "", kMoment);
  return away && !lasts;
}

/// Whether the cluster stops being Degraded or becomes Ready or Available. Only a conclusive pass
/// may say so.
bool improves(const kube::Object& before, const kube::Object& after) {
  const auto is_true = [](const kube::Object& status, std::string_view type) {
    const auto found = api::read_condition(status, type);
    return found && found->status == api::ConditionStatus::True;
  };
  using api::condition::kAvailable;
  using api::condition::kDegraded;
  using api::condition::kReady;
  return (is_true(before, kDegraded) && !is_true(after, kDegraded)) ||
         (!is_true(before, kReady) && is_true(after, kReady)) ||
         (!is_true(before, kAvailable) && is_true(after, kAvailable));
}

/// Trouble that passes is told by whoever tries again. Other trouble a status that cannot be
/// written may not be able to say: the log does, once. True: no Event has said it yet.
bool note_unwritten(Pass& pass, const Error& why) {
  pass.failed(why, "Status could not be written");
  const bool news = !pass.error && pass.memory.report.unwritten != why.message;
  if (news) {
    pass.memory.report.unwritten = why.message;
    telemetry::log(telemetry::Level::Warning,
                   "status could not be written",
                   {{"cluster_namespace", pass.cluster.key.namespace_},
                    {"cluster_name", pass.cluster.key.name},
                    {"reason", why.shown_reason()},
                    {"error", why.message}});
  }
  if (news && why.reason == status::kStatusRefused) {
    pass.event(true, why.reason, "Reconcile", why.message);  // no condition will get through
    return false;
  }
  return news;
}

}  // namespace

async::Task<Next> step_status(Pass& pass) {
  co_await note_recovery_kit(pass);
  const Observation& seen = pass.observe();
  count_ready(pass, seen);
  count_read_replicas(pass);
  const bool idle = (pass.facts.refused && !pass.as_accepted) || pass.facts.paused;
  if (!idle) {
    note_pod_trouble(pass, seen);
    note_young_outage(pass);
    look_at_app_armor(pass, seen);
    note_blocked_restart(pass);
    note_missing_prerequisites(pass);
  }
  if (idle) {
    pass.facts.servers_known = false;
  } else {
    note_what_lasts(pass);
  }
  note_operations(pass, seen, idle);
  pass.facts.backup = backup_facts(pass.cluster, seen.now);
  pass.facts.ingress = ingress_facts(pass);
  note_move(pass);
  note_recovery(pass);
  note_standby(pass);
  if (!pass.facts.paused) {
    note_missing_leader(pass);
  }
  if (!idle) {
    note_memory_kill(pass);
  }
  note_login_risks(pass);
  note_votes(pass);
  note_backup_problem(pass, seen.now);
  note_store_problems(pass);
  note_notices(pass, seen.now);
  remember_error(pass);
  pass.memory.report.troubled = !pass.problems.current().empty() || pass.error.has_value();
  const bool undecided = pass.facts.images.asking && pass.as_accepted;
  pass.facts.observed =
      (pass.objects.rendered && !undecided) || pass.facts.refused || pass.facts.paused;
  note_seal_plugin(pass);
  note_seal_access(pass);
  co_await note_seal_change(pass);
  note_key_rotation(pass);
  pass.facts.seal_changes = pass.workload.seal_change || pass.workload.key_rotation;
  pass.facts.edit_may_mend = edit_may_mend(pass);
  pass.facts.rolls_out = rolls_out(pass, seen);
  pass.facts.shrinks =
      seen.stateful_set && seen.stateful_set->replicas > api::serving_colour(pass.cluster).replicas;
  pass.facts.problems = problems_now(pass);
  if (const auto& in_place = pass.derived().summary_in_place;
      in_place && in_place->first == pass.workload && in_place->second == pass.facts &&
      pass.may_write()) {
    measure(pass, seen, pass.cluster.status);
    co_return Next::Continue;
  }
  pass.derived().summary_in_place.reset();
  const bool workload_stored = status::already_so(
      pass.cluster.status, status::to_json(pass.workload), status::kWorkloadManager);
  const kube::Object before = pass.cluster.status;
  kube::Object fields =
      status::summarize(pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
  kube::Object after = fields;
  if (!pass.may_write()) {
    co_return Next::Continue;
  }
  const bool in_doubt = !pass.problems.is_conclusive() && improves(before, after);
  if (!in_doubt) {
    measure(pass, seen, after);
  }
  auto workload = co_await pass.services.status.write(
      pass.cluster, std::string(status::kWorkloadManager), status::to_json(pass.workload));
  const bool kept = workload.ok();
  if (kept) {
    pass.cluster = std::move(workload).value();
  } else {
    note_unwritten(pass, workload.error());
    if (pass.error) {
      co_return Next::Continue;
    }
    pass.facts.problems = problems_now(pass);
    fields =
        status::summarize(pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
    after = fields;
  }
  if (in_doubt || more_are_coming(pass, before, after) || is_upgrade_at_work(pass, after)) {
    co_return Next::Continue;
  }
  auto written = co_await write_summary(pass, std::move(fields));
  if (!written) {
    const bool news = note_unwritten(pass, written.error());
    if (news) {
      pass.event(true, written.error().shown_reason(), "Reconcile", written.error().message);
    }
    co_return Next::Continue;
  }
  if (kept) {
    pass.memory.report.unwritten.clear();
  }
  tell_transitions(pass, before, written->status);
  tell_notices(pass, before);
  if (workload_stored && written->resource_version == pass.cluster.resource_version) {
    pass.derived().summary_in_place.emplace(pass.workload, pass.facts);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
