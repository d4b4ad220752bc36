// Who may lead, decided from what a Lease has shown and when we saw it: pure. Times of other
// machines are never compared with ours; a Lease has expired when it has not changed for its
// duration on our own clock. Source: client-go tools/leaderelection.
#pragma once

#include "baokeeper/kube/lease.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace baokeeper::runtime {

struct ElectionTimings {
  std::chrono::seconds lease{15};  // others wait this long for a holder that says nothing
  std::chrono::nanoseconds renew_deadline =
      std::chrono::seconds{10};  // a leader that could not renew for this long has lost
  std::chrono::nanoseconds retry =
      std::chrono::seconds{2};  // between two renewals, or two looks of a candidate
  /// One request. Two fit into renew_deadline, and an API server that takes 4 s is fast enough.
  std::chrono::nanoseconds attempt = std::chrono::milliseconds{4800};
};

enum class ElectionAction {
  Observe,  // read the Lease
  Create,   // there is none: make it, held by us
  Take,     // it is free, expired or ours from an earlier life: write ourselves into it
  Renew,    // it is ours: say so again
  Wait,     // nothing to do before `until`, unless the Lease changes
  Lose,     // we led and may do so no longer; final
};

struct ElectionStep {
  ElectionAction action = ElectionAction::Observe;
  std::chrono::time_point<std::chrono::steady_clock, std::chrono::nanoseconds>
      until{};  // Wait only
};

class ElectionFsm {
 public:
  using TimePoint = decltype(ElectionStep::until);
  using Observed = std::optional<kube::LeaseRecord>;

  ElectionFsm(std::string identity, ElectionTimings timings);

  /// The API showed the Lease, or that there is none.
  void observe(const Observed& lease, TimePoint seen);
  /// What was seen may be out of date: read it before deciding again. Does not touch leadership or
  /// an expiry that is under way.
  void doubt() { doubted_ = true; }
  /// We ask for the Lease: until the next observe() or written() it may be ours unknown to us.
  void claim() { claimed_ = true; }
  bool may_hold() const { return claimed_; }
  /// Our write, sent at `sent`, was accepted and made the Lease this. We lead from then until
  /// renew_deadline after `sent`.
  void written(const kube::LeaseRecord& lease, TimePoint sent);
  /// We have given the Lease back, or stop caring for it.
  void resign();

  ElectionStep next(TimePoint now) const;
  /// What Create, Take and Renew have to write. `now_text` is the wall clock as MicroTime.
  kube::LeaseRecord desired(std::string now_text) const;
  /// What giving it back has to write; none when our name is not in it, or it was lost.
  Observed released(std::string now_text) const;

  /// True while our writes are ours alone to make.
  bool leads(TimePoint now) const { return leading_ && !lost_ && now < valid_until_; }
  /// When leads() ends without a renewal.
  TimePoint valid_until() const { return valid_until_; }
  bool leading() const { return leading_; }
  const Observed& lease() const { return lease_; }

 private:
  std::string identity_;
  ElectionTimings timings_;
  bool doubted_ = true;
  bool claimed_ = false;
  bool seen_ = false;  // lease_ was read or written at least once
  Observed lease_;
  TimePoint changed_{};  // when we saw its content change
  bool leading_ = false;
  bool lost_ = false;
  TimePoint renew_at_{};
  TimePoint valid_until_{};
};

}  // namespace baokeeper::runtime
