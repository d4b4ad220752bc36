// All OpenBao servers of a simulated world: processes that start, unseal, join, initialise
// themselves, stop and are killed, with the times measured at real servers. Which Raft group a
// server belongs to is written in its data directory. Lifetime: stop() before the destructor.
// Reactor thread only.
#pragma once

#include "sim/bao/monitor.hpp"
#include "sim/bao/raft_group.hpp"
#include "sim/bao/server.hpp"
#include "sim/bao/timeline.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::sim {

class Fleet {
 public:
  using Observer = std::function<void(Server&)>;

  Fleet(boost::asio::io_context& context, async::Clock& clock);

  /// Starts a process. REQUIRES: none runs under spec.key
  Server& start(ServerSpec spec);
  /// SIGTERM: a leader hands over and exits within a second, after a step-down only when its 10 s
  /// are over.
  void terminate(const std::string& key);
  /// SIGKILL, at once.
  void kill(const std::string& key);
  /// The pod is gone: nobody answers at its addresses any more. Kills what runs.
  void forget(const std::string& key);
  /// The volumes that exist of this cluster ("": of all) count no more, so it may be made again.
  void give_up_volumes(const std::string& cluster = {});
  /// Whether one of the keys in its configuration is the one of this DataDirectory::seal_key.
  static bool fits_seal(const Server& server);
  static bool has_seal_key(const Server& server, const std::string& seal_key);
  /// PUT sys/storage/raft/join: it tries this address too, until it is in.
  void join(Server& server, const std::string& leader_api_addr, bool non_voter);
  /// PUT sys/seal: it stays sealed until restarted.
  void seal(const std::string& key);

  /// Called after a change of health, leadership or seal state; not inline in a request.
  void on_change(Observer observer) { change_observers_.push_back(std::move(observer)); }
  /// Called when a process has exited; exit_code and exit_message are set.
  void on_exit(Observer observer) { exit_observers_.push_back(std::move(observer)); }

  /// Null when no process was ever started under this key.
  Server* find(const std::string& key);
  /// Whoever has this IP or name, running or not; null when nobody.
  Server* at(const std::string& address);
  /// A container runs there whose server has not started.
  void refuse(const std::string& address) { refusing_.insert(address); }
  /// People gave it their unseal keys, or recovery keys so that it moves to its other seal.
  void open_with_keys(Server& server);
  bool refuses(const std::string& address) const { return refusing_.contains(address); }
  /// "namespace/name" of every cluster that ever had a server.
  std::set<std::string> clusters() const;
  /// Every server that belongs to a cluster ("namespace/name"), running or not, by key.
  std::vector<Server*> servers(const std::string& cluster);
  /// The active server of a cluster, or null.
  Server* active(const std::string& cluster);
  /// Status code of GET sys/health, 0 when it does not answer.
  static int health_status(const Server& server);
  static bool is_active(const Server& server);

  /// Self-initialisation requests to this path fail from now on.
  void fail_self_init(std::string path) { failing_paths_.insert(std::move(path)); }
  /// The seals of new clusters take no keys, as with a wrong PIN, until they may.
  void refuse_keys(bool refuse) { refuses_keys_ = refuse; }
  bool refuses_keys() const { return refuses_keys_; }
  /// Servers of this version end at once with `words`, until they may start again ("").
  void fail_version(const std::string& version, std::string words) {
    failing_versions_[version] = std::move(words);
  }
  /// The setup of servers that `what` names (SetupFailures) fails from now on, or no longer.
  void fail_setup(const std::string& what, std::optional<SetupFailure> failure);
  /// It catches up by a snapshot from the leader. False: it is no standby.
  bool install_snapshot(const std::string& key);
  /// Makes a group with `server` as its only voter and unseals it. Its writes so far are in
  /// `storage` up to the group's first index.
  std::shared_ptr<RaftGroup> initialize(Server& server);
  /// What OpenBao makes of a copy of a volume's files with a peers.json: the same cluster ID and
  /// data, in a Raft cluster of its own.
  void copy_for_recovery(const DataDirectory& from, DataDirectory& to);
  /// Whether a process has the files of that directory open.
  bool is_open(const DataDirectory& data) const;
  /// While it is cut, servers and operators reach only the servers of their own cluster.
  void cut_link(bool cut);
  /// It reaches only the servers of that node from now on; "" = everybody again.
  void isolate(const std::string& key, std::string node);
  /// No server gets an answer from the API server from now on, or each does again.
  void lose_kubernetes(bool lost);
  bool is_link_cut() const { return link_is_cut_; }
  /// A new token of the root policy, stored in the group.
  std::string root_token(RaftGroup& group, Index index);
  /// A name for the next token.
  std::string next_token();

  Monitor& monitor() { return monitor_; }
  Timeline& timeline() { return timeline_; }
  async::Task<void> stop();

  /// What every start takes beyond the usual, as with a large database.
  async::Duration opening_data{};
  /// Addresses of transit seals at which nobody answers: no server starts that names one.
  std::set<std::string> unreachable_seals;
  /// Whether the seal that it encrypts with is among them.
  bool is_seal_away(const Server& server) const;
  /// Tells the observers of on_change() that something around every server has changed.
  void tell_everybody();
  /// By cluster: when a pod has last killed a leader that did not serve.
  std::map<std::string, async::TimePoint> leader_kills;
  /// What the API server says to a server that asks for the signing keys of tokens (PEM).
  std::function<std::vector<std::string>()> signing_keys;

 private:
  using Step = void (Fleet::*)(Server&);

  void later(Server& server, async::Duration delay, Step step);
  void listen(Server& server);
  void self_initialize(Server& server);
  void request_join(Server& server);
  void try_join(Server& server);
  Server* join_target(Server& server);
  void receive_keys(Server& server);
  void unseal(Server& server);
  void network_changed();
  void rewrap(Server& active);
  void changed(Server& server);
  void fail_start(Server& server, std::string message);
  void exit(Server& server, int code, std::string message);
  void leave_group(Server& server, RaftGroup::Loss why);

  Timeline timeline_;
  Monitor monitor_;
  bool refuses_keys_ = false;
  bool link_is_cut_ = false;
  bool lacks_kubernetes_ = false;
  std::set<std::string> awaiting_kubernetes_;  // at their start
  std::map<std::string, std::unique_ptr<Server>> servers_;
  std::vector<std::shared_ptr<RaftGroup>> groups_;
  std::vector<std::weak_ptr<DataDirectory>> directories_;
  std::set<std::string> joining_;
  std::set<std::string> refusing_;
  std::set<std::string> failing_paths_;
  std::map<std::string, std::string> failing_versions_;
  SetupFailures setup_failures_;
  std::vector<Observer> change_observers_;
  std::vector<Observer> exit_observers_;
  unsigned tokens_ = 0;
};

}  // namespace baokeeper::sim
