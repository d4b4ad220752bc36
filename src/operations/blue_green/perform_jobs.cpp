// The Jobs of a blue-green upgrade: one executor Job for each attempt, and a person's hook.
#include "orders.hpp"
#include "perform_parts.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/executor.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

/// A request to make a Job that was answered to nobody may be carried out until then.
constexpr std::chrono::seconds kLateCreation{60};

bool is_executor_of(const kube::Object& job,
                    const api::Cluster& cluster,
                    const api::BlueGreenStatus& status) {
  return kube::annotation_of(job, api::kOwnerUidAnnotation) == cluster.uid &&
         kube::annotation_of(job, api::kUpgradeRunIdAnnotation) ==
             resources::run_id(executor_attempt(status));
}

bool is_pod_of_job(const kube::Object& pod, std::string_view job) {
  for (const auto& entry : kube::array_at(pod, {"metadata", "ownerReferences"})) {
    const auto* owner = entry.if_object();
    if (owner != nullptr && kube::text_at(*owner, {"kind"}) == kube::kJobs.kind &&
        kube::text_at(*owner, {"name"}) == job) {
      return true;
    }
  }
  return false;
}

/// Done when neither the Job nor a pod of it is there.
async::Task<Outcome> is_gone(kube::Api& api, kube::Ref ref, std::string cluster) {
  const auto live = co_await api.get(ref);
  if (live) {
    co_return failed(fmt::format("Job {} is ending.", ref.key.name));
  }
  if (!live.is(ErrorKind::NotFound)) {
    co_return outcome_of(live.error());
  }
  kube::ListOptions options;
  options.label_selector = fmt::format("{}={}", api::kClusterLabel, cluster);
  const auto pods = co_await api.list(kube::kPods, ref.key.namespace_, std::move(options));
  if (!pods) {
    co_return outcome_of(pods.error());
  }
  for (const auto& pod : pods->items) {
    if (is_pod_of_job(pod, ref.key.name)) {
      co_return failed(fmt::format("The pod of Job {} is ending.", ref.key.name));
    }
  }
  co_return Outcome{};
}

bool is_hook_of(const kube::Object& job,
                const api::Cluster& cluster,
                const api::HookReceipt& receipt) {
  return kube::annotation_of(job, api::kOwnerUidAnnotation) == cluster.uid &&
         kube::annotation_of(job, api::kUpgradeOperationAnnotation) == receipt.operation_id &&
         kube::annotation_of(job, api::kHookHashAnnotation) == receipt.spec_hash;
}

/// The name is taken: by an earlier try of this very run, or by somebody else's Job.
async::Task<Outcome> whose_hook(const Services& services,
                                kube::Ref ref,
                                api::Cluster cluster,
                                api::HookReceipt receipt) {
  const auto live = co_await services.api.get(ref);
  if (!live) {
    co_return Outcome{Outcome::Kind::Unknown, live.error().message};
  }
  if (!is_hook_of(*live, cluster, receipt)) {
    co_return refused(fmt::format("Job {} is there and is not of this upgrade.", ref.key.name));
  }
  services.store.write_through(ref.resource, *live, 0);
  co_return with_uid(std::string(kube::uid_of(*live)));
}

}  // namespace

async::Task<Outcome> create_executor_job(const Services& services,
                                         api::Cluster cluster,
                                         Record record,
                                         Memory& memory) {
  if (api::executor_role(cluster).empty()) {
    co_return refused("There is no role that an executor Job could log in with.");
  }
  const auto ensured = co_await ensure_account(
      services, resources::upgrade_service_account(cluster), memory.created);
  if (!ensured) {
    co_return outcome_of(ensured.error());
  }
  const auto& status = *record.blue_green;
  auto job = resources::peer_job(
      job_inputs(services, cluster, record.release, record.blue_green->blue.replicas),
      executor_attempt(status),
      executor_order(cluster, status));
  memory.job_unsent.clear();  // from here on it may exist
  const auto made = co_await make_once(services, std::move(job), memory.created);
  co_return made ? Outcome{} : outcome_of(made.error());
}

async::Task<Outcome> delete_executor_job(const Services& services,
                                         api::Cluster cluster,
                                         Record record,
                                         Memory& memory) {
  const auto& status = *record.blue_green;
  const kube::Ref ref{kube::kJobs, {cluster.key.namespace_, executor_name(cluster, status)}};
  if (memory.job_unsent == ref.key.name ||
      (replaces_volumes(status) && api::executor_role(cluster).empty())) {
    co_return Outcome{};
  }
  const auto live = co_await services.api.get(ref);
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return outcome_of(live.error());
  }
  if (live && !is_executor_of(*live, cluster, status)) {
    co_return Outcome{};  // somebody else's, which does nothing for us
  }
  const WallTime now = services.clock.wall_now();
  const WallTime since = status.job_started_at.value_or(status.phase_started_at);
  if (!live && !memory.created.contains(ref.key.name) && now - since < kLateCreation) {
    co_return failed(fmt::format("Job {} may still be made.", ref.key.name));
  }
  if (live) {
    kube::DeleteOptions options;
    options.uid = std::string(kube::uid_of(*live));
    options.propagation = "Foreground";  // its pod too, so that it cannot act later
    const auto removed = co_await remove_if_there(services, ref, std::move(options));
    if (!removed) {
      co_return outcome_of(removed.error());
    }
  }
  auto outcome = co_await is_gone(services.api, ref, cluster.key.name);
  co_return outcome;
}

async::Task<Outcome> create_hook_job(const Services& services,
                                     api::Cluster cluster,
                                     Record record,
                                     Memory& memory) {
  const api::HookReceipt receipt = *record.blue_green->hook;
  if (memory.hook_unsent != receipt.job) {
    co_return Outcome{
        Outcome::Kind::Unknown, "Whether the hook was asked for is not known.", {}, {}, {}};
  }
  const auto hook = hook_of(cluster);
  if (!hook || resources::validation_hook_hash(*hook) != receipt.spec_hash) {
    memory.hook_unsent.clear();
    co_return refused("spec has another hook than the one that was to run.");
  }
  auto job = resources::validation_hook_job(
      job_inputs(services, cluster, record.release, record.blue_green->blue.replicas),
      receipt.operation_id,
      receipt.green_revision,
      *hook);
  memory.hook_unsent.clear();  // from here on it may exist
  kube::WriteOptions options = as_operations();
  const auto created =
      co_await services.api.create(job.ref, std::move(job.body), std::move(options));
  if (created) {
    memory.created.insert(receipt.job);
    services.store.write_through(kube::kJobs, *created, 0);
    co_return with_uid(std::string(kube::uid_of(*created)));
  }
  if (created.is(ErrorKind::AlreadyExists)) {
    auto outcome = co_await whose_hook(services, std::move(job.ref), std::move(cluster), receipt);
    co_return outcome;
  }
  Outcome outcome = outcome_of(created.error());
  if (created.is(ErrorKind::ServerError)) {
    outcome.kind = Outcome::Kind::Unknown;  // it may have failed after it had made the Job
  } else if (outcome.kind == Outcome::Kind::Failed) {
    memory.hook_unsent = receipt.job;
  }
  co_return outcome;
}

}  // namespace baokeeper::operations::blue_green
