// Whether a snapshot that a server took was restored. Its answer comes before it has done anything,
// and a standby gives the same answer and does nothing at all; so only the effect counts: the
// probe, a login that is younger than the snapshot, must be dead, or the cluster must have become
// the one of the snapshot. Lifetime: what it refers to outlives it. Reactor thread only.
#pragma once

#include "../common/leader_search.hpp"
#include "restore_trouble.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"

#include <optional>
#include <string>

namespace baokeeper::job {

/// A login that the snapshot cannot have.
struct Probe {
  bao::Token token;
  std::optional<async::TimePoint> expires;  // from then on its death says nothing
};

/// What was known before the snapshot was sent.
struct Before {
  Leader target;
  std::optional<Probe> probe;
  std::string snapshot_cluster_id;  // "" = not known
  std::uint64_t size = 0;           // of the snapshot
};

/// What is seen at one moment after it.
struct Sight {
  std::optional<Leader> leader;
  bool target_sealed = false;
  std::optional<bool> probe_alive;  // nothing: there is none, it gave no answer or says nothing
};

/// Nothing: it is restored, and verified. Pure.
RestoreOutcome doubt_of_effect(const Before& before, const Sight& sight);

class RestoreEffect {
 public:
  RestoreEffect(async::Clock& clock, bao::Client& client, LeaderSearch& search, Before before)
      : clock_(clock), client_(client), search_(search), before_(std::move(before)) {}

  /// Looks until the effect is seen, two minutes and as long as its size takes; the last doubt
  /// where it is not.
  async::Task<RestoreOutcome> await();
  /// The server that led last, as it was seen.
  const Sight& sight() const { return sight_; }

 private:
  async::Task<Sight> look();
  async::Task<std::optional<bool>> ask_probe(bao::Endpoint at);

  async::Clock& clock_;
  bao::Client& client_;
  LeaderSearch& search_;
  Before before_;
  Sight sight_;
};

}  // namespace baokeeper::job
