// The bodies of one kind of object are nearly the same from cluster to cluster. With a few of them
// as LZ4's dictionary the others shrink to a fraction, and they are half of the memory of an
// operator with thousands of clusters. Lifetime: outlives what it packed. Reactor thread only.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

union LZ4_stream_u;

namespace baokeeper::kube {

class BodyPacker {
 public:
  BodyPacker();
  ~BodyPacker();

  /// Smaller than `text`, or `text` itself. `objects`: how many of its kind are stored; a few
  /// hundred are not worth a dictionary. REQUIRES: `text` is JSON or empty.
  std::string pack(std::string text, std::size_t objects);
  std::string unpack(std::string_view packed) const;

 private:
  void learn(std::string_view text);

  std::string dictionary_;  // does not change once there is `prepared_`
  std::size_t learned_ = 0;
  std::unique_ptr<LZ4_stream_u> prepared_;  // has read the dictionary; each body gets a copy
};

}  // namespace baokeeper::kube
