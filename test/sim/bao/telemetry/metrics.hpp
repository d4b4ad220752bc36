// What GET sys/metrics shows of a server. Leases and unused space are no more than figures here,
// which a story writes to the path sim/metrics, so that they are replicated and restored as data
// is. test/live/warnings reads the same names at real servers.
#pragma once

#include "sim/bao/server.hpp"

#include <boost/json.hpp>

namespace baokeeper::sim {

/// Its members: leases, unused (bytes), and for the last ten seconds created, mount and ttl.
/// filtered: true hides the gauge of leases.
inline constexpr std::string_view kMetricsRecord = "sim/metrics";

boost::json::object metrics_of(const Server& server);

}  // namespace baokeeper::sim
