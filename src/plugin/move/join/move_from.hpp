// spec.moveFrom of the command's cluster, and the Secrets that it names. They have names of their
// own, so that the command never replaces or deletes a Secret of somebody else.
#pragma once

#include "../move.hpp"

#include <string>

namespace baokeeper::plugin::moving::joining {

/// move.manifest with a spec.moveFrom that names move.old. Pure.
Object joining_manifest(const Move& move);

/// From move.ca, move.token and move.keys. Token and keys are stored only when the servers accept
/// them, because a second run skips the checks. `needs_keys`: the data has its old seal.
Result<Done> provide_move_secrets(Move& move, bool needs_keys);
Result<Done> remove_move_secrets(Move& move);

}  // namespace baokeeper::plugin::moving::joining
