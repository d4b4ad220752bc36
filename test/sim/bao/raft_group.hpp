// A toy Raft group with OpenBao's measured timings: one shared log, a configuration of voters and
// non-voters, elections, leases, and autopilot's ticks (autopilot.cpp). Servers differ only in how
// far their logs reach, so a lost majority loses data visibly. Lifetime: owned by the data
// directories of its servers; they and the Fleet outlive every event. Reactor thread only.
#pragma once

#include "sim/bao/monitor.hpp"
#include "sim/bao/server.hpp"
#include "sim/bao/storage.hpp"
#include "sim/bao/timeline.hpp"

#include "baokeeper/async/notify.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::sim {

/// A server of the configuration with what autopilot knows about it.
struct Member : Peer {
  std::string server_key;     // who holds this entry
  std::string dialled;        // the address the leader last reached it at
  bool wished_voter = false;  // node_type: not on the list of non-voters; `voter` follows at a tick
  bool asked = false;         // by promote, not by joining
  async::TimePoint listed_at{};
  async::TimePoint flipped_at{};  // when `voter` last changed; autopilot's view follows later
  std::optional<async::TimePoint> down_since;
};

/// What promote, demote and remove-peer answer: an HTTP status and OpenBao's text.
struct PeerAnswer {
  int status = 204;
  std::string error;
};

class RaftGroup {
 public:
  enum class Loss { Killed, Terminated, SteppedDown, NoQuorum, Removed };

  struct Context {
    Timeline& timeline;
    Monitor& monitor;
    std::function<void(Server&)> changed;  // a server became or stopped being active
  };
  RaftGroup(Context context, std::string cluster, std::string cluster_name, std::string cluster_id);

  /// Makes `founder` the only voter, with `first_index` entries in its log. It leads at the next
  /// election.
  void found(Server& founder, Index first_index);
  /// Its log begins as a copy of the first `last` entries of another group's.
  void continue_from(const RaftGroup& other, Index last);
  /// A server with this group's data has unsealed.
  void connect(Server& server);
  /// It is gone, sealed or stopping.
  void disconnect(Server& server, Loss why);
  /// Adds or takes over the entry of `server`'s node_id. REQUIRES: leader() != nullptr
  void list(Server& server);

  Server* leader() const { return leader_; }
  /// REQUIRES: leader() != nullptr
  async::TimePoint leading_since() const { return leading_since_; }
  /// Appends one entry and waits until it is committed. False when leadership was lost first: the
  /// change may survive.
  async::Task<bool> commit(std::function<void(Storage&, Index)> change);
  /// As commit() for the server's own bookkeeping: nobody waits. REQUIRES: leader() != nullptr
  void append(const std::function<void(Storage&, Index)>& change);
  void step_down();
  /// Leadership moves to `node_id` by itself, where that server can be elected.
  void move_leadership(const std::string& node_id);
  PeerAnswer promote(const std::string& node_id, bool names_unknown);
  PeerAnswer demote(const std::string& node_id, bool names_unknown);
  PeerAnswer remove(const std::string& node_id);

  /// The servers' addresses in the configuration, changed from outside: with the data in another
  /// namespace, or by a file peers.json when all start.
  void readdress(const std::function<std::string(const Member&)>& address);

  /// Something about its servers has changed: replicates, or elects a leader.
  void evaluate();
  /// True when the leader can commit.
  bool has_quorum() const;
  /// Whether the leader replicates to `server` now (true for the leader itself).
  bool follows(const Server& server) const;
  const Member* find(const std::string& node_id) const;
  const std::vector<Member>& configuration() const { return members_; }
  /// The next elections go to this server where it can be elected ("" = the first of the
  /// configuration).
  void prefer(std::string node_id) { preferred_ = std::move(node_id); }
  /// Highest index whose write was answered with success.
  Index acknowledged() const { return acknowledged_; }
  Index committed() const { return committed_; }

  Storage& storage() { return storage_; }
  const Storage& storage() const { return storage_; }
  const std::string& cluster() const { return cluster_; }
  const std::string& cluster_id() const { return cluster_id_; }
  const std::string& cluster_name() const { return cluster_name_; }
  std::uint64_t term() const { return term_; }
  /// Puts `values` in the place of all data, as the identity of another cluster. False when the
  /// leader cannot lead on that data. REQUIRES: leader() != nullptr
  bool replace(const std::map<std::string, boost::json::value>& values, std::string cluster_id);
  /// Its data has other keys for the traffic between servers than it uses until it is started
  /// again: after a restore of another cluster's snapshot. That is so where both clusters are in
  /// their first day; OpenBao takes newer keys at once.
  bool has_old_keys(const Server& server) const {
    return !server.traffic_keys.empty() && server.traffic_keys != traffic_keys_;
  }
  /// As after a restore of another cluster's snapshot.
  void take_identity(std::string cluster_id) { cluster_id_ = std::move(cluster_id); }
  async::Duration stabilization_time() const;

 private:
  Member* member(const std::string& node_id);
  Server* live(const Member& member) const;
  std::vector<Server*> live_voters() const;
  std::size_t majority() const;
  void replicate();
  void lose_leader(Loss why);
  void schedule_election();
  void elect();
  void activate(Server& winner);
  bool fails_setup(Server& winner);
  bool can_activate(const Server& server) const;
  void truncate_to(Server& winner);
  void note_version();
  void commit_configuration();
  void report_lost_quorum(const std::string& call);

  // Autopilot (autopilot.cpp).
  bool is_non_voter(const std::string& node_id) const;
  void store_non_voter(const std::string& node_id, bool listed);
  void read_non_voters();
  void schedule_tick();
  void tick();
  std::optional<async::TimePoint> due(const Member& member) const;
  std::optional<async::Duration> cleanup_threshold(const Member& entry) const;

  Context context_;
  std::string cluster_;
  std::string cluster_name_;
  std::string cluster_id_;
  std::string traffic_keys_;  // named after the cluster that made them
  Storage storage_;
  std::vector<Member> members_;     // Raft configuration order
  std::vector<Server*> connected_;  // in the order of connecting
  Server* leader_ = nullptr;
  std::uint64_t term_ = 0;
  Index committed_ = 0;
  Index acknowledged_ = 0;
  std::string preferred_;
  std::string next_;            // preferred at the next election only
  Server* excluded_ = nullptr;  // who just stepped down is not elected while another can be
  async::TimePoint leading_since_{};
  async::TimePoint election_not_before_{};
  Timeline::Id election_ = 0;
  Timeline::Id lease_ = 0;
  Timeline::Id tick_ = 0;
  async::Notify progressed_;
};

}  // namespace baokeeper::sim
