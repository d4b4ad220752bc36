// Which pods the Service for clients selects, while the servers of two StatefulSets run or the one
// that serves has a revision. Pure.
//
// Only <c>-public needs this choice. The headless Service selects every server, and <c>-active
// selects the leader, whichever set it is in. The StatefulSet of Green is made only after
// <c>-public selects the serving servers alone.
#pragma once

#include "baokeeper/workload/observation.hpp"

#include <string>
#include <utility>

namespace baokeeper::workload {

struct Traffic {
  /// Nobody can say yet which label tells the serving pods from the others: the Service stays as it
  /// is, and no other servers may start.
  bool known = true;
  /// Key and value of that label; an empty key while all servers serve.
  std::pair<std::string, std::string> label{};
};

/// A revision's pods carry it as a label. Those of the StatefulSet without one do not, and cannot
/// get it: what is in their template would restart them, and what is written on a running pod is
/// gone with it. But the StatefulSet controller writes on each pod which template it was made from,
/// and an upgrade keeps that template (and a partition that no pod is below) to its end, so that a
/// pod that comes back meanwhile, even with no operator there, has the label again.
Traffic decide_traffic(const Observation& seen);

/// Why the servers of Green may not start yet: "" when they may.
std::string why_green_waits(const Observation& seen, const Traffic& traffic);

}  // namespace baokeeper::workload
