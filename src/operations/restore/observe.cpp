#include "observe.hpp"

#include "../job/outdated.hpp"
#include "../job/pod_trouble.hpp"
#include "../membership.hpp"
#include "decide_parts.hpp"
#include "isolation.hpp"
#include "kept_copy.hpp"
#include "reader/reader.hpp"
#include "volume_history.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/restore_job.hpp"
#include "baokeeper/servers/circumstances.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::operations::restore {
namespace {

using kube::text_at;

/// Without a commit of ours: three times what a follower waits for its leader.
constexpr std::chrono::seconds kServingProof{45};

/// A pod of some restore's Job that has not ended. One whose Job is gone is one, too.
bool is_running_executor(const kube::Object& pod) {
  return kube::annotation_of(pod, api::kUpgradeActionAnnotation) == resources::kRestoreAction &&
         !work_has_ended(pod);
}

/// The kubelet's words for an eviction because the pod used more disk than it may or the node has.
/// Source: pkg/kubelet/eviction/helpers.go.
std::string eviction_for_storage(const kube::Object& pod) {
  const auto words = text_at(pod, {"status", "message"});
  const bool for_storage = words.find("ephemeral") != std::string_view::npos ||
                           words.find("EmptyDir") != std::string_view::npos;
  return text_at(pod, {"status", "reason"}) == "Evicted" && for_storage ? std::string(words) : "";
}

bool may_run(const api::Restore& restore, const kube::Object& pod) {
  // A lost pod without the claim can send nothing before it has written one.
  const auto& claim = restore.status.submission_claim;
  if (is_lost(pod) && !(claim && claim->pod_uid == kube::uid_of(pod))) {
    return false;
  }
  return is_running_executor(pod) && kube::annotation_of(pod, api::kUpgradeRunIdAnnotation) ==
                                         resources::run_id({restore.uid, 1});
}

/// Once a pod has claimed the submission, only its own words tell what became of it: another one,
/// which the Job's controller may make at any time, truthfully says that it sent nothing itself.
std::vector<kube::Object> whose_words_count(const api::Restore& restore,
                                            const std::vector<kube::Object>& pods) {
  const auto& claim = restore.status.submission_claim;
  if (!claim) {
    return pods;
  }
  std::vector<kube::Object> claimants;
  std::copy_if(pods.begin(), pods.end(), std::back_inserter(claimants), [&claim](const auto& pod) {
    return kube::uid_of(pod) == claim->pod_uid;
  });
  return claimants;
}

std::chrono::seconds since(std::optional<async::TimePoint> when, async::TimePoint now) {
  return when ? std::chrono::duration_cast<std::chrono::seconds>(now - *when)
              : std::chrono::seconds{0};
}

bool follows(const Server& server,
             const Membership& answers,
             Memory& memory,
             async::TimePoint now) {
  const std::string start = server.start();
  if (!server.serves()) {
    memory.serving_since.erase(start);
    return false;
  }
  const auto serving = memory.serving_since.try_emplace(start, now).first->second;
  auto& commits = memory.access.commits;
  const bool can_commit = answers.login && answers.login->ok && answers.raft;
  const auto leader = only_leader(answers.servers);
  if (!can_commit && leader && now - serving >= kServingProof) {
    commits.try_emplace(
        start, answers.servers.at(*leader).applied_index);  // somebody else's commit will do
  }
  const auto commit = commits.find(start);
  return commit != commits.end() && server.applied_index >= commit->second;
}

void note_sealed(const Server& server, Memory& memory, async::TimePoint now) {
  if (server.answered && server.sealed) {
    memory.sealed_since.try_emplace(server.uid, now);
  } else {
    memory.sealed_since.erase(server.uid);
  }
}

std::string server_away(const kube::Store& store, const api::Cluster& cluster) {
  const auto pods = servers::pods_of(store, cluster.key, api::stateful_set_name(cluster));
  const int replicas = servers::running_replicas(store, cluster);
  std::string away;
  int ready = 0;
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    const auto pod = pods.find(ordinal);
    if (pod != pods.end() && pod->second.ready && !pod->second.deleting) {
      ++ready;
    } else {
      away = api::pod_name(cluster, ordinal);
    }
  }
  return ready >= servers::majority_of(replicas) ? away : std::string();
}

void observe_restarts(const kube::Store& store, const api::Cluster& cluster, Observation& seen) {
  if (api::is_blocked(api::Action::Restart, cluster)) {
    return;
  }
  const auto set = servers::read_set(store, cluster, api::serving_revision(cluster));
  const bool set_is_current = !set.stateful_set || set.stateful_set->status_is_current;
  seen.edited = !set_is_current ||
                number_at(cluster.status, schema::kStatus.observedGeneration) < cluster.generation;
  seen.restarts = set_is_current && !servers::pending_restart(set).empty();
}

void observe_history(const kube::Store& store, const api::Restore& restore, Observation& seen) {
  seen.unmarked = marked_uid(restore).empty();
  if (restore.status.execution || restore.settled()) {
    return;
  }
  const auto* cached = store.find(kube::kOpenBaoRestores, restore.key);
  const bool by_velero = cached != nullptr &&
                         !kube::label_of(kube::Store::parse(*cached), kVeleroRestoredLabel).empty();
  seen.came_back = came_back(restore, by_velero);
  seen.repeats = repeats(restore, history_of(store, restore.cluster()));
}

/// Without status.execution nobody knows which Job was this restore's, so every one counts.
Executors any_executors(const kube::Store& store, const api::Cluster& cluster) {
  for (const auto* cached : store.of_cluster(cluster.key, kube::kPods)) {
    if (is_running_executor(kube::Store::parse(*cached))) {
      return Executors::MayRun;
    }
  }
  return Executors::Ended;
}

Login login_of(const Membership& answers) {
  if (!answers.login) {
    return Login::Unasked;
  }
  if (answers.login->missing) {
    return Login::Missing;
  }
  // A login that cannot read who votes is of no use.
  return answers.login->ok && answers.raft ? Login::Works : Login::Refused;
}

}  // namespace

ClusterView view_cluster(const api::Cluster& cluster) {
  const auto conditions = api::parse_conditions(kube::at(cluster.status, {"conditions"}));
  const auto* degraded = api::find(conditions, api::condition::kDegraded);
  const bool troubled = degraded != nullptr && degraded->status == api::ConditionStatus::True;
  return {cluster.uid,
          cluster.deleting,
          cluster.paused(),
          std::string(cluster.annotation(std::string(api::kRestoreHoldAnnotation))),
          api::operation_lock(cluster),
          std::string(cluster.annotation(api::kRestoreTargetAnnotation)),
          cluster.initialized(),
          troubled ? degraded->message : std::string()};
}

std::optional<servers::ClaimView> view_claim(const api::Restore& restore,
                                             const kube::Object* object) {
  if (object == nullptr) {
    return std::nullopt;
  }
  auto view = servers::view_claim(*object, api::stateful_set_name(api::restore_target(restore)));
  return view ? std::optional(std::move(view->second)) : std::nullopt;
}

void read_restore_job(const api::Restore& restore,
                      const api::Cluster& cluster,
                      bool made,
                      const kube::Object* job,
                      const std::vector<kube::Object>& pods,
                      Observation& seen) {
  ExpectedJob expected;
  expected.name = resources::restore_job_name(restore);
  expected.cluster_uid = cluster.uid;
  expected.action = resources::kRestoreAction;
  expected.operation = restore.uid;
  expected.run_id = resources::run_id({restore.uid, 1});
  expected.created =
      made || (restore.status.execution && !restore.status.execution->job_uid.empty());
  seen.job = read_job(expected, job, whose_words_count(restore, pods));
  seen.job_uid = job == nullptr ? std::string() : std::string(kube::uid_of(*job));
  seen.job_outdated = job != nullptr && seen.job.stuck() && is_outdated(*job, cluster);
  seen.report.reset();
  auto report = job::parse_restore_report(seen.job.words);
  if (report && report->operation == restore.uid) {
    seen.report = std::move(report);
  }
  const bool running = std::any_of(pods.begin(), pods.end(), [&restore](const kube::Object& pod) {
    return may_run(restore, pod);
  });
  seen.out_of_disk.clear();
  for (const auto& pod : pods) {
    if (!seen.job_uid.empty() && kube::controller_uid_of(pod) == seen.job_uid) {
      seen.out_of_disk = eviction_for_storage(pod);
    }
  }
  // A pod that is told to stop says so, until it is gone.
  seen.pod_removed = job != nullptr && !kube::is_deleting(*job) &&
                     (seen.job.kind == JobReading::Kind::Deleted ||
                      (seen.report && seen.report->reason == "Interrupted"));
  seen.executors = running ? Executors::MayRun : Executors::Ended;
}

Observation observe(const kube::Store& store,
                    const api::Restore& restore,
                    const api::Cluster* cluster,
                    const Memory& memory,
                    WallTime now) {
  Observation seen;
  seen.now = now;
  observe_history(store, restore, seen);
  seen.copy = observe_copy(store, restore, cluster);
  if (restore.fresh()) {
    seen.isolation = observe_isolation(store, restore);
    seen.reader = observe_reader(store, restore);
    const auto target = api::restore_target(restore);
    const auto* cached = store.find(kube::kPersistentVolumeClaims,
                                    {target.key.namespace_, api::volume_claim_name(target, 0)});
    const kube::Object claim = cached == nullptr ? kube::Object{} : kube::Store::parse(*cached);
    seen.claim = view_claim(restore, cached == nullptr ? nullptr : &claim);
  }
  if (!restore.status.execution) {
    seen.problems = api::validate(restore);
    seen.obstacles = api::restore_obstacles(restore, cluster);
  }
  if (cluster == nullptr) {
    return seen;
  }
  seen.cluster = view_cluster(*cluster);
  seen.preparation = resources::restore_preparation(restore, *cluster);
  if (restore.status.execution) {
    const auto& claim = restore.status.submission_claim;
    for (const auto& [ordinal, pod] :
         servers::pods_of(store, cluster->key, api::stateful_set_name(*cluster))) {
      if (claim && pod.uid == claim->target_pod_uid) {
        seen.cannot_lead = servers::why_it_cannot_lead(pod, {});
      }
    }
    const auto replicas = servers::read_replica_set(store, *cluster);
    // A pod that was to end long ago is on a node that is gone.
    seen.read_replicas_run = (replicas.stateful_set && replicas.stateful_set->replicas > 0) ||
                             std::ranges::any_of(replicas.pods, [&seen](const auto& entry) {
                               return !entry.second.deleting || seen.now < entry.second.ends_by;
                             });
    const auto* cached =
        store.find(kube::kJobs, {cluster->key.namespace_, resources::restore_job_name(restore)});
    const kube::Object job = cached == nullptr ? kube::Object{} : kube::Store::parse(*cached);
    std::vector<kube::Object> pods;
    for (const auto* pod : store.of_cluster(cluster->key, kube::kPods)) {
      pods.push_back(kube::Store::parse(*pod));
    }
    read_restore_job(
        restore, *cluster, memory.made, cached == nullptr ? nullptr : &job, pods, seen);
  } else {
    seen.blocker = api::restore_blocker(restore, *cluster);
    seen.away = server_away(store, *cluster);
    if (!restore.fresh() && restore.replaces().empty()) {
      observe_restarts(store, *cluster, seen);
    }
    seen.blocked_at = memory.blocked_at;
    if (restore.status.phase == api::RestorePhase::Unknown) {
      seen.executors = any_executors(store, *cluster);
    }
  }
  return seen;
}

void observe_servers(const kube::Store& store,
                     const api::Cluster& cluster,
                     const Membership& answers,
                     Memory& memory,
                     async::TimePoint now,
                     Observation& seen) {
  const auto pods = servers::pods_of(store, cluster.key, api::stateful_set_name(cluster));
  const auto* set =
      store.find(kube::kStatefulSets, {cluster.key.namespace_, api::stateful_set_name(cluster)});
  seen.servers.clear();
  const int replicas = servers::running_replicas(store, cluster);
  for (int ordinal = 0; ordinal < replicas; ++ordinal) {
    Server server;
    server.name = api::pod_name(cluster, ordinal);
    server.is_surplus = ordinal >= api::serving_colour(cluster).replicas;
    const auto pod = pods.find(ordinal);
    if (pod != pods.end()) {
      static_cast<servers::PodView&>(server) = pod->second;
    }
    if (const auto answer = answers.servers.find(ordinal); answer != answers.servers.end()) {
      static_cast<servers::ServerView&>(server) = answer->second;
    }
    server.stateful_set_uid = set == nullptr ? std::string() : std::string(set->uid());
    server.following = pod != pods.end() && follows(server, answers, memory, now);
    if (const auto serving = memory.serving_since.find(server.start());
        serving != memory.serving_since.end()) {
      server.serving_for = since(serving->second, now);
    }
    note_sealed(server, memory, now);
    const auto sealed = memory.sealed_since.find(server.uid);
    server.sealed_for =
        sealed == memory.sealed_since.end() ? std::chrono::seconds{0} : since(sealed->second, now);
    seen.servers.push_back(std::move(server));
  }
  const auto serving = std::ranges::count_if(seen.servers, &Server::serves);
  if (leaders(seen) > 0 || serving < servers::majority_of(replicas)) {
    memory.leaderless_since.reset();
  } else if (!memory.leaderless_since) {
    memory.leaderless_since = now;
  }
  seen.electing =
      memory.leaderless_since && since(memory.leaderless_since, now) < kElectionPatience;
  seen.peers = answers.raft.value_or(servers::RaftView()).peers;
  seen.login = login_of(answers);
  seen.login_error = answers.login && !answers.login->ok ? answers.login->error
                                                         : "it may not read the Raft configuration";
  if (seen.login == Login::Works || seen.login == Login::Unasked) {
    memory.login_failing_since.reset();
  } else if (!memory.login_failing_since) {
    memory.login_failing_since = now;
  }
  seen.login_failing = since(memory.login_failing_since, now);
}

}  // namespace baokeeper::operations::restore
