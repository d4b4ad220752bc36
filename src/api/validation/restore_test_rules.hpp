// The fields and rules of spec.backup.restoreTest. Pure.
#pragma once

#include "field_rules.hpp"
#include "fields.hpp"

#include <vector>

namespace baokeeper::api {

/// The rules for its single fields.
void add_restore_test_rules(FieldTable& table);

/// Rules between its fields. Nothing where there is none.
void check_restore_test(const Cluster& cluster, Problems& problems);

}  // namespace baokeeper::api
