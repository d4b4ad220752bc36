// The reader's login to its copy: a root token from the copy's own recovery key, for one request.
// Reactor thread only.
#pragma once

#include "baokeeper/job/one_secret.hpp"

namespace baokeeper::job {

/// Tries for half a minute: a server says "sealed" for a moment after a restore, and a network
/// plugin applies the policies of a new pod with some delay.
async::Task<Result<bao::Token>> enter_copy(async::Clock& clock,
                                           SendRequest send,
                                           ReaderInputs inputs);
/// A failure is not told: the token goes with the copy.
async::Task<void> leave_copy(SendRequest send, bao::Endpoint copy, bao::Token token);

}  // namespace baokeeper::job
