#include "baokeeper/resources/restore_job.hpp"

#include "../metadata.hpp"
#include "executor_parts.hpp"
#include "store_job.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/kit_record.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/base/audit/audit_files.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/snapshot_size.hpp"
#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/resources/identity_egress.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::json::array;

// After the Job's own deadline, which ends it with words, and this one without.
constexpr int kRestoreStartSeconds = 600;
constexpr int kOtherMebibytes = 128;  // the program's own few files
constexpr std::uint64_t kMebibyte = std::uint64_t{1} << 20;
constexpr int kApiTokenSeconds = 3600;
constexpr int kReadable = 0440;
constexpr std::size_t kUidDigits = 8;
constexpr std::string_view kScratch = "/var/lib/openbao-restore";
constexpr std::string_view kApiAccess = "/var/run/secrets/kubernetes.io/serviceaccount";

Object labels(const api::Cluster& cluster) {
  Object made = api::base_labels(cluster.key.name);
  made[api::kComponentLabel] = api::kRestoreComponent;
  return made;
}

/// What automounting would give, for this one pod and no longer than it may run.
Object short_api_access() {
  Object token{
      {"serviceAccountToken", {{"path", "token"}, {"expirationSeconds", kApiTokenSeconds}}}};
  Object roots{{"configMap",
                {{"name", "kube-root-ca.crt"},
                 {"items", array{Object{{"key", "ca.crt"}, {"path", "ca.crt"}}}}}}};
  Object ns{{"downwardAPI",
             {{"items",
               array{Object{{"path", "namespace"},
                            {"fieldRef", {{"fieldPath", "metadata.namespace"}}}}}}}}};
  return {{"projected",
           {{"defaultMode", kReadable},
            {"sources", array{std::move(token), std::move(roots), std::move(ns)}}}}};
}

/// The largest snapshot, and a tenth for its file system.
std::uint64_t scratch_mebibytes(std::uint64_t largest) {
  return (largest / 10 * 11 + kMebibyte - 1) / kMebibyte;
}

/// In bytes; 0 where it is not known.
std::uint64_t known_size(const api::Restore& restore, const api::Cluster& cluster) {
  const auto source = restore.source();
  const auto backup = api::backup_status(cluster);
  const std::int64_t of_last =
      !source.select && source.key == backup.last_backup_name ? backup.last_backup_size : 0;
  return static_cast<std::uint64_t>(
      std::max<std::int64_t>(0, source.expected_size > 0 ? source.expected_size : of_last));
}

bool has_scratch_volume(const api::Restore& restore) {
  return at(restore.spec, schema::kRestoreSpec.scratchVolume).is_object();
}

/// GKE Autopilot lowers the limit of ephemeral storage to the request, so the request must cover
/// the snapshot. Where its size is only a guess, the limit stays that of the largest one.
Object resources_of(const api::Restore& restore, const api::Cluster& cluster) {
  const std::uint64_t largest = largest_restored(restore, cluster);
  const std::uint64_t known = known_size(restore, cluster);
  const auto last = std::max<std::int64_t>(0, api::backup_status(cluster).last_backup_size);
  const std::uint64_t guess = std::min(largest, 2 * static_cast<std::uint64_t>(last));
  const auto amount = [&restore](std::uint64_t bytes) {
    const std::uint64_t scratch = has_scratch_volume(restore) ? 0 : scratch_mebibytes(bytes);
    return fmt::format("{}Mi", scratch + kOtherMebibytes);
  };
  Object made = store_job_resources(restore.source().target);
  kube::make_at(made, {"requests"})["ephemeral-storage"] = amount(known > 0 ? known : guess);
  kube::make_at(made, {"limits"})["ephemeral-storage"] = amount(known > 0 ? known : largest);
  return made;
}

/// Where the Job keeps the snapshot: the node's disk, or a PVC that is deleted with the pod.
Object scratch_volume(const api::Restore& restore, const api::Cluster& cluster) {
  const std::uint64_t largest = largest_restored(restore, cluster);
  if (!has_scratch_volume(restore)) {
    return {{"emptyDir", {{"sizeLimit", fmt::format("{}Mi", scratch_mebibytes(largest))}}}};
  }
  constexpr std::uint64_t kGibibyte = 1024;  // most providers have no smaller step
  const std::uint64_t known = known_size(restore, cluster);
  const std::uint64_t size = scratch_mebibytes(known > 0 ? known : largest) / kGibibyte + 1;
  Object claim{{"accessModes", array{"ReadWriteOnce"}}};
  kube::make_at(claim, {"resources", "requests"})["storage"] = fmt::format("{}Gi", size);
  const auto storage_class =
      text_at(restore.spec, schema::kRestoreSpec.scratchVolume.storageClassName);
  if (!storage_class.empty()) {
    claim["storageClassName"] = storage_class;
  }
  Object volume;
  kube::make_at(volume, {"ephemeral", "volumeClaimTemplate"})["spec"] = std::move(claim);
  return volume;
}

std::vector<std::string> arguments(const Inputs& inputs,
                                   const api::Restore& restore,
                                   std::uint64_t largest) {
  const auto source = restore.source();
  std::vector<std::string> args{"job",
                                std::string(kRestoreAction),
                                "--scratch=" + std::string(kScratch),
                                fmt::format("--timeout={}s", transfer_time(largest).count()),
                                tls_argument(inputs.cluster)};
  add_mount_argument(args, inputs.cluster);
  if (const auto& select = source.select) {
    args.push_back(fmt::format("--select={}/{}", select->cluster.namespace_, select->cluster.name));
    if (select->before) {
      args.push_back("--before=" + format_rfc3339(*select->before));
    }
  }
  if (!source.expected_digest.empty()) {
    args.push_back("--expected-digest=" + source.expected_digest);
  }
  if (source.expected_size > 0) {
    args.push_back(fmt::format("--expected-size={}", source.expected_size));
  }
  if (largest != kUsualSnapshot) {
    args.push_back(fmt::format("--largest-size={}", largest));
  }
  if (!source.expected_cluster_id.empty()) {
    args.push_back("--expected-cluster-id=" + source.expected_cluster_id);
  }
  if (!source.expected_version.empty()) {
    args.push_back("--expected-version=" + source.expected_version);
  }
  if (!api::secrets_for(restore).empty()) {
    args.emplace_back("--for-reader");
  }
  return args;
}

/// Tells the Job of spec.restoreFrom where the cluster stores its own backups. The Job opens one
/// bucket, so it cannot look into another.
void add_own_snapshots(Environment& environment,
                       const api::Cluster& cluster,
                       const api::Restore& restore) {
  const auto from = api::restore_from(cluster);
  const auto backup = api::backup_spec(cluster);
  if (restore.replaces().empty() || !from || !backup ||
      from->ignore_newer == api::kIgnoreAllNewer) {
    return;
  }
  const api::StoreTarget read = restore.source().target;
  const api::StoreTarget& own = backup->target;
  if (std::tie(read.provider, read.endpoint, read.azure_account, read.bucket) !=
      std::tie(own.provider, own.endpoint, own.azure_account, own.bucket)) {
    return;
  }
  const std::string peer = api::site_text(api::other_site(cluster));
  environment.add("RESTORE_OWN", api::site_text(cluster.key) + (peer.empty() ? "" : "," + peer));
  environment.add("RESTORE_OWN_PATH_PREFIX", own.path_prefix);
  environment.add("RESTORE_IGNORE_NEWER", from->ignore_newer);
  const auto since = api::snapshot_expected_since(cluster, *restore.status.execution->prepared_at);
  environment.add("RESTORE_EXPECTED_SINCE", since ? format_rfc3339(*since) : "");
}

std::string account_of(const api::Cluster& cluster, const api::Restore& restore) {
  const std::string given = restore.given_account();
  return given.empty() ? api::restore_service_account_name(cluster) : given;
}

Object own_field(std::string_view name, std::string_view path) {
  return {{"name", name}, {"valueFrom", {{"fieldRef", {{"fieldPath", path}}}}}};
}

}  // namespace

std::string restore_job_name(const api::Restore& restore) {
  const std::string tail = "-" + sha256_hex(restore.uid).substr(0, kUidDigits);
  return bounded_name_with("restore-" + restore.key.name, tail);
}

std::uint64_t largest_restored(const api::Restore& restore, const api::Cluster& cluster) {
  const auto source = restore.source();
  if (source.largest_size > 0) {
    return static_cast<std::uint64_t>(source.largest_size);
  }
  return std::max(awaited_snapshot(cluster), static_cast<std::uint64_t>(source.expected_size));
}

std::chrono::seconds restore_preparation(const api::Restore& restore, const api::Cluster& cluster) {
  return transfer_time(largest_restored(restore, cluster));
}

std::vector<Desired> restore_access(const api::Cluster& cluster, const api::Restore& restore) {
  Object account =
      new_object(kube::kServiceAccounts, cluster, api::restore_service_account_name(cluster));
  kube::make_at(account, {"metadata"})["labels"] = labels(cluster);
  const auto annotations = restore.source().target.service_account_annotations;
  if (!annotations.empty()) {
    kube::make_at(account, {"metadata"})["annotations"] = annotations;
  }
  account["automountServiceAccountToken"] = false;

  Object role = new_object(kube::kRoles, cluster, api::restore_role_name(cluster));
  kube::make_at(role, {"metadata"})["labels"] = labels(cluster);
  const array only{restore.key.name};
  role["rules"] =
      array{{{"apiGroups", array{""}}, {"resources", array{"pods"}}, {"verbs", array{"get"}}},
            {{"apiGroups", array{kube::kOpenBaoRestores.group}},
             {"resources", array{"openbaorestores"}},
             {"resourceNames", only},
             {"verbs", array{"get"}}},
            {{"apiGroups", array{kube::kOpenBaoRestores.group}},
             {"resources", array{"openbaorestores/status"}},
             {"resourceNames", only},
             {"verbs", array{"patch"}}}};

  Object binding =
      new_object(kube::kRoleBindings, cluster, api::restore_role_binding_name(cluster));
  kube::make_at(binding, {"metadata"})["labels"] = labels(cluster);
  binding["roleRef"] = {{"apiGroup", kube::kRoles.group},
                        {"kind", kube::kRoles.kind},
                        {"name", api::restore_role_name(cluster)}};
  binding["subjects"] = array{{{"kind", kube::kServiceAccounts.kind},
                               {"name", account_of(cluster, restore)},
                               {"namespace", cluster.key.namespace_}}};
  std::vector<Desired> made;
  if (restore.given_account().empty()) {
    made.push_back(sealed(kube::kServiceAccounts, std::move(account)));
  }
  made.push_back(sealed(kube::kRoles, std::move(role)));
  made.push_back(sealed(kube::kRoleBindings, std::move(binding)));
  if (auto egress = identity_egress(restore.source().target);
      !egress.empty() && api::policy_mode(cluster) == api::PolicyMode::Enabled) {
    Object policy =
        new_object(kube::kNetworkPolicies, cluster, api::restore_network_policy_name(cluster));
    kube::make_at(policy, {"metadata"})["labels"] = labels(cluster);
    policy["spec"] = {{"podSelector", {{"matchLabels", labels(cluster)}}},
                      {"policyTypes", array{"Egress"}},
                      {"egress", std::move(egress)}};
    made.push_back(sealed(kube::kNetworkPolicies, std::move(policy)));
  }
  return made;
}

Desired restore_job(const Inputs& inputs, const api::Restore& restore) {
  const auto& cluster = inputs.cluster;
  const auto source = restore.source();
  const auto& execution = *restore.status.execution;
  const auto largest = largest_restored(restore, cluster);
  StoreJob job;
  job.name = restore_job_name(restore);
  job.container = api::kRestoreContainer;
  job.service_account = account_of(cluster, restore);
  job.image =
      api::as_verified(cluster, api::restore_image(restore, cluster, inputs.operator_image));
  job.labels = labels(cluster);
  job.annotations = upgrade_annotations(cluster, kRestoreAction, {execution.operation_id, 1});
  job.arguments = arguments(inputs, restore, largest);
  job.environment.add("RESTORE_KEY", source.key);
  job.environment.add("RESTORE_PEER", source.select ? api::site_text(source.select->peer) : "");
  job.environment.add("RESTORE_SEAL_KEYS",
                      fmt::format("{}", fmt::join(api::server_key_ids(cluster), ",")));
  if (const auto size = parse_quantity(text_at(cluster.spec, schema::kSpec.storage.size))) {
    job.environment.add("RESTORE_VOLUME_SIZE", fmt::format("{:.0f}", *size));
  }
  add_own_snapshots(job.environment, cluster, restore);
  job.environment.add(kAuditSummaryVariable, audit_summary(cluster));
  job.environment.add("RESTORE_FORCE", restore.skips_seal_check() ? "true" : "");
  job.environment.add("RESTORE_INTO_EMPTY",
                      restore.fresh() || !restore.replaces().empty() ? "true" : "");
  job.environment.add("RESTORE_REFUSES_COPIES",
                      api::refuses_copies(restore, cluster) ? "true" : "");
  job.environment.add("RESTORE_REQUEST_NAME", restore.key.name);
  job.environment.add("RESTORE_REQUEST_UID", execution.operation_id);
  job.environment.add(
      "RESTORE_PREPARATION_DEADLINE",
      format_rfc3339(*execution.prepared_at + restore_preparation(restore, cluster)));
  job.environment.add(own_field("POD_NAME", "metadata.name"));
  job.environment.add(own_field("POD_UID", "metadata.uid"));
  if (kube::kOpenBaoRestores.group != kube::kApiGroups[0]) {
    job.environment.add(kube::kApiGroupVariable, std::string(kube::kOpenBaoRestores.group));
  }
  job.role = api::restore_role(restore, cluster);
  job.token_secret = api::restore_token_secret(restore, cluster);
  job.mounts.push_back({"claim-api", std::string(kApiAccess), short_api_access()});
  job.mounts.push_back(
      {"restore-scratch", std::string(kScratch), scratch_volume(restore, cluster), false});
  job.resources = resources_of(restore, cluster);
  job.deadline_seconds = static_cast<int>(transfer_time(largest).count()) + kRestoreStartSeconds;
  return sealed(kube::kJobs, store_job(inputs, source.target, std::move(job)));
}

}  // namespace baokeeper::resources
