#include "baokeeper/kube/event_budget.hpp"

#include <algorithm>

namespace baokeeper::kube {
namespace {

constexpr double kBurst = 25;
constexpr async::Duration kRefill = std::chrono::minutes{5};  // for one

double refilled(double tokens, async::Duration passed) {
  return std::min(kBurst, tokens + static_cast<double>(passed.count()) / kRefill.count());
}

}  // namespace

bool EventBudget::take(const std::string& object, async::TimePoint now) {
  std::erase_if(buckets_, [now](const Bucket& bucket) {
    return refilled(bucket.tokens, now - bucket.at) >= kBurst;
  });
  const std::size_t hash = std::hash<std::string>{}(object);
  const auto known = std::ranges::find(buckets_, hash, &Bucket::object);
  Bucket& bucket =
      known != buckets_.end() ? *known : buckets_.emplace_back(Bucket{hash, kBurst, now});
  bucket.tokens = refilled(bucket.tokens, now - bucket.at);
  bucket.at = now;
  if (bucket.tokens < 1) {
    return false;
  }
  bucket.tokens -= 1;
  return true;
}

}  // namespace baokeeper::kube
