#include "self_init_change.hpp"

#include "../ways.hpp"

namespace baokeeper::workload {

void note_self_init_change(Pass& pass) {
  if (pass.as_accepted) {
    return;  // requests are not kept with the accepted spec: that is no change
  }
  const api::SelfInitRecord now = api::self_init_record(pass.cluster);
  if (!pass.workload.self_init_applied) {
    pass.workload.self_init_applied = now;  // made by others, or by a version that kept no record
  }
  if (pass.workload.self_init_applied->hash != now.hash) {
    pass.problem(stalling("SelfInitChanged",
                          "spec.selfInit was changed, but it counts only when a cluster is "
                          "created. Set it back, and make the change in OpenBao itself.",
                          {way::edit("spec.selfInit")}));
  }
}

}  // namespace baokeeper::workload
