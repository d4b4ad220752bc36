// The table of all steps of a pass, and the loop that runs them.
#include "steps.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace baokeeper::workload {

namespace {

constexpr int kRounds = 4;

/// What ends the round after a step, whether it came from this step or from an earlier one.
enum class Barrier { None, Error, ErrorOrAgain };

struct Step {
  async::Task<Next> (*run)(Pass&);
  Barrier barrier = Barrier::None;
  bool during_restore = false;  // it also runs while a restore or a recovery holds the cluster
  bool primary_only = false;    // it needs a leader of our own, which a standby never has
};

/// These run once, before anything is rendered.
constexpr Step kPrepareSteps[] = {
    {.run = step_validation, .barrier = Barrier::Error, .during_restore = true},
    {.run = step_former_group, .during_restore = true},
    {.run = step_images_and_plugins, .during_restore = true},
    {.run = step_restore_hold, .during_restore = true},
    {.run = step_finalizer},
    {.run = step_release},
    {.run = step_prepare_restore_from, .barrier = Barrier::Error, .during_restore = true},
    {.run = step_seal_change},
    {.run = step_data_records, .barrier = Barrier::Error},
    {.run = step_key_rotation, .barrier = Barrier::Error},
};

/// These run again when one of them asks for it.
constexpr Step kReconcileSteps[] = {
    {.run = step_certificates, .barrier = Barrier::Error, .during_restore = true},
    {.run = step_seal_key, .barrier = Barrier::ErrorOrAgain},
    {.run = step_references, .barrier = Barrier::Error},
    {.run = step_audit},
    {.run = step_spread, .during_restore = true},
    {.run = step_objects, .barrier = Barrier::Error},
    {.run = step_cilium_policy},
    {.run = step_green},
    {.run = step_restored_servers, .barrier = Barrier::Error},
    {.run = step_named},
    {.run = step_servers, .during_restore = true},
    {.run = step_lost_nodes, .during_restore = true},
    {.run = step_serving, .during_restore = true},
    {.run = step_seal_health},
    {.run = step_memory_kills},
    {.run = step_overwritten_data, .primary_only = true},
    {.run = step_active_label},
    {.run = step_unseal},
    {.run = step_missing_pods},
    {.run = step_empty_volumes, .barrier = Barrier::ErrorOrAgain},
    {.run = step_room},
    {.run = step_restore_from, .barrier = Barrier::ErrorOrAgain},
    {.run = step_initialization, .barrier = Barrier::ErrorOrAgain},
    {.run = step_membership, .primary_only = true},
    {.run = step_shrink, .barrier = Barrier::ErrorOrAgain, .primary_only = true},
    {.run = step_former_tokens, .primary_only = true},
    {.run = step_create_login},
    {.run = step_rebind_logins, .primary_only = true},
    {.run = step_autopilot, .primary_only = true},
    {.run = step_site_login},
    {.run = step_login_keys},
    {.run = step_sign_in, .primary_only = true},
    {.run = step_rollout},
    {.run = step_stale_cache, .during_restore = true},
    {.run = step_read_replicas, .during_restore = true},
    {.run = step_storage},
    {.run = step_audit_claims},
    {.run = step_claims},
    {.run = step_maintenance},
    {.run = step_gateway},
    {.run = step_service_monitor},
    {.run = step_acme, .primary_only = true},
    {.run = step_startup_secrets},
    {.run = step_token_review},
    {.run = step_clients_admitted},
    {.run = step_copy_isolated, .during_restore = true},
    {.run = step_mounts, .primary_only = true},
    {.run = step_votes, .during_restore = true},
    {.run = step_end_shared_login},
    {.run = step_replication},
    {.run = step_connection_copies},
    {.run = step_revocations, .primary_only = true},
};

/// These run however the others ended.
constexpr Step kReportSteps[] = {
    {.run = step_status, .during_restore = true},
};

/// A cluster that is being deleted gets only these.
constexpr Step kDeletionSteps[] = {
    {.run = step_deletion},
    {.run = step_deletion_status},
};

async::Task<Next> run_round(Pass& pass, std::span<const Step> steps) {
  bool again = false;
  for (const Step& step : steps) {
    const bool held =
        pass.held || (!pass.cluster.deleting && api::are_servers_fenced(pass.cluster));
    if ((held && !step.during_restore) || (step.primary_only && api::follows_peer(pass.cluster))) {
      continue;
    }
    const Next next = co_await step.run(pass);
    again = std::exchange(pass.outdated, false) || next == Next::Again || again;
    if (next == Next::Stop || (pass.error && step.barrier != Barrier::None)) {
      co_return Next::Stop;
    }
    if (again && step.barrier == Barrier::ErrorOrAgain) {
      break;
    }
  }
  co_return again ? Next::Again : Next::Continue;
}

async::Task<void> run_rounds(Pass& pass) {
  const status::Facts prepared = pass.facts;
  const std::size_t problems = pass.problems.current().size();
  for (int round = 0; round < kRounds; ++round) {
    pass.facts = prepared;
    pass.problems.repeat_from(problems);
    pass.read_replicas.reconciled = false;
    const Next next = co_await run_round(pass, kReconcileSteps);
    pass.first_life = false;
    if (next != Next::Again || pass.error) {
      co_return;
    }
  }
  pass.poll_after(std::chrono::seconds{1});
}

/// What the checks of the last operator found. Notices and a stopped upgrade are not among that.
std::vector<api::Problem> listed_problems(const api::Cluster& cluster) {
  const auto upgrading = api::read_condition(cluster.status, api::condition::kUpgrading);
  std::vector<api::Problem> found;
  for (const api::RankedProblem& one : api::ranked_problems(cluster.status)) {
    if (one.reason.appears_under("Degraded=True") &&
        one.problem_class == api::ranking_of(one.reason).problem_class &&
        !(upgrading && upgrading->reason == one.reason)) {
      found.push_back({one.reason, one.message, one.needs_person, {}, one.ways, one.subjects});
    }
  }
  return found;
}

void recall_problems(Pass& pass) {
  const auto& error = pass.workload.last_error;
  if (!error) {
    pass.problems.begin_pass(std::nullopt);
    return;
  }
  std::vector<api::Problem> listed = listed_problems(pass.cluster);
  const auto same = std::ranges::find(listed, error->reason, &api::Problem::reason);
  const auto stalled = api::read_condition(pass.cluster.status, api::condition::kStalled);
  api::Problem stored = same == listed.end() ? api::Problem{error->reason, {}} : *same;
  stored.message = error->message;
  stored.needs_person =
      same == listed.end() ? stalled && stalled->reason == error->reason : same->needs_person;
  pass.problems.begin_pass(std::move(stored));
  if (pass.problems.is_first_pass()) {
    pass.problems.recall(std::move(listed));
  }
}

}  // namespace

async::Task<void> run_steps(Pass& pass) {
  recall_problems(pass);
  if (pass.cluster.deleting || pass.cluster.paused()) {
    pass.memory.health.leader.at.reset();
  }
  if (pass.cluster.deleting) {
    co_await run_round(pass, kDeletionSteps);
    co_return;
  }
  const bool knew_servers = pass.memory.health.asked_servers;
  const Next next = co_await run_round(pass, kPrepareSteps);
  if (next != Next::Stop) {
    co_await run_rounds(pass);
  }
  if (!knew_servers && pass.memory.health.asked_servers && pass.workload.last_error) {
    // The steps before step_servers had no answers yet, so they may have missed the problem.
    pass.problems.mark_incomplete();
    pass.requeue_after(std::chrono::milliseconds{100});
  }
  co_await run_round(pass, kReportSteps);
}

}  // namespace baokeeper::workload
