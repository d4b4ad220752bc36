// What a pass knows of its cluster, as metrics: alerts and the dashboard read them. Nobody is asked
// for a metric; what a pass did not look at stays as the last one told it. Reactor thread only.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// How the cluster is. REQUIRES: facts are complete; `status`: what summarize() made of them.
void measure(Pass& pass, const Observation& seen, const kube::Object& status);

/// When the server certificate and its CA end. REQUIRES: step_certificates has looked at them.
void measure_certificates(Pass& pass);

/// The pass ended, and nothing failed in it.
void measure_pass(Pass& pass);

}  // namespace baokeeper::workload
