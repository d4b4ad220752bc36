// What `baokeeper pod survey` and `pod save` do, on the data directories of simulated volumes. The
// real commands are tested on real files, in test/unit/pod and test/live/quorum_test.py. Lifetime:
// the arguments outlive the run. Reactor thread only.
#pragma once

#include "sim/bao/node/kubelet.hpp"

namespace baokeeper::sim {

bool is_volume_pod(const kube::Object& pod);
async::Task<ProgramEnd> run_volume_program(Kubelet& kubelet,
                                           kube::Api& api,
                                           Fleet& fleet,
                                           kube::Object pod);

}  // namespace baokeeper::sim
