// The end of a move: the directory with the manifests to commit and the list of what is left to do.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// Blocks where the directory cannot be written. It leaves nothing behind.
Findings check_directory(const Move& move);
/// Writes the files, but for those that somebody has edited, and prints the list.
Result<Done> write_last_page(Move& move);

}  // namespace baokeeper::plugin::moving
