#include "bolt_writer.hpp"

#include "../bolt_file.hpp"

#include <cstdint>

namespace baokeeper::pod {
namespace {

constexpr std::uint64_t kWrittenPageSize = 4096;
constexpr std::uint64_t kFreelistPageId = 2;  // after the two meta pages
constexpr std::uint64_t kMostElements = 0xfffe;
constexpr std::uint64_t kLargestLeaf = std::uint64_t{1} << 30U;

std::string as_little_endian(std::uint64_t number, std::size_t size) {
  std::string bytes;
  for (; size > 0; --size, number >>= 8U) {
    bytes += static_cast<char>(number & 0xffU);
  }
  return bytes;
}

std::uint64_t pages_in(const Pieces& file) { return size_of(file) / kWrittenPageSize; }

/// Appends a page with its overflow, and gives its id.
std::uint64_t add_page(Pieces& file, std::uint64_t kind, std::uint64_t count, const Pieces& body) {
  const std::uint64_t id = pages_in(file);
  const std::uint64_t used = kPageHeader + size_of(body);
  const std::uint64_t overflow = (used - 1) / kWrittenPageSize;
  file.push_back({as_little_endian(id, 8) + as_little_endian(kind, 2) + as_little_endian(count, 2) +
                      as_little_endian(overflow, 4),
                  {}});
  file.insert(file.end(), body.begin(), body.end());
  file.push_back({std::string((overflow + 1) * kWrittenPageSize - used, '\0'), {}});
  return id;
}

/// First all elements, then all keys with their values. An element counts from its own start.
Pieces leaf_body(const BoltBucket& pairs, bool values_are_buckets) {
  Pieces body(1);
  std::uint64_t distance = pairs.size() * kElement;
  for (const auto& [key, value] : pairs) {
    body.front().own += as_little_endian(values_are_buckets ? 1 : 0, 4) +
                        as_little_endian(distance, 4) + as_little_endian(key.size(), 4) +
                        as_little_endian(size_of(value), 4);
    distance += key.size() + size_of(value) - kElement;
    body.push_back({key, {}});
    body.insert(body.end(), value.begin(), value.end());
  }
  return body;
}

Pieces meta_body(std::uint64_t root, std::uint64_t pages, std::uint64_t transaction) {
  constexpr std::uint64_t kFormat = 2;
  std::string meta = as_little_endian(kBoltMagic, 4) + as_little_endian(kFormat, 4) +
                     as_little_endian(kWrittenPageSize, 8) + as_little_endian(root, 16) +
                     as_little_endian(kFreelistPageId, 8) + as_little_endian(pages, 8) +
                     as_little_endian(transaction, 8);
  meta += as_little_endian(fnv_1a(meta), 8);
  return {{std::move(meta), {}}};
}

}  // namespace

std::uint64_t size_of(const Pieces& pieces) {
  std::uint64_t size = 0;
  for (const Piece& piece : pieces) {
    size += piece.own.size() + piece.borrowed.size();
  }
  return size;
}

Result<Pieces> write_bolt(const std::map<std::string, BoltBucket>& buckets) {
  // The meta pages come first and name the last page, so they are filled in at the end.
  Pieces file{{std::string(kFreelistPageId * kWrittenPageSize, '\0'), {}}};
  add_page(file, kFreelistPage, 0, {});
  BoltBucket roots;
  for (const auto& [name, pairs] : buckets) {
    const Pieces body = leaf_body(pairs, false);
    if (pairs.size() > kMostElements || size_of(body) > kLargestLeaf) {
      return make_error(ErrorKind::Invalid, "bucket " + name + " is too large");
    }
    const std::uint64_t id = add_page(file, kLeafPage, pairs.size(), body);
    roots[name] = {{as_little_endian(id, kBucketHeader), {}}};
  }
  const std::uint64_t root = add_page(file, kLeafPage, roots.size(), leaf_body(roots, true));
  Pieces whole;
  for (std::uint64_t transaction = 0; transaction < kFreelistPageId; ++transaction) {
    add_page(whole, kMetaPage, 0, meta_body(root, pages_in(file), transaction));
  }
  whole.insert(whole.end(), file.begin() + 1, file.end());
  return whole;
}

}  // namespace baokeeper::pod
