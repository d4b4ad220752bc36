// Small bbolt databases, as a server's two files are. test/live/volume_test.py reads real ones.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace baokeeper::pod::bolt_pages {

constexpr std::size_t kPageSize = 256;

inline std::string little(std::uint64_t number, std::size_t size) {
  std::string bytes;
  for (; size > 0; --size, number >>= 8U) {
    bytes += static_cast<char>(number & 0xffU);
  }
  return bytes;
}

inline std::string page(std::uint64_t kind, std::uint64_t count, const std::string& body) {
  std::string bytes = little(0, 8) + little(kind, 2) + little(count, 2) + little(0, 4) + body;
  bytes.resize(kPageSize);
  return bytes;
}

inline std::string leaf(const std::string& key, const std::string& value) {
  return page(
      2,
      1,
      little(0, 4) + little(16, 4) + little(key.size(), 4) + little(value.size(), 4) + key + value);
}

/// Pages: meta, the list of buckets, the bucket's branch, and its leaf with one pair.
inline std::string database(const std::string& bucket,
                            const std::string& key,
                            const std::string& value) {
  std::string meta =
      little(0xED0CDAED, 4) + little(2, 4) + little(kPageSize, 4) + little(0, 4) + little(1, 8);
  meta.resize(56);
  std::uint64_t sum = 0xcbf29ce484222325;
  for (const char byte : meta) {
    sum = (sum ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
  }
  return page(4, 0, meta + little(sum, 8)) + leaf(bucket, little(2, 8) + little(0, 8)) +
         page(1, 1, little(16, 4) + little(key.size(), 4) + little(3, 8) + key) + leaf(key, value);
}

/// With one entry that was appended at 1,800,000,000. Both numbers are below 128.
inline std::string raft_db(char term, char index) {
  const std::string entry = std::string("\x83\xaa") + "AppendedAt\xc4\x04\x6b\x49\xd2" + '\0' +
                            "\xa5Index" + index + "\xa4Term" + term;
  return database("logs", little(0, 7) + index, entry);
}

inline std::string vault_db(char term, char index) {
  return database("config", "latest_indexes", std::string{'\x08', term, '\x10', index});
}

}  // namespace baokeeper::pod::bolt_pages
