#include "fuzz/mutate.hpp"

#include "baokeeper/kube/object.hpp"

#include <boost/json/serialize.hpp>

#include <array>
#include <vector>

namespace baokeeper::fuzz {
namespace {

namespace json = boost::json;

constexpr auto kEdgeValues = std::to_array<std::string_view>({
    "null",
    "true",
    "false",
    "0",
    "-1",
    "1",
    "3",
    "0.5",
    "1e300",
    "2147483648",
    "9223372036854775807",
    "-9223372036854775808",
    "18446744073709551615",
    "[]",
    "{}",
    "[null]",
    "[{}]",
    R"("")",
    R"("9999-12-31T23:59:59Z")",
    R"("0001-01-01T00:00:00Z")",
    R"("2562047h")",
    R"("9223372036854775807")",
    R"("${x}\"\n")",
});
constexpr auto kEdgeTexts = std::to_array<std::string_view>({
    "0",
    "-",
    "9999999999999999999",
    "4294967296",
    "\r\n",
    "\"",
    "\\",
    "%",
    "${",
    "/",
    ":",
    "\xff",
});

void collect(json::value& value, std::vector<json::value*>& all) {
  all.push_back(&value);
  if (auto* object = value.if_object()) {
    for (auto& member : *object) {
      collect(member.value(), all);
    }
  } else if (auto* array = value.if_array()) {
    for (auto& element : *array) {
      collect(element, all);
    }
  }
}

}  // namespace

std::optional<std::string> mutated_json(std::string_view input, std::mt19937& random) {
  json::value root = kube::parse_or_null(input);
  std::vector<json::value*> all;
  collect(root, all);
  if (all.size() < 2) {
    return std::nullopt;
  }
  const auto any = [&]() -> json::value& { return *all[1 + random() % (all.size() - 1)]; };
  json::value& value = any();
  const auto way = random() % 6;
  if (way < 3 && value.is_string()) {
    value = mutated_bytes(std::string(value.get_string()), random);
  } else if (auto* object = value.if_object(); way < 3 && object != nullptr && !object->empty()) {
    object->erase(object->begin() + random() % object->size());
  } else if (auto* array = value.if_array(); way < 3 && array != nullptr && !array->empty()) {
    array->push_back(json::value(array->front()));
  } else if (way == 3) {
    value = json::value(any());
  } else {
    value = kube::parse_or_null(kEdgeValues.at(random() % kEdgeValues.size()));
  }
  return json::serialize(root);
}

std::string mutated_bytes(std::string input, std::mt19937& random) {
  const std::size_t at = random() % (input.size() + 1);
  const std::size_t length = random() % 9;
  switch (random() % 5) {
    case 0:
      return input.replace(at, 1, 1, static_cast<char>(random()));
    case 1:
      return input.erase(at, length);
    case 2:
      return input.insert(at, input.substr(at, length));
    case 3:
      return input.substr(0, at);
    default:
      return input.insert(at, kEdgeTexts.at(random() % kEdgeTexts.size()));
  }
}

}  // namespace baokeeper::fuzz
