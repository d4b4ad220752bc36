// A vault.db made by hand, to be spoiled. Real ones are in test/contract/vault/volume_test.py.
#pragma once

#include "baokeeper/snapshot/raft_store.hpp"

#include <string>
#include <vector>

namespace baokeeper::snapshot::bolt {

inline constexpr std::size_t kPage = 256;

inline std::string number(std::uint64_t value, std::size_t size) {
  std::string bytes;
  for (; bytes.size() < size; value >>= 8U) {
    bytes += static_cast<char>(value & 0xffU);
  }
  return bytes;
}

inline std::string page(std::uint64_t id,
                        unsigned kind,
                        std::size_t count,
                        const std::string& body) {
  const std::size_t more = (16 + body.size() - 1) / kPage;
  std::string bytes = number(id, 8) + number(kind, 2) + number(count, 2) + number(more, 4) + body;
  bytes.resize((more + 1) * kPage);
  return bytes;
}

struct Item {
  std::string key;
  std::string value;
  bool is_bucket = false;
};

inline std::string leaf(std::uint64_t id, const std::vector<Item>& items) {
  std::string elements;
  std::string data;
  for (const Item& item : items) {
    elements += number(item.is_bucket ? 1 : 0, 4) +
                number(16 * items.size() - elements.size() + data.size(), 4) +
                number(item.key.size(), 4) + number(item.value.size(), 4);
    data += item.key + item.value;
  }
  return page(id, 2, items.size(), elements + data);
}

inline std::string head(std::uint64_t id, std::uint64_t root, std::uint64_t transaction) {
  const std::string body = number(0xED0CDAED, 4) + number(2, 4) + number(kPage, 8) +
                           number(root, 16) + number(0, 8) + number(9, 8) + number(transaction, 8);
  std::uint64_t sum = 0xcbf29ce484222325;
  for (const char byte : body) {
    sum = (sum ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
  }
  return page(id, 4, 0, body + number(sum, 8));
}

inline const std::string kLargeValue(300, 'c');

/// Index 42, with the entries a, b and c below a branch. `second`: the branch's second page.
inline std::string file(std::uint64_t transaction = 8, std::uint64_t second = 6) {
  const std::string config = number(0, 16) + leaf(0, {{"latest_indexes", "\x08\x03\x10\x2a"}});
  return head(0, 99, 7) + head(1, 2, transaction) +
         leaf(2, {{"config", config, true}, {"data", number(4, 16), true}}) +
         page(4, 1, 2, number(0, 8) + number(5, 8) + number(0, 8) + number(second, 8)) +
         leaf(5, {{"a", "1"}, {"b", "2"}}) + leaf(6, {{"c", kLargeValue}});
}

inline ReadAt reader_of(const std::string& bytes) {
  return [&bytes](std::uint64_t offset, std::size_t size) {
    return offset < bytes.size() ? bytes.substr(offset, size) : std::string();
  };
}

inline Result<std::string> whole(StoreSnapshot& snapshot) {
  for (std::string archive;;) {
    const auto piece = snapshot.next();
    RETURN_IF_ERROR(piece);
    if (piece->empty()) {
      return archive;
    }
    archive += *piece;
  }
}

}  // namespace baokeeper::snapshot::bolt
