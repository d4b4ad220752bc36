// Asks the servers how they are, when something depends on it: while the cluster is not settled,
// when leadership moved, and on the slow pass. A settled cluster is not asked: readiness and
// labels arrive by watch, and leader_checks.hpp tells when the leader is gone all the same.
#include "../raft/decide_empty_volume.hpp"
#include "../read_again.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "active_server.hpp"
#include "decide_trouble.hpp"
#include "leader_checks.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/diagnosis/ranking.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/members.hpp"
#include "baokeeper/servers/ask.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

int labelled_active(const std::map<int, PodView>& pods) {
  return static_cast<int>(std::count_if(
      pods.begin(), pods.end(), [](const auto& entry) { return entry.second.labelled_active; }));
}

/// A Green server has won the lead since it was last asked.
bool green_leader_changed(const Observation& seen) {
  return std::ranges::any_of(seen.green.pods, [&seen](const auto& entry) {
    const auto server = seen.green.servers.find(entry.first);
    return entry.second.labelled_active &&
           (server == seen.green.servers.end() || !server->second.active);
  });
}

int leaders_expected(const api::Cluster& cluster) { return api::has_no_votes(cluster) ? 0 : 1; }

/// Something about the servers is unknown or on its way.
bool unsettled(const Pass& pass, const Observation& seen) {
  const int replicas = api::serving_colour(pass.cluster).replicas;
  if (pass.full || !pass.workload.initialized || static_cast<int>(seen.pods.size()) != replicas) {
    return true;
  }
  const LeaderMemory& leader = pass.memory.health.leader;
  const bool is_unheard =
      !leader.heard_at || pass.services.clock.now() - *leader.heard_at >= kLeaderPatience;
  if (leaders_expected(pass.cluster) > 0 && (leader.is_in_doubt || is_unheard)) {
    return true;
  }
  int labelled = labelled_active(seen.green.pods);
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto server = seen.servers.find(ordinal);
    // A server that takes a snapshot is sealed for a moment, and its pod may not notice.
    const bool known =
        server != seen.servers.end() && server->second.answered && !server->second.sealed;
    labelled += pod.labelled_active ? 1 : 0;
    if (!pod.ready || !known || pod.labelled_active != server->second.active ||
        server->second.lacks_setup || !pod.silent_peers.empty()) {
      return true;
    }
  }
  const bool restarting =
      seen.stateful_set && (!seen.stateful_set->status_is_current || rollout_pending(seen));
  return labelled != leaders_expected(pass.cluster) || restarting || green_leader_changed(seen);
}

/// `answer`, with what is known of the server from before it.
ServerView with_memory(ServerView answer, const ServerView& before, WallTime now) {
  answer.following = before.following;
  answer.commit_after_start = before.commit_after_start;
  answer.room = before.room;
  answer.version = answer.version.empty() ? before.version : answer.version;
  if (answer.active) {
    answer.leads_since = before.active ? before.leads_since : now;
    answer.fails_clients = before.fails_clients;
  }
  return answer;
}

using ServerMemories = std::map<int, ServerMemory>;

/// Servers are about to be restarted or removed, or none has led for a while. A settled cluster is
/// spared the question: there the pods report a failed setup.
bool needs_setup(const Pass& pass, const Observation& seen) {
  const bool shrinks =
      seen.stateful_set && seen.stateful_set->replicas > api::serving_colour(pass.cluster).replicas;
  return shrinks || rollout_pending(seen) || pass.memory.timers.is_running(Reason("QuorumLost")) ||
         pass.memory.timers.is_running(kNoLeaderElected);
}

/// Questions are close together right after a start, and rare when nothing comes of them.
async::Duration next_question(unsigned waits) {
  if (waits < 40) {
    return std::chrono::milliseconds{150};
  }
  return waits < 80 ? std::chrono::seconds{1} : std::chrono::seconds{10};
}

/// New servers are opened with people's unseal keys, and the move says what it lacks.
bool opened_by_move(const api::Cluster& cluster) {
  const auto move = api::move_in_status(cluster);
  return api::awaits_data(cluster) && move && move->seal == api::kShamir;
}

/// Unlike Problems::is_reported(), this knows what was reported during a pause.
bool is_listed(const api::Cluster& cluster, const Reason& reason) {
  const auto listed = api::ranked_problems(cluster.status);
  return std::ranges::count(listed, reason, &api::RankedProblem::reason) > 0;
}

/// Only what lasts is told; what is over starts anew the next time.
std::vector<api::Problem> lasting_trouble(Pass& pass) {
  const Observation& seen = pass.observe();
  std::set<std::string> joining;
  for (const auto& [ordinal, server] : pass.memory.health.servers) {
    if (server.joins) {
      joining.insert(seen.pod_name(ordinal));
    }
  }
  // That every volume is empty says more than that nobody leads.
  std::vector<api::Problem> found = is_everything_lost(seen)
                                        ? std::vector<api::Problem>()
                                        : find_trouble(seen, joining, pass.memory.health.quota);
  if (opened_by_move(pass.cluster)) {
    std::erase_if(found, [](const api::Problem& one) { return one.reason == "ServerSealed"; });
  }
  std::vector<api::Problem> lasting;
  pass.young_outage.reset();
  for (const Reason& reason : std::initializer_list<Reason>{servers::kCannotLead,
                                                            "ServerSealed",
                                                            kOldNames,
                                                            "QuorumLost",
                                                            kNoLeaderElected,
                                                            "PodMissing"}) {
    const auto trouble = std::find_if(
        found.begin(), found.end(), [&](const api::Problem& one) { return one.reason == reason; });
    const bool there = trouble != found.end();
    // A server that cannot lead may be why nobody leads, so it is not reported later than that.
    const bool of_setup = std::string_view(reason) == servers::kCannotLead;
    const bool lasts = pass.debounce(
        reason, there ? trouble->subject : "", of_setup ? kSetupPatience : kTroublePatience);
    const bool lacks_majority =
        there && reason == "QuorumLost" && 2 * trouble->subjects.size() >= seen.pods.size();
    if (lasts || (lacks_majority && is_listed(pass.cluster, reason))) {
      lasting.push_back(*trouble);
    } else if (lacks_majority) {
      pass.young_outage = *trouble;
    }
  }
  return lasting;
}

/// A pod whose last change the watch did not tell would have people look for the wrong fault, and
/// an operator wait for hours.
async::Task<void> read_pods_again(Pass& pass) {
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.ready) {
      co_await read_again(pass, pass.ref(kube::kPods, pod.name));
    }
  }
}

/// Without the right to list them, the problem names no quota.
async::Task<void> read_quotas(Pass& pass) {
  constexpr kube::Resource kQuotas{"", "v1", "resourcequotas", "ResourceQuota"};
  const auto quotas =
      co_await pass.services.api.list(kQuotas, pass.cluster.key.namespace_, kube::ListOptions());
  if (quotas) {
    pass.memory.health.quota = tightest_quota(quotas->items);
  }
}

async::Task<void> note_trouble(Pass& pass) {
  std::vector<api::Problem> lasting = lasting_trouble(pass);
  bool is_new = false;
  for (const api::Problem& trouble : lasting) {
    is_new = pass.memory.timers.first_attempt(trouble.reason) || is_new;
  }
  if (std::ranges::count(lasting, Reason("PodMissing"), &api::Problem::reason) == 0) {
    pass.memory.health.quota.reset();
  } else if (is_new || pass.full) {
    co_await read_quotas(pass);
    lasting = lasting_trouble(pass);
  }
  if (is_new) {
    co_await read_pods_again(pass);
    lasting = lasting_trouble(pass);
  }
  // That says why nobody leads, and neither the network nor a restore would help.
  if (!lasting.empty() && lasting.front().reason == servers::kCannotLead &&
      nobody_can_lead(pass.observe())) {
    std::erase_if(lasting, [](const api::Problem& one) {
      return one.reason == "QuorumLost" || one.reason == kNoLeaderElected;
    });
    pass.memory.timers.reset(Reason("QuorumLost"));
    pass.memory.timers.reset(kNoLeaderElected);
    pass.young_outage.reset();
    pass.facts.leaderless = true;
  }
  for (const api::Problem& trouble : lasting) {
    pass.problem(trouble);
    const bool leaderless = trouble.reason == kOldNames || trouble.reason == "QuorumLost" ||
                            trouble.reason == kNoLeaderElected;
    pass.facts.leaderless = pass.facts.leaderless || leaderless;
  }
}

/// With it a recovery can say that a survivor lacks entries. It reaches status only without a
/// leader.
void note_highest_index(Pass& pass) {
  std::uint64_t& highest = pass.memory.health.highest_index;
  const bool led = !pass.facts.active.empty();
  highest = led ? 0 : std::max(highest, pass.workload.highest_index);
  for (const auto& [ordinal, server] : pass.observe().servers) {
    highest = std::max(highest, server.applied_index);
  }
  if (led || pass.facts.leaderless) {
    pass.workload.highest_index = led ? 0 : highest;
  }
}

/// Who is asked between passes. Where nobody says that it leads, the label is the best guess: a
/// rate limit quota refuses a pass's questions, but as a rule not that about health.
void choose_leader_to_check(Pass& pass, const Observation& seen) {
  LeaderMemory& leader = pass.memory.health.leader;
  const auto active = active_pod(seen);
  leader.at = active ? std::optional(pass.endpoint(*active)) : std::nullopt;
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      if (!leader.at && pod.labelled_active && servers::may_answer(pod)) {
        leader.at = pass.endpoint(pod);
      }
    }
  }
}

/// A server that just started opens itself within seconds, and is not called sealed before.
bool may_open(Pass& pass, const std::map<int, PodView>& pods, int ordinal, WallTime now) {
  constexpr std::chrono::seconds kTimeToOpen{10};
  const auto pod = pods.find(ordinal);
  if (pod == pods.end()) {
    return false;
  }
  const auto started = parse_rfc3339(pod->second.started_at);
  if (!started || now - *started >= kTimeToOpen) {
    return false;
  }
  pass.requeue_after(kTimeToOpen);
  return true;
}

/// A pod that is being deleted is not asked otherwise. On a dead node it stays, and its last answer
/// would make a second leader.
async::Task<void> ask_deleted_leaders(Pass& pass) {
  const auto leaders = active_pods(pass.observe());
  const auto deleted = std::ranges::find_if(leaders, &PodView::deleting);
  if (leaders.size() > 1 && deleted != leaders.end()) {
    const PodView pod = **deleted;
    auto& health = pass.memory.health;
    const bool is_green = pass.observe().pod_name(pod.ordinal) != pod.name;
    co_await ask_again(pass, pod, is_green ? health.green_servers : health.servers, false);
  }
}

}  // namespace

async::Task<void> ask_again(Pass& pass, PodView pod, ServerMemories& kept, bool about_setup) {
  ServerMemory& before = kept[pod.ordinal];
  if (before.start != pod.start()) {
    before = ServerMemory{};
    before.start = pod.start();
    pass.memory.health.waits = 0;
  }
  about_setup = about_setup || before.view.lacks_setup;
  async::Clock& clock = pass.services.clock;
  const WallTime asked_at = clock.wall_now();
  auto answer = co_await servers::ask_server(clock, pass.services.bao, pass.endpoint(pod));
  if (about_setup) {
    answer = co_await servers::ask_about_setup(
        clock, pass.services.bao, pass.endpoint(pod), std::move(answer));
  }
  if (pass.workload.seal_change) {
    answer = co_await servers::ask_about_seal(
        clock, pass.services.bao, pass.endpoint(pod), std::move(answer));
  }
  ServerMemory& server = kept[pod.ordinal];
  if (!answer.answered || answer.initialized) {
    server.uninitialized_since.reset();
  } else if (!server.uninitialized_since) {
    server.uninitialized_since = clock.now();
  }
  if (answer.answered) {
    server.joins = !answer.initialized || (server.joins && answer.sealed);
  }
  server.silent_since =
      answer.answered ? std::nullopt : std::optional(server.silent_since.value_or(asked_at));
  if (answer.active) {
    pass.memory.health.leader = {pass.endpoint(pod), clock.now()};
  }
  server.view = with_memory(std::move(answer), server.view, clock.wall_now());
}

async::Task<Next> step_servers(Pass& pass) {
  const bool tls_unknown = pass.cluster.tls_enabled() && !pass.memory.tls.certificates.ca_pem;
  const Observation& seen = pass.observe();
  std::erase_if(pass.memory.health.servers,
                [&](const auto& entry) { return !seen.pods.contains(entry.first); });
  std::erase_if(pass.memory.health.green_servers,
                [&](const auto& entry) { return !seen.green.pods.contains(entry.first); });
  if (tls_unknown) {
    co_return Next::Continue;
  }
  const bool ask_all = unsettled(pass, seen);
  const bool about_setup = needs_setup(pass, seen);
  bool waiting = false;
  if (ask_all) {
    for (const auto& [ordinal, pod] : seen.pods) {
      const bool starts_later = seen.named.contains(pod.name + std::string(kLaterMark));
      if (servers::may_answer(pod) && !starts_later) {
        co_await ask_again(pass, pod, pass.memory.health.servers, about_setup);
        const ServerView& view = pass.memory.health.servers[ordinal].view;
        // Its readiness arrives by watch; only what no watch tells is worth asking again soon.
        waiting = waiting || (!pod.lost_since && (!view.answered || !view.initialized));
      }
    }
  }
  // The upgrade asks its servers itself; here only whether one of them leads by now counts.
  const bool green_led = !servers::active_servers({&seen.green}).empty();
  if (ask_all &&
      (labelled_active(seen.green.pods) > 0 || green_led || active_pods(pass.observe()).empty())) {
    for (const auto& [ordinal, pod] : seen.green.pods) {
      if (servers::may_answer(pod)) {
        co_await ask_again(pass, pod, pass.memory.health.green_servers, false);
      }
    }
  }
  if (ask_all) {
    co_await ask_deleted_leaders(pass);
  }
  pass.memory.health.asked_servers = true;
  pass.facts.servers_known = true;
  const Observation& now = pass.observe();
  const bool moved =
      api::traffic_colour(pass.cluster).revision != api::serving_revision(pass.cluster);
  const std::map<int, PodView>& pods = moved ? now.green.pods : now.pods;
  for (const auto& [ordinal, server] : moved ? now.green.servers : now.servers) {
    if (!server.answered) {
      continue;
    }
    if (!server.version.empty()) {
      pass.facts.versions.push_back(server.version);
    }
    const bool sealed = server.sealed && server.initialized;
    pass.facts.sealed += sealed && !may_open(pass, pods, ordinal, now.now) ? 1 : 0;
  }
  for (const PodView* pod : active_pods(now)) {
    pass.facts.active.push_back(pod->name);
  }
  pass.facts.silent_leader = silent_leader(now);
  choose_leader_to_check(pass, now);
  if (waiting) {
    pass.poll_after(next_question(pass.memory.health.waits++));
  } else if (ask_all && std::ssize(pass.facts.active) != leaders_expected(pass.cluster) &&
             pass.workload.initialized) {
    pass.poll_after(std::max<async::Duration>(std::chrono::seconds{1},
                                              next_question(pass.memory.health.waits++)));
  } else {
    pass.memory.health.waits = 0;
  }
  co_await note_trouble(pass);
  note_highest_index(pass);
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
