// What the operator remembers of a cluster between passes: things that are not watched (Secrets,
// the servers' answers). Losing it costs a few reads, never correctness: whatever must survive is
// in status.
#pragma once

#include "access/state.hpp"
#include "bootstrap/state.hpp"
#include "debounce.hpp"
#include "deletion/state.hpp"
#include "health/state.hpp"
#include "login/state.hpp"
#include "objects/state.hpp"
#include "problems.hpp"
#include "raft/state.hpp"
#include "read_replicas/state.hpp"
#include "report/state.hpp"
#include "rollout/state.hpp"
#include "seal/state.hpp"
#include "storage/state.hpp"
#include "tls/state.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/workload/observation.hpp"

#include <cstdint>
#include <string>

namespace baokeeper::workload {

struct Memory {
  std::string uid;              // of the OpenBaoCluster; another UID is another cluster
  bool labels_refused = false;  // what keeps others from deleting a Secret could not be written
  async::TimePoint next_secrets_look{};  // for pods that wait for what they mount
  async::TimePoint next_full_pass{};
  std::uint64_t seen_annotations = 0;  // their hash: a change asks for a full pass
  std::int64_t seen_generation = 0;    // of the last pass that did its work
  std::uint64_t standing = 0;          // of the last pass, see calm.hpp
  async::TimePoint standing_since{};
  bool cluster_is_known = false;  // this process has read or written it, beside what lists showed
  Problems problems;
  Debounce timers;

  TlsMemory tls;
  SealMemory seal;
  ObjectsMemory objects;
  HealthMemory health;
  BootstrapMemory bootstrap;
  LoginMemory login;
  AccessMemory access;
  RaftMemory raft;
  RolloutMemory rollout;
  StorageMemory storage;
  ReportMemory report;
  DeletionMemory deletion;
  ReadReplicaMemory read_replicas;
};

}  // namespace baokeeper::workload
