// How the findings of an operation's preflight checks add up to one result. A check that could not
// run has not passed. Each operation has its own table of checks. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::phased {

/// What one check returns: Passed, Refused or Unknown. Only add_finding() sets Overridden.
struct Finding {
  api::CheckVerdict verdict = api::CheckVerdict::Passed;
  std::string message;  // a warning or "" if the check passed
};

struct CheckPolicy {
  std::string_view name;
  Reason reason;             // reported if the check fails
  bool transient = false;    // a failure may end by itself, so the operation waits
  bool overridable = false;  // spec.upgrade.skipChecks may name the check
};

struct PreflightResult {
  enum class Kind { Passed, Waiting, Refused };
  Kind kind = Kind::Passed;
  std::vector<api::UpgradeCheck> checks;
  Reason reason;
  std::string message;
};

/// Which of several failed checks gives the result its kind, reason and message.
enum class Precedence {
  FirstFailure,
  FirstRefusal,  // for an operation that a refusal ends: it does not wait for earlier checks
};

/// Adds one check to `result`, and returns what that check alone amounts to.
PreflightResult::Kind add_finding(PreflightResult& result,
                                  const CheckPolicy& check,
                                  Finding finding,
                                  std::span<const std::string> skip_checks,
                                  Precedence precedence);

}  // namespace baokeeper::operations::phased
