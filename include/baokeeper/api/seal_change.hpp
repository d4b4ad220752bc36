// The data of a running cluster moves from one seal to another (status.workload.sealChange). Pure.
// First every server restarts with both seals in its configuration, the old one marked as disabled,
// and is opened with recovery keys; the next leader seals the data anew. Then every server restarts
// with the new seal alone. spec has only the new seal, so status keeps the old one until that is
// over. There are no secrets in either: those are in Secrets that the servers mount.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::api {

struct SealChange {
  bool both = true;  // the servers are configured with both seals; else the new one alone
  Object before;     // spec.unseal of the seal that the data had
  Object after;      // ... of the one that it gets
  std::vector<std::string> credentials;  // keys of the Secret that `before` names
  bool taken_back = false;               // `before` is the new seal of a move that was dropped

  bool operator==(const SealChange&) const = default;
};

/// `status` is that of the cluster. Nothing while no seal changes.
std::optional<SealChange> seal_change(const Object& status);
Object to_json(const SealChange& change);

/// `cluster` with another spec.unseal.
Cluster with_seal(const Cluster& cluster, const Object& unseal);
/// `cluster` with the seal that it had, while its servers need both.
std::optional<Cluster> with_former_seal(const Cluster& cluster);

}  // namespace baokeeper::api
