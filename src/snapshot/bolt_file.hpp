// Reads a bbolt database without the program that wrote it. Pure; any bytes may be given.
// Lifetime: the ReadAt outlives a cursor.
#pragma once

#include "baokeeper/snapshot/raft_store.hpp"

#include <optional>
#include <string_view>
#include <vector>

namespace baokeeper::snapshot {

/// What the last complete transaction has left.
struct BoltHead {
  std::uint64_t page_size = 0;
  std::uint64_t root = 0;
  std::uint64_t pages = 0;
  std::uint64_t transaction = 0;

  bool operator==(const BoltHead&) const = default;
};

Result<BoltHead> read_bolt_head(const ReadAt& read);

/// The entries of one bucket, in the order of their keys.
class BoltCursor {
 public:
  /// The views last until the next call of next().
  struct Entry {
    std::string_view key;
    std::string_view value;
    bool is_bucket = false;
  };

  /// Of a bucket at the top of the file.
  static Result<BoltCursor> open(const ReadAt& read, const BoltHead& head, std::string_view bucket);

  /// Nothing at the end.
  Result<std::optional<Entry>> next();

 private:
  struct Level {
    std::string page;
    std::uint64_t next = 0;
  };

  BoltCursor(const ReadAt& read, const BoltHead& head) : read_(&read), head_(head) {}

  Result<Done> descend(std::uint64_t page);

  const ReadAt* read_;
  BoltHead head_;
  std::vector<Level> levels_;
  std::uint64_t pages_read_ = 0;
};

}  // namespace baokeeper::snapshot
