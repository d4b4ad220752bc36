// What Velero does to a namespace, for stories in which objects come back from a backup: it creates
// them one by one, without status, UID and owners, and with two labels of its own. Source:
// vmware-tanzu/velero, pkg/restore (restore.go, actions/) and pkg/cmd/server/config.
// Lifetime: a value; a backup keeps the data of its volumes alive. Reactor thread only.
#pragma once

#include "scenario/world.hpp"

#include <memory>
#include <vector>

namespace baokeeper::scenario {

struct BackedUpObject {
  kube::Ref ref;
  sim::StoredObject object;
  /// Of a PVC: the volume itself, not a copy. It comes back with every write that it ever got.
  std::shared_ptr<sim::DataDirectory> data;
};

/// The objects of the stories' namespace that Velero would restore, in the order in which it does.
std::vector<BackedUpObject> velero_backup(World& world);

/// Creates the object as Velero does. Like Velero, it leaves an existing object alone.
void velero_restore(World& world, const BackedUpObject& item);

/// Every object of the namespace is gone at once. No finalizer runs.
void erase_namespace(World& world);

}  // namespace baokeeper::scenario
