// The reader's login to its copy: a root token from the copy's own recovery key, for one request.
// Reactor thread only.
#pragma once

#include "../common/leader_search.hpp"

#include "baokeeper/job/one_secret.hpp"

namespace baokeeper::job {

/// Reads the copy's files, and leaves `live` empty.
Result<ReaderInputs> read_copy_inputs(const ReaderFlags& flags);
async::Task<Result<Leader>> find_live_leader(boost::asio::io_context& context,
                                             async::Clock& clock,
                                             bao::Client& client,
                                             ServerFlags live);

/// Tries for half a minute: a server says "sealed" for a moment after a restore, and a network
/// plugin applies the policies of a new pod with some delay.
async::Task<Result<bao::Token>> enter_copy(async::Clock& clock,
                                           SendRequest send,
                                           ReaderInputs inputs);
/// A failure is not told: the token goes with the copy.
async::Task<void> leave_copy(SendRequest send, bao::Endpoint copy, bao::Token token);

}  // namespace baokeeper::job
