#include "sim/kube/http/protobuf.hpp"

#include "sim/kube/http/protobuf_fields.hpp"

#include "baokeeper/base/base64.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;
using kube::Object;

constexpr std::string_view kMagic{"k8s\0", 4};

using protobuf::Field;
using protobuf::Type;

constexpr std::array kTypeMeta{Field{1, "apiVersion", Type::Text}, Field{2, "kind", Type::Text}};
constexpr std::array kEnvelope{Field{1, "typeMeta", Type::Message, false, kTypeMeta},
                               Field{2, "raw", Type::Text},
                               Field{3, "contentEncoding", Type::Unused},
                               Field{4, "contentType", Type::Unused}};
constexpr std::array kTextEntry{Field{1, "key", Type::Text}, Field{2, "value", Type::Text}};
constexpr std::array kBytesEntry{Field{1, "key", Type::Text}, Field{2, "value", Type::Bytes}};

std::optional<std::uint64_t> take_number(std::string_view& bytes) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    value |= static_cast<std::uint64_t>(byte & 0x7fU) << shift;
    if ((byte & 0x80U) == 0) {
      return value;
    }
  }
  return std::nullopt;
}

std::optional<std::string_view> take_bytes(std::string_view& bytes) {
  const auto size = take_number(bytes);
  if (!size || *size > bytes.size()) {
    return std::nullopt;
  }
  const auto taken = bytes.substr(0, *size);
  bytes.remove_prefix(*size);
  return taken;
}

std::optional<Object> read_message(std::string_view bytes, std::span<const Field> fields);

std::optional<json::value> read_value(std::string_view bytes, const Field& field) {
  if (field.type == Type::Message) {
    auto object = read_message(bytes, field.fields);
    return object ? std::optional<json::value>(std::move(*object)) : std::nullopt;
  }
  return field.type == Type::Bytes ? json::value(base64_encode(bytes)) : json::value(bytes);
}

/// One entry of a map, which is a message of its own.
bool add_entry(Object& object, const Field& field, std::string_view bytes) {
  const bool text = field.type == Type::TextMap;
  const auto entry = read_message(bytes, text ? std::span(kTextEntry) : std::span(kBytesEntry));
  if (!entry) {
    return false;
  }
  auto& map = kube::make_at(object, {field.name});
  map[kube::text_at(*entry, {"key"})] = kube::text_at(*entry, {"value"});
  return true;
}

bool add(Object& object, const Field& field, std::string_view bytes) {
  if (field.type == Type::Unused) {
    return true;
  }
  if (field.type == Type::TextMap || field.type == Type::BytesMap) {
    return add_entry(object, field, bytes);
  }
  auto value = read_value(bytes, field);
  if (!value) {
    return false;
  }
  if (field.list) {
    auto& list = object[field.name];
    (list.is_array() ? list.get_array() : list.emplace_array()).push_back(std::move(*value));
  } else if (!value->is_string() || !value->get_string().empty()) {
    object[field.name] = std::move(*value);  // an empty text is one that was not set
  }
  return true;
}

std::optional<Object> read_message(std::string_view bytes, std::span<const Field> fields) {
  constexpr std::uint64_t kNumber = 0, kBytes = 2;
  Object object;
  while (!bytes.empty()) {
    const auto tag = take_number(bytes);
    const auto field = std::ranges::find(
        fields, tag.value_or(0) >> 3, [](const Field& each) { return each.number; });
    if (field == fields.end()) {
      return std::nullopt;
    }
    if ((*tag & 7U) == kNumber) {
      const auto number = take_number(bytes);
      if (!number) {
        return std::nullopt;
      }
      if (field->type == Type::Flag) {
        object[field->name] = *number != 0;
      } else if (field->type == Type::Number) {
        object[field->name] = static_cast<std::int64_t>(*number);
      }
      continue;
    }
    const auto content = (*tag & 7U) == kBytes ? take_bytes(bytes) : std::nullopt;
    if (!content || !add(object, *field, *content)) {
      return std::nullopt;
    }
  }
  return object;
}

}  // namespace

bool is_protobuf(std::string_view body) { return body.starts_with(kMagic); }

std::optional<Object> read_protobuf(std::string_view body) {
  const auto envelope = read_message(body.substr(kMagic.size()), kEnvelope);
  if (!envelope) {
    return std::nullopt;
  }
  const auto fields = protobuf::fields_of(kube::text_at(*envelope, {"typeMeta", "kind"}));
  auto object =
      fields.empty() ? std::nullopt : read_message(kube::text_at(*envelope, {"raw"}), fields);
  if (object) {
    for (const auto& [name, value] : kube::object_at(*envelope, {"typeMeta"})) {
      (*object)[name] = value;
    }
  }
  return object;
}

}  // namespace baokeeper::sim
