#include "store_job.hpp"

#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "executor_parts.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/snapshot_size.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr int kStoreTokenSeconds = 3600;
constexpr int kCredentialsMode = 0440;  // files belong to root and the pod's group
constexpr int kStoreUser = 1000;
constexpr std::int64_t kMemoryBesideParts = 64;  // MiB; the program itself needs less

Object secret_volume(const std::string& name) {
  return {{"secret", {{"secretName", name}, {"defaultMode", kCredentialsMode}}}};
}

bool uses_google_pool(const api::StoreTarget& target) {
  return target.provider == api::StoreProvider::Gcs && !target.gcs_identity_provider.empty();
}

bool uses_azure_client(const api::StoreTarget& target) {
  return target.provider == api::StoreProvider::Azure && !target.azure_client.empty();
}

std::vector<Mounted> mounted(const Inputs& inputs, const api::StoreTarget& target, StoreJob& job) {
  const auto& cluster = inputs.cluster;
  std::vector<Mounted> list;
  if (cluster.tls_enabled()) {
    // Only the certificate: the Secret holds the authority's key too.
    Object ca = secret_volume(api::tls_ca_name(cluster));
    kube::make_at(ca, {"secret"})["items"] = array{Object{{"key", "ca.crt"}, {"path", "ca.crt"}}};
    list.push_back({"tls-ca", "/etc/bao/tls", std::move(ca)});
  }
  if (!target.role_arn.empty()) {
    list.push_back(
        {"aws-iam-token", "/var/run/secrets/aws", token_volume("sts.amazonaws.com", "token")});
  }
  if (uses_google_pool(target)) {
    list.push_back(
        {"google-identity-token",
         "/var/run/secrets/google",
         token_volume("https://iam.googleapis.com/" + target.gcs_identity_provider, "token")});
  }
  if (uses_azure_client(target)) {
    list.push_back({"azure-identity-token",
                    "/var/run/secrets/azure",
                    token_volume("api://AzureADTokenExchange", "token")});
  }
  if (!target.credentials_secret.empty()) {
    list.push_back({"backup-credentials",
                    "/etc/bao/backup/credentials",
                    secret_volume(target.credentials_secret)});
  }
  if (job.token_secret.empty()) {
    list.push_back({"openbao-token",
                    "/var/run/secrets/tokens",
                    token_volume(api::executor_audience(cluster, inputs.oidc.default_audience),
                                 "openbao-token")});
  } else {
    // Only the token: a Secret of the operator's holds the recovery key too.
    Object token = secret_volume(job.token_secret);
    kube::make_at(token, {"secret"})["items"] = array{Object{{"key", "token"}, {"path", "token"}}};
    list.push_back({"backup-token", "/etc/bao/backup/token", std::move(token)});
  }
  for (auto& more : job.mounts) {
    list.push_back(std::move(more));
  }
  return list;
}

void add_target(Environment& environment, const api::StoreTarget& target) {
  environment.add("BACKUP_PROVIDER", std::string(to_string(target.provider)));
  environment.add("BACKUP_ENDPOINT", target.endpoint);
  environment.add("BACKUP_BUCKET", target.bucket);
  environment.add("BACKUP_PATH_PREFIX", target.path_prefix);
  environment.add("BACKUP_INSECURE_SKIP_VERIFY", target.insecure_skip_verify ? "true" : "");
  switch (target.provider) {
    case api::StoreProvider::S3:
      environment.add("BACKUP_REGION", target.region);
      environment.add("BACKUP_USE_PATH_STYLE", target.use_path_style ? "true" : "");
      if (!target.role_arn.empty()) {
        environment.add("AWS_ROLE_ARN", target.role_arn);
        environment.add("AWS_WEB_IDENTITY_TOKEN_FILE", "/var/run/secrets/aws/token");
      }
      break;
    case api::StoreProvider::Gcs:
      environment.add("BACKUP_GCS_PROJECT", target.gcs_project);
      if (uses_google_pool(target)) {
        environment.add("BACKUP_GCS_IDENTITY_PROVIDER", target.gcs_identity_provider);
        environment.add("BACKUP_GCS_IDENTITY_TOKEN_FILE", "/var/run/secrets/google/token");
        environment.add("BACKUP_GCS_SERVICE_ACCOUNT", target.gcs_service_account);
      }
      break;
    case api::StoreProvider::Azure:
      environment.add("BACKUP_AZURE_STORAGE_ACCOUNT", target.azure_account);
      environment.add("BACKUP_AZURE_CONTAINER", target.bucket);
      if (uses_azure_client(target)) {
        environment.add("AZURE_CLIENT_ID", target.azure_client);
        environment.add("AZURE_TENANT_ID", target.azure_tenant);
        environment.add("AZURE_FEDERATED_TOKEN_FILE", "/var/run/secrets/azure/token");
      }
      break;
  }
  environment.add("BACKUP_STORAGE_CLASS", target.storage_class);
  environment.add("BACKUP_ENCRYPTION_KEY", target.encryption_key);
  if (!target.lock_mode.empty()) {
    environment.add("BACKUP_LOCK_MODE", target.lock_mode);
    environment.add("BACKUP_LOCK_FOR", fmt::format("{}s", target.lock_for.count()));
  }
  environment.add("HTTPS_PROXY", target.https_proxy);
  environment.add("BACKUP_PART_SIZE", std::to_string(target.part_size));
  environment.add("BACKUP_CONCURRENCY", std::to_string(target.concurrency));
}

array environment_of(const Inputs& inputs, const api::StoreTarget& target, StoreJob& job) {
  const auto& cluster = inputs.cluster;
  Environment environment;
  environment.add("CLUSTER_NAMESPACE", cluster.key.namespace_);
  environment.add("CLUSTER_NAME", cluster.key.name);
  environment.add("STATEFULSET_NAME", api::stateful_set_name(cluster));
  environment.add("CLUSTER_REPLICAS", std::to_string(inputs.replicas));
  add_target(environment, target);
  environment.add("BACKUP_CREDENTIALS_SECRET_NAME", target.credentials_secret);
  environment.add("BACKUP_JWT_AUTH_ROLE", job.role);
  environment.add("BACKUP_TOKEN_SECRET_NAME", job.token_secret);
  environment.add("BACKUP_AUTH_METHOD", job.role.empty() ? "token" : "jwt");
  array list = environment.take();
  for (auto& more : job.environment.take()) {
    list.push_back(std::move(more));
  }
  return list;
}

Object pod_labels(const api::StoreTarget& target, const Object& labels) {
  Object made = labels;
  for (const auto& label : target.pod_labels) {
    if (!made.contains(label.key())) {
      made[label.key()] = label.value();
    }
  }
  return made;
}

}  // namespace

void Environment::add(std::string_view name, std::string value) {
  if (!value.empty()) {
    list_.push_back(Object{{"name", name}, {"value", std::move(value)}});
  }
}

Object token_volume(std::string_view audience, std::string_view file) {
  Object token{{"path", file}, {"audience", audience}, {"expirationSeconds", kStoreTokenSeconds}};
  return {{"projected",
           {{"defaultMode", kCredentialsMode},
            {"sources", array{Object{{"serviceAccountToken", std::move(token)}}}}}}};
}

std::uint64_t awaited_snapshot(const api::Cluster& cluster) {
  const auto last = std::max<std::int64_t>(0, api::backup_status(cluster).last_backup_size);
  return std::clamp(2 * static_cast<std::uint64_t>(last), kUsualSnapshot, kLargestSnapshot);
}

std::chrono::seconds transfer_time(std::uint64_t bytes) {
  constexpr std::uint64_t kSeconds = 1800;
  return std::chrono::seconds{kSeconds * std::max(bytes, kUsualSnapshot) / kUsualSnapshot};
}

api::StoreTarget backup_target(const api::Cluster& cluster, api::StoreTarget target) {
  if (target.provider == api::StoreProvider::Gcs) {
    return target;  // any number of any size
  }
  constexpr std::int64_t kMebibyte = 1 << 20;
  const std::int64_t most = target.provider == api::StoreProvider::S3 ? 10'000 : 50'000;
  const auto last = api::backup_status(cluster).last_backup_size;
  const auto volume = parse_quantity(text_at(cluster.spec, schema::kSpec.storage.size));
  const double awaited = last > 0 ? 2.0 * static_cast<double>(last) : volume.ok() ? *volume : 0.0;
  const auto bytes = static_cast<std::int64_t>(
      std::min(std::max(awaited, 0.0), static_cast<double>(kLargestSnapshot)));
  const auto needed = (bytes / most + kMebibyte - 1) / kMebibyte * kMebibyte;
  if (needed > target.part_size) {
    target.part_size = needed;
    const auto at_once = std::max<std::int64_t>(1, api::kMostUploadMemory / needed);
    target.concurrency = static_cast<int>(std::min<std::int64_t>(target.concurrency, at_once));
  }
  return target;
}

Object store_job_resources(const api::StoreTarget& target) {
  const std::int64_t parts = (target.part_size * target.concurrency + (1 << 20) - 1) >> 20;
  const std::string memory = fmt::format("{}Mi", parts + kMemoryBesideParts);
  return {{"requests", {{"cpu", "100m"}, {"memory", memory}}}, {"limits", {{"memory", memory}}}};
}

std::string tls_argument(const api::Cluster& cluster) {
  return cluster.tls_enabled() ? "--server-name=" + api::tls_server_name(cluster) : "--no-tls";
}

Object store_job(const Inputs& inputs, const api::StoreTarget& target, StoreJob job) {
  const auto& cluster = inputs.cluster;
  array environment = environment_of(inputs, target, job);
  array mounts, volumes;
  for (auto& one : mounted(inputs, target, job)) {
    Object mount{{"name", one.name}, {"mountPath", one.path}};
    if (one.read_only) {
      mount["readOnly"] = true;
    }
    mounts.push_back(std::move(mount));
    one.volume["name"] = one.name;
    volumes.push_back(std::move(one.volume));
  }
  Object container{{"name", job.container},
                   {"image", job.image},
                   {"command", array{"/baokeeper"}},
                   {"args", texts(job.arguments)},
                   {"env", std::move(environment)},
                   {"volumeMounts", std::move(mounts)},
                   {"terminationMessagePolicy", "FallbackToLogsOnError"},
                   {"resources", job_resources(cluster, std::move(job.resources))},
                   {"securityContext", restricted_container()}};
  Object pod{{"serviceAccountName", job.service_account},
             {"automountServiceAccountToken", false},
             {"enableServiceLinks", false},
             {"restartPolicy", "Never"},
             {"securityContext", restricted_pod(inputs, kStoreUser)},
             {"containers", array{std::move(container)}},
             {"volumes", std::move(volumes)}};
  const auto& pull_secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
  if (!pull_secrets.empty()) {
    pod["imagePullSecrets"] = pull_secrets;
  }
  place_job(pod, cluster);
  Object object = new_object(kube::kJobs, cluster, job.name);
  Object& metadata = kube::make_at(object, {"metadata"});
  metadata["labels"] = job.labels;
  metadata["annotations"] = job.annotations;
  Object template_metadata = short_lived_metadata(
      cluster, job.container, pod_labels(target, job.labels), std::move(job.annotations));
  Object spec{{"backoffLimit", 0}, {"activeDeadlineSeconds", job.deadline_seconds}};
  if (job.kept_seconds_after) {
    spec["ttlSecondsAfterFinished"] = *job.kept_seconds_after;
  }
  spec["template"] = {{"metadata", std::move(template_metadata)}, {"spec", std::move(pod)}};
  object["spec"] = std::move(spec);
  return object;
}

}  // namespace baokeeper::resources
