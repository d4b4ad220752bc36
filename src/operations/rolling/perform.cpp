#include "perform.hpp"

#include "../job/make_once.hpp"
#include "../known_cluster.hpp"
#include "../removal.hpp"
#include "../snapshot/make_snapshot_job.hpp"
#include "../upgrade/commit.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/executor.hpp"
#include "baokeeper/resources/pod_image.hpp"
#include "baokeeper/servers/raft.hpp"

namespace baokeeper::operations::upgrade {
namespace {

async::Task<Outcome> create(const Services& services, resources::Desired desired, Memory& memory) {
  const auto made = co_await make_once(services, std::move(desired), memory.created);
  co_return made ? Outcome{} : outcome_of(made.error());
}

/// Executor pods run as an account that exists.
async::Task<Outcome> create_as_account(const Services& services,
                                       resources::Desired account,
                                       resources::Desired desired,
                                       Memory& memory) {
  const auto ensured = co_await ensure_account(services, std::move(account), memory.created);
  if (!ensured) {
    co_return outcome_of(ensured.error());
  }
  auto made = co_await create(services, std::move(desired), memory);
  co_return made;
}

async::Task<Outcome> create_pull_pod(const Services& services,
                                     api::Cluster cluster,
                                     Record record,
                                     std::string node,
                                     Memory& memory) {
  const resources::Attempt attempt{record.upgrade->operation_id, 1};
  auto pod =
      resources::pull_pod(job_inputs(services, cluster, record.release, record.upgrade->replicas),
                          attempt,
                          node,
                          record.upgrade->target_image);
  auto made = co_await create(services, std::move(pod), memory);
  co_return made;
}

async::Task<Outcome> delete_pull_pods(const Services& services, api::Cluster cluster) {
  std::vector<std::pair<kube::Ref, std::string>> pulls;
  for (const auto* cached : services.store.of_cluster(cluster.key, kube::kPods)) {
    const kube::Object pod = kube::Store::parse(*cached);
    if (kube::annotation_of(pod, api::kUpgradeActionAnnotation) == "pull" &&
        kube::annotation_of(pod, api::kOwnerUidAnnotation) == cluster.uid &&
        !kube::is_deleting(pod)) {
      pulls.emplace_back(kube::Ref{kube::kPods, kube::key_of(pod)}, kube::uid_of(pod));
    }
  }
  for (auto& [ref, uid] : pulls) {
    kube::DeleteOptions options;
    options.uid = uid;
    auto gone = co_await delete_object(services, std::move(ref), std::move(options));
    if (gone.kind != Outcome::Kind::Done) {
      co_return gone;
    }
  }
  co_return Outcome{};
}

async::Task<Outcome> create_step_down_job(const Services& services,
                                          api::Cluster cluster,
                                          Record record,
                                          int ordinal,
                                          Endpoints servers,
                                          Memory& memory) {
  if (api::executor_role(cluster).empty()) {
    co_return refused("There is no role that a step-down Job could log in with.");
  }
  const auto at = servers.find(ordinal);
  if (at == servers.end()) {
    co_return refused("The server does not answer.");
  }
  const auto answer = co_await servers::ask_server(services.clock, services.bao, at->second);
  if (!answer.active) {
    co_return refused("The server does not lead any more.");
  }
  const resources::Attempt attempt{record.upgrade->operation_id, record.upgrade->attempt};
  auto job = resources::step_down_job(
      job_inputs(services, cluster, record.release, record.upgrade->replicas),
      attempt,
      api::pod_name(cluster, ordinal));
  auto made = co_await create_as_account(
      services, resources::upgrade_service_account(cluster), std::move(job), memory);
  co_return made;
}

/// Right before its pod ends: a Job would take seconds longer, and not every cluster has a role for
/// one.
async::Task<Outcome> step_down(const Services& services,
                               std::shared_ptr<const api::Cluster> cluster,
                               int ordinal,
                               servers::Permit permit,
                               Endpoints servers,
                               Memory& memory) {
  const auto at = servers.find(ordinal);
  if (at == servers.end()) {
    co_return failed("The server does not answer.");
  }
  const auto answer = co_await servers::ask_server(services.clock, services.bao, at->second);
  if (!answer.active) {
    co_return failed("The server does not lead any more.");
  }
  const auto token = co_await servers::token_for(services, std::move(cluster), at->second, memory);
  if (!token) {
    co_return outcome_of(token.error());
  }
  const servers::Leader leader{permit.server(), at->second, token.value()};
  co_return outcome_of(co_await servers::send_change(services.bao, leader, std::move(permit)));
}

async::Task<Outcome> delete_step_down_job(const Services& services,
                                          api::Cluster cluster,
                                          Record record) {
  const resources::Attempt attempt{record.upgrade->operation_id, record.upgrade->attempt};
  kube::Ref ref{
      kube::kJobs,
      {cluster.key.namespace_, resources::executor_job_name(cluster, "step-down", attempt)}};
  kube::DeleteOptions options;
  options.propagation = "Foreground";  // its pod too, so that it cannot act later
  co_return co_await delete_object(services, std::move(ref), std::move(options));
}

/// Gives the running server another image, if it still is that pod: the UID is part of the request.
async::Task<Outcome> patch_pod(const Services& services,
                               api::Cluster cluster,
                               Step step,
                               PodView pod,
                               servers::Permit permit) {
  const kube::Ref ref{kube::kPods, {cluster.key.namespace_, pod.name}};
  // Always with its revision: an apply takes away what an earlier one of ours had and it lacks.
  auto body = resources::with_server_image(
      ref, pod.uid, step.image, step.revision.empty() ? pod.revision : step.revision);
  kube::make_at(body, {"metadata", "annotations"})[servers::kStartedWithAnnotation] =
      pod.container_start() + " " + pod.started_with;
  auto written = co_await services.api.apply(ref, std::move(body), as_operations());
  if (!written) {
    co_return outcome_of(written.error());
  }
  services.store.write_through(kube::kPods, written.value(), 0);
  announce_outage(services, cluster, permit);
  co_return Outcome{};
}

/// What the API server says itself of everything that a phase may wait for, into the store.
async::Task<Outcome> look_again(const Services& services,
                                api::Cluster cluster,
                                Record record,
                                Memory& memory) {
  const std::string& ns = cluster.key.namespace_;
  std::vector<kube::Ref> refs{{kube::kStatefulSets, {ns, api::stateful_set_name(cluster)}}};
  if (const auto& snapshot = record.upgrade->snapshot; snapshot && !snapshot->job.empty()) {
    refs.push_back({kube::kJobs, {ns, snapshot->job}});
  }
  const auto read = co_await read_workload(services.api, services.store, cluster, std::move(refs));
  if (!read && is_transient(read.error().kind)) {
    co_return outcome_of(read.error());
  }
  memory.looked_again = services.clock.wall_now();  // whoever may not read waits for nothing
  co_return Outcome{};
}

}  // namespace

async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             Record record,
                             Step step,
                             Observation seen,
                             Endpoints servers,
                             Memory& memory) {
  switch (step.act) {
    case Act::CreatePullPod:
      co_return co_await create_pull_pod(services, *cluster, record, step.node, memory);
    case Act::DeletePullPods:
      co_return co_await delete_pull_pods(services, *cluster);
    case Act::CreateSnapshotJob:
      co_return co_await make_snapshot_job(services,
                                           cluster,
                                           record,
                                           order_under_way(gate_of(*record.upgrade)),
                                           record.upgrade->replicas,
                                           memory.created);
    case Act::DeleteSnapshotJob:
      co_return co_await delete_snapshot_job(services, cluster, record.upgrade->snapshot->job);
    case Act::CreateStepDownJob:
      co_return co_await create_step_down_job(
          services, *cluster, record, step.ordinal, servers, memory);
    case Act::DeleteStepDownJob:
      co_return co_await delete_step_down_job(services, *cluster, record);
    case Act::StepDown:
      co_return co_await step_down(
          services, cluster, step.ordinal, step.permit.value(), servers, memory);
    case Act::MendImage:
    case Act::PatchPodInPlace:
      co_return co_await patch_pod(
          services, *cluster, step, seen.pods.at(step.ordinal), step.permit.value());
    case Act::DeletePod: {
      const PodView& pod = seen.pods.at(step.ordinal);
      const servers::Verdict verdict{step.permit};
      co_return co_await take_down(services, cluster, verdict, kube::kPods, pod.uid);
    }
    case Act::LowerPartition:
      if (step.permit) {
        announce_outage(services, *cluster, *step.permit);
      }
      break;
    case Act::LookAgain:
      co_return co_await look_again(services, *cluster, record, memory);
    case Act::MakeCommit:
      co_return co_await make_commit(services, cluster, seen, servers, memory);
    case Act::AcquireLock:  // the turn takes it
    case Act::AcceptRelease:
    case Act::ReleaseLock:
      break;
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::upgrade
