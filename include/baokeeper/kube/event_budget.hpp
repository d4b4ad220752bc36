// How many Events of one reason an object may have: a token bucket each, so that they cannot
// crowd out others, nor fill etcd. Numbers: client-go's spam filter, 25 at once and one more
// every five minutes.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <string>
#include <vector>

namespace baokeeper::kube {

class EventBudget {
 public:
  /// Takes one for the object; false when it has none left.
  bool take(const std::string& object, async::TimePoint now);
  /// Objects that have used some of their budget and not yet got it back.
  std::size_t size() const { return buckets_.size(); }

 private:
  struct Bucket {
    std::size_t object;  // a hash of its name
    double tokens;
    async::TimePoint at;
  };
  /// One block. A bucket outlives its object by up to two hours, and small blocks that live so long
  /// keep the heap's pages from going back to the system.
  std::vector<Bucket> buckets_;
};

}  // namespace baokeeper::kube
