// What `kubectl baokeeper leases` finds out about a cluster's leases. It keeps only counts and
// names: no lease ID and no accessor outlives the answer that had it.
#pragma once

#include "../openbao/session.hpp"

#include "baokeeper/api/warnings/warnings.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::plugin::leases {

/// The leases that requests to one path have made.
struct Group {
  std::string ns;    // OpenBao's, with a slash at its end; "" is the root
  std::string path;  // "auth/approle/login", "database/creds/shop"
  std::int64_t count = 0;
};

/// So many tokens of a namespace's sample have this holder.
struct Holding {
  std::string ns;
  api::TokenHolder holder;
  std::int64_t count = 0;
  std::int64_t sample = 0;
};

/// A mount that created leases in the leader's last ten seconds.
struct Inflow {
  std::string mount;  // with its namespace
  double per_second = 0;
};

struct Census {
  std::optional<std::int64_t> total;  // as the leader counts them
  std::vector<Group> groups;          // the largest first
  std::vector<Holding> holdings;      // the same
  std::vector<Inflow> inflows;        // the same
  std::vector<std::string> gaps;      // sentences about what was not read
  std::optional<BaoReply> failure;    // why nothing was
};

/// Sends one request at a time, because each `bao` counts against its container's memory limit.
Census take_census(BaoSession& session);

}  // namespace baokeeper::plugin::leases
