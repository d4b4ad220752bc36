// A cluster without status that finds data under its name: it gets its status back from what is
// there (decide_return.hpp), starts its servers as the data needs them, and counts as initialized
// once one of them leads. Only then are differences from spec carried out, as in any other cluster.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// For a cluster without status. True: nothing was there before, so it is a new one. False: the
/// pass ends here, and the next one has the status, or looks again.
async::Task<bool> step_return(Pass& pass);

/// While no server of a returning cluster leads.
void await_leader(Pass& pass);

/// A server leads, and the cluster is about to count as initialized. False: a write failed.
async::Task<bool> end_return(Pass& pass);

}  // namespace baokeeper::workload
