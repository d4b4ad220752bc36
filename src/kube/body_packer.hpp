// The bodies of one kind of object are nearly the same from cluster to cluster. With the first of
// them as zlib's dictionary the others shrink to a fraction, and they are half of the memory of an
// operator with thousands of clusters. Lifetime: outlives what it packed. Reactor thread only.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace baokeeper::kube {

class BodyPacker {
 public:
  /// Smaller than `text`, or `text` itself. The first bodies are only learned from: a few clusters
  /// are not worth the time. REQUIRES: `text` is JSON or empty.
  std::string pack(std::string text);
  std::string unpack(std::string_view packed) const;

 private:
  std::string dictionary_;  // does not change once something is packed
  std::size_t seen_ = 0;
};

}  // namespace baokeeper::kube
