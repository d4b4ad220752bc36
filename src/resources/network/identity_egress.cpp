#include "baokeeper/resources/identity_egress.hpp"

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr int kMetadataPort = 80;
constexpr int kGkePort = 988;  // where GKE's own metadata server listens behind the redirection

Object rule(std::initializer_list<std::string_view> ranges, int port) {
  array to;
  for (const auto range : ranges) {
    to.push_back(Object{{"ipBlock", {{"cidr", range}}}});
  }
  return {{"to", std::move(to)}, {"ports", array{Object{{"port", port}, {"protocol", "TCP"}}}}};
}

constexpr std::string_view kMachine = "169.254.169.254/32";

/// The agent of EKS pod identity, then the machine.
array of_s3(const api::StoreTarget& target) {
  const bool has_role = !target.role_arn.empty() ||
                        target.service_account_annotations.contains("eks.amazonaws.com/role-arn");
  return has_role ? array{}
                  : array{rule({"169.254.170.23/32", "fd00:ec2::23/128"}, kMetadataPort),
                          rule({kMachine}, kMetadataPort)};
}

array of_azure(const api::StoreTarget& target) {
  const bool has_token =
      !target.azure_client.empty() ||
      target.service_account_annotations.contains("azure.workload.identity/client-id") ||
      target.pod_labels.contains("azure.workload.identity/use");
  return has_token ? array{} : array{rule({kMachine}, kMetadataPort)};
}

}  // namespace

array identity_egress(const api::StoreTarget& target) {
  if (!target.credentials_secret.empty()) {
    return {};
  }
  switch (target.provider) {
    case api::StoreProvider::S3:
      return of_s3(target);
    case api::StoreProvider::Gcs:
      if (!target.gcs_identity_provider.empty()) {
        return {};
      }
      return {rule({kMachine}, kMetadataPort), rule({"169.254.169.252/32"}, kGkePort)};
    case api::StoreProvider::Azure:
      return of_azure(target);
  }
  return {};
}

}  // namespace baokeeper::resources
