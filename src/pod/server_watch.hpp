// The supervisor's view of its server: the log, which passes through here unchanged on its way to
// stderr, and the database file, which Raft replaces when it installs a snapshot. What matters of
// both goes into the notes. Nothing here blocks, so signals are forwarded while nobody reads the
// log; the server then waits for its reader, as it would without us. Lifetime: a member of the
// supervisor.
#pragma once

#include "countdown.hpp"
#include "descriptor.hpp"
#include "labels/decide_labels.hpp"
#include "server_notes.hpp"
#include "setup_log.hpp"
#include "start/termination_message.hpp"

#include <poll.h>
#include <string>
#include <utility>

namespace baokeeper::pod {

class ServerWatch {
 public:
  /// `notes`: their directory; "" = nothing is watched.
  ServerWatch(const std::string& notes, const std::string& data_directory);

  /// In the forked child: its stderr leads here from now on.
  void connect() const;
  /// In the parent, after the fork.
  void started() { log_input_ = Descriptor(); }

  /// The server's program runs. `message_file`: of the container's termination message.
  void runs(const std::string& message_file);

  /// What to poll for before the next call of work().
  pollfd log_events() const;
  pollfd database_events() const { return {database_.get(), POLLIN, 0}; }
  void work();
  /// Of the log since the last call.
  RoleHint take_role_hint() { return std::exchange(role_hint_, RoleHint::None); }
  const ServerNotes& notes() const { return notes_; }
  /// The server has ended: notes what it did last, and passes on the rest of its log.
  void finish();
  /// After finish(). `initializes`: the server had requests for a self-initialization.
  void leave_message(int exit_code, bool initializes) const;

 private:
  static constexpr std::chrono::minutes kLongestStart{5};

  void read_database_events();
  /// Each gives false when it could do nothing.
  bool read_log();
  bool write_log();

  ServerNotes notes_;
  SetupLog setup_;
  TerminationMessage message_;
  Descriptor log_;
  Descriptor log_input_;
  Descriptor database_;
  std::string unwritten_;
  Countdown starting_{kLongestStart};
  bool may_have_audited_ = false;
  RoleHint role_hint_ = RoleHint::None;
};

}  // namespace baokeeper::pod
