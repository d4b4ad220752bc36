// The facts and effects behind decide_kept_copy.cpp: whether the original exists, the two pods that
// prove that network policies are enforced, and the mark on the cluster
// (api/backup/restore_copy.hpp). Lifetime: what it is given outlives every call. Reactor thread
// only.
#pragma once

#include "../outcome.hpp"
#include "observation.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

#include <memory>

namespace baokeeper::operations::restore {

/// What the store knows of it. `cluster`: null where there is none.
CopyView observe_copy(const kube::Store& store,
                      const api::Restore& restore,
                      const api::Cluster* cluster);

/// `view` with the original and the namespace's policies, as the API server has them now.
/// REQUIRES: view.unasked
async::Task<Result<CopyView>> ask_copy(kube::Api& api,
                                       std::shared_ptr<const api::Restore> restore,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       CopyView view);

/// Makes the canary; once that has an address, the pod that connects to it.
async::Task<Outcome> create_proof(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  std::shared_ptr<const api::Cluster> cluster,
                                  std::string canary);

/// The annotations of a merge patch that sets the marks, or removes them.
/// `original`: "" unless it is another one than the source's key names.
kube::Object marks_patch(const api::Restore& restore, bool is_copy, std::string_view original);

/// The original that a snapshot of a copy names, which only the Job reads; or that an earlier
/// restore has noted. "" where the source's key is all that tells.
std::string_view true_original(const Observation& seen);

}  // namespace baokeeper::operations::restore
