#include "baokeeper/base/protobuf.hpp"

namespace baokeeper {
namespace {

std::optional<std::uint64_t> take_varint(std::string_view& rest) {
  constexpr unsigned kBits = 64;
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < kBits && !rest.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(rest.front());
    rest.remove_prefix(1);
    number |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte <= 0x7f) {
      return number;
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::vector<ProtobufField>> protobuf_fields(std::string_view message) {
  constexpr std::uint64_t kNumberType = 0;
  constexpr std::uint64_t kBytesType = 2;
  std::vector<ProtobufField> fields;
  while (!message.empty()) {
    const auto tag = take_varint(message);
    const auto value = take_varint(message);
    if (!tag || !value) {
      return std::nullopt;
    }
    ProtobufField field{*tag / 8, *value};
    if (*tag % 8 == kBytesType && *value <= message.size()) {
      field.bytes = message.substr(0, *value);
      message.remove_prefix(*value);
    } else if (*tag % 8 != kNumberType) {
      return std::nullopt;
    }
    fields.push_back(field);
  }
  return fields;
}

std::vector<std::string_view> protobuf_bytes(std::string_view message, std::uint64_t number) {
  std::vector<std::string_view> found;
  for (const auto& field : protobuf_fields(message).value_or(std::vector<ProtobufField>())) {
    if (field.number == number && field.bytes) {
      found.push_back(*field.bytes);
    }
  }
  return found;
}

}  // namespace baokeeper
