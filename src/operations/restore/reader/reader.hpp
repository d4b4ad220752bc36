// What the operator does for a restore with spec.secretsFor: it gives the copy the live cluster's
// static key, makes the reader, and deletes the restore at the end. It never speaks to the reader,
// and has no login to the copy. Lifetime: `services` outlives the calls. Reactor thread only.
#pragma once

#include "../../outcome.hpp"
#include "../observation.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

#include <memory>

namespace baokeeper::operations::restore {

ReaderView observe_reader(const kube::Store& store, const api::Restore& restore);

/// Before the copy is made: the Secrets of its seal, and in `spec` what it takes from the live
/// cluster. `spec` outlives the call.
async::Task<Outcome> prepare_copy(const Services& services,
                                  std::shared_ptr<const api::Restore> restore,
                                  kube::Object& spec);
async::Task<Outcome> create_reader(const Services& services,
                                   std::shared_ptr<const api::Restore> restore,
                                   std::shared_ptr<const api::Cluster> copy);
async::Task<Outcome> delete_restore(const Services& services,
                                    std::shared_ptr<const api::Restore> restore);

}  // namespace baokeeper::operations::restore
