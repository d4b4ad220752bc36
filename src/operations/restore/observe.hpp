// From the store and what was answered to the observation that decisions read. No await, hence of
// one moment. Pure but for reading the store and, of observe_servers(), for noting in `memory`
// since when something lasts.
#pragma once

#include "../membership_view.hpp"
#include "memory.hpp"
#include "observation.hpp"

#include "baokeeper/kube/store.hpp"

namespace baokeeper::operations::restore {

/// `cluster`: null when there is none. Without what has to be asked.
Observation observe(const kube::Store& store,
                    const api::Restore& restore,
                    const api::Cluster* cluster,
                    const Memory& memory,
                    WallTime now);

/// `cluster` as decisions see it.
ClusterView view_cluster(const api::Cluster& cluster);
/// The first volume's claim, of the cluster that `restore` makes. `object`: null where there is
/// none.
std::optional<servers::ClaimView> view_claim(const api::Restore& restore,
                                             const kube::Object* object);

/// Fills in servers and login from `answers`.
void observe_servers(const kube::Store& store,
                     const api::Cluster& cluster,
                     const Membership& answers,
                     Memory& memory,
                     async::TimePoint now,
                     Observation& seen);

/// What `job` (null: none) and `pods` come to, in `seen`.
void read_restore_job(const api::Restore& restore,
                      const api::Cluster& cluster,
                      bool made,
                      const kube::Object* job,
                      const std::vector<kube::Object>& pods,
                      Observation& seen);

}  // namespace baokeeper::operations::restore
