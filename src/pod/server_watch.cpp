#include "server_watch.hpp"

#include "countdown.hpp"

#include <climits>

#include <algorithm>
#include <array>
#include <cstring>
#include <fcntl.h>
#include <string_view>
#include <sys/inotify.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

/// Raft's state machine. A snapshot is written beside it, and renamed to it.
constexpr std::string_view kDatabaseFile = "vault.db";
constexpr std::chrono::seconds kTimeForLastLines{2};

}  // namespace

ServerWatch::ServerWatch(const std::string& notes, const std::string& data_directory)
    : notes_(notes) {
  if (notes.empty()) {
    return;
  }
  notes_.begin();
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) == 0) {
    log_ = Descriptor(ends[0]);
    log_input_ = Descriptor(ends[1]);
    ::fcntl(log_.get(), F_SETFL, O_NONBLOCK);
  }
  database_ = Descriptor(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK));
  if (::inotify_add_watch(database_.get(), data_directory.c_str(), IN_MOVED_TO) < 0) {
    database_ = Descriptor();
  }
}

void ServerWatch::connect() const {
  if (log_input_) {
    ::dup2(log_input_.get(), STDERR_FILENO);
  }
}

void ServerWatch::runs(const std::string& message_file) {
  if (log_) {
    message_.begin(message_file);
  }
}

pollfd ServerWatch::log_events() const {
  return unwritten_.empty() ? pollfd{log_.get(), POLLIN, 0} : pollfd{STDERR_FILENO, POLLOUT, 0};
}

void ServerWatch::read_database_events() {
  std::array<char, 4096> buffer{};
  const auto size = database_ ? ::read(database_.get(), buffer.data(), buffer.size()) : 0;
  for (std::ptrdiff_t at = 0; at < size;) {
    inotify_event event{};
    std::memcpy(&event, buffer.data() + at, sizeof event);
    at += sizeof event;
    if (event.len > 0 && std::string_view(buffer.data() + at) == kDatabaseFile) {
      notes_.note_snapshot();
    }
    at += event.len;
  }
}

bool ServerWatch::read_log() {
  if (!log_ || !unwritten_.empty()) {
    return false;
  }
  // A pipe that is ready for writing takes this much without blocking.
  std::array<char, PIPE_BUF> buffer{};
  const auto size = ::read(log_.get(), buffer.data(), buffer.size());
  if (size == 0) {
    log_ = Descriptor();
  }
  if (size <= 0) {
    return false;
  }
  unwritten_.assign(buffer.data(), static_cast<std::size_t>(size));
  message_.add(unwritten_);
  role_hint_ = std::max(role_hint_, role_hint_in(unwritten_));
  for (const SetupEvent& event : setup_.read(unwritten_)) {
    may_have_audited_ = may_have_audited_ || event.kind == SetupEvent::Kind::Started;
    notes_.note(event);
  }
  return true;
}

bool ServerWatch::write_log() {
  pollfd output{STDERR_FILENO, POLLOUT, 0};
  if (unwritten_.empty() || ::poll(&output, 1, 0) != 1) {
    return false;
  }
  const auto size = ::write(STDERR_FILENO, unwritten_.data(), unwritten_.size());
  if (size >= 0) {
    unwritten_.erase(0, static_cast<std::size_t>(size));
  } else if (errno != EAGAIN && errno != EINTR) {
    unwritten_.clear();  // its reader is gone
  }
  return true;
}

void ServerWatch::work() {
  read_database_events();
  read_log();
  write_log();
}

void ServerWatch::finish() {
  read_database_events();
  const Countdown time(kTimeForLastLines);
  while ((!unwritten_.empty() || read_log()) && !time.over() && time.wait(STDERR_FILENO, POLLOUT)) {
    write_log();
  }
  // Kubernetes keeps only the end of the log as the termination message.
  if (!setup_.panic().empty() && time.wait(STDERR_FILENO, POLLOUT)) {
    unwritten_ = "\nThe server ended with:\n" + setup_.panic() + "\n";
    message_.add(unwritten_);
    write_log();
  }
}

/// OpenBao says on stdout why it gives up its start, so only the whole log has the cause. No
/// request of a client is in it then.
void ServerWatch::leave_message(int exit_code, bool initializes) const {
  const bool gave_up = exit_code == 1 && !starting_.over() && (initializes || !may_have_audited_);
  message_.end(exit_code != 0 && !gave_up);
}

}  // namespace baokeeper::pod
