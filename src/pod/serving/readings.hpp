// What the watchdog knows of its own server: it repeats each measurement, more often while
// something is suspect, and keeps the results. Nothing here waits for a disk or a server. All times
// are the machine's uptime. Lifetime: a member of the watchdog.
#pragma once

#include "check.hpp"
#include "server_files.hpp"

namespace baokeeper::pod {

/// Between two checks while something is suspect here, or at the leader.
inline constexpr Elapsed kInTrouble{900};

class Readings {
 public:
  /// `name`: of the pod.
  Readings(WatchedConfig config, const std::string& data_directory, const std::string& name);

  /// `leader_index`: what another server that leads has applied, or 0.
  void collect(Elapsed now, std::uint64_t leader_index);
  /// `asked`: a leader with a fault wants fresh results. `ending`: the server was told to end.
  /// `election`: one is likely.
  void start_checks(Elapsed now, bool asked, bool ending, bool election);

  ServingState serving_state(Elapsed now) const;
  /// The server is unsealed, and no check is slow or has failed.
  bool passes(Elapsed now) const { return unsealed_ && answers_ && !is_suspect(now); }
  /// Every check has just passed, and quickly, and no disk has stalled lately.
  bool passes_promptly(Elapsed now) const;
  /// As the server said when it answered last.
  bool leads() const { return leads_; }
  std::uint64_t index() const { return index_; }
  const std::vector<Member>& members() const { return members_; }
  /// "" unless the seal has failed twice in a row: a KMS that fails one call is not away.
  std::string seal_error() const { return seal_failures_ >= 2 ? seal_error_ : ""; }
  /// It has failed once, or is slow to answer just now.
  bool doubts_seal(Elapsed now) const;

 private:
  struct Place {
    PlaceState state;
    std::string path;
    Check check{};
    bool passed = false;
    Elapsed failing_since{};
    Elapsed stalled_at{};  // when a write was last seen to hang or fail
    std::string device{};
    std::string device_writes{};
    Elapsed device_wrote_at{};
  };

  static void collect_place(Place& place, Elapsed now);
  void collect_members(Elapsed now);
  bool is_suspect(Elapsed now) const;
  bool doubts_collectors() const;
  bool forwards() const { return config_.forwards_reads && !leads_; }

  WatchedConfig config_;
  std::vector<Place> places_;  // the data volume is the first
  Check role_check_, request_check_, second_request_, seal_check_, member_check_, collector_check_;
  bool answers_ = false, unsealed_ = false, leads_ = false;
  std::uint64_t index_ = 0;
  bool has_applied_ = false;
  bool knows_index_ = false;  // from the last answer
  Elapsed began_{};
  Elapsed applied_at_{};
  Elapsed followed_at_{};  // when the index last moved, or was not known to be behind
  bool request_passed_ = false;
  bool reaches_collector_ = false;  // since the leader's requests began to fail
  Elapsed second_answered_at_{};
  Elapsed request_failing_since_{};
  int seal_failures_ = 0;  // in a row
  std::string seal_error_;
  std::vector<Member> members_;
};

}  // namespace baokeeper::pod
