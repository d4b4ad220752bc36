// Gives memory back to the machine after a burst of work: a thousand clusters at once need buffers
// and parsed objects that a quiet operator does not, and the allocator keeps them unless asked.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <cstdint>
#include <functional>

namespace baokeeper::runtime {

/// Makes the allocator take large blocks (answers with hundreds of objects) from the machine and
/// give them back at once, instead of growing its heap around them. Call it first in main.
void keep_large_blocks_apart();

/// Lets go of the program's code and constants as far as they are in memory; what is needed comes
/// back from the page cache, a few µs a page. Most of a start's code is never needed again.
void forget_cold_code();

/// For ever: every 10 s, when `work_done` (a counter) has grown since the last time and hardly
/// did in the last second, returns free pages (some ms for 100 MiB) and forgets cold code. A busy
/// operator returns them every 30 s. Spawn it in a TaskGroup.
async::Task<void> return_spare_memory(async::Clock& clock,
                                      std::function<std::uint64_t()> work_done);

}  // namespace baokeeper::runtime
