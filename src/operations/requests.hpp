// What a person asks of an operation that waits: spec.upgrade.requests and an annotation. A value
// acts once; status.upgradeRequests keeps the last one that was answered. Pure.
#pragma once

#include "baokeeper/api/blue_green.hpp"

namespace baokeeper::operations {

/// The requests that were not answered yet; the others are empty.
api::HandledRequests pending_requests(const api::HandledRequests& asked,
                                      const api::HandledRequests& handled);

/// The annotation is a wish with one value only; another one is answered and nothing more.
bool wants_rollback(const api::HandledRequests& pending);

}  // namespace baokeeper::operations
