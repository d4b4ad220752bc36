// What has to be asked of the API server about restore tests, because no watch tells: whether the
// namespace takes them, the Secrets that they need, and whether a restore that the store does not
// show is gone. Lifetime: `api` outlives every call. Reactor thread only.
#pragma once

#include "../record.hpp"
#include "observation.hpp"

#include "baokeeper/async/task.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/api.hpp"

#include <memory>
#include <optional>

namespace baokeeper::operations::drill {

/// Why a test may not begin in the namespace of its spec, or nothing. What could not be read is in
/// the way. REQUIRES: spec.backup.restoreTest is set
async::Task<std::optional<api::Problem>> ask_obstacle(kube::Api& api,
                                                      std::shared_ptr<const api::Cluster> cluster);

/// The restore of the test that runs, as the API server has it.
async::Task<Result<RestoreView>> ask_restore(kube::Api& api,
                                             std::shared_ptr<const api::Cluster> cluster,
                                             api::ActiveRestoreTest test);

}  // namespace baokeeper::operations::drill
