// Whether the operators have their rights where they watch. A Deployment only says where they
// should: a namespace that was deleted and created again has lost its Role, and an operator without
// one cannot even report that. So the API server is asked.
#pragma once

#include "../watched.hpp"
#include "../world.hpp"
#include "findings.hpp"

namespace baokeeper::plugin {

/// Only what is missing, or could not be tried. An operator that names its namespaces is tried in
/// those of `meant` (none = all); one that does not, across namespaces and in `with_clusters`.
Findings try_operator_rights(World& world,
                             const Request& request,
                             const kube::json::array& deployments,
                             const Namespaces& meant,
                             const Namespaces& with_clusters);

}  // namespace baokeeper::plugin
