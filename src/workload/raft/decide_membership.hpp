// Servers that cannot come in by themselves: one killed in the first moment of its join, and a
// first server whose self-initialisation failed. Pure. Each decision that replaces a volume
// needs proof that nothing is on it.
//
// Proof for a server that cannot join: the leader lists it, and the server itself has said all the
// time, for kJoinPatience, that it is not initialised, and its pod is not Ready. Where the leader
// lists it as a voter, that takes kVoterPatience, and the gate asks for more.
// Proof for server 0 of a cluster that was never initialised: its init container found the data
// directory empty, and nobody can have used the server since.
#pragma once

#include "../ways.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/workload/observation.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct MembershipDecision {
  enum class Kind {
    Settled,        // nobody is stuck
    ReadPeers,      // somebody may be; the leader's Raft configuration decides
    Wait,           // not long enough yet, or a retry is due at `again`
    ReplaceVolume,  // of server `ordinal`: claim and pod are deleted, the StatefulSet makes them
                    // anew
    Report,         // stuck in a way that a person has to look at
  };
  Kind kind = Kind::Settled;
  int ordinal = 0;
  Reason reason;
  std::string message;
  std::chrono::seconds again{0};
  Ways ways{};
};

/// How long a server may stay uninitialized while it joins; a normal join takes 5 to 6 s.
inline constexpr std::chrono::seconds kJoinPatience{20};

/// The same for a server that is listed as a voter: its volume was lost, or its join was
/// interrupted. More patience, and more proof.
inline constexpr std::chrono::seconds kVoterPatience{60};

/// `uninitialized_for`: how long server `ordinal` has answered "not initialized" without a break.
MembershipDecision decide_join(const Observation& seen,
                               int ordinal,
                               std::chrono::seconds uninitialized_for);

/// Server 0 answers as if it had initialised itself, and its container failed before: OpenBao 2.4.0
/// to 2.5.2 open a volume again on which the self-initialisation failed, without the requests that
/// were still to come. Later versions refuse such a volume.
bool opened_after_failure(const Observation& seen);

/// The sentence where server 0 refuses its volume after a failed self-initialization, and no other
/// server has data; else empty. For volumes that the operator may not replace by itself.
std::string advice_for_refused_volume(const Observation& seen);
/// The ways out of that.
Ways ways_to_start_over(const std::string& pod);

/// What status.workload.selfInit remembers of failed self-initialisations.
struct SelfInitHistory {
  std::string failed_hash;  // of the configuration that failed last
  int attempts = 0;
  std::optional<WallTime> at;
  std::string message;  // the server's words at the first failure; later ones only say that it
                        // refuses to start
};

/// `hash`: of the self-init configuration. Replaces the volume of server 0 only when its present
/// pod found it empty and was never labelled as initialized.
MembershipDecision decide_self_init(const Observation& seen,
                                    const SelfInitHistory& history,
                                    std::string_view hash);

}  // namespace baokeeper::workload
