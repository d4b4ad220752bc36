// What status.backup says, in the words of conditions. Pure.
#pragma once

#include "baokeeper/api/backup.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

status::Backup backup_facts(const api::Cluster& cluster, api::WallTime now);

/// For Degraded: backups fail although they were retried, lack what only a person can give, or
/// have a Job that does not start.
/// `reported`: a failure was told already, and then stands until a backup is good.
std::optional<api::Problem> backup_problem(const api::Cluster& cluster,
                                           api::WallTime now,
                                           bool reported);

/// api::store_problem(), with what follows when an operation holds the next test of the store up.
std::optional<api::Problem> unusable_store(const api::Cluster& cluster, bool reported);

}  // namespace baokeeper::workload
