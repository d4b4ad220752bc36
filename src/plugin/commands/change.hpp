// Edits of a cluster's spec. Where Git or a release owns the object, an edit would be taken back
// or be lost at the next deployment: then the person gets the lines to commit instead.
#pragma once

#include "../world.hpp"

#include "baokeeper/api/activity/activity.hpp"

#include <string>

namespace baokeeper::plugin {

/// Who puts the object back as it is in Git or in a chart: "Argo CD", "Flux", "Helm"; "" where
/// nobody does.
std::string keeper_of(const kube::Object& object);

/// Merges `spec` into the cluster's, or prints it where somebody keeps the object and --force is
/// not given. `done` is said after it has worked. Gives the exit code.
int change_spec(World& world,
                const Request& request,
                const kube::Object& cluster,
                const kube::Object& spec,
                std::string_view done);

/// Asks the operator's table what would become of `action`, before anything is changed. A refusal
/// is told, and gives false. A wait is only announced.
bool may_ask_for(World& world, api::Action action, const kube::Object& cluster);

/// Sets an annotation. Git does not own annotations that it does not name, so this always works.
Answer annotate(World& world,
                const std::string& name,
                std::string_view annotation,
                const std::string& value);

}  // namespace baokeeper::plugin
