// The problems of one cluster, from pass to pass. A check answers in one of four ways:
//
//   found(problem)      It is there.
//   unchanged(reason)   The check is not due or cannot run now, and its last result stands.
//   unknown(reason)     The answer will come soon. Until then, status does not improve.
//   nothing             It is clear. That counts only if the pass does not fail.
//
// What status reports counts as the last result, so a check needs no code for a restart of the
// operator. Pure. Lifetime: a member of Memory.
#pragma once

#include "baokeeper/api/problem.hpp"

#include <optional>
#include <vector>

namespace baokeeper::workload {

class Problems {
 public:
  /// `stored` is the problem that the cluster's status reports.
  void begin_pass(std::optional<api::Problem> stored);
  /// Whether this process has not begun a second pass yet.
  bool is_first_pass() const { return passes_ < 2; }
  /// After begin_pass(): the other problems that status lists, which count as reported, too.
  void recall(std::vector<api::Problem> listed);
  /// The checks that ran after the first `count` problems were found will run again.
  void repeat_from(std::size_t count);
  /// The pass has not run all checks, or they lacked facts, so its silence clears nothing.
  void mark_incomplete() { conclusive_ = false; }

  void found(api::Problem problem);
  void unchanged(const Reason& reason);
  /// The same for the problems with this subject. Status stores no subject, so a problem that is
  /// known only from there is unknown. False: nothing had to be kept.
  bool unchanged_about(std::string_view subject);
  void unknown(const Reason& reason);

  /// Whether the last result had this reason.
  bool is_reported(const Reason& reason) const;
  /// That result, if it also had this subject; else null. It is valid until the next change.
  const api::Problem* reported(const Reason& reason, std::string_view subject) const;

  /// What this pass has found or kept, in the order of the checks.
  const std::vector<api::Problem>& current() const { return current_; }
  /// Whether a problem that current() lacks is over.
  bool is_conclusive() const { return conclusive_; }

 private:
  std::vector<api::Problem> current_;
  std::vector<api::Problem> reported_;
  Reason only_stored_;  // no check of this process has found it
  bool conclusive_ = true;
  int passes_ = 0;  // counted up to two
};

}  // namespace baokeeper::workload
