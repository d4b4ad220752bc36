// What status says of an upgrade of either kind, from the record that the upgrade keeps in status:
// under way, stopped, or asked for and why it has not begun. Pure.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/cluster.hpp"
#include "baokeeper/status/summary.hpp"

#include <string_view>

namespace baokeeper::workload {

/// `repository`: of the server's image where spec.image is empty. `refused`: spec cannot work.
status::Upgrade upgrade_facts(const api::Cluster& cluster,
                              std::string_view repository,
                              bool refused,
                              const api::Circumstances& known = {});

}  // namespace baokeeper::workload
