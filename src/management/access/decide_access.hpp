// What one OpenBaoAccess gets in OpenBao. A tenant supplies only a ServiceAccount's name and paths:
// names and text of policy and role are derived, and no input leads out of the namespace's prefix.
// Nothing here relies on the CRD's validation. Pure.
#pragma once

#include "../decide_mounts.hpp"
#include "../outcome.hpp"

#include "baokeeper/api/management/management.hpp"

#include <optional>
#include <variant>

namespace baokeeper::management {

struct Grant {
  std::string role_name;
  kube::Object role;
  std::string policy_name;
  std::string policy;
  std::string service_account;
  std::string audience;
  std::string prefix;
  std::string kv_mount;
  int kv_version = 0;
};

/// The name changes with the ServiceAccount, so that tokens of the former one lose their rights.
std::string access_policy(const kube::Object& access);

/// The access that a role or a policy of OpenBao belongs to; nothing for other names.
std::optional<ObjectKey> access_of_role(std::string_view role);
std::optional<ObjectKey> access_of_policy(std::string_view policy);

/// AccessInvalid where a field of the access, or the cluster's prefix, cannot be used.
std::optional<Outcome> why_invalid(const kube::Object& access, const api::AccessRules& rules);

Outcome namespace_not_allowed(const api::Cluster& cluster, std::string_view ns);

/// REQUIRES: the namespace is allowed.
std::variant<Grant, Outcome> decide_grant(const kube::Object& access,
                                          const api::AccessRules& rules,
                                          const Mounts& mounts);

}  // namespace baokeeper::management
