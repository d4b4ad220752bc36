#include "bolt_file.hpp"

#include <cstdint>

namespace baokeeper::pod {
namespace {

constexpr std::size_t kSummedBytes = 56;  // of a meta page; its checksum follows
constexpr int kDeepestTree = 64;

Error damaged_bolt() {
  return make_error(ErrorKind::Malformed, "it is damaged, or no bbolt database");
}

/// Empty where it would begin after the end.
std::string_view from_offset(std::string_view bytes, std::uint64_t offset) {
  return offset < bytes.size() ? bytes.substr(offset) : std::string_view();
}

std::uint64_t little_endian(std::string_view bytes, std::size_t offset, std::size_t size) {
  const std::string_view number = from_offset(bytes, offset).substr(0, size);
  std::uint64_t value = 0;
  for (auto byte = number.rbegin(); byte != number.rend(); ++byte) {
    value = value << 8U | static_cast<unsigned char>(*byte);
  }
  return value;
}

struct BoltMeta {
  std::uint64_t page_size = 0;
  std::uint64_t root = 0;
  std::uint64_t transaction = 0;
};

std::optional<BoltMeta> meta_at(std::string_view file, std::uint64_t offset) {
  const std::string_view meta = from_offset(file, offset + kPageHeader);
  const bool whole = little_endian(meta, 0, 4) == kBoltMagic &&
                     fnv_1a(meta.substr(0, kSummedBytes)) == little_endian(meta, kSummedBytes, 8);
  const BoltMeta found{
      little_endian(meta, 8, 4), little_endian(meta, 16, 8), little_endian(meta, 48, 8)};
  return whole && found.page_size > 0 ? std::optional(found) : std::nullopt;
}

/// Commits write the first two pages in turn, and a crash may have torn one of them.
std::optional<BoltMeta> newest_meta(std::string_view file) {
  constexpr std::uint64_t kSmallestPage = 4096;
  constexpr std::uint64_t kLargestPage = 65536;
  auto newest = meta_at(file, 0);
  for (std::uint64_t size = kSmallestPage; size <= kLargestPage; size *= 2) {
    const auto second = meta_at(file, size);
    if (second && second->page_size == size) {
      return newest && newest->transaction > second->transaction ? newest : second;
    }
  }
  return newest;
}

class BoltTree {
 public:
  BoltTree(std::string_view file, std::uint64_t page_size) : file_(file), page_size_(page_size) {}

  /// From its start to the end of the file: a large value overflows into the next pages.
  std::string_view page(std::uint64_t id) const {
    return id < file_.size() / page_size_ ? file_.substr(id * page_size_) : std::string_view();
  }

  Result<std::string_view> find(std::string_view at, std::optional<std::string_view> key) const {
    for (int depth = 0; depth < kDeepestTree; ++depth) {
      const std::uint64_t kind = little_endian(at, 8, 2);
      const std::size_t count = little_endian(at, 10, 2);
      if (at.size() < kPageHeader + count * kElement) {
        break;
      }
      if (kind == kLeafPage) {
        return in_leaf(at, count, key);
      }
      if (kind != kBranchPage || count == 0) {
        break;
      }
      at = page(child_of(at, count, key));
    }
    return damaged_bolt();
  }

 private:
  static std::string_view element(std::string_view page, std::size_t index) {
    return page.substr(kPageHeader + index * kElement);
  }

  /// An element is: position of its key, size of that, and the child's page.
  static std::uint64_t child_of(std::string_view branch,
                                std::size_t count,
                                std::optional<std::string_view> key) {
    const auto first_key = [branch](std::size_t index) {
      const std::string_view one = element(branch, index);
      return from_offset(one, little_endian(one, 0, 4)).substr(0, little_endian(one, 4, 4));
    };
    std::size_t index = count - 1;
    while (key && index > 0 && first_key(index) > *key) {
      --index;
    }
    return little_endian(element(branch, index), 8, 8);
  }

  /// An element is: flags, position of its key, size of that, and size of the value after it.
  static Result<std::string_view> in_leaf(std::string_view leaf,
                                          std::size_t count,
                                          std::optional<std::string_view> key) {
    for (std::size_t index = count; index-- > 0;) {
      const std::string_view one = element(leaf, index);
      const std::string_view pair = from_offset(one, little_endian(one, 4, 4));
      const std::uint64_t key_size = little_endian(one, 8, 4);
      const std::uint64_t value_size = little_endian(one, 12, 4);
      if (pair.size() < key_size + value_size) {
        return damaged_bolt();
      }
      if (!key || pair.substr(0, key_size) == *key) {
        return pair.substr(key_size, value_size);
      }
    }
    return std::string_view();
  }

  std::string_view file_;
  std::uint64_t page_size_;
};

}  // namespace

std::uint64_t fnv_1a(std::string_view bytes) {
  std::uint64_t sum = 0xcbf29ce484222325;
  for (const char byte : bytes) {
    sum = (sum ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
  }
  return sum;
}

Result<std::string_view> find_in_bolt(std::string_view file,
                                      std::string_view bucket,
                                      std::optional<std::string_view> key) {
  const auto meta = newest_meta(file);
  if (!meta) {
    return damaged_bolt();
  }
  const BoltTree tree(file, meta->page_size);
  auto header = tree.find(tree.page(meta->root), bucket);
  if (!header || header->empty()) {
    return header;
  }
  // A small bucket has no page of its own: its one leaf follows the header.
  const std::uint64_t root = little_endian(*header, 0, 8);
  return tree.find(root == 0 ? from_offset(*header, kBucketHeader) : tree.page(root), key);
}

}  // namespace baokeeper::pod
