// Which node a pod goes to, by taints, node selector, the place of its volumes, anti-affinity and
// spread constraints. Not here: resources, node affinity and pod affinity. Pure.
// Source: pkg/scheduler/framework/plugins.
#pragma once

#include "sim/kube/store.hpp"

#include "baokeeper/base/result.hpp"

#include <string>
#include <utility>
#include <vector>

namespace baokeeper::sim {

struct SchedulerInput {
  std::vector<StoredObject> nodes;
  std::vector<StoredObject> pods;  // of the pod's namespace
  /// The labels that a node must have to mount the pod's volumes.
  std::vector<std::pair<std::string, std::string>> volume_labels;
  std::string favourite;  // wins among nodes that are equally good
};

/// The error has the message of condition PodScheduled.
Result<std::string> choose_node(const kube::Object& pod, const SchedulerInput& input);

/// The pod's first toleration of that taint, or null.
const kube::Object* toleration_of(const kube::Object& pod,
                                  std::string_view key,
                                  std::string_view effect);

}  // namespace baokeeper::sim
