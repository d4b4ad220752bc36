#include "check.hpp"

#include "../countdown.hpp"

#include <array>
#include <csignal>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::seconds kPromptCheck{2};
constexpr std::chrono::seconds kRecentCheck{4};

[[noreturn]] void work_and_end(const std::function<std::string()>& work, int result) {
  constexpr int kResult = STDERR_FILENO + 1;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  // A child that hangs must not keep the watchdog's socket and pipes open.
  ::dup2(result, kResult);
  ::syscall(SYS_close_range, kResult + 1, ~0U, 0);
  const std::string text = work();
  [[maybe_unused]] const auto written = ::write(kResult, text.data(), text.size());
  ::_exit(0);
}

}  // namespace

void Check::repeat(Elapsed now, Elapsed period, const std::function<std::string()>& work) {
  std::array<int, 2> ends{};
  if (result_ || (began_ != Elapsed{} && now - began_ < period) ||
      ::pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) != 0) {
    return;
  }
  result_ = Descriptor(ends[0]);
  const Descriptor for_child(ends[1]);
  began_ = now;
  if (::fork() == 0) {
    work_and_end(work, for_child.get());
  }
}

std::optional<std::string> Check::collect(Elapsed now) {
  std::array<char, 4096> buffer{};
  while (result_) {
    const auto size = ::read(result_.get(), buffer.data(), buffer.size());
    if (size < 0) {
      break;
    }
    if (size == 0) {
      result_ = Descriptor();
      last_began_ = began_;
      last_took_ = now - began_;
      return std::exchange(text_, {});
    }
    text_.append(buffer.data(), static_cast<std::size_t>(size));
  }
  return std::nullopt;
}

std::string Check::within(Elapsed patience, const std::function<std::string()>& work) {
  Check check;
  check.repeat({}, {}, work);
  const Countdown time(patience);
  while (check.result_ && time.wait(check.result_.get(), POLLIN)) {
    if (auto result = check.collect({})) {
      return std::move(*result);
    }
  }
  return {};
}

bool Check::was_prompt(Elapsed now) const {
  return now - last_began_ < kRecentCheck && last_took_ < kPromptCheck;
}

}  // namespace baokeeper::pod
