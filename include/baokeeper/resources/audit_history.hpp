// Which audit devices a cluster's data may hold, kept in status.workload.audit. Pure.
//
// OpenBao stores each declared device in its data, and a server cannot lead in two cases: its
// configuration declares a stored path with other settings, or it can open none of the stored
// devices. It opens them before it removes those that are no longer declared, and a snapshot brings
// back the devices of its time. So the history only grows: a path belongs for good to the settings
// that it was first declared with, and pods keep a directory for every file that was ever used.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

struct AuditHistory {
  /// Path, without a slash at the end -> fingerprint of the device that may be stored under it.
  std::map<std::string, std::string> paths;
  /// Files that stored devices may open. A directory ends with a slash.
  std::set<std::string> files;
  /// The data came from elsewhere, so any path may be taken.
  bool unknown_origin = false;

  bool operator==(const AuditHistory&) const = default;
};

AuditHistory audit_history(const api::Cluster& cluster);
/// Empty for a history without anything.
kube::Object to_json(const AuditHistory& history);

/// The devices that a configuration file declares, as this or another operator wrote it.
AuditHistory audit_history_of(std::string_view config);
/// For data of which nothing is known: pods get the usual places of audit logs.
AuditHistory unknown_audit_history();
/// `history` with what spec asks for today.
AuditHistory with_spec(AuditHistory history, const api::Cluster& cluster);

/// A device of spec.audit as the servers get it.
struct DeclaredAudit {
  std::string name;  // spec.audit[].path, without a slash at the end
  std::string path;  // under which OpenBao stores it: spec's, or the name and the fingerprint
  std::string type;
  std::string description;
  kube::Object options;
  std::string fingerprint;         // 8 hex digits of all that OpenBao compares
  std::vector<std::string> files;  // without which it cannot be opened
};

std::vector<DeclaredAudit> declared_audit(const api::Cluster& cluster);

/// A hash of spec.audit, for status.workload.auditDevices; "" without devices.
std::string audit_devices_hash(const api::Cluster& cluster);
/// Whether status does not say yet that every server was started with the devices of spec.audit.
bool audit_restart_pending(const api::Cluster& cluster);

/// Every file that the cluster's servers are prepared to open for an audit device.
std::set<std::string> audit_files(const api::Cluster& cluster);

/// Both of these as JSON, for the Jobs that take and restore snapshots (snapshot/audit.hpp); ""
/// for a cluster that has neither.
std::string audit_summary(const api::Cluster& cluster);

}  // namespace baokeeper::resources
