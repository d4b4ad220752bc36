// The ConfigMap and the SecretStore beside an OpenBaoAccess. The access owns them, so Kubernetes
// deletes them with it. Reactor thread only.
#pragma once

#include "../pass.hpp"
#include "decide_access.hpp"

namespace baokeeper::management {

/// Nothing when both are as they should be. An object of that name that is somebody else's is left
/// alone. REQUIRES: pass.memory.access.connection is read.
async::Task<std::optional<Outcome>> write_access_objects(Pass& pass,
                                                         kube::Object access,
                                                         Grant grant);

}  // namespace baokeeper::management
