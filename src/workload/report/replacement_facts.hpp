// What the conditions say of a replacement of volumes. Pure.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/problem.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

struct ReplacementFacts {
  status::Replacing condition;
  bool is_pending = false;          // spec asks for one that has not begun
  std::vector<api::WayOut> ways{};  // not empty: it has failed, and needs a person
  std::string server{};             // whose volume that was; "": of all
};

/// `edited`: an edit of spec.storage asks for other volumes than the servers have.
ReplacementFacts replacement_facts(const api::Cluster& cluster,
                                   bool edited,
                                   const api::Circumstances& known);

}  // namespace baokeeper::workload
