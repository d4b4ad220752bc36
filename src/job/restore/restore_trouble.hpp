// Why a restore Job does not do what it was asked to, or cannot say that it did: what goes into its
// report. Pure.
#pragma once

#include "baokeeper/base/error.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/job/restore_report.hpp"

#include <optional>
#include <string>

namespace baokeeper::job {

struct RestoreTrouble {
  RestoreFailure failure = RestoreFailure::None;
  baokeeper::Reason reason;
  std::string message;
};

/// How a step ended; nothing: well.
using RestoreOutcome = std::optional<RestoreTrouble>;

/// An error of one step.
inline RestoreTrouble trouble_of(RestoreFailure failure,
                                 const Error& error,
                                 std::string before = {}) {
  return {failure, error.shown_reason(), std::move(before) + error.message};
}

}  // namespace baokeeper::job
