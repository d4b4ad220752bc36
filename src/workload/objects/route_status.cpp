#include "route_status.hpp"

#include <fmt/format.h>

#include <cstdint>

namespace baokeeper::workload {
namespace {

constexpr std::size_t kLongestControllerMessage = 100;

/// The first condition of one parent or ancestor by which the object is of no use, or null.
const kube::Object* refusing_condition(const kube::Object& entry, std::int64_t generation) {
  for (const auto& item : kube::array_at(entry, {"conditions"})) {
    const auto* condition = item.if_object();
    if (condition == nullptr) {
      continue;
    }
    const auto type = kube::text_at(*condition, {"type"});
    if ((type == "Accepted" || type == "ResolvedRefs") &&
        kube::text_at(*condition, {"status"}) == "False" &&
        kube::text_at(*condition, {"reason"}) != "Pending" &&
        kube::number_at(*condition, {"observedGeneration"}, generation) >= generation) {
      return condition;
    }
  }
  return nullptr;
}

/// Its beginning, without half a UTF-8 character or a full stop at the end.
std::string_view controller_message(const kube::Object& condition) {
  std::string_view message = kube::text_at(condition, {"message"});
  if (message.size() > kLongestControllerMessage) {
    message = message.substr(0, message.rfind(' ', kLongestControllerMessage));
    message = message.size() > kLongestControllerMessage ? std::string_view() : message;
  }
  return message.ends_with('.') ? message.substr(0, message.size() - 1) : message;
}

}  // namespace

std::string gateway_refusal(const kube::Object& object, std::string_view gateway) {
  const auto kind = kube::text_at(object, {"kind"});
  const bool is_policy = kind == "BackendTLSPolicy";
  const auto generation = kube::number_at(object, {"metadata", "generation"});
  for (const auto& item : kube::array_at(object, {"status", is_policy ? "ancestors" : "parents"})) {
    const auto* entry = item.if_object();
    if (entry == nullptr ||
        kube::text_at(*entry, {is_policy ? "ancestorRef" : "parentRef", "name"}) != gateway) {
      continue;
    }
    if (const auto* condition = refusing_condition(*entry, generation)) {
      const auto reason = kube::text_at(*condition, {"reason"});
      return fmt::format(
          "Gateway {} does not use {} {} ({}: {}). {}",
          gateway,
          kind,
          kube::key_of(object).name,
          reason,
          controller_message(*condition),
          reason == "NotAllowedByListeners"
              ? fmt::format("Allow routes of namespace {} in allowedRoutes of its listener.",
                            kube::key_of(object).namespace_)
              : "Correct spec.gateway or the Gateway.");
    }
  }
  return {};
}

}  // namespace baokeeper::workload
