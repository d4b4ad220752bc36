#include "baokeeper/tenants/decide_tenants.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/labels.hpp"

#include <fmt/format.h>

#include <map>
#include <tuple>

namespace baokeeper::tenants {
namespace {

using TenantReason = TenantVerdict::Reason;

constexpr Reason kProvisioned = "Provisioned";
constexpr std::string_view kPodSecurityLabels[] = {"pod-security.kubernetes.io/enforce",
                                                   "pod-security.kubernetes.io/audit",
                                                   "pod-security.kubernetes.io/warn"};

/// Why the tenant may not have its namespace, whatever other tenants there are; "" where it may.
std::string violation_of(const kube::Object& tenant, const std::string& operator_namespace) {
  const std::string target = target_of(tenant);
  const std::string home = kube::key_of(tenant).namespace_;
  if (target != home && home != operator_namespace) {
    return fmt::format(
        "spec.targetNamespace: a tenant in namespace {} may prepare that namespace only. Delete "
        "it, and create it in {} or in {}.",
        home,
        target,
        operator_namespace);
  }
  if (target.starts_with("kube-")) {
    return fmt::format(
        "spec.targetNamespace: {} belongs to Kubernetes, whose pods a quota or Pod Security would "
        "stop. Delete this tenant, and use another namespace.",
        target);
  }
  return {};
}

/// The smallest has the namespace: what the platform's administrators say, then the oldest.
auto rank_of(const kube::Object& tenant, const std::string& operator_namespace) {
  const ObjectKey key = kube::key_of(tenant);
  return std::tuple(key.namespace_ != operator_namespace,
                    kube::text_at(tenant, {"metadata", "creationTimestamp"}),
                    key.name);
}

kube::Object object_of_tenant(const kube::Resource& resource,
                              std::string_view name,
                              const kube::Object& tenant) {
  kube::Object object{{"apiVersion", resource.api_version()}, {"kind", resource.kind}};
  kube::Object& metadata = kube::make_at(object, {"metadata"});
  metadata["name"] = name;
  metadata["namespace"] = target_of(tenant);
  kube::make_at(metadata, {"labels"})[api::kComponentLabel] = "tenant";
  kube::make_at(metadata, {"annotations"})["openbao.org/tenant"] = kube::key_of(tenant).text();
  return object;
}

TenantVerdict provisioned(const std::string& target, TenantWork work) {
  return {TenantReason::Provisioned,
          fmt::format("Namespace {} has its quota and its limits{}.",
                      target,
                      work == TenantWork::All ? ", and admits restricted pods only" : "")};
}

}  // namespace

std::string_view to_string(TenantVerdict::Reason reason) {
  switch (reason) {
    case TenantReason::Provisioned:
      return kProvisioned;
    case TenantReason::NotSupported:
      return "NotSupported";
    case TenantReason::SecurityViolation:
      return "SecurityViolation";
    case TenantReason::NamespaceTaken:
      return "NamespaceTaken";
    case TenantReason::NamespaceMissing:
      return "NamespaceMissing";
    case TenantReason::RefusedByKubernetes:
      break;
  }
  return "RefusedByKubernetes";
}

std::string target_of(const kube::Object& tenant) {
  return std::string(text_at(tenant, schema::kOpenBaoTenant.spec.targetNamespace));
}

std::vector<TenantVerdict> judge_tenants(const std::vector<kube::Object>& tenants,
                                         TenantWork work,
                                         const std::string& operator_namespace) {
  if (work == TenantWork::None) {
    const TenantVerdict off{
        TenantReason::NotSupported,
        "This installation does not prepare namespaces, and clusters need no tenant. For a quota, "
        "limits and Pod Security labels set tenants.enabled in the operator's chart."};
    std::vector<TenantVerdict> all(tenants.size(), off);
    return all;
  }
  std::map<std::string, const kube::Object*> holders;
  for (const auto& tenant : tenants) {
    if (violation_of(tenant, operator_namespace).empty()) {
      const auto*& holder = holders.try_emplace(target_of(tenant), &tenant).first->second;
      if (rank_of(tenant, operator_namespace) < rank_of(*holder, operator_namespace)) {
        holder = &tenant;
      }
    }
  }
  std::vector<TenantVerdict> verdicts;
  for (const auto& tenant : tenants) {
    const std::string target = target_of(tenant);
    if (std::string why = violation_of(tenant, operator_namespace); !why.empty()) {
      verdicts.push_back({TenantReason::SecurityViolation, std::move(why)});
    } else if (const auto* holder = holders.at(target); holder != &tenant) {
      verdicts.push_back({TenantReason::NamespaceTaken,
                          fmt::format("spec.targetNamespace: OpenBaoTenant {} prepares {} already, "
                                      "so this one has no effect. Delete one of the two.",
                                      kube::key_of(*holder).text(),
                                      target)});
    } else {
      verdicts.push_back(provisioned(target, work));
    }
  }
  return verdicts;
}

TenantVerdict refused_tenant(const kube::Object& tenant,
                             std::string_view what,
                             const Error& error) {
  if (error.kind == ErrorKind::NotFound) {
    return {TenantReason::NamespaceMissing,
            fmt::format("spec.targetNamespace: there is no namespace {}. Create it; the operator "
                        "prepares it within a minute.",
                        target_of(tenant))};
  }
  return {TenantReason::RefusedByKubernetes,
          fmt::format("Kubernetes does not take {}. Correct what it names; the operator tries "
                      "again every minute. It says: {}",
                      what,
                      error.message)};
}

/// Names and standard values are the Go operator's, so that its tenants keep their objects.
const std::vector<TenantPart>& tenant_parts() {
  static const auto* const parts = new std::vector<TenantPart>{
      {{"", "v1", "limitranges", "LimitRange"},
       "openbao-operator-tenant-limits",
       &schema::kOpenBaoTenant.spec.limitRange,
       R"({"limits": [{"type": "Container", "default": {"cpu": "500m", "memory": "512Mi"},
                       "defaultRequest": {"cpu": "100m", "memory": "128Mi"}}]})"},
      {{"", "v1", "resourcequotas", "ResourceQuota"},
       "openbao-operator-tenant-quota",
       &schema::kOpenBaoTenant.spec.quota,
       R"({"hard": {"pods": "50", "requests.cpu": "20", "requests.memory": "64Gi",
                    "limits.cpu": "40", "limits.memory": "128Gi"}})"}};
  return *parts;
}

kube::Object render_binding(const kube::Object& tenant, const workload::Settings& settings) {
  kube::Object object = object_of_tenant(kube::kRoleBindings, kTenantBinding, tenant);
  object["roleRef"] = {{"apiGroup", kube::kRoleBindings.group},
                       {"kind", "ClusterRole"},
                       {"name", settings.tenant_role}};
  object["subjects"] = kube::json::array{kube::Object{{"kind", kube::kServiceAccounts.kind},
                                                      {"name", settings.operator_service_account},
                                                      {"namespace", settings.operator_namespace}}};
  return object;
}

kube::Object render_part(const TenantPart& part, const kube::Object& tenant) {
  kube::Object object = object_of_tenant(part.resource, part.name, tenant);
  const auto& given = at(tenant, *part.field);
  object["spec"] = given.is_object() ? given : kube::parse_or_null(part.standard);
  return object;
}

kube::Object restricted_labels() {
  kube::Object patch;
  for (const auto label : kPodSecurityLabels) {
    kube::make_at(patch, {"metadata", "labels"})[label] = "restricted";
  }
  return patch;
}

std::string restricted_selector() {
  std::string selector;
  for (const auto label : kPodSecurityLabels) {
    selector += fmt::format("{}{}=restricted", selector.empty() ? "" : ",", label);
  }
  return selector;
}

kube::Object tenant_status(const kube::Object& tenant,
                           const TenantVerdict& verdict,
                           std::string_view now_text) {
  const auto generation = kube::number_at(tenant, {"metadata", "generation"});
  auto conditions = api::parse_conditions(kube::at(tenant, {"status", "conditions"}));
  const auto* before = api::find(conditions, kProvisioned);
  if (before != nullptr && before->observed_generation == generation) {
    // Another installation may have tenants switched on: its answer stays.
    const bool leaves_it = verdict.reason == TenantReason::NotSupported;
    if (leaves_it ||
        (before->reason == to_string(verdict.reason) && before->message == verdict.message)) {
      return {};
    }
  }
  const bool good = verdict.reason == TenantReason::Provisioned;
  api::Condition condition;
  condition.type = kProvisioned;
  condition.status = good ? api::ConditionStatus::True : api::ConditionStatus::False;
  condition.reason = baokeeper::Reason::from_text(to_string(verdict.reason));
  condition.message = verdict.message;
  api::set_condition(conditions, std::move(condition), generation, now_text);
  kube::Object status;
  status["conditions"] = api::to_json(conditions);
  status["provisioned"] = good;
  status["lastError"] = good ? std::string() : verdict.message;
  return status;
}

std::optional<kube::Object> without_others_finalizer(const kube::Object& tenant) {
  const auto& all = kube::array_at(tenant, {"metadata", "finalizers"});
  kube::json::array others;
  for (const auto& one : all) {
    if (!one.is_string() || one.get_string() != "openbao.org/openbaotenant-finalizer") {
      others.push_back(one);
    }
  }
  if (others.size() == all.size()) {
    return std::nullopt;
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["resourceVersion"] = kube::resource_version_of(tenant);
  metadata["finalizers"] = std::move(others);
  return patch;
}

}  // namespace baokeeper::tenants
