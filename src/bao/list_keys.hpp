// Reads the answer to a list while it arrives. Reactor thread only.
#pragma once

#include "baokeeper/bao/client.hpp"

namespace baokeeper::bao {

/// Malformed where the answer is cut short, or has no data. `sink` may have had some keys by then.
async::Task<Result<Done>> read_keys(Stream& answer, KeySink sink);

}  // namespace baokeeper::bao
