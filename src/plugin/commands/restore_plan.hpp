// What a restore will do, before it is asked for: the object to make, and what is lost by it. Pure.
#pragma once

#include "../world.hpp"

#include <string>

namespace baokeeper::plugin {

struct RestorePlan {
  kube::Object object;  // the OpenBaoRestore
  std::string warning;  // what will be overwritten, in words
};

/// Invalid: the sentence says what is missing, and the way out.
Result<RestorePlan> plan_restore(const kube::Object& cluster, const Request& request, Time now);

}  // namespace baokeeper::plugin
