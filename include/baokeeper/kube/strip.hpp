// What the store keeps of each kind: only what some decision reads. Adding a field that a decision
// needs = one row in strip.cpp. Pure. Identity (apiVersion, kind, name, namespace, uid,
// resourceVersion) is not part of the result; Cached holds it.
#pragma once

#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"

namespace baokeeper::kube {

/// The part of `object` that is worth keeping. Never managedFields; creationTimestamp only of pods.
Object strip(const Resource& resource, const Object& object);

/// The part of a stripped object that is still read once it is known to equal its desired
/// rendering: all of what has a status, of a StatefulSet's pod template only metadata and the names
/// and images of containers, of a Service that picks some of the servers its selector, nothing of
/// the rest.
Object strip_matched(const Resource& resource, const Object& stripped);
/// False where the text of a stripped object shows that strip_matched keeps nothing of it.
bool may_keep_matched(const Resource& resource, std::string_view stripped);

}  // namespace baokeeper::kube
