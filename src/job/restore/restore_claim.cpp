#include "restore_claim.hpp"

#include "../common/patience.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::job {
namespace {

using std::chrono::seconds;

constexpr std::string_view kContainer = "openbao";
constexpr const char* kManager = "baokeeper-restore-job";
// The operation that starts the Job notes it a moment later.
constexpr seconds kNoted{60};
constexpr seconds kClaimPause{1};

RestoreTrouble no_claim(baokeeper::Reason reason, std::string message) {
  return {RestoreFailure::Claim, std::move(reason), std::move(message)};
}

bool is_about_to_be_noted(const api::Restore& restore, const RestoreInputs& inputs) {
  const auto& execution = restore.status.execution;
  return restore.uid == inputs.operation && execution &&
         execution->operation_id == inputs.operation &&
         execution->stage == api::ExecutionStage::Committed;
}

RestoreOutcome doubt_of_execution(const api::RestoreStatus& status, const RestoreInputs& inputs) {
  if (status.submission_claim) {
    return no_claim(
        "AlreadyClaimed",
        fmt::format("another pod of the Job (UID {}) has sent the snapshot to server {}, "
                    "or may have. It is never sent twice",
                    status.submission_claim->pod_uid,
                    status.submission_claim->target_pod_name));
  }
  if (!status.execution || status.execution->operation_id != inputs.operation) {
    return no_claim("OtherExecution", "the restore's status names another Job than this one");
  }
  if (status.phase != api::RestorePhase::Running ||
      status.execution->stage != api::ExecutionStage::Created) {
    return no_claim("NotRunning",
                    fmt::format("the restore is {} at stage {}, not Running at stage Created",
                                status.phase ? to_string(*status.phase) : "in no phase",
                                to_string(status.execution->stage)));
  }
  return std::nullopt;
}

}  // namespace

RestoreOutcome doubt_of_request(const api::Restore& restore,
                                const RestoreInputs& inputs,
                                const Staged& staged,
                                async::WallTime now) {
  if (restore.uid != inputs.operation) {
    return no_claim("RequestReplaced",
                    "the restore was deleted and created again after this Job had begun");
  }
  if (restore.deleting) {
    return no_claim("RequestDeleted", "the restore is being deleted");
  }
  const auto source = restore.source();
  if (source.key != inputs.key || source.select.has_value() != inputs.select.has_value() ||
      restore.skips_seal_check() != inputs.force) {
    return no_claim(
        "RequestChanged",
        "the restore asks for another snapshot or another spec.force than this Job does");
  }
  if ((!source.expected_digest.empty() && source.expected_digest != staged.digest) ||
      (source.expected_size != 0 &&
       static_cast<std::uint64_t>(source.expected_size) != staged.size)) {
    return no_claim("ExpectationFailed", "the snapshot is not the one that the restore asks for");
  }
  if (auto doubt = doubt_of_execution(restore.status, inputs)) {
    return doubt;
  }
  if (now >= inputs.deadline) {
    return no_claim(
        "DeadlinePassed",
        "the time to fetch and check the snapshot ended at " + format_rfc3339(inputs.deadline));
  }
  return std::nullopt;
}

Result<api::SubmissionClaim> claim_on(const kube::Object& pod) {
  api::SubmissionClaim claim;
  claim.target_pod_name = kube::key_of(pod).name;
  claim.target_pod_uid = kube::uid_of(pod);
  claim.target_pod_ip = kube::text_at(pod, {"status", "podIP"});
  for (const auto& element : kube::array_at(pod, {"status", "containerStatuses"})) {
    const auto* status = element.if_object();
    if (status != nullptr && kube::text_at(*status, {"name"}) == kContainer) {
      claim.target_container_id = kube::text_at(*status, {"containerID"});
    }
  }
  if (claim.target_pod_uid.empty() || claim.target_pod_ip.empty() ||
      claim.target_container_id.empty() || kube::is_deleting(pod)) {
    return make_error(ErrorKind::Malformed,
                      "pod " + claim.target_pod_name + " is not a running pod of a server",
                      "TargetNotRunning");
  }
  return claim;
}

async::Task<RestoreOutcome> RestoreClaim::make(Receiver target, Staged staged) {
  const kube::Ref pod{kube::kPods, {inputs_.ns, target.pod}};
  const auto ask = [this, pod] { return kube_.get(pod); };
  auto asking = patiently(clock_, ask, kTriesAtApiServer);
  const auto found = co_await std::move(asking);
  if (!found.ok()) {
    co_return trouble_of(
        RestoreFailure::Claim, found.error(), "the pod of the server that leads cannot be read: ");
  }
  auto claim = claim_on(*found);
  if (!claim.ok()) {
    co_return trouble_of(RestoreFailure::Claim, claim.error());
  }
  auto reading = read_request();
  auto request = co_await std::move(reading);
  if (!request.ok()) {
    co_return trouble_of(RestoreFailure::Claim, request.error(), "the restore cannot be read: ");
  }
  if (auto doubt = doubt_of_request(*request, inputs_, staged, clock_.wall_now())) {
    co_return doubt;
  }
  const std::string replaces = request->replaces();
  if (!replaces.empty() && replaces != target.cluster_id) {
    co_return no_claim("TargetNotEmpty",
                       "the restore is for an empty cluster, and this one has other data by now");
  }
  claim_ = std::move(claim).value();
  if (inputs_.select) {
    claim_.key = staged.key;
    claim_.taken_at = staged.taken_at;
  }
  if (!replaces.empty()) {
    claim_.recovery_login = staged.recovery_login;
  }
  claim_.pod_uid = inputs_.pod_uid;
  claim_.target_cluster_id = std::move(target.cluster_id);
  claim_.digest = staged.digest;
  claim_.size = static_cast<std::int64_t>(staged.size);
  claim_.claimed_at = std::chrono::floor<seconds>(clock_.wall_now());
  auto writing = write(std::move(request).value());
  auto outcome = co_await std::move(writing);
  co_return outcome;
}

async::Task<Result<api::Restore>> RestoreClaim::read_request() {
  const kube::Ref ref{kube::kOpenBaoRestores, inputs_.request};
  const auto until = clock_.now() + kNoted;
  for (;;) {
    const auto ask = [this, ref] { return kube_.get(ref); };
    auto asking = patiently(clock_, ask, kTriesAtApiServer);
    auto found = co_await std::move(asking);
    CO_RETURN_IF_ERROR(found);
    auto restore = api::parse_restore(std::move(found).value());
    if (!restore.ok() || !is_about_to_be_noted(*restore, inputs_) || clock_.now() >= until) {
      co_return restore;
    }
    co_await clock_.sleep_for(kClaimPause);
  }
}

// Once: a second try could not tell its own success from somebody else's.
async::Task<RestoreOutcome> RestoreClaim::write(api::Restore judged) {
  // The version alone says which object is meant: one that took its name has another, and of a
  // patch of status a server does not compare the uid.
  kube::Object patch{{"metadata", kube::Object{{"resourceVersion", judged.resource_version}}},
                     {"status", kube::Object{{"submissionClaim", to_json(claim_)}}}};
  kube::WriteOptions options{.field_manager = kManager, .subresource = "status"};
  auto writing = kube_.merge_patch(
      {kube::kOpenBaoRestores, inputs_.request}, std::move(patch), std::move(options));
  auto written = co_await std::move(writing);
  if (written.is(ErrorKind::Conflict)) {
    co_return no_claim("Conflict", "the restore was changed while this Job was claiming it");
  }
  if (!written.ok()) {
    co_return trouble_of(
        RestoreFailure::Claim,
        written.error(),
        "the Job cannot confirm its claim in the restore's status, so it does not restore: ");
  }
  const auto kept = api::parse_restore(std::move(written).value());
  if (kept.ok() && kept->status.submission_claim &&
      kept->status.submission_claim->target_cluster_id.empty()) {
    // Helm does not renew definitions, and those of an earlier release do not have this field.
    claim_.target_cluster_id.clear();
  }
  if (!kept.ok() || kept->status.submission_claim != claim_) {
    co_return no_claim("ClaimNotKept", "the API server did not keep the claim as it was written");
  }
  co_return std::nullopt;
}

}  // namespace baokeeper::job
