// spec.management of a cluster, and the names in OpenBao and Kubernetes that follow from it. The
// operator and the plugin both read them here. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/reason.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The JWT mount at which applications log in. The operator owns it and all of its roles.
inline constexpr std::string_view kAccessMount = "jwt-apps";
/// Every policy that begins with this belongs to an OpenBaoAccess.
inline constexpr std::string_view kAccessPolicyPrefix = "openbao-access.";
/// The KV mount in which the operator records what it has sent. A snapshot has it too, so that the
/// records fit the data after a restore.
inline constexpr std::string_view kRecordsMount = "openbao-operator-records";
/// The transit mount with the key of the records' hashes. No read shows that key.
inline constexpr std::string_view kRecordsKeyMount = "openbao-operator-key";
inline constexpr std::string_view kManagementRole = "openbao-configuration";

/// Keys of the ConfigMap beside an OpenBaoAccess, besides `address` and `ca.crt`.
inline constexpr std::string_view kAccessMountKey = "mount";
inline constexpr std::string_view kAccessRoleKey = "role";
inline constexpr std::string_view kAccessAudienceKey = "audience";
inline constexpr std::string_view kAccessPrefixKey = "prefix";

/// Off: spec says so, and the login is deleted. Absent: the login is neither used nor deleted.
enum class Management { Absent, Off, On };
Management management(const Cluster& cluster);

/// spec.management.access, with its defaults.
struct AccessRules {
  std::vector<std::string> namespaces;
  std::optional<Object> selector;
  std::string prefix;  // contains {namespace}
  std::string audience;
  std::string external_secrets_namespace;

  /// Nothing where `prefix` could give two namespaces the same folder.
  std::optional<std::string> prefix_of(std::string_view ns) const;
};
/// Nothing where no namespace may ask.
std::optional<AccessRules> access_rules(const Cluster& cluster);

/// The login that configures the cluster. Each site of a standby pair has its own.
struct ManagementLogin {
  std::string mount;
  std::string policy_name;
  /// No other cluster takes it, so that one cluster's servers cannot use the token at another.
  std::string audience;
};
ManagementLogin management_login(const Cluster& cluster, std::string_view operator_mount);
/// Everything, except what reserved_for_operator() names.
std::string management_policy(const ManagementLogin& login);

/// Whether an API path, such as sys/policies/acl/NAME or auth/jwt-operator/config, belongs to the
/// operator: its mounts and policies, those of accesses, and what stops or replaces the servers.
bool reserved_for_operator(std::string_view path);

/// Whether nothing in an API path means anything to a URL, or is cleaned away by the server.
/// `signs`: what it may have besides letters, digits and single slashes.
bool is_plain_path(std::string_view path, std::string_view signs = "_.@=+:-");
/// Whether a manifest can name this path: UTF-8 without control characters or ? # % \ *, and
/// without a segment that the server would clean away or trim. It is escaped when it is sent.
bool is_declarable_path(std::string_view path);
/// Whether a path of an access or a policy, which may end with *, includes `path`.
bool includes_path(std::string_view granted, std::string_view path);

/// Of condition Ready of an access or a configuration: it passes without a person.
bool manifest_waits(const Reason& reason);
/// The cluster takes no manifests from there.
bool manifest_is_turned_away(const Reason& reason);

/// The role of an OpenBaoAccess. A namespace has no dot, so two accesses never share one.
std::string access_role(const ObjectKey& access);
/// The ConfigMap beside it.
std::string access_map_name(std::string_view access);

}  // namespace baokeeper::api
