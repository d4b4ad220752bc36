#include "baokeeper/runtime/spare_memory.hpp"

#include <link.h>
#include <malloc.h>
#include <optional>
#include <sys/mman.h>
#include <unistd.h>

namespace baokeeper::runtime {
namespace {

/// So little in a second is no burst: clusters that wait for something are looked at now and then.
constexpr std::uint64_t kQuiet = 16;
/// An operator that is never quiet would keep what its worst second took.
constexpr unsigned kBusyRounds = 3;

/// Of the program itself, which comes first. Segments that were never writable are as the file has
/// them, so that the kernel can read them again.
int forget_segments(dl_phdr_info* program, std::size_t, void*) {
  const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  for (int i = 0; i < program->dlpi_phnum; ++i) {
    const auto& segment = program->dlpi_phdr[i];
    if (segment.p_type != PT_LOAD || (segment.p_flags & PF_W) != 0) {
      continue;
    }
    const std::uintptr_t address = program->dlpi_addr + segment.p_vaddr;
    const std::uintptr_t begin = (address + page - 1) / page * page;
    const std::uintptr_t end = (address + segment.p_filesz) / page * page;
    if (begin < end) {
      (void)::madvise(reinterpret_cast<void*>(begin), end - begin, MADV_DONTNEED);
    }
  }
  return 1;  // no further object
}

}  // namespace

void forget_cold_code() { ::dl_iterate_phdr(forget_segments, nullptr); }

void keep_large_blocks_apart() { ::mallopt(M_MMAP_THRESHOLD, 64 << 10); }

async::Task<void> return_spare_memory(async::Clock& clock,
                                      std::function<std::uint64_t()> work_done) {
  std::optional<std::uint64_t> seen;  // the start itself was a burst
  for (unsigned round = 1;; ++round) {
    co_await clock.sleep_for(std::chrono::seconds{9});
    const std::uint64_t before = work_done();
    co_await clock.sleep_for(std::chrono::seconds{1});
    if (seen != before && work_done() - before <= kQuiet) {
      seen = before;
      ::malloc_trim(0);
      forget_cold_code();
    } else if (round % kBusyRounds == 0) {
      ::malloc_trim(0);
    }
  }
}

}  // namespace baokeeper::runtime
