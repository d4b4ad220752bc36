// A rate limit quota answers 429 before the request is looked at, so a write may be sent again too.
// Lifetime: the clock outlives the function. Reactor thread only.
#pragma once

#include "baokeeper/job/one_secret.hpp"

namespace baokeeper::job {

/// As `send`, but after a 429 it waits and repeats the request. It gives the 429 after five minutes
/// of nothing else; a quota's block_interval may be that long.
SendRequest within_rate_limits(async::Clock& clock, SendRequest send);

}  // namespace baokeeper::job
