// The audit devices in a snapshot, as its manifest lists them, and whether a cluster's servers can
// lead with them. The snapshot itself is encrypted, so the operator tells the Job which devices the
// cluster declares (resources/audit_history.hpp). Pure.
#pragma once

#include <boost/json/fwd.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::snapshot {

struct AuditDevice {
  std::string path;                // without a slash at the end
  std::string fingerprint;         // of its settings, which may hold a token
  std::vector<std::string> files;  // without which it cannot be opened

  bool operator==(const AuditDevice&) const = default;
};

/// What the operator says of a cluster.
struct AuditSummary {
  std::vector<AuditDevice> devices;
  std::vector<std::string> files;  // that its servers can open; a directory ends with a slash
};

/// Empty for "" and for what cannot be read.
AuditSummary parse_audit_summary(std::string_view text);
/// Entries that cannot be read are left out.
std::vector<AuditDevice> audit_devices_from(const boost::json::value& list);
boost::json::array to_json(const std::vector<AuditDevice>& devices);

/// The path of a device of `cluster` that OpenBao would refuse beside those that are `stored`.
std::optional<std::string> conflicting_audit_path(const std::vector<AuditDevice>& stored,
                                                  const AuditSummary& cluster);
/// The files that `cluster` lacks, if it can open none of the `stored` devices; else empty.
std::vector<std::string> missing_audit_files(const std::vector<AuditDevice>& stored,
                                             const AuditSummary& cluster);

}  // namespace baokeeper::snapshot
