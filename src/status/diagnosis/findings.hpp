// All that is wrong with a cluster or waits for a person, from the facts of a pass. Pure.
#pragma once

#include "baokeeper/status/diagnose.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::status {

/// `conditions` are those of the same facts, before Degraded, Ready, Reconciling and Stalled.
Diagnosis diagnosis_of(const api::Cluster& cluster,
                       const Facts& facts,
                       const std::vector<api::Condition>& conditions,
                       std::string_view now_text);

}  // namespace baokeeper::status
