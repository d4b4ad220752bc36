// Makes the bytes of a new bbolt database (format 2, little-endian). Each bucket is one leaf that
// overflows into as many pages as it needs; bbolt splits it at the first write. Pure. Lifetime: the
// result has views of the values that were given.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/pod/raft_files.hpp"

#include <map>
#include <string>

namespace baokeeper::pod {

/// Keys are in bbolt's order, because std::string compares bytes as unsigned.
using BoltBucket = std::map<std::string, Pieces>;

/// Invalid: a bucket is too large for one leaf.
Result<Pieces> write_bolt(const std::map<std::string, BoltBucket>& buckets);

}  // namespace baokeeper::pod
