#include "scenario/reading.hpp"

#include "baokeeper/base/duration.hpp"

#include <stdexcept>

namespace baokeeper::scenario {

kube::Object parse_object(const std::string& text) {
  const auto value = kube::parse_or_null(text);
  if (!value.is_object()) {
    throw std::runtime_error("not a JSON object: " + text);
  }
  return value.get_object();
}

void merge(kube::Object& into, const kube::Object& patch) {
  for (const auto& member : patch) {
    if (member.value().is_object() && into[member.key()].is_object()) {
      merge(into[member.key()].get_object(), member.value().get_object());
    } else if (member.value().is_null()) {
      into.erase(member.key());
    } else {
      into[member.key()] = member.value();
    }
  }
}

std::string rest_of(std::istringstream& arguments) {
  std::string rest;
  std::getline(arguments >> std::ws, rest);
  return rest;
}

async::Duration duration_of(const std::string& text) {
  const auto parsed = parse_duration(text);
  if (!parsed) {
    throw std::runtime_error("not a duration: " + text);
  }
  return parsed.value();
}

kube::Ref ref(const kube::Resource& resource, const std::string& name) {
  return {resource, {World::kNamespace, name}};
}

}  // namespace baokeeper::scenario
