// The examiner is a copy's reader (secret_reader.hpp) with other containers. Only the first has a
// login to the live cluster, and it has ended before the new version runs.
#include "baokeeper/resources/rehearsal.hpp"

#include "../metadata.hpp"
#include "executor_parts.hpp"
#include "store_job.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/resources/restore_target.hpp"
#include "baokeeper/resources/secret_reader.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {
namespace {

using kube::json::array;

/// The operator ends it much earlier. This is for one that is gone.
constexpr int kExaminerSeconds = 86400;
constexpr int kLoginFileMode = 0440;

std::vector<Desired> examiner_as_reader(const Inputs& live) {
  const api::Restore restore = api::rehearsal_restore(live.cluster);
  return reader_objects(live, api::restore_target(restore), restore);
}

Object examiner_scratch(const api::Cluster& live, const api::Restore& restore) {
  Object volume;
  if (!at(restore.spec, schema::kRestoreSpec.scratchVolume).is_object()) {
    volume["emptyDir"].emplace_object();
    return volume;
  }
  Object& claim = kube::make_at(volume, {"ephemeral", "volumeClaimTemplate", "spec"});
  claim["accessModes"].emplace_array().emplace_back("ReadWriteOnce");
  kube::make_at(claim, {"resources", "requests"})["storage"] =
      text_at(live.spec, schema::kSpec.storage.size);
  const auto wanted = text_at(restore.spec, schema::kRestoreSpec.scratchVolume.storageClassName);
  if (!wanted.empty()) {
    claim["storageClassName"] = wanted;
  }
  return volume;
}

/// An inventory at its bounds takes a few hundred MiB. Some platforms limit ephemeral storage to
/// what is requested, so the last backup stands for the snapshot's size.
Object examiner_resources(const api::Cluster& live, bool snapshot_on_node) {
  Object resources = small_resources();
  kube::make_at(resources, {"limits"})["memory"] = "512Mi";
  kube::make_at(resources, {"limits"})["cpu"] = "1";
  const std::int64_t mebibytes = api::backup_status(live).last_backup_size >> 20;
  if (snapshot_on_node && mebibytes > 0) {
    kube::make_at(resources, {"requests"})["ephemeral-storage"] =
        fmt::format("{}Mi", 2 * mebibytes + 128);
  }
  return job_resources(live, std::move(resources));
}

void mount_in_examiner(Object& pod, Object& container, Mounted one) {
  container["volumeMounts"].as_array().emplace_back(
      Object{{"name", one.name}, {"mountPath", one.path}, {"readOnly", one.read_only}});
  one.volume["name"] = one.name;
  pod["volumes"].as_array().emplace_back(std::move(one.volume));
}

Mounted backup_login(const Inputs& live) {
  const std::string secret = api::backup_token_secret(live.cluster);
  if (secret.empty()) {
    const std::string audience = api::executor_audience(live.cluster, live.oidc.default_audience);
    return {"openbao-token", "/var/run/secrets/tokens", token_volume(audience, "openbao-token")};
  }
  Object volume;
  Object& source = kube::make_at(volume, {"secret"});
  source = Object{{"secretName", secret}, {"defaultMode", kLoginFileMode}};
  source["items"].emplace_array().emplace_back(Object{{"key", "token"}, {"path", "token"}});
  return {"backup-token", "/etc/bao/backup/token", std::move(volume)};
}

Object examiner_stage(Object container, std::string_view stage, std::vector<std::string> flags) {
  flags.insert(flags.begin(), {"job", "rehearse", std::string(stage)});
  container["name"] = stage;
  container["args"] = texts(flags);
  return container;
}

}  // namespace

Desired owned_by_live(Desired made, const api::Cluster& live) {
  kube::make_at(made.body, {"metadata"})["ownerReferences"].emplace_array().emplace_back(
      Object{{"apiVersion", kube::kOpenBaoClusters.api_version()},
             {"kind", kube::kOpenBaoClusters.kind},
             {"name", live.key.name},
             {"uid", live.uid}});
  return made;
}

Desired rehearsal_copy(const api::Cluster& live,
                       std::string_view attempt,
                       std::string_view canary) {
  const api::Cluster copy = api::rehearsal_copy(live, live.release().value_or(api::Release{}));
  Desired made = resources::restore_target(api::rehearsal_restore(live));
  made.body["spec"] = copy.spec;
  Object& annotations = kube::make_at(made.body, {"metadata", "annotations"});
  annotations[api::kRehearsalOfAnnotation] = live.key.name;
  annotations[api::kRehearsalAttemptAnnotation] = attempt;
  if (!canary.empty()) {
    annotations[api::kCanaryAnnotation] = canary;
  }
  return owned_by_live(std::move(made), live);
}

Desired examiner_policy(const Inputs& live) {
  return owned_by_live(std::move(examiner_as_reader(live).front()), live.cluster);
}

Desired examiner_pod(const Inputs& live, std::string_view proven_pod) {
  const api::Cluster& cluster = live.cluster;
  const api::Restore restore = api::rehearsal_restore(cluster);
  Desired made = std::move(examiner_as_reader(live).back());
  Object& annotations = kube::make_at(made.body, {"metadata", "annotations"});
  annotations[api::kProvenPodAnnotation] = proven_pod;
  annotations["kubectl.kubernetes.io/default-container"] = api::kExaminerStages.back();
  Object& pod = kube::make_at(made.body, {"spec"});
  pod["serviceAccountName"] = api::backup_service_account_name(cluster);
  pod["activeDeadlineSeconds"] = kExaminerSeconds;

  Object reading = pod["containers"].as_array().front().as_object();
  Object scratch = examiner_scratch(cluster, restore);
  reading["resources"] = examiner_resources(cluster, scratch.contains("emptyDir"));
  mount_in_examiner(
      pod, reading, {"scratch", "/var/lib/openbao-rehearsal", std::move(scratch), false});
  Object loading = reading;
  mount_in_examiner(pod, loading, backup_login(live));
  std::vector<std::string> flags;
  add_mount_argument(flags, cluster);
  if (const std::string role = api::backup_role(cluster); !role.empty()) {
    flags.push_back("--role=" + role);
  }
  if (!api::needs_isolation(restore)) {
    flags.emplace_back("--without-leases");
  }
  array& first = pod["initContainers"].emplace_array();
  first.emplace_back(examiner_stage(std::move(loading), api::kExaminerStages[0], flags));
  first.emplace_back(examiner_stage(reading, api::kExaminerStages[1], {}));
  pod["containers"].emplace_array().emplace_back(
      examiner_stage(std::move(reading), api::kExaminerStages[2], {}));
  return owned_by_live(std::move(made), cluster);
}

}  // namespace baokeeper::resources
