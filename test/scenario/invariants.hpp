// What must hold at every step of every story, whatever goes wrong: a breach is a violation of the
// fleet's monitor, which every story asserts to be empty. It looks at what happens in the world,
// not at what the operator says: a server counts as taken down when its pod is deleted, gets
// another image or is asked to restart, and as back when the leader replicates to it again.
//
// - at most one voter of a cluster is down by our hand, and only while the others hold the quorum,
//   also after every demotion that is due. Only spec.replicas below three excuses an outage
// - no template gets another image than the accepted release, which only changes under the lock,
//   in a standby or by a recovery
// - no StatefulSet is deleted by our hand while a server of it is in Raft, except with its cluster
//   or while that waits for the snapshot of spec.restoreFrom
// - restores and upgrades can be undone: promises/undo_invariants.hpp
// - a running pod gets another image only under the upgrade's own lock
// - the leader is taken down last where it leads from ordinal 0, unless leadership moved
// - sys/step-down goes to leaders that are not the only voter, and never twice within 12 s
// - a snapshot is sent to a server only while a restore of its cluster holds the cluster and has
//   claimed, at most once for each restore, and while no read replica runs
// - no read replica that has a vote is taken down
// - a cluster is only deleted by our hand where a restore made it for itself, as Disposable
// - condition Ready becomes True for an edit of spec only when every server runs what it asks for
// - condition Ready is not True for more than 20 s without a leader
// - condition Stalled is not repeated for the edit that ends it
// - the operator deletes a server's pod or data volume only with a permit of the gate
// - a snapshot belongs to one cluster's data and to one store: promises/snapshot_invariants.hpp
// - while a node is cordoned, no other gets the majority of servers that were spread over three
// - the operator sends no write again and again without a pause
//
// Lifetime: the world outlives it. Reactor thread only.
#pragma once

#include "scenario/world.hpp"

#include <map>
#include <set>
#include <string>

namespace baokeeper::scenario {

class Invariants {
 public:
  explicit Invariants(World& world);

  /// Between two steps of time: which servers are back.
  void look();
  /// A call of an executor Job that reaches its server.
  void see_step_down(const sim::BaoCall& call);
  /// The part of that which also holds for an operator that forgets its last step-down in a crash.
  void see_successors(const sim::BaoCall& call);
  /// The same, of the request that replaces all data.
  void see_submission(const sim::BaoCall& call);
  /// A request of the operator to the API server.
  void see_request(const sim::Request& request);
  /// The operator has had no chance to write status.
  void excuse_status() { unled_since_.clear(); }
  int submissions() const { return submissions_; }
  /// What happens while one exists is a person's doing.
  class ByHand {
   public:
    explicit ByHand(Invariants& of) : of_(of) { ++of_.by_hand_; }
    ~ByHand() { --of_.by_hand_; }
    ByHand(const ByHand&) = delete;

   private:
    Invariants& of_;
  };

 private:
  void see_cluster(const sim::Change& change);
  void see_cluster_go(const sim::Change& change);
  void see_release_left(const kube::Object& cluster);
  void see_ready(const sim::Change& change);
  void see_stalled(const sim::Change& change);
  void see_stateful_set(const sim::Change& change);
  void see_volume_go(const sim::Change& change);
  void see_workload_go(const sim::Change& change);
  void see_pod(const sim::Change& change);
  void see_leaders();
  void see_placement(const sim::Change& change);
  void taken_down(const std::string& pod,
                  const std::string& cluster,
                  bool in_place,
                  bool was_ready);
  void report(const std::string& what);
  sim::FoundObject cluster_of(const std::string& name) const;

  World& world_;
  int by_hand_ = 0;
  /// By cluster: pods that we took down, with the start of the server that was meant.
  std::map<std::string, std::map<std::string, unsigned>> down_;
  std::map<std::string, async::TimePoint> last_step_down_;
  /// By StatefulSet: UIDs of the pods that were Ready while no node had the majority.
  std::map<std::string, std::set<std::string>> spread_pods_;
  std::map<std::string, std::string> last_claim_;  // by cluster: the UID of the restore
  std::set<std::string> leave_pods_;  // UIDs of what was deleted without its dependents
  /// By cluster: when Stalled was carried over to the edit that spec has now.
  std::map<std::string, async::TimePoint> stalled_again_;
  /// By verb and object: how often it was written since when.
  struct Repeated {
    async::TimePoint since{};
    int times = 0;
  };
  std::map<std::pair<sim::Verb, std::string>, Repeated> repeated_;
  std::shared_ptr<sim::Store::Observer> key_observer_;   // promises/kit_promise.hpp
  std::map<std::string, async::TimePoint> unled_since_;  // by cluster, while it is Ready
  async::TimePoint leaders_seen_at_{};
  int submissions_ = 0;
  std::set<std::string> submitted_;  // UIDs of restores
  std::shared_ptr<sim::Store::Observer> observer_;
  std::shared_ptr<class SnapshotInvariants> snapshots_;
};

}  // namespace baokeeper::scenario
