// Measures whether the server serves, notes for the readiness probe what keeps it from that, and
// says when it has to be killed: a leader that another server can replace, or any server that hangs
// and was told to end. It asks neither the operator nor Kubernetes, and writes nothing to Raft.
// Nothing here waits for a disk or a server. Lifetime: a member of the supervisor.
#pragma once

#include "../server_notes.hpp"
#include "check.hpp"
#include "peers.hpp"

#include "baokeeper/pod/supervisor.hpp"

#include <poll.h>

namespace baokeeper::pod {

/// Before the server starts. One that was killed a moment ago has the longest log, and would win
/// the election with the same disk or device.
void sit_out_election(const SupervisorOptions& options);

class Watchdog {
 public:
  /// It does nothing without notes, or for a command without "-config=FILE".
  explicit Watchdog(const SupervisorOptions& options);

  /// What to poll for before the next call of work().
  pollfd timer_events() const { return {timer_.get(), POLLIN, 0}; }
  pollfd peer_events() const { return {port_.descriptor(), POLLIN, 0}; }
  /// Kills `server` when it is time to.
  void work(pid_t server);

  /// The server is told to end. True where it hangs, and would only keep the others from electing.
  bool hangs_at_its_end();

 private:
  struct Place {
    PlaceState state;
    std::string path;
    Check check{};
    bool passed = false;
    Elapsed failing_since{};
    std::string device{};
    std::string device_writes{};
    Elapsed device_wrote_at{};
  };

  void collect(Elapsed now);
  void collect_place(Place& place, Elapsed now);
  void collect_seal(Elapsed now);
  void collect_voters(Elapsed now);
  void start_checks(Elapsed now);
  ServingState serving_state(Elapsed now) const;
  PeerAnswer own_answer(Elapsed now) const;
  /// The rest of the note about a leader's fault.
  std::string replace_leader(pid_t server, Elapsed now);
  void note_fault(const std::string& text);

  const SupervisorOptions& options_;
  ServerNotes notes_;
  WatchedConfig config_;
  std::string name_;
  Descriptor timer_;
  PeerPort port_;

  std::vector<Place> places_;
  Check role_check_, request_check_, seal_check_, voter_check_, peer_check_;
  bool answers_ = false, unsealed_ = false, leads_ = false;
  std::string index_;
  Elapsed applied_at_{};
  bool request_passed_ = false;
  Elapsed request_failing_since_{};
  int seal_failures_ = 0;  // in a row
  std::vector<Voter> voters_;
  std::string peer_answers_;
  Elapsed asked_at_{};  // by a leader with a fault

  std::optional<Fault> fault_;
  std::string noted_;
  bool ending_ = false, killed_ = false;
};

}  // namespace baokeeper::pod
