// What a server keeps on its volume: it survives restarts of the process and of the pod, and goes
// with the volume. Wiping it is assigning a new one.
#pragma once

#include "sim/bao/storage.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace baokeeper::sim {

class RaftGroup;

/// One server of a Raft configuration.
struct Peer {
  std::string node_id;
  std::string address;  // "host:8201"
  bool voter = false;
};

struct DataDirectory {
  std::shared_ptr<RaftGroup> group;  // null: uninitialised
  bool used = false;                 // a server has started on it and left its files
  bool has_keys = false;  // the stored unseal keys have arrived; false for ever when killed in the
                          // first moment of joining
  bool self_init_failed = false;  // every later start exits 1
  std::string seal_type;          // that its keys are wrapped with
  std::string seal_key;           // identity of the key that its keys are wrapped with
  bool of_another_site = false;   // it has joined a group that another cluster made
  bool needs_people = false;      // who have unseal keys: no server of these data opens by itself
  bool tears_in_move = false;     // of the next move to another seal it gets only a part
  bool half_moved = false;        // that has happened: neither seal opens it
  Index last_index = 0;           // durable log
  std::uint64_t term = 0;         // of its last entry
  std::chrono::system_clock::time_point last_write{};  // the same
  bool damaged = false;                                // a survey cannot read it
  std::string recovered_for;  // the request for which it was copied from a survivor
  std::string peers_file;  // raft/peers.json names this server alone; read and deleted at unsealing
  Index applied_index = 0;          // what reads see
  std::vector<Peer> configuration;  // the copy it last received
  int free_percent = 60;  // of the volume; at 0 no audit log can be written, and clients get errors
};

}  // namespace baokeeper::sim
