// Source: version 2 of bbolt's file format, as little-endian machines write it. A page has its
// number (8 bytes), its kind (2), the count of its elements (2) and of the pages that continue it
// (4). The elements follow, and the places that they name count from the element.
#include "bolt_file.hpp"

#include <algorithm>

namespace baokeeper::snapshot {
namespace {

constexpr std::uint64_t kPageHeader = 16;
constexpr std::uint64_t kPageElement = 16;
constexpr std::uint64_t kBucketHeader = 16;
constexpr std::uint64_t kBranchPage = 1;
constexpr std::uint64_t kLeafPage = 2;
constexpr std::uint64_t kBoltMagic = 0xED0CDAED;
constexpr std::size_t kHeadBytes = 56;  // its checksum follows
constexpr std::size_t kDeepestTree = 32;
constexpr std::uint64_t kLargestPage = std::uint64_t{512} << 20U;

Error damaged_store(std::string_view what) {
  return make_error(ErrorKind::Malformed, "it is damaged, or no database: " + std::string(what));
}

/// 0 for what lies beyond the end.
std::uint64_t number_in(std::string_view bytes, std::uint64_t at, std::size_t size) {
  std::uint64_t number = 0;
  for (std::size_t left = at + size <= bytes.size() ? size : 0; left > 0; --left) {
    number = number << 8U | static_cast<unsigned char>(bytes[at + left - 1]);
  }
  return number;
}

std::uint64_t fnv_1a(std::string_view bytes) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char byte : bytes) {
    hash = (hash ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
  }
  return hash;
}

std::optional<BoltHead> head_at(const ReadAt& read, std::uint64_t offset) {
  const std::string bytes = read(offset + kPageHeader, kHeadBytes + 8);
  if (number_in(bytes, 0, 4) != kBoltMagic || number_in(bytes, 4, 4) != 2 ||
      number_in(bytes, kHeadBytes, 8) != fnv_1a(std::string_view(bytes).substr(0, kHeadBytes))) {
    return std::nullopt;
  }
  return BoltHead{.page_size = number_in(bytes, 8, 4),
                  .root = number_in(bytes, 16, 8),
                  .pages = number_in(bytes, 40, 8),
                  .transaction = number_in(bytes, 48, 8)};
}

}  // namespace

// Transactions write the first two pages in turn. bbolt falls back to the other one where a write
// was torn. That cannot be told from damage to an acknowledged write, so it is refused here.
Result<BoltHead> read_bolt_head(const ReadAt& read) {
  const auto first = head_at(read, 0);
  const auto second = first ? head_at(read, first->page_size) : std::nullopt;
  if (!first || !second || first->page_size < kPageHeader + kHeadBytes ||
      first->page_size != second->page_size) {
    return damaged_store("it does not begin as one");
  }
  return first->transaction > second->transaction ? *first : *second;
}

Result<BoltCursor> BoltCursor::open(const ReadAt& read,
                                    const BoltHead& head,
                                    std::string_view bucket) {
  BoltCursor top(read, head);
  const auto entered = top.descend(head.root);
  RETURN_IF_ERROR(entered);
  for (;;) {
    const auto next = top.next();
    RETURN_IF_ERROR(next);
    const std::optional<Entry>& entry = *next;
    if (!entry) {
      return damaged_store("it has no bucket " + std::string(bucket));
    }
    if (entry->key != bucket || !entry->is_bucket || entry->value.size() < kBucketHeader) {
      continue;
    }
    BoltCursor cursor(read, head);
    if (const auto root = number_in(entry->value, 0, 8); root != 0) {
      const auto opened = cursor.descend(root);
      RETURN_IF_ERROR(opened);
    } else {  // a small bucket has its only page in the value
      cursor.levels_.push_back({std::string(entry->value.substr(kBucketHeader))});
    }
    return cursor;
  }
}

Result<Done> BoltCursor::descend(std::uint64_t page) {
  const std::uint64_t offset = page * head_.page_size;
  const std::string header = (*read_)(offset, kPageHeader);
  const std::uint64_t count = number_in(header, 12, 4) + 1;
  pages_read_ += count;  // no page is in a tree twice
  if (page >= head_.pages || number_in(header, 0, 8) != page || pages_read_ > head_.pages ||
      count * head_.page_size > kLargestPage || levels_.size() == kDeepestTree) {
    return damaged_store("a page is not the one that its parent names");
  }
  levels_.push_back({(*read_)(offset, count * head_.page_size)});
  return Done{};
}

Result<std::optional<BoltCursor::Entry>> BoltCursor::next() {
  while (!levels_.empty()) {
    const std::string_view page = levels_.back().page;
    const auto kind = number_in(page, 8, 2);
    const auto count = number_in(page, 10, 2);
    if ((kind != kBranchPage && kind != kLeafPage) ||
        kPageHeader + count * kPageElement > page.size()) {
      return damaged_store("a page is neither a branch nor a leaf");
    }
    if (levels_.back().next == count) {
      levels_.pop_back();
      continue;
    }
    const std::uint64_t element = kPageHeader + levels_.back().next++ * kPageElement;
    if (kind == kBranchPage) {
      const auto entered = descend(number_in(page, element + 8, 8));
      RETURN_IF_ERROR(entered);
      continue;
    }
    const auto key_at = element + number_in(page, element + 4, 4);
    const auto key_size = number_in(page, element + 8, 4);
    const auto value_size = number_in(page, element + 12, 4);
    if (key_at + key_size + value_size > page.size()) {
      return damaged_store("an entry ends beyond its page");
    }
    return std::optional(Entry{.key = page.substr(key_at, key_size),
                               .value = page.substr(key_at + key_size, value_size),
                               .is_bucket = (number_in(page, element, 4) & 1U) != 0});
  }
  return std::optional<Entry>();
}

}  // namespace baokeeper::snapshot
