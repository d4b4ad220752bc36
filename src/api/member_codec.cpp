#include "member_codec.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <limits>

namespace baokeeper::api {

std::string text(const Object& object, std::string_view member) {
  return std::string(kube::text_at(object, {member}));
}

std::optional<WallTime> time(const Object& object, std::string_view member) {
  const auto parsed = parse_rfc3339(kube::text_at(object, {member}));
  if (!parsed.ok()) {
    return std::nullopt;
  }
  return std::chrono::floor<std::chrono::seconds>(*parsed);
}

std::int64_t count(const Object& object, std::string_view member) {
  return std::max<std::int64_t>(0, kube::number_at(object, {member}));
}

std::string text(const Object& object, const schema::Text& field) {
  return std::string(text_at(object, field));
}

std::int64_t count(const Object& object, const schema::Integer& field) {
  return std::max<std::int64_t>(0, number_at(object, field));
}

int small_count(const Object& object, std::string_view member) {
  return static_cast<int>(
      std::min<std::int64_t>(count(object, member), std::numeric_limits<int>::max()));
}

void put(Object& object, std::string_view member, std::string_view value) {
  if (!value.empty()) {
    object[member] = value;
  }
}

void put(Object& object, std::string_view member, std::optional<WallTime> value) {
  if (value && *value != WallTime{}) {
    object[member] = format_rfc3339(*value);
  }
}

void put(Object& object, std::string_view member, std::int64_t value) {
  if (value != 0) {
    object[member] = value;
  }
}

}  // namespace baokeeper::api
