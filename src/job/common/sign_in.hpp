// The login of an executor Job, which asks again where that may help, and tells in its error what a
// person can do about it. Lifetime: clock and client outlive the call. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/login_inputs.hpp"

namespace baokeeper::job {

/// With a role a login at `at`; without one the token that was given, of which nothing is known.
/// Reason LoginRefused: OpenBao does not accept it; others as the error says.
async::Task<Result<bao::Login>> sign_in(async::Clock& clock,
                                        bao::Client& client,
                                        bao::Endpoint at,
                                        LoginInputs login);

}  // namespace baokeeper::job
