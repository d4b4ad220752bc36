#include "baokeeper/resources/backup_job.hpp"

#include "../metadata.hpp"
#include "executor_parts.hpp"
#include "store_job.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/backup/restore_undo.hpp"
#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/audit/audit_files.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/resources/audit_history.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::resources {
namespace {

// After the Job's own deadline, which ends it with words, and this one without.
constexpr int kBackupStartSeconds = 600;
// Its result is read at once; after that people may want its log.
constexpr int kBackupKeepSeconds = 86400;
// A test of the store that fails is repeated every few minutes.
constexpr int kCheckKeepSeconds = 600;

int time_for(const api::Cluster& cluster) {
  return static_cast<int>(transfer_time(awaited_snapshot(cluster)).count());
}

std::vector<std::string> arguments(const Inputs& inputs,
                                   const api::BackupSpec& spec,
                                   const SnapshotOrder& order,
                                   const std::vector<std::string>& in_use) {
  std::vector<std::string> args{"job",
                                std::string(kSnapshotAction),
                                "--operation=" + order.attempt.operation,
                                "--type=" + (order.type == kStoreCheckType ? "manual" : order.type),
                                fmt::format("--timeout={}s", time_for(inputs.cluster)),
                                tls_argument(inputs.cluster)};
  add_mount_argument(args, inputs.cluster);
  if (spec.max_count > 0) {
    args.push_back(fmt::format("--max-count={}", spec.max_count));
  }
  if (spec.max_age) {
    args.push_back(fmt::format("--max-age={}s", spec.max_age->count()));
  }
  for (const auto& key : in_use) {
    args.push_back("--keep=" + key);
  }
  return args;
}

/// As variables, which a Job ignores if it does not know them: spec.backup.image may be older.
void add_owner(Environment& environment, const api::Cluster& cluster) {
  std::vector<std::string> former = api::former_uids(cluster.status);
  if (!cluster.source_uid().empty()) {
    former.emplace_back(cluster.source_uid());
  }
  const auto text = [](const std::optional<api::WallTime>& time) {
    return time ? format_rfc3339(*time) : std::string();
  };
  environment.add("BACKUP_ORIGIN", api::backup_origin(cluster));
  environment.add("BACKUP_OWNER", cluster.uid);
  environment.add("BACKUP_FORMER_OWNERS", fmt::format("{}", fmt::join(former, ",")));
  environment.add("BACKUP_OWNER_CREATED", cluster.created);
  const std::string since = text(api::initialized_since(cluster));
  environment.add("BACKUP_OWNER_SINCE", since.empty() ? cluster.created : since);
  environment.add("BACKUP_ACKNOWLEDGED", text(api::other_data_acknowledged(cluster)));
}

Object labels(const api::Cluster& cluster, std::string_view type) {
  Object made = api::base_labels(cluster.key.name);
  made[api::kComponentLabel] = api::kBackupComponent;
  if (!type.empty()) {
    made[api::kBackupTypeLabel] = type;
  }
  return made;
}

}  // namespace

SnapshotOrder order_of(const api::ActiveBackup& active) {
  return {{active.operation_id, 1}, active.type, active.key, active.job};
}

Desired backup_service_account(const api::Cluster& cluster, const api::BackupSpec& spec) {
  Object object =
      new_object(kube::kServiceAccounts, cluster, api::backup_service_account_name(cluster));
  kube::make_at(object, {"metadata"})["labels"] = labels(cluster, {});
  if (!spec.target.service_account_annotations.empty()) {
    kube::make_at(object, {"metadata"})["annotations"] = spec.target.service_account_annotations;
  }
  object["automountServiceAccountToken"] = false;
  return sealed(kube::kServiceAccounts, std::move(object));
}

Desired snapshot_job(const Inputs& inputs,
                     const api::BackupSpec& spec,
                     const SnapshotOrder& order,
                     const std::vector<std::string>& in_use) {
  const auto& cluster = inputs.cluster;
  StoreJob job;
  job.name = order.job;
  job.container = api::kBackupContainer;
  job.service_account = api::backup_service_account_name(cluster);
  job.image = api::as_verified(cluster, api::backup_image(cluster, inputs.operator_image));
  job.labels = labels(cluster, order.type);
  job.annotations = upgrade_annotations(cluster, kSnapshotAction, order.attempt);
  job.arguments = arguments(inputs, spec, order, in_use);
  job.environment.add("BACKUP_KEY", order.key);
  job.environment.add("BACKUP_PEER", api::site_text(api::other_site(cluster)));
  if (const auto since = api::unfollowed_primary_since(cluster)) {
    job.environment.add("BACKUP_UNFOLLOWED_PRIMARY_SINCE", format_rfc3339(*since));
  }
  add_owner(job.environment, cluster);
  // The restore that makes a copy marks the cluster while that still has its own data.
  if (api::is_kept_copy(cluster) &&
      order.attempt.operation !=
          api::undo_operation_id(cluster.annotation(api::kCopyByAnnotation))) {
    job.environment.add("BACKUP_COPY_OF", std::string(cluster.annotation(api::kCopyOfAnnotation)));
  }
  job.environment.add("BACKUP_RECOVERY_LOGIN",
                      std::string(text_at(cluster.status, schema::kStatus.workload.recoveryLogin)));
  job.environment.add(kAuditSummaryVariable, audit_summary(cluster));
  const bool is_check = order.type == kStoreCheckType;
  if (is_check) {
    job.environment.add("BACKUP_CHECK", "true");
  } else {
    job.role = api::backup_role(cluster);
    job.token_secret = api::backup_token_secret(cluster);
  }
  const auto target = backup_target(cluster, spec.target);
  job.resources = store_job_resources(target);
  job.deadline_seconds = time_for(cluster) + kBackupStartSeconds;
  job.kept_seconds_after = is_check ? kCheckKeepSeconds : kBackupKeepSeconds;
  Object object = store_job(inputs, target, std::move(job));
  kube::make_at(object, {"metadata", "annotations"})[api::kBackupKeyAnnotation] = order.key;
  return sealed(kube::kJobs, std::move(object));
}

}  // namespace baokeeper::resources
