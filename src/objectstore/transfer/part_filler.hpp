// Cuts a content into parts: pulls pieces, copies each once into the part that is being filled, and
// digests it on the way. Buffers are used again. Lifetime: `content` outlives it. Reactor thread
// only.
#pragma once

#include "../digest.hpp"
#include "part_plan.hpp"

#include "baokeeper/async/task.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <memory>
#include <string>
#include <vector>

namespace baokeeper::objectstore {

struct Part {
  unsigned number = 0;  // from 1
  std::shared_ptr<const std::string> bytes;
  std::string digest;  // raw
};

class PartFiller {
 public:
  PartFiller(Content& content, PartPlan plan, Algorithm algorithm)
      : content_(content), plan_(plan), digest_(algorithm) {}

  /// The next part: full, or what was left at the end of the content, which may be nothing. An
  /// error is the content's own.
  async::Task<Result<Part>> fill();
  /// The content has said its last word, and it was good.
  bool ended() const { return ended_; }
  const PartPlan& plan() const { return plan_; }
  /// How many parts there were.
  unsigned parts() const { return number_; }
  /// All bytes of the parts so far.
  std::uint64_t total() const { return total_; }
  /// CRC32C of the same.
  std::uint32_t crc() const { return crc_; }
  /// Whether crc() is wanted at all; before the first part.
  void count_crc() { counts_crc_ = true; }
  /// A part that nobody needs any more.
  void give_back(Part part);

 private:
  std::shared_ptr<std::string> buffer(std::uint64_t size);
  void take(std::string& into, std::string_view bytes);

  Content& content_;
  PartPlan plan_;
  Digest digest_;
  unsigned number_ = 0;
  std::uint64_t total_ = 0;
  std::uint32_t crc_ = 0;
  bool counts_crc_ = false;
  bool ended_ = false;
  std::string left_;  // pulled, and not yet in a part
  std::size_t left_at_ = 0;
  std::vector<std::shared_ptr<std::string>> free_;
};

}  // namespace baokeeper::objectstore
