#include "quota.hpp"

#include "baokeeper/base/quantity.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::workload {

std::optional<TightQuota> tightest_quota(const std::vector<kube::Object>& quotas) {
  constexpr std::array<std::string_view, 5> kOfServers{
      "pods", "cpu", "memory", "storage", "persistentvolumeclaims"};
  std::optional<TightQuota> tightest;
  double highest = 0.5;
  for (const kube::Object& quota : quotas) {
    for (const auto& limit : kube::object_at(quota, {"status", "hard"})) {
      const std::string_view resource = limit.key();
      const auto hard = parse_quantity(kube::text_at(quota, {"status", "hard", resource}));
      const auto used = parse_quantity(kube::text_at(quota, {"status", "used", resource}));
      const auto ends = [resource](std::string_view end) { return resource.ends_with(end); };
      // A limit of zero forbids a kind of pod or volume that the servers have run without.
      if (hard && used && *hard > 0 && *used / *hard >= highest &&
          std::ranges::any_of(kOfServers, ends)) {
        highest = *used / *hard;
        tightest = {kube::key_of(quota).name, std::string(resource), *used >= *hard};
      }
    }
  }
  return tightest;
}

}  // namespace baokeeper::workload
