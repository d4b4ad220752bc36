// Why a snapshot Job could not do what it was asked to: what goes into its report, and how errors
// of the other modules are told there. Pure.
#pragma once

#include "baokeeper/base/error.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/job/snapshot_report.hpp"

#include <string>

namespace baokeeper::job {

struct Trouble {
  SnapshotFailure failure = SnapshotFailure::None;
  baokeeper::Reason reason;
  std::string message;
};

/// An error of one step.
inline Trouble trouble_of(SnapshotFailure failure, const Error& error, std::string before = {}) {
  return {failure, error.shown_reason(), std::move(before) + error.message};
}

}  // namespace baokeeper::job
