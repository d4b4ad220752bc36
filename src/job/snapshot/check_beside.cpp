#include "check_beside.hpp"

#include <system_error>
#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::size_t kBatch = 128u << 10;  // the thread is woken for each; there are three
constexpr std::size_t kPiece = 64u << 10;   // servers and stores seldom send a longer one

}  // namespace

CheckBeside::~CheckBeside() { end(); }

bool CheckBeside::feed(std::string_view bytes) {
  if (!thread_.joinable()) {
    fed_ += bytes.size();
    if (fed_ >= small_) {
      start();
    }
    return check_.feed(bytes);
  }
  filling_.reserve(kBatch + kPiece);
  filling_.append(bytes);
  if (filling_.size() >= kBatch) {
    hand_over();
  }
  return !doubts_;
}

snapshot::Verdict CheckBeside::finish() {
  if (thread_.joinable() && !filling_.empty()) {
    hand_over();
  }
  end();
  return check_.finish();
}

/// Without a thread, where there may be no more of them, the check goes on here.
void CheckBeside::start() {
  try {
    thread_ = std::thread([this] { work(); });
  } catch (const std::system_error&) {
    small_ = UINT64_MAX;
  }
}

void CheckBeside::hand_over() {
  {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return handed_over_.empty(); });
    std::swap(handed_over_, filling_);
  }
  changed_.notify_one();
}

void CheckBeside::end() {
  if (!thread_.joinable()) {
    return;
  }
  {
    const std::lock_guard lock(mutex_);
    ended_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void CheckBeside::work() {
  std::string batch;
  for (;;) {
    {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return ended_ || !handed_over_.empty(); });
      if (handed_over_.empty()) {
        return;
      }
      std::swap(batch, handed_over_);
    }
    changed_.notify_one();
    if (!check_.feed(batch)) {
      doubts_ = true;
    }
    batch.clear();
  }
}

}  // namespace baokeeper::job
