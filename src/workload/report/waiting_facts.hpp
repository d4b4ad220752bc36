// What people have asked for and the table of api/activity holds back, as the message of condition
// RequestsWaiting. Whoever ends the state sets all of it off, so they have to see it first. Pure.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/restore.hpp"

#include <string>
#include <vector>

namespace baokeeper::workload {

/// What was asked for and is not carried out yet. An upgrade is not here: it has its own condition.
struct Requests {
  std::vector<api::Restore> restores{};
  bool restart = false;
  bool other_seal = false;
  bool backup = false;
  std::int64_t servers = 0;  // that run now; spec.replicas is the request. 0: not known
};

/// "" while nothing waits.
std::string waiting_message(const api::Cluster& cluster, const Requests& requests);

}  // namespace baokeeper::workload
