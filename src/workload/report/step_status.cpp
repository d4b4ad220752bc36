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
#include "measure.hpp"
#include "operation_facts.hpp"
#include "pod_problems.hpp"
#include "raft_facts.hpp"

#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/supported.hpp"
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
    pass.problem(
        "RestartBlocked",
        fmt::format(
            "The servers restart for a changed template, and that has been waiting for minutes: {} "
            "It goes on by itself afterwards. To see more: kubectl describe statefulset {}.",
            pass.rollout.restart_waits,
            api::stateful_set_name(pass.cluster)));
  }
}

/// The steps that make those Secrets say what is wrong with them; this is for the case that none
/// did.
void note_missing_prerequisites(Pass& pass) {
  const bool silent = pass.objects.held_back && pass.problems.current().empty();
  if (pass.debounce("PrerequisitesMissing", silent ? "held back" : "", kTroublePatience)) {
    pass.problem("PrerequisitesMissing",
                 fmt::format("The StatefulSet waits for Secrets that its pods mount: {} (key "
                             "\"key\"){}. The operator makes them. If this lasts, look at its log "
                             "and at its rights on Secrets in this namespace.",
                             api::unseal_key_name(pass.cluster),
                             pass.cluster.tls_enabled()
                                 ? fmt::format(" and {}", api::tls_server_secret_name(pass.cluster))
                                 : std::string()));
  }
}

/// The last of all problems: as the reason of Degraded it says that the servers have none.
void note_backup_problem(Pass& pass, WallTime now) {
  auto problem = backup_problem(pass.cluster, now, pass.problems.is_reported("BackupFailed"));
  if (problem && !pass.facts.paused) {
    pass.problems.found(std::move(*problem));
  }
}

/// Clients of an empty cluster get wrong answers, so only an outage is more urgent.
void note_store_problems(Pass& pass) {
  if (pass.facts.paused || !at(pass.cluster.spec, schema::kSpec.backup).is_object()) {
    return;
  }
  const auto& found = pass.problems.current();
  const bool is_stopped = std::ranges::any_of(found, [&pass](const api::Problem& problem) {
    return problem.reason == "QuorumLost" ||
           (problem.needs_person && (pass.facts.active.empty() || problem.reason.blocks_ready()));
  });
  const bool backups_tell = std::ranges::any_of(found, [](const api::Problem& problem) {
    return problem.reason == "BackupFailed" || problem.reason == "BackupBlocked";
  });
  auto unusable = api::store_problem(api::backup_status(pass.cluster),
                                     pass.problems.is_reported(api::kBackupStoreUnusable));
  if (unusable && !backups_tell) {
    pass.problems.found(std::move(*unusable));
  }
  auto other = api::other_data_problem(pass.cluster);
  if (other && other->reason == api::kOtherDataInStore && !is_stopped) {
    pass.problems.found_first(std::move(*other));
  } else if (other) {
    pass.problems.found(std::move(*other));
  }
}

void remember_error(Pass& pass) {
  if (pass.problems.current().empty()) {
    if (pass.problems.is_conclusive()) {
      pass.workload.last_error.reset();
    }
    return;
  }
  const auto& first = pass.problems.current().front();
  const auto& before = pass.workload.last_error;
  if (before && before->reason == first.reason && before->message == first.message) {
    return;
  }
  pass.workload.last_error = status::LastError{
      first.reason, first.message, format_rfc3339(pass.services.clock.wall_now())};
}

/// Events for what changed between the status that was there and the one that is written now.
void tell_transitions(Pass& pass, const kube::Object& before, const kube::Object& after) {
  const auto phase_before = kube::text_at(before, {"phase"});
  const auto phase_now = kube::text_at(after, {"phase"});
  // Upgrades and backups tell themselves how they begin and end.
  const auto told = [](std::string_view phase) {
    return phase == "Upgrading" || phase == "Replacing" || phase == "BackingUp";
  };
  const bool stopped = !pass.facts.upgrade.degraded_reason.empty();
  const bool begins = phase_before.empty() && phase_now == "Initializing";  // as everybody expects
  if (!phase_now.empty() && phase_before != phase_now && !told(phase_before) && !told(phase_now) &&
      !stopped && !begins) {
    const bool bad = phase_now == "Failed" || phase_now == "Recovering";
    pass.event(bad,
               Reason::from_text(phase_now),
               "Reconcile",
               phase_before.empty()
                   ? fmt::format("The cluster is {}.", phase_now)
                   : fmt::format("The cluster went from {} to {}.", phase_before, phase_now));
  }
  const auto find = [](const kube::Object& status, std::string_view type) {
    const auto found = api::read_condition(status, type);
    return !found ? api::Condition{} : *found;
  };
  const auto degraded_before = find(before, api::condition::kDegraded);
  const auto degraded = find(after, api::condition::kDegraded);
  if (stopped && degraded.reason == pass.facts.upgrade.degraded_reason) {
    // told with its end
  } else if (degraded.status == api::ConditionStatus::True &&
             (degraded_before.status != degraded.status ||
              degraded_before.reason != degraded.reason ||
              (pass.facts.refused && degraded_before.message != degraded.message))) {
    pass.event(true, degraded.reason, "Reconcile", degraded.message);
  } else if (degraded_before.status == api::ConditionStatus::True &&
             degraded.status != api::ConditionStatus::True && !pass.facts.paused) {
    pass.event(false, "Recovered", "Reconcile", fmt::format("{} is over.", degraded_before.reason));
  }
  const auto images = find(after, api::condition::kImagesVerified);
  if (images.status == api::ConditionStatus::False && images.reason != degraded.reason &&
      images.message != find(before, api::condition::kImagesVerified).message) {
    pass.event(true, images.reason, "VerifyImages", images.message);
  }
  // Every new cluster lacks a kit, so that is no news.
  const auto kit = find(after, api::condition::kRecoveryKitReady);
  if (kit.status == api::ConditionStatus::False && kit.reason != "RecoveryKitMissing" &&
      kit.reason != find(before, api::condition::kRecoveryKitReady).reason) {
    pass.event(true, kit.reason, "Backup", kit.message);
  }
  const auto is_true = [&find, &after](std::string_view type) {
    return find(after, type).status == api::ConditionStatus::True;
  };
  // The last server is back a moment after nothing is left to restart.
  pass.memory.report.restarted =
      pass.memory.report.restarted || is_true(api::condition::kRestarting);
  if (pass.memory.report.restarted && is_true(api::condition::kReady)) {
    pass.memory.report.restarted = false;
    pass.event(
        false,
        "ServersRestarted",
        "Restart",
        pass.facts.replicas == 1
            ? std::string("The server runs with the changed settings.")
            : fmt::format("All {} servers run with the changed settings.", pass.facts.replicas));
  }
  const auto upgrading = find(after, api::condition::kUpgrading);
  if (upgrading.reason == "UpgradePending" &&
      find(before, api::condition::kUpgrading).message != upgrading.message) {
    pass.event(true, upgrading.reason, "Upgrade", upgrading.message);
  }
}

/// What is done otherwise than spec says, once for each generation.
void tell_notices(Pass& pass, const kube::Object& before) {
  if (!pass.facts.observed ||
      kube::number_at(before, {"observedGeneration"}) == pass.cluster.generation) {
    return;
  }
  for (const auto& notice : api::notices(pass.cluster)) {
    pass.event(true, notice.reason, "Reconcile", notice.message);
  }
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
  pass.facts.problems = pass.problems.current();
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
    pass.facts.problems = pass.problems.current();
    fields =
        status::summarize(pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
    after = fields;
  }
  if (in_doubt || more_are_coming(pass, before, after) || is_upgrade_at_work(pass, after)) {
    co_return Next::Continue;
  }
  auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kStatusManager), std::move(fields));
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
  tell_transitions(pass, before, after);
  tell_notices(pass, before);
  if (workload_stored && written->resource_version == pass.cluster.resource_version) {
    pass.derived().summary_in_place.emplace(pass.workload, pass.facts);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
