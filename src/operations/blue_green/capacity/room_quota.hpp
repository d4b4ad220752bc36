// What Green would ask of a ResourceQuota of its namespace beyond what is left of it. Pure. Source:
// k8s.io/kubernetes/pkg/quota/v1/evaluator/core.
#pragma once

#include "pod_demand.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::blue_green {

/// Everything that an upgrade adds to a namespace.
struct NamespaceDemand {
  std::vector<PodDemand> pods;
  kube::Object claim;                        // spec of each volume claim
  int claims = 0;                            //
  std::optional<std::string> storage_class;  // of a claim that names none; nothing: not known
  Amounts objects;                           // by quota name: "count/jobs.batch", "configmaps"
  kube::Object audit_claim{};                // spec of a second claim of each server; empty: none
};

/// What `quota` lacks, as the middle of a sentence; "" where nothing speaks against it. What a
/// quota counts and nobody can tell beforehand (its scope goes by a class that is not known) is not
/// held against it.
std::string quota_trouble(const kube::Object& quota, const NamespaceDemand& demand);

}  // namespace baokeeper::operations::blue_green
