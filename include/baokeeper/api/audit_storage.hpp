// spec.auditFileStorage: one volume for the audit files of all servers, from which something else
// can collect them. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// Below it the servers find the headers that audit devices take from Secrets.
inline constexpr std::string_view kAuditHeaders = "/etc/bao/audit/";

struct AuditStorage {
  std::string directory;  // in the servers' containers, without a slash at the end
  std::string claim;
  bool makes_claim = false;

  /// Whether a file lies in it.
  bool holds(std::string_view file) const { return file.starts_with(directory + "/"); }
};

std::optional<AuditStorage> audit_storage(const Cluster& cluster);

}  // namespace baokeeper::api
