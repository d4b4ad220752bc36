#include "baokeeper/operations/operations.hpp"

#include "backup/listing.hpp"
#include "backup/turn.hpp"
#include "blue_green/turn.hpp"
#include "move_in/turn.hpp"
#include "restore/turn.hpp"
#include "restore_test/turn.hpp"
#include "rolling/turn.hpp"
#include "upgrade/trial.hpp"

#include <algorithm>

namespace baokeeper::operations {
namespace {

/// An operation whose objects are the clusters themselves.
template <class Memory>
class OfClusters {
 public:
  using Begin = std::unique_ptr<Turn> (*)(const Services&, const ClusterKey&, Memories<Memory>&);

  OfClusters(const Services& services, Begin begin)
      : driver_(
            services,
            kube::kOpenBaoClusters,
            [this, &services, begin](const ClusterKey& key) {
              return begin(services, key, memories_);
            },
            [this](const ClusterKey& key) { memories_.forget(key); }) {}

  async::Task<Result<async::Duration>> reconcile(ClusterKey key) {
    return driver_.reconcile(std::move(key));
  }

 private:
  Memories<Memory> memories_;
  Driver driver_;
};

}  // namespace

struct Operations::Kinds {
  explicit Kinds(const Services& services)
      : moves(services, move_in::begin),
        upgrades(services, upgrade::begin),
        blue_green(services, blue_green::begin),
        backups(services, backup::begin),
        restores(services),
        drills(services),
        trials(services, upgrade::begin_trial) {}

  OfClusters<move_in::Memory> moves;
  OfClusters<upgrade::Memory> upgrades;
  OfClusters<blue_green::Memory> blue_green;
  OfClusters<backup::Memory> backups;
  restore::Restores restores;
  drill::Drills drills;
  OfClusters<upgrade::TrialMemory> trials;
};

Operations::Operations(Services services)
    : services_(std::move(services)), kinds_(std::make_unique<Kinds>(services_)) {}
Operations::~Operations() = default;

/// One after the other: the operations of a cluster share one record of its status, which none of
/// them may store after another has changed it.
async::Task<Result<async::Duration>> Operations::reconcile(ClusterKey key) {
  const auto move = co_await kinds_->moves.reconcile(key);
  const auto upgrade = co_await kinds_->upgrades.reconcile(key);
  const auto two_colours = co_await kinds_->blue_green.reconcile(key);
  const auto backup = co_await kinds_->backups.reconcile(key);
  const auto restore = co_await kinds_->restores.reconcile(key);
  const auto drill = co_await kinds_->drills.reconcile(key);
  const auto trial = co_await kinds_->trials.reconcile(key);
  const auto listing = co_await backup::start_listing(services_, key);
  async::Duration after = kNever;
  for (const auto& rest : {move, upgrade, two_colours, backup, restore, drill, trial, listing}) {
    CO_RETURN_IF_ERROR(rest);
    after = std::min(after, *rest);
  }
  co_return after;
}

std::optional<ClusterKey> Operations::source_of(const ClusterKey& key) const {
  return kinds_->drills.source_of(key);
}

void Operations::use_platform(resources::Platform platform) { services_.platform = platform; }

}  // namespace baokeeper::operations
