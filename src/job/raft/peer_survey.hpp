// What the servers of both colours say at one moment, what the leader says of the Raft
// configuration, and what follows from it for their votes. Pure. A server is named by its pod,
// which is its node id, and always by the whole of it.
#pragma once

#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::job {

using Pods = std::vector<std::string>;

/// One server by its own words.
struct PeerView {
  bool answers = false;
  bool initialized = false;
  bool unsealed = false;
  std::string version;
  std::string cluster_id;                           // "" while sealed
  std::optional<std::uint64_t> applied_index;       // its own
  std::optional<std::chrono::seconds> leading_for;  // by its own clock; nothing on a standby
  std::string error;                                // why it does not answer
  bool changes_seal = false;  // it serves, and does not say of which cluster it is
};

struct PeerSurvey {
  std::chrono::nanoseconds at{};            // since the action began
  std::map<std::string, PeerView> servers;  // of both colours
  std::string leader;                       // has just said twice that it leads; one of `servers`
  std::string leader_address;               // "https://host:8200", for servers that join
  std::vector<baokeeper::servers::Peer> peers;  // the configuration, as this leader gave it

  /// Null when the configuration lacks it.
  const baokeeper::servers::Peer* peer(const std::string& id) const;
  bool votes(const std::string& id) const;
  /// It votes and has not been demoted. A leader that has been votes on until it steps down.
  bool keeps_vote(const std::string& id) const;
  /// Those of `pods` that vote; those that are in the configuration.
  Pods voters_of(const Pods& pods) const;
  Pods peers_of(const Pods& pods) const;
  std::uint64_t leader_index() const;
  /// How many entries it has applied fewer than the leader; nothing when that cannot be known.
  std::optional<std::uint64_t> lag(const std::string& pod) const;
  /// Whether the leader replicates to it: its own index is at most `threshold` behind, and it has
  /// passed `mark`, the leader's index before the last commit. Always true of the leader.
  bool follows(const std::string& pod, std::uint64_t mark, std::uint64_t threshold) const;
  /// Voters that are neither of these nor those; the first of them, "" without one.
  std::string stranger(const Pods& these, const Pods& those) const;
};

/// "server c-0", "servers c-0 and c-1", "servers c-0, c-1 and c-2"
std::string named(const Pods& pods);

}  // namespace baokeeper::job
