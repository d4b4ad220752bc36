// When an item with data that has left its manifest may be deleted: after a snapshot that began
// later than that, and is still new. Pure.
#pragma once

#include "decide_write.hpp"

#include "baokeeper/api/cluster.hpp"

namespace baokeeper::management {

/// Whether a KV secret has only the values that the manifest has sent. It then needs no snapshot.
bool is_as_sent(const Place& place, const kube::Object& secret, const Record& record);

struct SnapshotStep {
  enum class Action {
    Request,  // status gets the time first, so that a crash asks for no second backup
    Trigger,  // the cluster gets that time as the annotation that asks for a backup
    Report,
    Delete,
  };
  Action action = Action::Report;
  Outcome outcome;  // unless it is deleted
  std::string key;  // of the snapshot
};

SnapshotStep decide_snapshot(const api::Cluster& cluster, const Line& line, api::WallTime now);

}  // namespace baokeeper::management
