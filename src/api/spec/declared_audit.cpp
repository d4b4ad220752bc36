#include "declared_audit.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using kube::Object;

constexpr std::string_view kAuditPath = "sys/audit/";

/// The entry of spec.audit for `request`; empty where it is another request.
Object device_of(const kube::json::value& element) {
  const auto* request = element.if_object();
  if (request == nullptr || flag_at(*request, schema::kInitRequest.allowFailure) ||
      text_at(*request, schema::kInitRequest.operation) == "delete") {
    return {};
  }
  const auto path = text_at(*request, schema::kInitRequest.path);
  Object device = object_at(*request, schema::kInitRequest.auditDevice);
  if (!path.starts_with(kAuditPath) || path.size() == kAuditPath.size() || device.empty()) {
    return {};
  }
  device[name_of(schema::kAuditDevice.path)] = path.substr(kAuditPath.size());
  return device;
}

}  // namespace

void declare_audit_devices(Object& spec) {
  const auto& requests = array_at(spec, schema::kSpec.selfInit.requests);
  if (requests.empty() || !flag_at(spec, schema::kSpec.selfInit.enabled) ||
      flag_at(spec, schema::kSpec.configuration.unsafeAllowAPIAuditCreation)) {
    return;
  }
  kube::json::array devices = array_at(spec, schema::kSpec.audit);
  kube::json::array others;
  for (const auto& element : requests) {
    Object device = device_of(element);
    if (device.empty()) {
      others.push_back(element);
      continue;
    }
    const bool there = std::any_of(devices.begin(), devices.end(), [&](const auto& known) {
      return known.is_object() && text_at(known.get_object(), schema::kAuditDevice.path) ==
                                      text_at(device, schema::kAuditDevice.path);
    });
    if (!there) {
      devices.push_back(std::move(device));
    }
  }
  if (others.size() < requests.size()) {
    put_at(spec, schema::kSpec.selfInit.requests) = std::move(others);
    put_at(spec, schema::kSpec.audit) = std::move(devices);
  }
}

}  // namespace baokeeper::api
