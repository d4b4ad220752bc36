// A server that was killed for memory runs again within seconds, and the next one is killed when it
// has loaded the same leases. So the report lasts: for a day, or until the pod is replaced, as it
// is for another limit. The pods' status is the only record.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// After every other problem of the pass, because this one is the least urgent.
void note_memory_kill(Pass& pass);

}  // namespace baokeeper::workload
