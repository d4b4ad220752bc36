// Finds in a server's log what it says about its setup after unsealing, and its seal. A failed
// setup is logged at level ERROR, so every log level shows it; both log formats are understood.
// Pure.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::pod {

struct SetupEvent {
  enum class Kind {
    Started,          // the server drops its caches next; level INFO
    FailedAsStandby,  // 2.7 tries again by itself, 2.6 only when it wins an election
    FailedAsLeader,   // it won an election, and gives leadership up again
    SealFailed,       // its own test of the seal could not decrypt; level WARN
  };
  Kind kind = Kind::Started;
  std::chrono::system_clock::time_point at{};  // of Started; long ago where it is not known
  std::string error{};                         // without secrets
};

class SetupLog {
 public:
  /// The next bytes of the log, cut anywhere.
  std::vector<SetupEvent> read(std::string_view bytes);
  /// The line with which Go began to report a crash; "" without one.
  const std::string& panic() const { return panic_; }

 private:
  std::optional<SetupEvent> read_line(std::string_view line);
  std::optional<SetupEvent> failure(SetupEvent::Kind kind, std::string error) const;

  std::string line_;
  std::string panic_;
  std::string last_error_;                 // which other error the core logged last
  std::optional<SetupEvent::Kind> begun_;  // an error of several lines follows
};

}  // namespace baokeeper::pod
