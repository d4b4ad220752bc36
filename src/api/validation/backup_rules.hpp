// The fields and rules of spec.backup and spec.restore. Pure.
#pragma once

#include "field_rules.hpp"
#include "fields.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/reason.hpp"

#include <vector>

namespace baokeeper::api {

/// The reason under which a Hardened cluster without spec.network.egressRules is refused.
inline constexpr Reason kEgressRulesRequired = "NetworkEgressRulesRequired";

/// The rules for single fields of spec.backup and spec.restore.
void add_backup_rules(FieldTable& table);

/// Rules between the fields of spec.backup. Nothing where there is none.
void check_backup(const Cluster& cluster, Problems& problems);
void notice_backup(const Cluster& cluster, Problems& notices);

}  // namespace baokeeper::api
