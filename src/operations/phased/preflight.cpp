#include "preflight.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::operations::phased {

PreflightResult::Kind add_finding(PreflightResult& result,
                                  const CheckPolicy& check,
                                  Finding finding,
                                  std::span<const std::string> skip_checks,
                                  Precedence precedence) {
  using api::CheckVerdict;
  using Kind = PreflightResult::Kind;
  const bool failed = finding.verdict != CheckVerdict::Passed;
  Kind kind = Kind::Passed;
  if (failed && check.overridable && std::ranges::count(skip_checks, check.name) > 0) {
    finding.verdict = CheckVerdict::Overridden;
  } else if (failed) {
    const bool may_pass = check.transient || finding.verdict == CheckVerdict::Unknown;
    kind = may_pass ? Kind::Waiting : Kind::Refused;
    const bool outranks = precedence == Precedence::FirstRefusal && kind == Kind::Refused &&
                          result.kind == Kind::Waiting;
    if (result.kind == Kind::Passed || outranks) {
      result.kind = kind;
      result.reason = check.reason;
      result.message = finding.message;
    }
  }
  result.checks.push_back({std::string(check.name), finding.verdict, std::move(finding.message)});
  return kind;
}

}  // namespace baokeeper::operations::phased
