// status.problems: all that is wrong with a cluster, the worst first. status/diagnose.hpp makes the
// list, and everybody else only reads it. Pure.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/kube/object.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::api {

/// The worst first.
BOOST_DEFINE_ENUM_CLASS(
    ProblemClass, DataAtRisk, Outage, StoppedOperation, ReducedRedundancy, Notice)

struct RankedProblem {
  Reason reason;
  ProblemClass problem_class = ProblemClass::Notice;
  std::vector<std::string> subjects{};
  std::chrono::system_clock::time_point since{};
  std::string message{};
  bool needs_person = false;
  std::vector<WayOut> ways{};  // never empty where this release wrote it

  bool operator==(const RankedProblem&) const = default;
};

/// `status` is a cluster's. A class that this release does not know reads as Notice, and an action
/// as Repair.
std::vector<RankedProblem> ranked_problems(const kube::Object& status);
kube::json::array to_json(const std::vector<RankedProblem>& problems);

}  // namespace baokeeper::api
