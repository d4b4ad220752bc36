#include "hold.hpp"

#include "atomic_file.hpp"

#include <algorithm>
#include <charconv>
#include <ctime>

namespace baokeeper::pod {
std::chrono::milliseconds uptime() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return std::chrono::duration_cast<std::chrono::milliseconds>(
      std::chrono::seconds{now.tv_sec} + std::chrono::nanoseconds{now.tv_nsec});
}

Result<Done> hold(const std::string& file) {
  auto written = AtomicFile::create(file, 0644);
  RETURN_IF_ERROR(written);
  const auto done = written->write(std::to_string((uptime() + kHold).count()));
  return done ? written->commit() : done;
}

std::chrono::milliseconds held_for(const std::string& file) {
  const auto text = read_file(file);
  std::int64_t until = 0;
  if (text) {
    std::from_chars(text->data(), text->data() + text->size(), until);
  }
  const std::chrono::milliseconds left = std::chrono::milliseconds{until} - uptime();
  return left > kHold ? std::chrono::milliseconds::zero()
                      : std::max(left, std::chrono::milliseconds::zero());
}

}  // namespace baokeeper::pod
