// The end of a Vault at an address, whose volumes the move cannot read. Rate limits turn its
// clients away, and a person stops it.
#pragma once

#include "../outage/outage.hpp"

namespace baokeeper::mover {

/// For a single server. Fails where so many tokens end that a snapshot, which `takes` so long,
/// would hardly fit between two of them. It only reads.
async::Task<Result<Done>> check_calm(Tools& tools, Server leader, async::Duration takes);

/// Leaves a snapshot that has every write, once no server answers any more. True where each one
/// refuses connections. After a failure Vault may still be frozen.
async::Task<Result<bool>> freeze_until_stopped(Outage& outage);

}  // namespace baokeeper::mover
