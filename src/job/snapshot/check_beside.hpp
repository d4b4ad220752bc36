// The check of a snapshot in a thread of its own: to unpack and hash a gibibyte takes as long as to
// carry it from the server into the store, and both go on side by side. Small snapshots are checked
// where they are fed: they are not worth a thread. Reactor thread only; feeding waits where the
// check is behind, which keeps its memory bounded.
#pragma once

#include "baokeeper/snapshot/container_check.hpp"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

namespace baokeeper::job {

class CheckBeside {
 public:
  /// From `small` bytes on there is a thread.
  explicit CheckBeside(snapshot::CheckLimits limits = {}, std::uint64_t small = 16u << 20)
      : check_(limits), small_(small) {}
  CheckBeside(const CheckBeside&) = delete;
  ~CheckBeside();

  /// As those of snapshot::ContainerCheck; a doubt may be told some bytes later.
  bool feed(std::string_view bytes);
  snapshot::Verdict finish();
  const snapshot::Facts& facts() const { return check_.facts(); }

 private:
  void start();
  void work();
  void hand_over();
  void end();

  snapshot::ContainerCheck check_;  // the thread's, while there is one
  std::uint64_t small_;
  std::uint64_t fed_ = 0;
  std::string filling_;
  std::thread thread_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string handed_over_;  // empty once the thread has taken it
  bool ended_ = false;
  std::atomic<bool> doubts_ = false;
};

}  // namespace baokeeper::job
