// Which rendered objects need a write. Pure, given what the store shows.
//
// Each rendered object carries a hash of its rendering in the annotation openbao.org/rendered-hash.
// The live object needs no write when it has the same hash and still has every field that we would
// apply. The store then remembers the hash and drops what nobody reads of the object
// (Store::mark_matched).
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/kube/cached.hpp"
#include "baokeeper/resources/catalog.hpp"

namespace baokeeper::workload {

enum class ObjectVerdict {
  Same,      // live has every field that we would apply
  Create,    // not in the store: an exclusive create, so that nobody else's object is merged into
  Apply,     // differs
  Deleting,  // on its way out: wait for the end, then create
  NotOurs,   // carries our labels, but another controller owns it
};

/// `live` may be null. REQUIRES: the store is synced for this kind.
ObjectVerdict compare(const resources::Desired& desired,
                      const kube::Cached* live,
                      const api::Cluster& cluster);

}  // namespace baokeeper::workload
