// The checks before a move as a dry run, for a cluster that does not exist yet: the same questions
// and the same table as in phase Preflight, without Kubernetes. It only reads.
// Lifetime: `clock` and `bao` outlive the call. Reactor thread only.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"

#include <string>
#include <vector>

namespace baokeeper::operations {

/// What the operator would read from Kubernetes.
struct MoveTrial {
  api::Cluster cluster;
  std::vector<bao::Endpoint> old;  // one for each of spec.moveFrom.addresses
  bao::Token token;
  std::vector<kube::Object> objects;  // StatefulSets, pods and claims in the cluster's namespace
  bool raft = true;                   // false: the data is yet to be migrated into Raft
};

struct MoveCheck {
  api::UpgradeCheck result;
  std::string sentence;  // when it passes
  bool may_be_skipped = false;
};

/// In the order of the table. UnsealKeys is left out, because it only counts the keys in a Secret;
/// without Raft, so are the checks that read it.
async::Task<std::vector<MoveCheck>> check_move(async::Clock& clock,
                                               bao::Client& bao,
                                               MoveTrial trial);

}  // namespace baokeeper::operations
