#include "sealed_sums.hpp"

#include "entry_reader.hpp"

#include "baokeeper/snapshot/manifest.hpp"

namespace baokeeper::snapshot {
namespace {

constexpr std::uint64_t kKeyInfoField = 5;
constexpr std::uint64_t kKeyIdField = 3;
constexpr std::uint64_t kWireVarint = 0;
constexpr std::uint64_t kWireBytes = 2;

/// Empty if the message has no such field. Neither message has fields of other wire types.
std::string_view bytes_field(std::string_view message, std::uint64_t field) {
  while (const auto tag = take_varint(message)) {
    const std::uint64_t type = *tag & 7U;
    const auto number = take_varint(message);
    if (number && type == kWireVarint) {
      continue;
    }
    if (!number || type != kWireBytes || *number > message.size()) {
      break;
    }
    if (*tag >> 3U == field) {
      return message.substr(0, *number);
    }
    message.remove_prefix(*number);
  }
  return {};
}

}  // namespace

std::string seal_key_id_of(std::string_view sealed_sums) {
  const auto id = bytes_field(bytes_field(sealed_sums, kKeyInfoField), kKeyIdField);
  return is_seal_key_id(id) ? std::string(id) : std::string();
}

}  // namespace baokeeper::snapshot
