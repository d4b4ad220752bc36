// One real `bao server` process. It is always gone when this object is: the destructor kills and
// reaps it, and the kernel kills it should the test itself die.
#pragma once

#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace baokeeper::contract {

class BaoProcess {
 public:
  BaoProcess() = default;
  BaoProcess(const BaoProcess&) = delete;
  BaoProcess& operator=(const BaoProcess&) = delete;
  ~BaoProcess() { stop(); }

  /// Starts `command`, its output appended to `log`. REQUIRES: not running
  void start(std::vector<std::string> command, const std::string& log);
  /// Sends a signal to the process, if it runs.
  void signal(int number);
  /// The exit code once it has ended (128 + n after signal n), nothing while it runs or before the
  /// first start.
  std::optional<int> exit_code();
  /// SIGKILL and wait.
  void stop();

 private:
  pid_t pid_ = 0;  // 0: none to reap
  std::optional<int> exit_code_;
};

}  // namespace baokeeper::contract
