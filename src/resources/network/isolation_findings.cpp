// Reads what shows that a copy is isolated: its checker's pod, and the policies of its namespace.
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/isolation_report.hpp"
#include "baokeeper/resources/isolation.hpp"

#include <algorithm>

namespace baokeeper::resources {
namespace {

/// Of a metav1.LabelSelector's matchExpressions. One that cannot be read counts as met.
bool meets_expression(const Object& expression, const Object& labels) {
  const auto* value = labels.if_contains(kube::text_at(expression, {"key"}));
  const auto& values = kube::array_at(expression, {"values"});
  const bool listed = value != nullptr && std::ranges::find(values, *value) != values.end();
  const auto relation = kube::text_at(expression, {"operator"});
  if (relation == "In" || relation == "NotIn") {
    return listed == (relation == "In");
  }
  if (relation == "Exists" || relation == "DoesNotExist") {
    return (value != nullptr) == (relation == "Exists");
  }
  return true;
}

bool selects_labels(const Object& selector, const Object& labels) {
  return kube::contains(labels, kube::object_at(selector, {"matchLabels"})) &&
         std::ranges::all_of(kube::array_at(selector, {"matchExpressions"}),
                             [&labels](const kube::json::value& expression) {
                               return !expression.is_object() ||
                                      meets_expression(expression.get_object(), labels);
                             });
}

bool is_dns_port(const kube::json::value& entry) {
  constexpr int kDns = 53;
  constexpr int kDnsOfOpenShift = 5353;
  const auto* port = entry.if_object();
  const auto number = port == nullptr ? 0 : kube::number_at(*port, {"port"});
  return (number == kDns || number == kDnsOfOpenShift) && !port->contains("endPort");
}

bool is_only_for_dns(const kube::json::value& rule) {
  if (!rule.is_object()) {
    return false;
  }
  const auto& ports = kube::array_at(rule.get_object(), {"ports"});
  return !ports.empty() && std::ranges::all_of(ports, is_dns_port);
}

}  // namespace

bool allows_egress(const Object& policy, const Object& labels) {
  const auto& types = kube::array_at(policy, {"spec", "policyTypes"});
  const bool of_egress =
      types.empty() || std::ranges::find(types, kube::json::value("Egress")) != types.end();
  return of_egress && selects_labels(kube::object_at(policy, {"spec", "podSelector"}), labels) &&
         !std::ranges::all_of(kube::array_at(policy, {"spec", "egress"}), is_only_for_dns);
}

std::vector<std::string> other_egress_policies(const api::Cluster& cluster,
                                               const std::vector<Object>& policies) {
  Object labels = object_at(cluster.spec, schema::kSpec.podMetadata.labels);
  for (const auto& label : api::server_labels(cluster.key.name)) {
    labels[label.key()] = label.value();
  }
  std::vector<std::string> names;
  for (const Object& policy : policies) {
    std::string name = kube::key_of(policy).name;
    if (name != api::network_policy_name(cluster) && allows_egress(policy, labels)) {
      names.push_back(std::move(name));
    }
  }
  return names;
}

IsolationFinding isolation_finding(const Object& pod) {
  for (const auto& entry : kube::array_at(pod, {"status", "initContainerStatuses"})) {
    const auto* container = entry.if_object();
    if (container == nullptr || kube::text_at(*container, {"name"}) != isolation::kContainer) {
      continue;
    }
    const auto said = kube::text_at(*container, {"state", "terminated", "message"});
    if (said == isolation::kBlocked) {
      return IsolationFinding::Blocked;
    }
    return said == isolation::kOpen ? IsolationFinding::Open : IsolationFinding::NoCanary;
  }
  return IsolationFinding::None;
}

}  // namespace baokeeper::resources
