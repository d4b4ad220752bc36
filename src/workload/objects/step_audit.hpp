// Keeps status.workload.audit (resources/audit_history.hpp) ahead of every template: a device is
// noted before any pod is rendered with it. It writes only when spec names a new device or file.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// False: the history is not known or could not be stored, so nothing may be rendered.
async::Task<bool> step_audit(Pass& pass);

}  // namespace baokeeper::workload
