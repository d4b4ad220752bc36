#include "baokeeper/api/store_target.hpp"

#include "../member_codec.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/url.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

constexpr std::array<std::pair<std::string_view, StoreProvider>, 3> kProviders{{
    {"s3", StoreProvider::S3},
    {"gcs", StoreProvider::Gcs},
    {"azure", StoreProvider::Azure},
}};

constexpr std::int64_t kMostConcurrency = 10;

}  // namespace

std::string_view to_string(StoreProvider provider) { return name_of(kProviders, provider); }

StoreTarget store_target(const Object& target) {
  const StoreTarget defaults;
  const auto otherwise = [](std::string found, const std::string& value) {
    return found.empty() ? value : found;
  };
  StoreTarget read;
  read.provider = find_value(kProviders, text(target, schema::kStoreTarget.provider))
                      .value_or(defaults.provider);
  read.endpoint = text(target, schema::kStoreTarget.endpoint);
  read.bucket = text(target, schema::kStoreTarget.bucket);
  read.path_prefix = text(target, schema::kStoreTarget.pathPrefix);
  const auto& s3 = object_at(target, schema::kStoreTarget.s3);
  read.region = otherwise(text(s3, schema::kStoreTargetS3.region),
                          otherwise(text(target, schema::kStoreTarget.region), defaults.region));
  read.use_path_style = flag_at(
      s3, schema::kStoreTargetS3.usePathStyle, flag_at(target, schema::kStoreTarget.usePathStyle));
  read.insecure_skip_verify = flag_at(target, schema::kStoreTarget.insecureSkipVerify);
  read.credentials_secret = text_at(target, schema::kStoreTarget.credentialsSecretRef.name);
  read.role_arn = otherwise(text(s3, schema::kStoreTargetS3.roleArn),
                            text(target, schema::kStoreTarget.roleArn));
  read.gcs_project = text_at(target, schema::kStoreTarget.gcs.project);
  read.azure_account = text_at(target, schema::kStoreTarget.azure.storageAccount);
  read.gcs_identity_provider = text_at(target, schema::kStoreTarget.gcs.workloadIdentityProvider);
  read.gcs_service_account = text_at(target, schema::kStoreTarget.gcs.serviceAccount);
  read.azure_client = text_at(target, schema::kStoreTarget.azure.clientID);
  read.azure_tenant = text_at(target, schema::kStoreTarget.azure.tenantID);
  read.storage_class = text(target, schema::kStoreTarget.storageClass);
  read.encryption_key = text(target, schema::kStoreTarget.encryptionKey);
  read.https_proxy = text(target, schema::kStoreTarget.httpsProxy);
  if (const auto lock =
          parse_duration(text_at(target, schema::kStoreTarget.objectLock.retainFor))) {
    read.lock_mode =
        otherwise(std::string(text_at(target, schema::kStoreTarget.objectLock.mode)), "Governance");
    read.lock_for = std::chrono::duration_cast<std::chrono::seconds>(*lock);
  }
  if (read.provider == StoreProvider::Azure) {
    read.bucket =
        otherwise(std::string(text_at(target, schema::kStoreTarget.azure.container)), read.bucket);
  }
  const auto part_size = count(target, schema::kStoreTarget.partSize);
  const auto concurrency = count(target, schema::kStoreTarget.concurrency);
  read.part_size = part_size == 0 ? defaults.part_size : std::max(part_size, kLeastPartSize);
  read.concurrency = concurrency == 0 ? defaults.concurrency
                                      : static_cast<int>(std::min(concurrency, kMostConcurrency));
  read.service_account_annotations =
      object_at(target, schema::kStoreTarget.workloadIdentity.serviceAccountAnnotations);
  read.pod_labels = object_at(target, schema::kStoreTarget.workloadIdentity.podLabels);
  return read;
}

int store_port(std::string_view endpoint) {
  const Url url = split_url(endpoint, "/");
  return split_host_and_port(url.authority).port.value_or(url.scheme == "http" ? 80 : 443);
}

}  // namespace baokeeper::api
