// Audit devices on a simulated server: those that its configuration declares, against those that
// its data has (test/contract/bao/audit_test.cpp).
//
// A simulated server has no file system. The attribute `simulated_directories` of its
// configuration lists the directories below which it can open files; without it every file opens.
#pragma once

#include "sim/bao/setup.hpp"
#include "sim/bao/storage.hpp"

#include <boost/json.hpp>

#include <optional>
#include <string>

namespace baokeeper::sim {

/// That attribute, as a line of the configuration, for a container of a pod: its writable mounts,
/// and those with the headers of audit devices.
std::string directories_line(const boost::json::object& container);

/// A cause for setup_failure().
std::optional<SetupFailure> audit_failure(const Server& server);

/// What a new leader does: adds the declared devices, and removes those that are no longer
/// declared.
void store_declared_audit(const Server& leader, Storage& storage, Index index);

}  // namespace baokeeper::sim
