#include "declared_audit.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using kube::Object;
using kube::text_at;

constexpr std::string_view kAuditPath = "sys/audit/";

/// The entry of spec.audit for `request`; empty where it is another request.
Object device_of(const kube::json::value& element) {
  const auto* request = element.if_object();
  if (request == nullptr || kube::flag_at(*request, {"allowFailure"}) ||
      text_at(*request, {"operation"}) == "delete") {
    return {};
  }
  const auto path = text_at(*request, {"path"});
  Object device = kube::object_at(*request, {"auditDevice"});
  if (!path.starts_with(kAuditPath) || path.size() == kAuditPath.size() || device.empty()) {
    return {};
  }
  device["path"] = path.substr(kAuditPath.size());
  return device;
}

}  // namespace

void declare_audit_devices(Object& spec) {
  auto* self_init = spec.contains("selfInit") ? spec["selfInit"].if_object() : nullptr;
  auto* requests = self_init != nullptr && self_init->contains("requests")
                       ? (*self_init)["requests"].if_array()
                       : nullptr;
  if (requests == nullptr || !kube::flag_at(*self_init, {"enabled"}) ||
      kube::flag_at(spec, {"configuration", "unsafeAllowAPIAuditCreation"})) {
    return;
  }
  kube::json::array devices = kube::array_at(spec, {"audit"});
  kube::json::array others;
  for (const auto& element : *requests) {
    Object device = device_of(element);
    if (device.empty()) {
      others.push_back(element);
      continue;
    }
    const bool there = std::any_of(devices.begin(), devices.end(), [&](const auto& known) {
      return known.is_object() &&
             text_at(known.get_object(), {"path"}) == text_at(device, {"path"});
    });
    if (!there) {
      devices.push_back(std::move(device));
    }
  }
  if (others.size() < requests->size()) {
    *requests = std::move(others);
    spec["audit"] = std::move(devices);
  }
}

}  // namespace baokeeper::api
