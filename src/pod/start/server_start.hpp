// Starts a server below process 1 of its container, and takes that process's signals.
#pragma once

#include "../descriptor.hpp"
#include "../server_watch.hpp"

#include <csignal>
#include <string>
#include <vector>

namespace baokeeper::pod {

inline constexpr int kNotRunnable = 126;

/// Writes a line of our own to the container's log.
void say(const std::string& sentence);

/// Blocks SIGCHLD and the signals that are handed on to the server, for the rest of the process's
/// life, so that none is lost between two servers.
class Signals {
 public:
  Signals();

  /// Readable while next() has a signal.
  int descriptor() const { return descriptor_.get(); }
  /// The next signal that is meant for the server, or 0.
  int next() const;
  /// In a forked child: it gets signals as if it had been started without us.
  void restore() const;

 private:
  sigset_t before_{};
  Descriptor descriptor_;
};

/// While it lives a TERM ends this process, also one that Signals has held back. Process 1 gets no
/// signal that it does not ask for.
class EndAtTerm {
 public:
  EndAtTerm();
  EndAtTerm(const EndAtTerm&) = delete;
  EndAtTerm& operator=(const EndAtTerm&) = delete;
  EndAtTerm(EndAtTerm&&) = delete;
  EndAtTerm& operator=(EndAtTerm&&) = delete;
  ~EndAtTerm();

 private:
  sighandler_t handler_;
  sigset_t blocked_{};
};

/// Gives the server's process, or a negative number. One whose command cannot be run ends at once,
/// with 127 or kNotRunnable. `message_file`: of the termination message, or "". `own_group`: it
/// leads a process group, which its plugins join.
pid_t start_server(const std::vector<std::string>& command,
                   const Signals& signals,
                   ServerWatch& watch,
                   const std::string& message_file,
                   bool own_group = false);

}  // namespace baokeeper::pod
