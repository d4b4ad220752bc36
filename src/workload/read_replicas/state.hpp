// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include <set>
#include <string>

namespace baokeeper::workload {

struct ReadReplicaMemory {
  std::set<std::string> in_raft;  // names, as the leader listed them last
  std::set<std::string> checked;  // PodView::start() of those that answered and were listed
  bool asked = false;             // a leader has answered this operator
  bool unlisted = false;          // the operator cannot read the Raft configuration
  bool one_votes = false;         // somebody gave it a vote, and it runs
  bool in_doubt = false;          // the next pass asks them and the leader again
};

/// For later steps of the same pass.
struct ReadReplicasResult {
  bool reconciled = false;  // their step has run
};

}  // namespace baokeeper::workload
