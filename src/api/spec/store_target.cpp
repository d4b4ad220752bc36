#include "baokeeper/api/store_target.hpp"

#include "../member_codec.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <array>
#include <charconv>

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
  read.provider = find_value(kProviders, text(target, "provider")).value_or(defaults.provider);
  read.endpoint = text(target, "endpoint");
  read.bucket = text(target, "bucket");
  read.path_prefix = text(target, "pathPrefix");
  const auto& s3 = kube::object_at(target, {"s3"});
  read.region = otherwise(text(s3, "region"), otherwise(text(target, "region"), defaults.region));
  read.use_path_style =
      kube::flag_at(s3, {"usePathStyle"}, kube::flag_at(target, {"usePathStyle"}));
  read.insecure_skip_verify = kube::flag_at(target, {"insecureSkipVerify"});
  read.credentials_secret = kube::text_at(target, {"credentialsSecretRef", "name"});
  read.role_arn = otherwise(text(s3, "roleArn"), text(target, "roleArn"));
  read.gcs_project = kube::text_at(target, {"gcs", "project"});
  read.azure_account = kube::text_at(target, {"azure", "storageAccount"});
  read.gcs_identity_provider = kube::text_at(target, {"gcs", "workloadIdentityProvider"});
  read.gcs_service_account = kube::text_at(target, {"gcs", "serviceAccount"});
  read.azure_client = kube::text_at(target, {"azure", "clientID"});
  read.azure_tenant = kube::text_at(target, {"azure", "tenantID"});
  read.storage_class = text(target, "storageClass");
  read.encryption_key = text(target, "encryptionKey");
  read.https_proxy = text(target, "httpsProxy");
  if (const auto lock = parse_duration(kube::text_at(target, {"objectLock", "retainFor"}))) {
    read.lock_mode =
        otherwise(std::string(kube::text_at(target, {"objectLock", "mode"})), "Governance");
    read.lock_for = std::chrono::duration_cast<std::chrono::seconds>(*lock);
  }
  if (read.provider == StoreProvider::Azure) {
    read.bucket =
        otherwise(std::string(kube::text_at(target, {"azure", "container"})), read.bucket);
  }
  const auto part_size = count(target, "partSize");
  const auto concurrency = count(target, "concurrency");
  read.part_size = part_size == 0 ? defaults.part_size : std::max(part_size, kLeastPartSize);
  read.concurrency = concurrency == 0 ? defaults.concurrency
                                      : static_cast<int>(std::min(concurrency, kMostConcurrency));
  read.service_account_annotations =
      kube::object_at(target, {"workloadIdentity", "serviceAccountAnnotations"});
  read.pod_labels = kube::object_at(target, {"workloadIdentity", "podLabels"});
  return read;
}

int store_port(std::string_view endpoint) {
  constexpr std::string_view kScheme = "://";
  const int usual = endpoint.starts_with("http://") ? 80 : 443;
  const auto begin = endpoint.find(kScheme);
  endpoint.remove_prefix(begin == std::string_view::npos ? 0 : begin + kScheme.size());
  endpoint = endpoint.substr(0, endpoint.find('/'));
  const auto colon = endpoint.rfind(':');
  const auto bracket = endpoint.rfind(']');  // of an IPv6 address, which has colons of its own
  if (colon == std::string_view::npos || (bracket != std::string_view::npos && colon < bracket)) {
    return usual;
  }
  int port = 0;
  const auto digits = endpoint.substr(colon + 1);
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  return read.ec == std::errc() && port > 0 && port <= 65535 ? port : usual;
}

}  // namespace baokeeper::api
