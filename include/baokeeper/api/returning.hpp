// A cluster that found data under its name and had no status: it was deleted and applied again, or
// restored from a backup of Kubernetes objects. It is returning (status.workload.returning) until
// one of its servers leads, and only then counts as initialized. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::api {

struct Returning {
  std::string version;           // that the data needs at least; "" = nothing says so
  std::string earlier_version;   // of before an unfinished upgrade, which may still be able to lead
  std::string asked;             // spec.version and spec.image at the start, to notice an edit
  std::optional<Object> unseal;  // spec.unseal that the data has; nothing = nothing says so
  bool found_servers = false;    // servers may be running, so none restarts without need
  bool leaderless = false;       // no server has led for minutes, so spec applies directly

  bool operator==(const Returning&) const = default;
};

/// `status` is that of the cluster.
std::optional<Returning> returning(const Object& status);
Object to_json(const Returning& returning);
bool is_returning(const Cluster& cluster);

/// status.workload.formerUIDs: of the earlier OpenBaoClusters that had this data, oldest first.
std::vector<std::string> former_uids(const Object& status);

}  // namespace baokeeper::api
