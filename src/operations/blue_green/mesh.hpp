// What the observation says of both colours and of the Raft cluster that they share, in the words
// that decisions use. Servers are told apart by their exact node id, which is their pod's name.
// Pure. REQUIRES of every function here: the colours of `colours` are those of the observation.
#pragma once

#include "observation.hpp"

#include "baokeeper/servers/quorum.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::blue_green {

/// Entries that a server may be behind the leader to count as caught up. Fewer than for a restart
/// (servers::kMaxLag): whoever gets a vote holds up every commit until it has them.
inline constexpr std::uint64_t kMaxLag = 100;

/// One server.
struct Node {
  Side side{};
  int ordinal = 0;

  bool operator==(const Node&) const = default;
};

class Mesh {
 public:
  /// `status` and `seen` outlive the mesh.
  Mesh(const api::BlueGreenStatus& status, const Observation& seen);

  const api::Colour& colour(Side side) const;
  const ServerSet& view(Side side) const;
  int replicas(Side side) const { return colour(side).replicas; }
  std::string name(Node node) const;

  /// The one server that leads: it says so itself, nobody else does, and the Raft configuration was
  /// read from it and names it.
  std::optional<Node> leader() const;
  /// Why leader() has no answer.
  Trouble leader_trouble() const;

  const servers::Peer* peer(Node node) const;
  bool any_listed(Side side) const;
  bool all_listed(Side side) const;
  bool any_voter(Side side) const;
  /// One of them is healthy, and has no vote or is about to lose it.
  bool any_demoted(Side side) const;
  /// One of them votes, or autopilot is about to let it.
  bool any_vote_due(Side side) const;
  /// The same of one server. One that is lost cannot get a vote, and OpenBao demotes only voters.
  bool may_vote(Node node) const;
  bool all_vote(Side side) const;
  /// Every server of `side` votes, nobody else does, and autopilot means to change none of it.
  /// In a replacement it does not matter whether a Blue server votes that is down, nor in a
  /// rollback where its node is lost.
  bool votes_exactly(Side side) const;
  /// Why votes_exactly() is false.
  std::string vote_trouble(Side side) const;

  /// Pod Ready, server initialized and unsealed.
  std::optional<Trouble> not_up(Node node) const;
  /// Besides: in the configuration, and its own index has passed a commit made after it started and
  /// is close behind the leader's.
  std::optional<Trouble> not_caught_up(Node node) const;
  /// The first trouble of any server of `side`.
  std::optional<Trouble> any_not_up(Side side) const;
  std::optional<Trouble> any_losing_volume(Side side) const;
  std::optional<Trouble> any_not_caught_up(Side side) const;
  /// Its node does not respond, or no node takes its pod.
  bool is_lost(Node node) const;
  int caught_up(Side side) const;
  /// Enough of its servers have caught up for a quorum of their own.
  bool could_stand_alone(Side side) const;
  /// Why Blue is not sound enough to give Green votes. An upgrade needs all its servers. A
  /// replacement of all volumes needs a majority, because it is the way off a dead node.
  std::optional<Trouble> blue_trouble() const;
  /// The server that gets a new volume, where only one does.
  std::optional<Node> single() const;
  /// A server of `side` for which only a commit is missing to measure with.
  std::optional<Node> lacking_commit(Side side) const;
  /// A pod of `side` that cannot start, and says so.
  std::optional<Trouble> broken(Side side) const;
  /// A pod of `side` that reports why its server cannot lead.
  std::optional<Trouble> failed_setup(Side side) const;

 private:
  int count_peers(Side side, bool (*matches)(const servers::Peer&) = nullptr) const;

  const api::BlueGreenStatus& status_;
  const Observation& seen_;
};

/// True when Blue could not lead any more once Green has: the versions differ. Source: measured for
/// 2.6 and 2.7; a pair that was not measured counts the same.
bool is_one_way(const api::BlueGreenStatus& status);
/// The upgrade cannot be taken back: noted before, or seen now.
bool is_closed(const api::BlueGreenStatus& status, const Observation& seen);
/// Every Service that was seen selects `side`.
bool services_select(const Observation& seen, Side side);

}  // namespace baokeeper::operations::blue_green
