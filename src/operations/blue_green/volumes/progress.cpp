#include "progress.hpp"

#include "../mesh.hpp"
#include "../progress.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using ReplacementResult = api::Replacement::Result;

std::string success_message(const api::BlueGreenStatus& status,
                            const api::BlueGreenStatus& after,
                            const Observation& seen) {
  if (replaces_one_volume(status)) {
    return fmt::format("{} has a new volume and all data. Its old PVC was deleted.",
                       status.replacement->server);
  }
  const std::string old =
      fmt::format("data-{}", api::workload_name(seen.cluster, status.blue.revision));
  const std::string claims =
      status.blue.replicas == 1
          ? fmt::format("PVC {}-0 is", old)
          : fmt::format("PVCs {0}-0 to {0}-{1} are", old, status.blue.replicas - 1);
  const auto until = after.retired.back().delete_after;
  return fmt::format("StatefulSet {} has new volumes and all data. The old {} kept {}.",
                     api::workload_name(seen.cluster, status.green.revision),
                     claims,
                     until
                         ? "until " + format_rfc3339(*until)
                         : std::string("for you to delete, because spec.deletionPolicy is Retain"));
}

bool asks_for_more(const api::Replacement& replacement, const Observation& seen) {
  const auto before = parse_quantity(replacement.size);
  const auto now = parse_quantity(seen.wish.volumes.size);
  return before && now && *now > *before &&
         replacement.storage_class == seen.wish.volumes.storage_class;
}

}  // namespace

api::BlueGreenStatus begun_replacement(const Record& record,
                                       const Observation& seen,
                                       std::string operation_id) {
  const api::BlueGreenStatus before = record.blue_green.value_or(api::BlueGreenStatus{});
  const api::WantedVolumes& wanted = seen.wish.volumes;
  api::BlueGreenStatus status = begun(record, seen, std::move(operation_id));
  status.failed_target = before.failed_target;  // a failed upgrade must not begin again for this
  status.manual_promotion = false;

  api::Replacement replacement;
  replacement.requested = api::is_new_request(wanted, before.replacement);
  replacement.request =
      wanted.request.empty() && status.replacement ? status.replacement->request : wanted.request;
  replacement.size = wanted.size;
  replacement.storage_class = wanted.storage_class;
  // Another class or size needs another StatefulSet, and the only server is all servers.
  const bool is_only = status.blue.replicas == 1 && wanted.server == seen.blue.pod_name(0);
  if (replacement.requested && !seen.volumes_edited && !is_only) {
    replacement.server = wanted.server;
  }
  for (const auto& [ordinal, claim] : seen.blue.claims) {
    if (seen.blue.pod_name(ordinal) == replacement.server) {
      replacement.old_volume_uid = claim.uid;
    }
  }
  status.green = status.blue;
  status.green.replicas = replacement.server.empty() ? status.blue.replicas : 1;
  status.green.revision = api::fitting_revision(
      seen.cluster,
      api::revision_of(
          status.green.version, status.green.image, status.green.replicas, status.operation_id));
  status.replacement = std::move(replacement);
  return status;
}

void end_replacement(Record& record, const Step& step, const Observation& seen) {
  const api::BlueGreenStatus status = *record.blue_green;
  const bool done = step.kind == Step::Kind::Done;
  if (done && !replaces_one_volume(status)) {
    finish(record, seen);
  } else {
    record.blue_green = ended(status);
    release_upgrade_lock(record);
  }
  api::Replacement replacement = *status.replacement;
  const bool asked_for =
      step.reason == "ReplacementCancelled" || step.reason == "RollbackRequested";
  replacement.result = done        ? ReplacementResult::Succeeded
                       : asked_for ? ReplacementResult::Cancelled
                                   : ReplacementResult::Failed;
  if (step.reason == "ReplacementCancelled" && replacement.requested &&
      asks_for_more(replacement, seen)) {
    replacement.request.clear();  // it still stands, and begins again with the larger size
  }
  replacement.reason = step.reason;
  replacement.message =
      done ? success_message(status, *record.blue_green, seen) : as_sentence(step.message);
  replacement.ended_at = std::chrono::floor<std::chrono::seconds>(seen.now);
  record.blue_green->replacement = std::move(replacement);
}

void answer_request(api::Replacement& replacement, const Observation& seen) {
  if (!seen.wish.volumes.request.empty()) {
    replacement.request = seen.wish.volumes.request;
  }
}

void ignore_request(Record& record, const Observation& seen) {
  if (!record.blue_green) {
    record.blue_green.emplace().phase = api::BlueGreenPhase::Idle;
  }
  api::Replacement& ignored = record.blue_green->replacement.emplace();
  ignored.result = ReplacementResult::Ignored;
  ignored.request = seen.wish.volumes.request;
}

}  // namespace baokeeper::operations::blue_green
