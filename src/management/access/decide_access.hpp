// What one OpenBaoAccess gets in OpenBao. A tenant supplies only a ServiceAccount's name and paths:
// names and text of policy and role are derived, and no input leads out of the namespace's prefix.
// Nothing here relies on the CRD's validation. Pure.
#pragma once

#include "../decide_values.hpp"
#include "../outcome.hpp"

#include <optional>
#include <variant>

namespace baokeeper::management {

struct Grant {
  std::string role_name;
  kube::Object role;
  std::string policy_name;
  std::string policy;
  /// Set where the policy keeps its former name: the text of earlier releases, which needs no
  /// write.
  std::string former_policy;
  std::string service_account;
  std::string audience;
  std::string prefix;
  std::string kv_mount;
  int kv_version = 0;
  std::string hint;  // for status
};

/// AccessInvalid where a field of the access, or the cluster's prefix, cannot be used.
std::optional<Outcome> why_invalid(const kube::Object& access, const api::AccessRules& rules);

Outcome namespace_not_allowed(const api::Cluster& cluster, std::string_view ns);

/// `own_former`: the former policy that is proven to be this object's, if there is one.
/// REQUIRES: the namespace is allowed.
std::variant<Grant, Outcome> decide_grant(const kube::Object& access,
                                          const api::AccessRules& rules,
                                          const Mounts& mounts,
                                          std::string_view own_former = {});
/// Whether that role has issued a token which it would not issue as `role` declares it.
bool is_foreign_token(const kube::Object& token, const kube::Object& role);

// decide_policy_name.cpp
/// On the ConfigMap of an access whose policy has the UID in its name.
inline constexpr std::string_view kPolicyAnnotation = "openbao.org/policy";

/// The name also changes with the ServiceAccount, so that tokens of the last one lose their rights.
std::string access_policy(const kube::Object& access);

/// What earlier releases called this policy. A former name gives itself.
std::string_view former_name(std::string_view policy);
/// Whether both names have the UID of one object.
bool is_of_same_object(std::string_view policy, std::string_view other);

/// The access that a role or a policy of OpenBao belongs to; nothing for other names.
std::optional<ObjectKey> access_of_role(std::string_view role);
std::optional<ObjectKey> access_of_policy(std::string_view policy);

/// The first line of a former policy once this release has written it.
std::string owner_line(std::string_view uid);

/// What a read of a former policy says about its being this object's; nothing where it leaves
/// doubt. `created`: the object's creationTimestamp.
std::optional<bool> is_own_by_policy(const kube::Object& shown,
                                     std::string_view uid,
                                     std::string_view created);
/// Whether an earlier release has granted this very object, going by the ConfigMap beside it.
bool is_own_by_map(const kube::Object& map, std::string_view uid);

}  // namespace baokeeper::management
