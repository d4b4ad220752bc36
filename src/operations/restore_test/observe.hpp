// From the store and what the loop remembers to the observation that decisions read. No await.
#pragma once

#include "../record.hpp"
#include "memory.hpp"
#include "observation.hpp"

#include "baokeeper/kube/store.hpp"

#include <string>

namespace baokeeper::operations::drill {

/// What `cluster` and its objects in `store` say. `obstacle` has to be asked (questions.hpp) and is
/// left as if nothing were in the way.
Observation observe(const kube::Store& store,
                    const api::Cluster& cluster,
                    const Record& record,
                    const Memory& memory,
                    std::string watched,
                    WallTime now);

/// The restore of `test`; `restore` null where there is none.
RestoreView view_restore(const api::Cluster& cluster, const kube::Object* restore);

}  // namespace baokeeper::operations::drill
