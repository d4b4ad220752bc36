// How many pods of one kind the nodes have room for. Pure. It is the most that could be: whatever
// it does not look at (volumes that only some nodes can reach, rules about other pods) can make it
// less, and nothing can make it more but another node or pods that go. Source: the filters of
// kube-scheduler.
#pragma once

#include "pod_demand.hpp"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace baokeeper::operations::blue_green {

/// By node: what pods request there that no pod of `priority` may push aside. A pod counts one of
/// "pods".
using NodeLoads = std::map<std::string, Amounts>;
/// Adds pods; those that have ended or have no node count nothing.
void add_loads(std::span<const kube::Object> pods,
               std::optional<std::int64_t> priority,
               NodeLoads& loads);

/// False only where the scheduler certainly puts no such pod there: cordoned, a taint that it does
/// not tolerate, a selector or a required affinity that does not match.
bool takes(const kube::Object& node, const kube::Object& pod_spec);

/// Why fewer than `pods.count` of them fit, as a sentence; "" when all may.
std::string nodes_trouble(std::span<const kube::Object> nodes,
                          const NodeLoads& loads,
                          const PodDemand& pods);

}  // namespace baokeeper::operations::blue_green
