// What status says of a blue-green upgrade, from the record that the upgrade keeps in status: under
// way, waiting for a person, going back, stopped, or taken back for good. Pure.
#pragma once

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/status/summary.hpp"

#include <optional>
#include <string_view>

namespace baokeeper::workload {

/// Nothing where no blue-green upgrade has anything to say: there is none, and what spec asks for
/// did not fail before. `repository`: of the server's image where spec.image is empty.
std::optional<status::Upgrade> blue_green_facts(const api::Cluster& cluster,
                                                std::string_view repository);

/// True while an upgrade is under way and needs the lock to go on: not while a person has the word.
bool needs_lock(const api::BlueGreenStatus& upgrade);

}  // namespace baokeeper::workload
