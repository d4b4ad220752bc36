// What a rehearsal makes (api/rehearsal/copy.hpp). The live cluster owns all of it, so that it goes
// with that cluster even while no operator runs. Create them, never apply them. Pure.
#pragma once

#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <string_view>

namespace baokeeper::resources {

/// `made` with `live` as its only owner. An owner that is no controller is left alone by the
/// live cluster's own pass.
Desired owned_by_live(Desired made, const api::Cluster& live);

/// The OpenBaoCluster of the copy. `canary`: its address; "" where isolation is not checked.
Desired rehearsal_copy(const api::Cluster& live, std::string_view attempt, std::string_view canary);

/// The examiner's NetworkPolicy. `live` are the inputs of the live cluster.
Desired examiner_policy(const Inputs& live);
/// The examiner: `baokeeper job rehearse`, as the account of backups. `proven_pod`: see
/// api::kProvenPodAnnotation.
Desired examiner_pod(const Inputs& live, std::string_view proven_pod);

}  // namespace baokeeper::resources
