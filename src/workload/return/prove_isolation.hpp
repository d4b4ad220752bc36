// The check of base/isolation_report.hpp for a cluster on copied volumes. Its two pods are all its
// state, so a restart of the operator changes nothing.
#pragma once

#include "../pass.hpp"

#include <string>

namespace baokeeper::workload {

/// True: spec names no servers of the original, policies are enforced in the namespace, and nothing
/// lets the servers out; a person may accept the risk of the last two. False: the check goes on, or
/// has failed, which is reported. It is repeated until it passes.
async::Task<bool> prove_isolation(Pass& pass, std::string original);

/// Deletes what the check has made. False: a request failed, which is noted.
async::Task<bool> remove_proof(Pass& pass);

}  // namespace baokeeper::workload
