// What the supervisor has seen of its server, for the readiness probe: they are different processes
// of one container, so each note is a small file. The supervisor writes a note when something
// happens. The probe compares it with what the server answers now, and reports what still holds in
// annotations of the pod (base/server_report.hpp). A note that cannot be written is lost.
#pragma once

#include "countdown.hpp"
#include "health_request.hpp"
#include "setup_log.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace baokeeper::pod {

std::chrono::system_clock::time_point time_of_day();

/// Of a standby that answers reads.
bool has_completed_setup(const Target& server, const Countdown& time);

class ServerNotes {
 public:
  /// `directory`: "" = no notes are kept.
  explicit ServerNotes(std::string directory) : directory_(std::move(directory)) {}

  // For the supervisor.

  /// A server starts: what was noted of the one before it is void.
  void begin() const;
  void note(const SetupEvent& event) const;
  /// How the trial start ended; "" = it showed no fault. It outlasts the container.
  void note_trial(std::string_view error) const;
  void forget_trial() const;
  bool has_passed_trial() const;
  void note_trial_awaited(bool awaited) const;
  /// The server starts without data. The probe takes that back.
  void note_joining(bool joins) const;
  /// Raft has replaced the server's database by a snapshot from the leader.
  void note_snapshot() const;
  /// What the watchdog has found; "" once it is over. `stays`: it is Ready all the same.
  void note_not_serving(std::string_view cause, bool stays = false) const;
  void note_silent_peers(std::string_view names) const;
  void note_seal_error(std::string_view error) const;
  /// The server has not been started, and is not meant to be yet.
  void note_waiting(bool waits) const;
  /// Whether a server has been started in this pod. Without notes that is assumed.
  bool has_started() const;
  /// These three outlast the container.
  void note_started() const;
  void note_leader_killed(std::string_view cause) const;
  void note_other_leader_killed() const;
  /// The server restarts inside its container. They are counted for the whole pod.
  void note_restart(int exit_code) const;
  /// A request to it has failed. That outlasts the container.
  void note_api_server_away() const;
  std::optional<std::chrono::milliseconds> since_api_server_away() const;
  /// The server has begun or ceased to lead. That outlasts the container.
  void note_leading(bool leads) const;
  /// Zero of a server that leads, or has ended as the leader.
  std::optional<std::chrono::milliseconds> since_leading() const;
  /// Whether the server has a stale cache, and the operator has just now allowed its restart.
  bool is_asked_to_restart(const std::string& account, const Countdown& time) const;

  // For both. Each text is "" where nothing is wrong.

  std::string not_serving() const;
  std::string seal_error() const;
  std::string setup_error() const;
  std::string trial_error() const;
  /// The server has yet to be started again for its trial.
  bool awaits_trial() const;
  /// Of any server of the cluster, as far as this pod has heard.
  std::optional<std::chrono::milliseconds> since_leader_killed() const;
  std::optional<std::chrono::milliseconds> since_own_kill() const;

  // For the probe.

  bool is_waiting() const;
  /// It has restarted inside its container, and gets the time to start that a new one gives.
  bool has_just_restarted() const;
  bool is_joining() const;
  /// Although it does not serve, because no other server would do better.
  bool stays_in_services() const;
  /// It was seen as a standby after that snapshot.
  bool is_stale() const;
  /// When the server got a snapshot that its caches may be older than.
  std::optional<std::chrono::system_clock::time_point> snapshot() const;
  /// The server answered sys/health with `health`. `snapshot_before`: snapshot() before it was
  /// asked.
  void review(int health,
              std::optional<std::chrono::system_clock::time_point> snapshot_before,
              const Target& server,
              const Countdown& time) const;
  /// Patches the pod where there is something new to report. What fails is sent by the next probe.
  /// `account`: the directory with the pod's token. False where the pod lacks something.
  bool report(const std::string& account) const;

 private:
  struct Note {
    std::chrono::system_clock::time_point at;
    std::string text;
  };
  std::optional<Note> read(std::string_view name) const;
  std::optional<std::chrono::milliseconds> age_of(std::string_view name) const;
  void write(std::string_view name, std::string_view text) const;
  void remove(std::string_view name) const;
  void write_or_remove(std::string_view name, std::string_view text) const;

  std::string directory_;
};

}  // namespace baokeeper::pod
