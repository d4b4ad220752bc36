// What the configuration of the old leader says, which its data does not: which program it is, and
// which audit devices it declares. Pure.
#pragma once

#include "baokeeper/resources/audit_history.hpp"

#include <string>
#include <vector>

namespace baokeeper::operations::move_in {

/// Devices are named by their paths, without a slash at the end.
struct OldConfiguration {
  bool of_vault = false;
  std::vector<std::string> declared_audit;
  /// Those of them that spec.audit declares with all that OpenBao compares.
  std::vector<std::string> same_audit;
};

/// From the data of sys/config/state/sanitized and of sys/audit.
OldConfiguration old_configuration(const kube::Object& sanitized,
                                   const kube::Object& devices,
                                   const std::vector<resources::DeclaredAudit>& wanted);

}  // namespace baokeeper::operations::move_in
