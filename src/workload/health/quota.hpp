// Which ResourceQuota keeps a StatefulSet from creating a pod. Only the StatefulSet's Events say so
// for certain, and the operator may not read Events. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct TightQuota {
  std::string name;
  std::string resource;  // "pods", "limits.memory"
  bool used_up = false;  // else a little is left, which may be too little
};

/// The fullest limit on what a server needs, if at least half of it is in use.
std::optional<TightQuota> tightest_quota(const std::vector<kube::Object>& quotas);

}  // namespace baokeeper::workload
