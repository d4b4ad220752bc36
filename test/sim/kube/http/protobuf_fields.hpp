// Which field of a protobuf message is which member of an object.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace baokeeper::sim::protobuf {

enum class Type { Text, Bytes, Number, Flag, Message, TextMap, BytesMap, Unused };

struct Field {
  std::uint64_t number;
  std::string_view name;
  Type type;
  bool list = false;
  std::span<const Field> fields = {};  // of a Message
};

/// The fields of an object of that kind; none where it is not known here.
std::span<const Field> fields_of(std::string_view kind);

}  // namespace baokeeper::sim::protobuf
