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

class ServerNotes {
 public:
  /// `directory`: "" = no notes are kept.
  explicit ServerNotes(std::string directory) : directory_(std::move(directory)) {}

  // For the supervisor.

  /// A server starts: what was noted of the one before it is void.
  void begin() const;
  void note(const SetupEvent& event) const;
  /// Raft has replaced the server's database by a snapshot from the leader.
  void note_snapshot() const;

  // For the probe.

  /// When the server got a snapshot that its caches may be older than.
  std::optional<std::chrono::system_clock::time_point> snapshot() const;
  /// The server answered sys/health with `health`. `snapshot_before`: snapshot() before it was
  /// asked.
  void review(int health,
              std::optional<std::chrono::system_clock::time_point> snapshot_before,
              const Target& server,
              const Countdown& time) const;
  /// Patches the pod where there is something new to report. What fails is sent by the next probe.
  /// `account`: the directory with the pod's token.
  void report(const std::string& account) const;

 private:
  struct Note {
    std::chrono::system_clock::time_point at;
    std::string text;
  };
  std::optional<Note> read(std::string_view name) const;
  void write(std::string_view name, std::string_view text) const;
  void remove(std::string_view name) const;
  std::string setup_error() const;

  std::string directory_;
};

}  // namespace baokeeper::pod
