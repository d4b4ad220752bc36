// The pod template and the configuration that servers keep although today's rendering differs: of
// another operator's making, while an upgrade walks through them, or because their StatefulSet was
// lost. Decision and reading; the steps that render use the answer.
#pragma once

#include "../pass.hpp"
#include "live_set.hpp"

#include "baokeeper/resources/accepted.hpp"

#include <optional>
#include <string>

namespace baokeeper::workload {

/// Whether what was accepted last is rendered instead of `desired`, today's StatefulSet. Until the
/// cluster is being initialised nothing has lived, and every change is rendered at once. Pure.
bool keeps_template(const api::Cluster& cluster,
                    const LiveSet& live,
                    const kube::Object& desired,
                    const std::string& image);

/// What the pods of a StatefulSet run by that another operator made: it counts as rendered from
/// today's settings, so that nobody restarts before a person changes them. `inputs` are those of
/// today's rendering. Notes a call that failed in pass.error.
async::Task<std::optional<resources::Accepted>> accept_running(Pass& pass,
                                                               resources::Inputs inputs);

/// What was accepted last for the StatefulSet of `revision`: from <c>-accepted, else from the
/// StatefulSet and the configuration that it names; nothing where neither is whole.
/// `template_hash`: of the live template, "" where there is none. Notes a call that failed in
/// pass.error.
async::Task<std::optional<resources::Accepted>> read_accepted(Pass& pass,
                                                              std::string revision,
                                                              std::string template_hash);

}  // namespace baokeeper::workload
