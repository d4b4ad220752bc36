#include "target_rules.hpp"

#include "value_checks.hpp"

#include <algorithm>
#include <cctype>

namespace baokeeper::api {
namespace {

constexpr std::int64_t kMostPartSize = std::int64_t{5} << 30;  // of S3

std::string check_part_size(const kube::json::value& value) {
  const auto bytes = value.to_number<double>();
  return bytes >= static_cast<double>(kLeastPartSize) && bytes <= static_cast<double>(kMostPartSize)
             ? ""
             : "must be a number of bytes from 5242880 (5 MiB) to 5368709120 (5 GiB)";
}

std::string check_concurrency(const kube::json::value& value) {
  const auto parts = value.to_number<double>();
  return parts >= 1 && parts <= 10 ? "" : "must be a number from 1 to 10";
}

/// Retention and restores read manifests and snapshots at once.
std::string check_storage_class(const kube::json::value& value) {
  const auto name = text_of(value);
  const bool is_archive =
      name == "GLACIER" || name == "DEEP_ARCHIVE" || name == "Archive" || name == "archive";
  const bool is_word = std::all_of(name.begin(), name.end(), [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-';
  });
  return is_word && !is_archive
             ? ""
             : "must be a class whose objects can be read at once, such as STANDARD_IA; move old "
               "snapshots into an archive by a lifecycle rule of the bucket";
}

std::string check_identity_provider(const kube::json::value& value) {
  const auto name = text_of(value);
  return name.empty() || (name.starts_with("projects/") &&
                          name.find("/workloadIdentityPools/") != std::string_view::npos &&
                          name.find("/providers/") != std::string_view::npos &&
                          name.find_first_of(" \t\r\n") == std::string_view::npos)
             ? ""
             : "must be the name of a provider, such as "
               "projects/123456/locations/global/workloadIdentityPools/pool/providers/k8s";
}

/// A block or field of one provider beside another provider.
void check_belongs(bool there,
                   bool right_provider,
                   const std::string& path,
                   std::string_view provider,
                   Problems& problems) {
  if (there && !right_provider) {
    invalid(problems,
            path,
            "belongs to provider " + std::string(provider) + "; remove it or change provider");
  }
}

}  // namespace

void add_target_rules(FieldTable& table, const schema::StoreTarget& target) {
  table.add({
      {target.bucket, check_bucket},
      {target.endpoint, check_store_url},
      {target.pathPrefix, check_key_prefix},
      {target.credentialsSecretRef.name, check_dns_subdomain},
      {target.region, check_lines},
      {target.roleArn, check_lines},
      {target.s3.region, check_lines},
      {target.s3.roleArn, check_lines},
      {target.gcs.project, check_lines},
      {target.azure.storageAccount, check_lines},
      {target.azure.container, check_bucket},
      {target.gcs.workloadIdentityProvider, check_identity_provider},
      {target.gcs.serviceAccount, check_lines},
      {target.azure.clientID, check_lines},
      {target.azure.tenantID, check_lines},
      {target.storageClass, check_storage_class},
      {target.encryptionKey, check_lines},
      {target.objectLock.retainFor, check_duration},
      {target.httpsProxy, check_proxy_url},
      {target.partSize, check_part_size},
      {target.concurrency, check_concurrency},
  });
}

void check_store_target(const Object& target,
                        const std::string& shown,
                        bool hardened,
                        Problems& problems) {
  const StoreTarget read = store_target(target);
  const bool s3 = read.provider == StoreProvider::S3;
  if (read.bucket.empty() && is_missing(target, schema::kStoreTarget.bucket)) {
    invalid(problems, shown + ".bucket", "is needed: the name of a bucket that exists");
  }
  check_belongs(at(target, schema::kStoreTarget.gcs).is_object(),
                read.provider == StoreProvider::Gcs,
                shown + ".gcs",
                "gcs",
                problems);
  check_belongs(at(target, schema::kStoreTarget.azure).is_object(),
                read.provider == StoreProvider::Azure,
                shown + ".azure",
                "azure",
                problems);
  check_belongs(at(target, schema::kStoreTarget.s3).is_object(), s3, shown + ".s3", "s3", problems);
  check_belongs(!text_at(target, schema::kStoreTarget.roleArn).empty(),
                s3,
                shown + ".roleArn",
                "s3",
                problems);
  check_belongs(flag_at(target, schema::kStoreTarget.usePathStyle),
                s3,
                shown + ".usePathStyle",
                "s3",
                problems);
  check_belongs(at(target, schema::kStoreTarget.objectLock).is_object(),
                s3,
                shown + ".objectLock",
                "s3",
                problems);
  if (read.azure_client.empty() != read.azure_tenant.empty()) {
    invalid(problems,
            shown + (read.azure_client.empty() ? ".azure.clientID" : ".azure.tenantID"),
            "is needed: an identity is named by its client and its tenant");
  }
  if (read.provider == StoreProvider::Azure && read.azure_account.empty() &&
      read.credentials_secret.empty()) {
    invalid(problems,
            shown + ".azure.storageAccount",
            "is needed without credentialsSecretRef: only a connection string names an account");
  }
  if (read.part_size > kMostUploadMemory / read.concurrency) {
    invalid(problems,
            shown + ".partSize",
            "times concurrency is what an upload keeps in memory, at most 1 GiB; make one of them "
            "smaller");
  }
  if (hardened && read.endpoint.starts_with("http:")) {
    invalid(problems, shown + ".endpoint", "must begin with https:// for Hardened clusters");
  }
  if (hardened && read.insecure_skip_verify) {
    invalid(problems,
            shown + ".insecureSkipVerify",
            "must be false for Hardened clusters; put the store's CA into caCert of the "
            "credentials Secret");
  }
}

void notice_store_target(const Object& target, const std::string& shown, Problems& notices) {
  const StoreTarget read = store_target(target);
  if (read.insecure_skip_verify) {
    notices.push_back({shown + ".insecureSkipVerify",
                       "StoreNotVerified",
                       shown + ".insecureSkipVerify is true: whoever answers at the endpoint gets "
                               "the snapshots. Put the store's CA into caCert of the credentials "
                               "Secret, and remove the field."});
  }
  if (read.endpoint.starts_with("http:")) {
    notices.push_back({shown + ".endpoint",
                       "StoreNotEncrypted",
                       shown + ".endpoint begins with http://: everybody on the way can read what "
                               "is sent, tokens among it. Use https:// outside of tests."});
  }
  if (!read.role_arn.empty() && !read.credentials_secret.empty()) {
    notices.push_back({shown + ".roleArn",
                       "RoleArnUnused",
                       shown + ".roleArn counts only if the Secret of credentialsSecretRef has no "
                               "accessKeyId. If it has one, remove one of them."});
  }
}

}  // namespace baokeeper::api
