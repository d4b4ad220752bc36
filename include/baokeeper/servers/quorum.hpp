// The gate: whether a server may be restarted, step down, or lose its vote, its entry in Raft or
// its volume. Whatever does one of these takes a Permit, and only this file makes one. Pure.
//
// There is one rule. The voters that are known to take part, and to keep their votes, must
// outnumber all others that have a vote or may get one. Autopilot changes votes at any moment and
// in any order, and this holds in all of them. What is unknown never counts for the quorum.
#pragma once

#include "baokeeper/servers/judge.hpp"

#include <concepts>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::servers {

enum class Known { Unknown, No, Yes };

constexpr Known known(bool fact) { return fact ? Known::Yes : Known::No; }

/// A server of either colour, a read replica, an old server of a move, or one of the other site.
struct RaftMember {
  std::string name;
  bool leads = false;
  Known listed = Known::Unknown;  // in the leader's Raft configuration
  Known votes = Known::Unknown;
  Known will_vote = Known::Unknown;  // after autopilot's next tick
  Known runs = Known::Unknown;       // its server is unsealed
  Known node_lives = Known::Unknown;
  bool stays = true;                  // nothing has been done that ends its server
  Known caught_up = Known::Unknown;   // it has applied a commit that was made after it started
  Known can_append = Known::Unknown;  // its volume has room
  Known has_data = Known::Unknown;    // No only by the word of its own pod
  bool keeps_volume = true;           // nothing has been done that takes it when its pod ends
  Known can_unseal = Known::Unknown;  // after a restart
};

struct Quorum {
  /// Assumed: the operator cannot read the votes, and takes them to be as spec says.
  enum class Votes { Unread, Assumed, Read };
  Votes votes = Votes::Unread;
  std::vector<RaftMember> members;
  int wanted = 0;                 // voters that the cluster is meant to have
  Known serves = Known::Unknown;  // a leader answers clients

  /// Adds a member that is not there yet. Raft does not list it, if the votes are known.
  RaftMember& member(std::string_view name);
};

enum class Change {
  Restart,
  StepDown,
  Demote,
  RemovePeer,
  EmptyVolume,  // it gets a new one, and the data from the leader
  Retire,       // it has left Raft, and its pod and its volume go for good
};

/// Why a change is permitted.
enum class Ground {
  Safe,
  // Outages. may() grants one only to a caller that accepts it, and an Event names it.
  TooFewServers,  // spec asks for one or two, so each restart takes the quorum
  NoService,      // no leader serves anyway
  OtherData,      // a restore brought another cluster's keys, and all servers restart together
  // No quorum is at stake, and the caller vouches for that.
  Unused,    // no client has ever written to it
  Disposed,  // a person asked for it: a deletion, a recovery, or a copy that has served its purpose
  Ordered,   // a Job carries out what the operator had a permit for
};
using Outages = std::vector<Ground>;

struct Verdict;

class Permit {
 public:
  Change change() const { return change_; }
  const std::string& server() const { return server_; }
  Ground ground() const { return ground_; }
  /// The sentence of the Event for an outage; "" for any other ground.
  std::string outage() const;
  bool operator==(const Permit&) const = default;

 private:
  friend Verdict may(Quorum quorum, Change change, std::string_view server, const Outages& outages);
  template <Ground ground>
  friend Permit vouch(Change change, std::string_view server);
  Permit(Change change, std::string_view server, Ground ground)
      : change_(change), server_(server), ground_(ground) {}

  Change change_;
  std::string server_;
  Ground ground_;
};

/// A permit, or what the change waits for.
struct Verdict {
  std::optional<Permit> permit{};
  Reason reason{};
  std::string message{};  // a sentence
};

inline constexpr Reason kOutage = "DeliberateOutage";
/// The reason of a change that waits until a server has its vote.
inline constexpr Reason kAwaitsVote = "VotersMissing";

Verdict may(Quorum quorum, Change change, std::string_view server, const Outages& outages = {});

/// Why may() would refuse even if every server that may run has caught up; nothing otherwise. It
/// tells whether measuring them is worth a commit.
std::optional<Verdict> is_hopeless(Quorum quorum,
                                   Change change,
                                   std::string_view server,
                                   const Outages& outages = {});

template <Ground ground>
Permit vouch(Change change, std::string_view server) {
  static_assert(ground >= Ground::Unused, "only may() finds a change safe, or grants an outage");
  return {change, server, ground};
}

/// The rule, with nobody taken away.
bool has_quorum(const Quorum& quorum);
/// The rule, if exactly these servers voted.
bool could_stand_alone(Quorum quorum, const std::vector<std::string>& servers);

/// The fewest of so many voters that have a quorum. It permits nothing.
template <std::integral Count>
constexpr Count majority_of(Count voters) {
  return voters / 2 + 1;
}

/// The view of the servers of `sets`, and of everybody else whom the leader lists. `peers` is empty
/// where they were not read. The first set is the one that serves.
Quorum quorum_of(Sets sets, const std::vector<Peer>& peers);
inline Quorum quorum_of(Sets sets, const std::optional<RaftView>& raft) {
  return quorum_of(sets, raft.value_or(RaftView()).peers);
}

/// For votes that cannot be read: the servers of `voters` vote, and nobody else does.
void assume_votes(Quorum& quorum, Sets voters);

}  // namespace baokeeper::servers
