// When a voter may start on volumes that may have come back from a backup. Raft trusts that no
// volume loses what it has acknowledged. If some did, a server with an old one can be elected, and
// it then replaces later writes, or leaves the servers that had them with other data. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace baokeeper::pod {

/// The end of a server's log. Raft elects by the same order.
struct LogEnd {
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  auto operator<=>(const LogEnd&) const = default;
};

struct OtherVoter {
  enum class State : std::uint8_t { Silent, Waits, Runs };
  std::string name;
  State state = State::Silent;
  LogEnd end{};  // of one that waits
};

enum class VolumePast : std::uint8_t {
  StoppedCleanly,
  InUse,  // when it was last seen: its server was killed, or this is a backup after all
  Restored,
};

struct StartView {
  std::string name;  // of this pod
  LogEnd end;
  VolumePast past = VolumePast::InUse;
  std::vector<OtherVoter> voters{};
  bool has_leader = false;  // among those voters
  /// The highest that a server of the standby site has applied. After a switch-over that this
  /// volume knows nothing of, that site leads.
  std::uint64_t standby_index = 0;
  bool is_standby_silent = false;  // one of its servers, which may be the one with later writes
  bool awaits_standby = false;     // that one may yet answer
  bool is_patient = true;          // voters that are silent may yet come
};

enum class StartVerdict : std::uint8_t {
  Start,
  Wait,
  StandbyMayBeAhead,  // it waits, too, and maybe for a person
};

/// Until a server leads, only a bare majority with the newest logs starts. The newest one then has
/// to vote for whoever wins, so the leader has all of its entries.
StartVerdict decide_start(const StartView& seen);

}  // namespace baokeeper::pod
