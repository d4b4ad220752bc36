// What a decision about a cluster's rehearsal reads, of one moment: values only.
#pragma once

#include "../restore/observation.hpp"

#include "baokeeper/api/rehearsal/rehearsal.hpp"
#include "baokeeper/job/rehearsal_report.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::rehearsal {

using api::WallTime;

/// What is to be rehearsed.
struct Target {
  std::string version;
  std::string image;
  std::string request;  // of the annotation; "" where an upgrade waits for the result
};

struct Problem {
  Reason reason;
  std::string message;
};

struct CopyView {
  bool initialized = false;
  bool asked_for_target = false;  // by its spec
  bool runs_target = false;       // its pod has the template of the target
  bool leads = false;             // as far as its pod shows that
  std::string trouble;            // its own words for what does not work; may be empty
  std::optional<servers::PodView> pod;
};

struct ExaminerView {
  std::string proven_pod;
  /// Of the stages that have ended, in their order. One that left no report has a failure.
  std::vector<job::RehearsalReport> reports;
  std::string trouble;  // why its pod does not run; may be empty
  bool lost = false;    // it was evicted, or is being deleted
};

struct Observation {
  WallTime now{};
  WallTime watching_since{};  // deadlines do not count the time without an operator
  std::string cluster_uid;
  std::string lost_node;  // of the copy or the examiner, also of an earlier attempt; may be empty
  api::Release running;
  api::Release asked;  // by spec
  std::optional<Target> target;
  std::string retry;
  bool overrides = false;       // spec.upgrade.skipChecks names the rehearsal
  bool checks_version = true;   // ... and not ImageMatchesVersion
  std::string held_up;          // why none may run now, as a sentence; "" where one may
  std::optional<Problem> need;  // what it lacks, by spec alone

  // The checks of the upgrade, asked in phase Checking.
  std::optional<Problem> refusal;
  std::string doubt;  // of one that could not run, and would not let the upgrade begin
  bool has_leader = false;

  // What it has made.
  bool undeleted = false;  // something is there that nobody has deleted
  bool remains = false;    // something is there, if only on its way out
  bool has_policy = false;
  api::Restore stand_in;
  restore::IsolationView isolation;
  bool isolation_asked = false;  // other_policies is known
  std::optional<CopyView> copy;  // of this attempt, and not being deleted
  std::optional<ExaminerView> examiner;
};

}  // namespace baokeeper::operations::rehearsal
