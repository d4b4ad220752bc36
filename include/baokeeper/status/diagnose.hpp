// The one place that decides what a person hears first, and what they should do. It ranks all
// problems by config/reasons/ranking.yaml, leaves out those that another one explains, and puts the
// ways out in an order that can work. The order of the findings never changes the result. Pure.
#pragma once

#include "baokeeper/api/diagnosis/diagnosis.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::status {

struct Finding {
  enum class Kind {
    Fault,   // makes the cluster Degraded
    Stop,    // a fault that has stopped an upgrade. Its reason tells what was wrong at that time
    Notice,  // ranks below every fault
    Remark   // a notice that `kubectl get` does not show
  };
  api::Problem problem;
  Kind kind = Kind::Fault;
  bool stalls = false;  // only a person can bring the cluster to its spec

  bool is_fault() const { return kind == Kind::Fault || kind == Kind::Stop; }
};

/// What the ways out must not contradict.
struct Situation {
  bool is_leaderless = false;
  /// While a recovery runs, its next step is the only way out of the outage.
  std::vector<api::WayOut> recovery{};
};

/// Each of the last three has an empty reason where there is none.
struct Diagnosis {
  std::vector<api::RankedProblem> problems;
  api::Problem degraded;  // the worst fault, and the names of the others
  api::Problem stalled;
  api::Problem headline;  // for `kubectl get`
};

/// `before` is the list in status, from which each problem keeps its time.
Diagnosis diagnose(std::vector<Finding> findings,
                   const Situation& situation,
                   const std::vector<api::RankedProblem>& before,
                   std::chrono::system_clock::time_point now);

}  // namespace baokeeper::status
