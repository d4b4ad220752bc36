// How an access, a configuration or one of its items stands: what its status says.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <string>

namespace baokeeper::management {

struct Outcome {
  Reason reason;
  std::string message;

  bool good() const { return reason == "InSync" || reason == "AccessGranted"; }
  /// It passes without a person, so it gets no Warning.
  bool waits() const { return reason == "ClusterBusy" || reason == "DeletionWaits"; }
  bool operator==(const Outcome&) const = default;
};

}  // namespace baokeeper::management
