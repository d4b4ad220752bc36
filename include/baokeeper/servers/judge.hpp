// What the picture of the servers comes to: who leads, who is up, who follows.
// Every decision asks here, so that no two of them can mean different things by it. Pure.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::servers {

/// Why a server (or the leader) is not as it must be. `reason` is CamelCase.
struct Trouble {
  Reason reason;
  std::string message;
  int ordinal = -1;  // -1: not of one server
};

/// Entries that a server may be behind the leader and still count as following: what autopilot
/// calls healthy by default (max_trailing_logs), and more than a busy cluster commits while two
/// servers are being asked.
inline constexpr std::uint64_t kMaxLag = 1000;

/// One server of several sets that share a Raft cluster.
struct Member {
  const ServerSet* set = nullptr;
  int ordinal = 0;

  std::string name() const { return set->pod_name(ordinal); }
  const ServerView& view() const { return set->servers.at(ordinal); }
};
using Sets = std::initializer_list<const ServerSet*>;  // they outlive the answers

/// Everybody who says itself that it leads.
std::vector<Member> active_servers(Sets sets);
/// The one server that leads: it says so itself, nobody else does, and the Raft configuration,
/// where it was read, was read from it and names it.
std::optional<Member> leader_of(Sets sets, const std::optional<RaftView>& raft);
/// Why leader_of() has no answer.
Trouble leader_trouble(Sets sets);
/// Where nobody may read the Raft configuration: every server of the StatefulSet votes, and the one
/// that says so leads. Nothing without exactly one of these.
std::optional<RaftView> as_they_say(const ServerSet& set);

/// The peer of that name, or null.
const Peer* find_peer(const std::vector<Peer>& peers, const std::string& name);
/// The same of a configuration that may not have been read.
const Peer* find_peer(const std::optional<RaftView>& raft, const std::string& name);

/// It has a vote, or autopilot is about to give it one.
inline bool is_vote_due(const Peer& peer) { return peer.voter || peer.wished == true; }

/// Pod there and Ready, server initialized and unsealed. Nothing: it is up.
std::optional<Trouble> not_up(const ServerSet& set, int ordinal);
/// Of a server that is up: its applied index has not passed a commit made after it started, or is
/// more than `max_lag` entries behind the leader's, `front`.
std::optional<Trouble> not_replicating(const ServerSet& set,
                                       int ordinal,
                                       std::uint64_t front,
                                       std::uint64_t max_lag = kMaxLag);
/// Of a server that is to take over from others: it cannot_lead(), or is not_replicating().
std::optional<Trouble> not_following(const ServerSet& set,
                                     int ordinal,
                                     std::uint64_t front,
                                     std::uint64_t max_lag = kMaxLag);

inline constexpr Reason kCannotLead = "ServerCannotLead";
/// Its pod reports that its setup after unsealing failed. Such a server is Ready, replicates and
/// votes, and gives up at once when it wins an election.
std::optional<Trouble> failed_setup(const ServerSet& set, int ordinal);
/// That, or its own answer shows that it has not completed the setup. The answer alone has no cause
/// in it, and may be over in a second: a leader that steps down does its setup again.
std::optional<Trouble> cannot_lead(const ServerSet& set, int ordinal);
/// The same as a sentence; "" where nothing is known against it.
std::string why_it_cannot_lead(const PodView& pod, const ServerView& server);

std::optional<Trouble> loses_volume(const ServerSet& set, int ordinal);

/// True where the only thing missing is a commit to measure with.
bool lacks_commit(const ServerSet& set, int ordinal);

// Of servers that have a Raft cluster to themselves.
std::optional<int> leader_of(const LedSet& set);
Trouble leader_trouble(const LedSet& set);
/// The server is up, a voter in the leader's configuration, and replicates. Nothing: it is
/// back for the quorum, even if it cannot lead: a change that cures it must be able to go on.
std::optional<Trouble> not_back(const LedSet& set, int ordinal);
/// The node failed to start or follow a container for reasons of its own: the kubelet or the
/// runtime restarted, or was too slow. That says nothing of the image. `reason` and `message` are
/// those of a container that waits or has ended.
bool node_is_to_blame(const Reason& reason, std::string_view message);

/// No node has it yet: none fits, the scheduler failed and tries again, or a scheduling gate holds
/// it back.
bool waits_for_node(const PodView& pod);
/// It waits for a node, or its node does not respond. A majority need not wait for such a server.
bool lacks_node(const PodView& pod);

/// The container cannot start, and says so. Not for a pod that is merely being made, one whose
/// node is to blame, or one that has only crashed once: the kubelet tries again.
bool is_broken(const ServerSet& set, int ordinal);
/// Why a pod does not run and its last words, as the end of a sentence about it.
std::string words_of(const PodView& pod);

}  // namespace baokeeper::servers
