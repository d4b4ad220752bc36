// What has become of the executor Job and of the hook's, in the words of decisions. Pure but for
// reading the store.
#pragma once

#include "memory.hpp"
#include "observation.hpp"

#include "baokeeper/job/result.hpp"
#include "baokeeper/kube/store.hpp"

namespace baokeeper::operations::blue_green {

/// Adds what an action reported to `view`, whose state is set.
void add_result(JobView& view, const job::JobResult& result);

/// The executor Job that is under way. Nothing: none is, or it has not been made.
std::optional<JobView> read_executor(const kube::Store& store,
                                     const api::Cluster& cluster,
                                     const api::BlueGreenStatus& status,
                                     const Memory& memory);

/// The Job of the receipt. Nothing: it is not there, it went before its end was seen, or what is
/// there was not made for this receipt.
std::optional<HookView> read_hook(const kube::Store& store,
                                  const api::Cluster& cluster,
                                  const api::BlueGreenStatus& status,
                                  const Memory& memory);

/// This process stored the receipt as Committed, and has not asked for the Job yet.
bool is_unsent(const api::BlueGreenStatus& status, const Memory& memory);

}  // namespace baokeeper::operations::blue_green
