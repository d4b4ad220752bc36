// What the name of a Service's host says of where its pods run. Pure.
#pragma once

#include <string_view>

namespace baokeeper::resources {

/// "ns" of "service.ns.svc", "pod.service.ns.svc.cluster.local" and the like; "" for other names.
std::string_view namespace_in(std::string_view host);

}  // namespace baokeeper::resources
