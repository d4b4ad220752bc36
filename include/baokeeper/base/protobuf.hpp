// Reads the few protocol buffers that OpenBao stores and that have only numbers and bytes. Pure;
// any bytes may be given. Lifetime: a field has a view of the message.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace baokeeper {

struct ProtobufField {
  std::uint64_t number = 0;
  std::uint64_t value = 0;                  // of bytes, their length
  std::optional<std::string_view> bytes{};  // a string or a message
};

/// In their order. Nothing where the message is damaged, or has a field of another type.
std::optional<std::vector<ProtobufField>> protobuf_fields(std::string_view message);

/// Of every field with this number; none where protobuf_fields() gives nothing.
std::vector<std::string_view> protobuf_bytes(std::string_view message, std::uint64_t number);

}  // namespace baokeeper
