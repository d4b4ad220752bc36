#include "jobs.hpp"

#include "../job/job_reading.hpp"
#include "orders.hpp"

#include "baokeeper/api/names.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::operations::blue_green {
namespace {

using JobReadingKind = JobReading::Kind;

/// What no further attempt changes: either it is against the input, or against what the servers
/// have done already.
constexpr std::array kPermanentFailures{job::Reason::BadInput,
                                        job::Reason::AlreadyVoter,
                                        job::Reason::OldData,
                                        job::Reason::BelowQuorum,
                                        job::Reason::OneWay};

struct Reading {
  JobReading of;
  std::string uid;
};

Reading read(const kube::Store& store, const api::Cluster& cluster, const ExpectedJob& expected) {
  const auto* cached = store.find(kube::kJobs, {cluster.key.namespace_, expected.name});
  if (cached == nullptr) {
    return {read_job(expected, nullptr, {}), {}};
  }
  const kube::Object job = kube::Store::parse(*cached);
  std::vector<kube::Object> pods;
  for (const auto* pod : store.of_cluster(cluster.key, kube::kPods)) {
    if (pod->controller_uid() == cached->uid()) {
      pods.push_back(kube::Store::parse(*pod));
    }
  }
  return {read_job(expected, &job, pods), std::string(cached->uid())};
}

}  // namespace

void add_result(JobView& view, const job::JobResult& result) {
  view.data_bytes = static_cast<std::int64_t>(result.data_bytes);
  if (view.state == JobView::State::Failed) {
    view.permanent = std::ranges::count(kPermanentFailures, result.reason) > 0;
    view.login_refused = result.reason == job::Reason::LoginRefused;
    view.lacks_rights = result.reason == job::Reason::Forbidden;
  }
}

std::optional<JobView> read_executor(const kube::Store& store,
                                     const api::Cluster& cluster,
                                     const api::BlueGreenStatus& status,
                                     const Memory& memory) {
  if (!status.job || !status.phase || !is_active(status)) {
    return std::nullopt;
  }
  ExpectedJob expected;
  expected.name = executor_name(cluster, status);
  if (memory.own_action && memory.own_action->name == expected.name) {
    return memory.own_action;
  }
  expected.cluster_uid = cluster.uid;
  expected.action = api::to_string(*status.job);
  expected.operation = status.operation_id;
  expected.run_id = resources::run_id(executor_attempt(status));
  expected.created = memory.created.contains(expected.name);
  expected.identity = {{std::string(api::kUpgradeOperationAnnotation), status.operation_id},
                       {std::string(api::kBlueRevisionAnnotation), status.blue.revision},
                       {std::string(api::kGreenRevisionAnnotation), status.green.revision}};
  const JobReading reading = read(store, cluster, expected).of;
  if (reading.kind == JobReadingKind::Absent) {
    return std::nullopt;
  }
  JobView view;
  view.name = expected.name;
  view.message = reading.sentence;
  // No other Job may change Raft before a lost pod is gone: job/lost_pods.cpp.
  const bool over = reading.over() && reading.kind != JobReadingKind::NodeLost;
  view.state = reading.kind == JobReadingKind::Succeeded ? JobView::State::Succeeded
               : over                                    ? JobView::State::Failed
                                                         : JobView::State::Running;
  if (reading.result) {
    add_result(view, *reading.result);
  }
  return view;
}

std::optional<HookView> read_hook(const kube::Store& store,
                                  const api::Cluster& cluster,
                                  const api::BlueGreenStatus& status,
                                  const Memory& memory) {
  if (!status.hook || status.hook->job.empty()) {
    return std::nullopt;
  }
  const api::HookReceipt& receipt = *status.hook;
  ExpectedJob expected;
  expected.name = receipt.job;
  expected.cluster_uid = cluster.uid;
  expected.action = resources::kValidationHookAction;
  expected.operation = expected.run_id = receipt.operation_id;
  expected.created = memory.created.contains(expected.name);
  expected.wordless = true;
  expected.identity = {{std::string(api::kUpgradeOperationAnnotation), receipt.operation_id},
                       {std::string(api::kGreenRevisionAnnotation), receipt.green_revision},
                       {std::string(api::kHookHashAnnotation), receipt.spec_hash}};
  const Reading found = read(store, cluster, expected);
  const JobReading& reading = found.of;
  if (reading.kind == JobReadingKind::Absent || reading.kind == JobReadingKind::Deleted ||
      reading.kind == JobReadingKind::NotOurs) {
    return std::nullopt;
  }
  HookView view;
  view.uid = found.uid;
  view.message = reading.sentence;
  view.state = reading.kind == JobReadingKind::Succeeded ? HookView::State::Succeeded
               : reading.over()                          ? HookView::State::Failed
                                                         : HookView::State::Running;
  view.stuck = view.state == HookView::State::Running && reading.kind != JobReadingKind::Running;
  return view;
}

bool is_unsent(const api::BlueGreenStatus& status, const Memory& memory) {
  return status.hook && status.hook->stage == api::HookStage::Committed &&
         status.hook->operation_id == status.operation_id && !memory.hook_unsent.empty() &&
         memory.hook_unsent == status.hook->job;
}

}  // namespace baokeeper::operations::blue_green
