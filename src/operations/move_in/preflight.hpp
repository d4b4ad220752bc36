// What is checked before a move begins: a row each. Pure. A check that could not run has not
// passed. Nothing ends for it: the operator looks again, and goes on once every check passes.
#pragma once

#include "../phased/preflight.hpp"
#include "observation.hpp"

#include "baokeeper/base/reason.hpp"

#include <span>
#include <string_view>

namespace baokeeper::operations::move_in {

struct CheckRow {
  std::string_view name;
  std::string_view sentence;
  Reason reason;     // of the failure
  bool overridable;  // spec.upgrade.skipChecks may name it
  phased::Finding (*check)(const Observation&);
};

std::span<const CheckRow> checks();

phased::PreflightResult preflight(const Observation& seen);

}  // namespace baokeeper::operations::move_in
