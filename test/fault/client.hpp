// A client of every cluster that people made. It adds keys while a story goes on, and remembers
// which of them were acknowledged. Only a restore that the story asked for may take some back, and
// only once. Lifetime: the stage outlives it. Reactor thread only.
#pragma once

#include "scenario/stage.hpp"

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace baokeeper::fault {

class Client {
 public:
  explicit Client(scenario::Stage& stage);
  Client(const Client&) = delete;

  /// Between two steps of time: writes to each cluster that can commit, at most once a second.
  void write();
  /// Whether an OpenBaoRestore that appears from now on is a new request, and no copy of an old
  /// one.
  void expect_restores(bool yes) { expects_restores_ = yes; }

  std::size_t acknowledged(const std::string& cluster) const;
  /// Why the acknowledged writes of `cluster` cannot all be read now; "" when they can.
  std::string unreadable(const std::string& cluster) const;
  /// Where each run of keys begins that the leader lacks.
  std::vector<std::string> first_keys_of_gaps(const std::string& cluster) const;

 private:
  struct Ledger {
    std::vector<std::string> keys;
    async::TimePoint next_write{};
    bool has_login = false;  // nobody can write before an initialization has succeeded
    std::string peer;        // of spec.standby; its leader serves the same data
    bool moves_in = false;   // the data may be at the old servers
    /// Restores that may still send their snapshot, each with Stage::submissions() at its creation.
    std::map<std::string, int> restores;
  };

  void see(const sim::Change& change);
  std::vector<sim::Server*> leaders(const std::string& cluster, const Ledger& ledger) const;
  void account_for_restores(const std::string& cluster, Ledger& ledger);

  scenario::Stage& stage_;
  std::map<std::string, Ledger> ledgers_;
  std::size_t written_ = 0;
  bool expects_restores_ = true;
  std::shared_ptr<sim::Store::Observer> observer_;
};

/// Whether the object is an OpenBaoCluster of the stories' namespace that no restore made.
bool is_cluster_of_people(const sim::Change& change);
/// Whether the cluster's spec says to keep the data when it is deleted.
bool retains_data(const kube::Object& cluster);

}  // namespace baokeeper::fault
