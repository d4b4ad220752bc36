// The requests that create the login of spec.management: at self-initialisation, with the root
// token, or with the token that a person lends.
#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/management.hpp"

#include <fmt/format.h>

namespace baokeeper::resources {

kube::Object records_mount_request() {
  return {{"type", "kv"}, {"description", "What the operator has sent for OpenBaoConfigurations"}};
}

std::vector<LoginRequest> management_login_requests(const Inputs& inputs) {
  if (api::management(inputs.cluster) != api::Management::On) {
    return {};
  }
  const std::string_view operator_mount =
      inputs.login_mount.empty() ? api::kLoginMount : std::string_view(inputs.login_mount);
  const api::ManagementLogin login = api::management_login(inputs.cluster, operator_mount);
  // A batch token is stored nowhere, so that a cluster at rest gets no write.
  const kube::Object role{
      {"role_type", "jwt"},
      {"user_claim", "sub"},
      {"bound_audiences", kube::json::array{kube::json::value(login.audience)}},
      {"bound_subject",
       fmt::format("system:serviceaccount:{}:{}",
                   inputs.operator_namespace,
                   inputs.operator_service_account)},
      {"token_policies", kube::json::array{kube::json::value(login.policy_name)}},
      {"token_type", "batch"},
      // OpenBao parses that policy again for each request, which doubles the cost of a lookup.
      {"token_no_default_policy", true},
      {"token_ttl", "1h"}};
  std::vector<LoginRequest> requests{
      {"enable-configuration-records",
       fmt::format("sys/mounts/{}", api::kRecordsMount),
       records_mount_request()},
      {"enable-configuration-auth",
       "sys/auth/" + login.mount,
       {{"type", "jwt"}, {"description", "OpenBao Operator, for spec.management"}}},
      {"config-configuration-auth",
       fmt::format("auth/{}/config", login.mount),
       jwt_configuration(inputs.cluster, inputs.oidc)},
      {"create-configuration-policy",
       "sys/policies/acl/" + login.policy_name,
       {{"policy", api::management_policy(login)}}},
      {"create-configuration-role",
       fmt::format("auth/{}/role/{}", login.mount, api::kManagementRole),
       role}};
  if (operator_mount == api::kLoginMount) {
    // For when the signing keys have changed. No login of the operator can write that mount's keys.
    requests.push_back({"create-configuration-discovery-role",
                        fmt::format("auth/{}/role/{}", api::kDiscoveryMount, api::kManagementRole),
                        role,
                        true});
  }
  return requests;
}

bool is_harmless(const LoginRequest& request, const Error& error) {
  const bool mounts =
      request.path.starts_with("sys/auth/") || request.path.starts_with("sys/mounts/");
  return request.may_fail || (mounts && error.kind == ErrorKind::Invalid);
}

}  // namespace baokeeper::resources
