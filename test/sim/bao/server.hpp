// One simulated OpenBao server process and what it was started with. Plain data: Fleet and
// RaftGroup change it.
#pragma once

#include "sim/bao/data_directory.hpp"
#include "sim/bao/server_config.hpp"
#include "sim/bao/setup.hpp"

#include "baokeeper/async/clock.hpp"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::sim {

struct ServerSpec {
  std::string key;      // unique in the simulation: "namespace/pod"
  std::string cluster;  // "namespace/name" of the cluster it is meant for; two Raft groups of one
                        // cluster are a violation
  std::string address;  // IP
  std::vector<std::string> names;  // further addresses it answers at
  std::string version;
  std::shared_ptr<DataDirectory> data;
  std::string config;        // text of its configuration file
  std::string seal_key;      // bytes of the current key file; "" = no such file
  std::string previous_key;  // bytes of the previous key file
  std::string ca_pem;        // issuer of its certificate; "" = any client's roots fit
  /// The issuer as its volume has it by now; empty: it never changes.
  std::function<async::Task<std::string>()> renewed_ca;
  /// Addresses that a retry_join `auto_join` text finds at this moment.
  std::function<std::vector<std::string>(const std::string& auto_join)> discover;
};

struct Server {
  enum class Process { Starting, Serving, Stopping, Exited };

  /// What takes no write, also when the server is started again. It goes on sending heartbeats.
  enum class Hang { None, Disk, Audit };

  ServerSpec spec;
  ServerConfig config;
  Hang hang = Hang::None;
  bool hangs_at_collector = false;  // no check of a file shows that, so its pod needs longer
  async::TimePoint hung_until{};    // as its pod has seen
  bool lacks_kubernetes = false;    // it gets no answer from the API server
  Process process = Process::Exited;
  unsigned incarnation = 0;  // counts starts; an event of an earlier one is void
  bool unsealed = false;
  bool opened_with_keys = false;  // by people, or for the move to another seal
  bool challenged = false;        // it joins servers that people open, and needs their keys
  std::set<std::string> keys;     // unseal keys that were given so far
  bool stuck = false;             // it was given wrong ones while it joined: see ServerApi::unseal
  bool stays_sealed = false;      // also when it is started again
  bool cut_off = false;           // nothing is replicated to it, also when it is started again
  bool cannot_lead = false;       // what only a leader does fails, also when it is started again
  bool claims_to_lead = false;    // says so to whoever asks, until it is started again
  bool mistaken_for_voter = false;  // by autopilot when it joins, as now and then where several do
  bool nothing_new = false;         // refuses to take a snapshot, as a server just restarted does
  bool hung = false;                // removed while leading: answers nothing and ignores TERM
  async::TimePoint started_at{};
  async::TimePoint unsealed_at{};
  async::TimePoint sit_out_until{};  // after a step-down; cannot become active before
  async::TimePoint
      stalled_until{};  // the leader dials its old address and replicates nothing to it
  async::TimePoint
      reloading_until{};  // it has just stopped leading and answers nobody but health and leader
  async::TimePoint restoring_until{};  // answers nothing until its new data is there
  async::Duration replication_lag = std::chrono::milliseconds{50};
  std::string known_leader;  // api_addr of the last leader it heard of
  /// Keys for the traffic between servers, read when it first takes part after a start. Two servers
  /// with different ones refuse each other.
  std::string traffic_keys;
  const SetupFailures* setup_failures = nullptr;  // the Fleet's
  const bool* link_is_cut = nullptr;              // the same
  std::string error_as_leader;  // why it gave up when it won an election, since it started
  bool stale_cache = false;     // it got a snapshot as a standby, and has not led since
  int leases = 0;               // as its metrics show them
  std::string island;           // its node while that is dead or cut off; else ""
  std::optional<std::pair<int, std::string>> foreign_answer;  // to every request, sys/health too
  int exit_code = 0;
  std::string exit_message;

  const std::string& node_id() const { return config.node_id; }
  DataDirectory& data() const { return *spec.data; }
  bool serving() const { return process == Process::Serving && !hung; }
  /// Servers of different clusters are at different sites.
  bool reaches(const Server& other) const {
    return island == other.island &&
           (link_is_cut == nullptr || !*link_is_cut || spec.cluster == other.spec.cluster);
  }
  /// It neither unseals nor becomes active then. A real one gives up after some minutes.
  bool waits_for_kubernetes() const { return config.service_registration && lacks_kubernetes; }
  /// Whether it takes part in Raft.
  bool participates() const { return serving() && unsealed; }
};

}  // namespace baokeeper::sim
