// Which OpenBaoTenant prepares which namespace, what it puts there, and what its status says. A
// namespace has one tenant at most, so that two never write or delete each other's objects. Pure:
// tenants.hpp looks and acts.
#pragma once

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"
#include "baokeeper/workload/services.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::tenants {

/// What the operator makes in the namespace of an OpenBaoTenant.
enum class TenantWork {
  None,
  Limits,  // a ResourceQuota and a LimitRange
  All,     // and Pod Security labels
};

/// Reason and message of condition Provisioned.
struct TenantVerdict {
  enum class Reason {
    Provisioned,
    NotSupported,  // this installation has tenants switched off
    SecurityViolation,
    NamespaceTaken,
    NamespaceMissing,
    RefusedByKubernetes,
  };
  Reason reason = Reason::Provisioned;
  std::string message;
};

std::string_view to_string(TenantVerdict::Reason reason);

std::string target_of(const kube::Object& tenant);

/// One verdict for each of `tenants`, in their order. Provisioned: it may prepare its namespace.
/// REQUIRES: none of them is being deleted.
std::vector<TenantVerdict> judge_tenants(const std::vector<kube::Object>& tenants,
                                         TenantWork work,
                                         const std::string& operator_namespace);

/// What a tenant is told when the API server does not take `what`, such as "spec.quota".
TenantVerdict refused_tenant(const kube::Object& tenant, std::string_view what, const Error& error);

/// An object that every tenant has in its namespace.
struct TenantPart {
  kube::Resource resource;
  std::string_view name;
  const schema::Block* field;  // of the tenant's spec
  std::string_view standard;   // its spec in JSON, where the tenant lacks that field
};

/// In the order in which they are made: a quota refuses pods that the LimitRange has not filled in.
const std::vector<TenantPart>& tenant_parts();
kube::Object render_part(const TenantPart& part, const kube::Object& tenant);

/// The RoleBinding that gives the operator its rights in the tenant's namespace, where it has none
/// from its chart.
inline constexpr std::string_view kTenantBinding = "baokeeper-tenant";
kube::Object render_binding(const kube::Object& tenant, const workload::Settings& settings);

/// Selects all that render_part() and render_binding() make.
inline constexpr std::string_view kTenantPartSelector = "openbao.org/component=tenant";

/// The patch that makes a namespace admit restricted pods only, and a selector of those that have
/// it.
kube::Object restricted_labels();
std::string restricted_selector();

/// The status to write; empty where the tenant has it already.
kube::Object tenant_status(const kube::Object& tenant,
                           const TenantVerdict& verdict,
                           std::string_view now_text);

/// The patch that takes the Go operator's finalizer from a tenant; nothing where it has none. Only
/// that operator would remove it, and until then the tenant's namespace could not be deleted.
std::optional<kube::Object> without_others_finalizer(const kube::Object& tenant);

}  // namespace baokeeper::tenants
