// Which refused fields of a cluster's spec stop its backups and restore tests. Only the fields that
// their Jobs and objects are rendered from do: a mistake elsewhere must not end the backups. Pure.
#pragma once

#include "baokeeper/api/supported.hpp"

#include <string>
#include <vector>

namespace baokeeper::operations {

/// The message of the first of `refused` that a backup depends on; "" where there is none.
std::string refusal_of_backups(const std::vector<api::FieldProblem>& refused);
/// The same for a restore test, which also depends on everything that a backup does.
std::string refusal_of_restore_tests(const std::vector<api::FieldProblem>& refused);

}  // namespace baokeeper::operations
