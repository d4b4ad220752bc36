// A mesh's injector, switched on for a whole test program by BAOKEEPER_SIDECAR=1. Every new pod
// gets an ordinary container that stands first, whose name sorts first, and that never ends. It
// ignores requests to opt out, as an injector does that is neither Istio nor Linkerd. Pure but for
// that variable.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string_view>

namespace baokeeper::sim {

inline constexpr std::string_view kSidecar = "a-sidecar";

/// Admission of a new pod.
void inject_sidecar(kube::Object& pod);
/// What a kubelet's `status` of `pod` becomes with a sidecar, if it has one: the pod never ends.
void add_sidecar_status(const kube::Object& pod, kube::Object& status);
/// The first container of `pod` that was not injected, or an empty object.
const kube::Object& main_container(const kube::Object& pod);

}  // namespace baokeeper::sim
