// Audit devices that spec.selfInit.requests asks for. The servers take none by the API, so the
// request would end the first start for good; declared in the configuration the same device works.
// Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

namespace baokeeper::api {

/// Moves such requests to spec.audit. One that may fail, or that the servers are told to take
/// (configuration.unsafeAllowAPIAuditCreation), stays as it is.
void declare_audit_devices(kube::Object& spec);

}  // namespace baokeeper::api
