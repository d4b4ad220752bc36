// The root token and the recovery key of data that was lost. A restore may bring that data back, so
// they stay in a Secret of their own, and return to NAME-root-token when it does.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Moves them out of NAME-root-token. False: not done yet.
async::Task<bool> put_token_aside(Pass& pass);

/// Whether NAME-root-token has a token of the leader's data; a former one that works is put back
/// there. The answer stands for that data until BootstrapMemory forgets it. Nothing: not known.
async::Task<std::optional<bool>> has_token_of_data(Pass& pass);

}  // namespace baokeeper::workload
