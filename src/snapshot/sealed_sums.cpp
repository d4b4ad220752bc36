#include "sealed_sums.hpp"

#include "baokeeper/base/protobuf.hpp"
#include "baokeeper/snapshot/manifest.hpp"

namespace baokeeper::snapshot {
namespace {

constexpr std::uint64_t kKeyInfoField = 5;
constexpr std::uint64_t kKeyIdField = 3;

/// Empty if the message has no such field.
std::string_view bytes_field(std::string_view message, std::uint64_t field) {
  const auto found = protobuf_bytes(message, field);
  return found.empty() ? std::string_view() : found.front();
}

}  // namespace

std::string seal_key_id_of(std::string_view sealed_sums) {
  const auto id = bytes_field(bytes_field(sealed_sums, kKeyInfoField), kKeyIdField);
  return is_seal_key_id(id) ? std::string(id) : std::string();
}

}  // namespace baokeeper::snapshot
