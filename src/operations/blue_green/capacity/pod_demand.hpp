// What pods that are all alike ask of quotas and nodes, counted as Kubernetes counts it. Pure.
// Source: k8s.io/component-helpers/resource, PodRequests and PodLimits.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace baokeeper::operations::blue_green {

/// By resource ("cpu", "memory", "pods"), in thousandths of its unit.
using Amounts = std::map<std::string, double, std::less<>>;

/// An object of quantities, as in `allocatable` or `hard`. What is no quantity is left out.
Amounts amounts_of(const kube::Object& quantities);
/// "2Gi", "1500m", "3": as a person would write it, rounded up.
std::string shown_amount(std::string_view resource, double thousandths);

/// What the scheduler and quotas count for one pod of this spec. `part`: "requests" or "limits".
Amounts pod_amounts(const kube::Object& pod_spec, std::string_view part);

/// `pod_spec` as it will be admitted: a request where there is only a limit; and what a template
/// leaves open as it was filled in, by a LimitRange or a webhook, for `twin`, a pod that was made
/// from `twin_template` in the same namespace.
kube::Object as_admitted(kube::Object pod_spec,
                         const kube::Object& twin_template,
                         const kube::Object& twin);

struct PodDemand {
  int count = 0;
  kube::Object spec;
  /// The spec is as it will be admitted: what it leaves open stays so.
  bool as_admitted = false;
  /// Nothing: what a pod gets that names no class is not known.
  std::optional<std::string> priority_class;
  std::optional<std::int64_t> priority;
};

}  // namespace baokeeper::operations::blue_green
