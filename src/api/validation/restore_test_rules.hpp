// The fields and rules of spec.backup.restoreTest. Pure.
#pragma once

#include "field_rules.hpp"
#include "fields.hpp"

#include <vector>

namespace baokeeper::api {

/// Rows for "backup.restoreTest" and all that is below it.
void add_restore_test_rows(std::vector<FieldRow>& rows);

/// Rules between its fields. Nothing where there is none.
void check_restore_test(const Cluster& cluster, Problems& problems);

}  // namespace baokeeper::api
