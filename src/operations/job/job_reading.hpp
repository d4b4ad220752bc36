// What has become of an executor Job, read from stripped objects of the store. Pure. A Job of the
// right name is believed only when it is ours: made by this cluster's object (UID), for this
// operation, attempt and action. Everything that can keep a Job from ever ending is told apart, so
// that nobody waits for a deadline without knowing why.
#pragma once

#include "baokeeper/job/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations {

/// The Job that the operation made, or is about to make.
struct ExpectedJob {
  std::string name;
  std::string cluster_uid;
  std::string action;     // "step-down"
  std::string operation;  // id
  std::string run_id;     // resources::run_id(): operation and attempt
  /// It was made, and the store knows: the answer to the creation was written through to it. A
  /// watch that lags would otherwise read as Deleted.
  bool created = false;
  /// A program that is not ours: it leaves no words, or words that are not believed, and its exit
  /// code is its result.
  bool wordless = false;
  /// Further annotations of the Job that must have these values.
  std::map<std::string, std::string> identity = {};
};

struct JobReading {
  enum class Kind {
    Absent,          // not made yet
    Running,         // under way, or about to start
    Succeeded,       // ended well; `result` where its words could be read
    Failed,          // ended badly; `result` where its words could be read
    NeverScheduled,  // no node takes its pod, so far
    CannotPull,      // its image cannot be pulled, so far
    CannotStart,     // its pod or its container cannot be made, so far
    Evicted,         // the node put its pod out
    NodeLost,        // its pod was given up with its node, and may run on there
    Deleted,         // the Job, or its pod under it, is gone
    NotOurs,         // somebody else's Job has the name
  };
  Kind kind = Kind::Absent;
  std::string sentence;
  std::optional<job::JobResult> result;
  std::string words;  // what its container left as its last words, as it is

  /// Nothing more will come of it.
  bool over() const;
  /// Its pod does not start, so far.
  bool stuck() const {
    return kind == Kind::NeverScheduled || kind == Kind::CannotPull || kind == Kind::CannotStart;
  }
};

/// `job`: the object of that name, or null. `pods`: any pods; only those that the Job controls are
/// looked at.
JobReading read_job(const ExpectedJob& expected,
                    const kube::Object* job,
                    const std::vector<kube::Object>& pods);

}  // namespace baokeeper::operations
