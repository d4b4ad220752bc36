// What the conditions say of a replacement of volumes. Pure.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

struct ReplacementFacts {
  status::Replacing condition;
  bool is_pending = false;    // spec asks for one that has not begun
  bool needs_person = false;  // the condition's message says what to do
};

/// `edited`: an edit of spec.storage asks for other volumes than the servers have.
ReplacementFacts replacement_facts(const api::Cluster& cluster,
                                   bool edited,
                                   const api::Circumstances& known);

}  // namespace baokeeper::workload
