// What status.backup says, in the words of conditions. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

status::Backup backup_facts(const api::Cluster& cluster);

}  // namespace baokeeper::workload
