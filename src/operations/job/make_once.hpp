// What an operation makes once and never changes: executor Jobs, pull pods, and the account that
// they run as. Lifetime: Services outlive every call. Reactor thread only.
#pragma once

#include "../outcome.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::operations {

/// Writes of what operations own. `force`: take over fields of other managers.
kube::WriteOptions as_operations(bool force = true);

/// What the Jobs and pods of an operation are rendered from. `cluster` outlives the result.
resources::Inputs job_inputs(const Services& services,
                             const api::Cluster& cluster,
                             const std::optional<api::Release>& release,
                             std::int64_t replicas);

/// Applies `account` where this process has not done so. `created` gets its name.
async::Task<Result<Done>> ensure_account(const Services& services,
                                         resources::Desired account,
                                         std::set<std::string>& created);

/// Creates `desired` and gives it as the API server has it; `created` gets its name. Where the name
/// is taken, by an earlier try of this very step or by somebody else, what is there is read. The
/// store knows it in either case.
async::Task<Result<kube::Object>> make_once(const Services& services,
                                            resources::Desired desired,
                                            std::set<std::string>& created);

/// Deletes the object. One that is gone is a success.
async::Task<Result<Done>> remove_if_there(const Services& services,
                                          kube::Ref ref,
                                          kube::DeleteOptions options);
inline async::Task<Outcome> delete_object(const Services& services,
                                          kube::Ref ref,
                                          kube::DeleteOptions options) {
  co_return outcome_of(co_await remove_if_there(services, std::move(ref), std::move(options)));
}

}  // namespace baokeeper::operations
