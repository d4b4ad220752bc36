#include "baokeeper/operations/operations.hpp"

#include "backup/check/turn.hpp"
#include "backup/listing.hpp"
#include "backup/turn.hpp"
#include "blue_green/turn.hpp"
#include "job/lost_pods.hpp"
#include "move_in/turn.hpp"
#include "recovery/turn.hpp"
#include "rehearsal/turn.hpp"
#include "restore/turn.hpp"
#include "restore_test/turn.hpp"
#include "rolling/turn.hpp"
#include "standby/turn.hpp"
#include "upgrade/trial.hpp"
#include "warnings/turn.hpp"

#include "baokeeper/api/activity/activity.hpp"

#include <algorithm>
#include <map>

namespace baokeeper::operations {
namespace {

class Runner {
 public:
  virtual ~Runner() = default;
  /// Gives the time after which it wants to be called again.
  virtual async::Task<Result<async::Duration>> reconcile(ClusterKey key) = 0;
  virtual std::optional<ClusterKey> source_of(const ClusterKey& /*key*/) const { return {}; }
};

template <class Memory>
using Begin = std::unique_ptr<Turn> (*)(const Services&, const ClusterKey&, Memories<Memory>&);

/// An operation whose objects are the clusters themselves.
template <class Memory, Begin<Memory> begin>
class OfClusters final : public Runner {
 public:
  explicit OfClusters(const Services& services)
      : driver_(
            services,
            kube::kOpenBaoClusters,
            [this, &services](const ClusterKey& key) { return begin(services, key, memories_); },
            [this](const ClusterKey& key) { memories_.forget(key); }) {}

  async::Task<Result<async::Duration>> reconcile(ClusterKey key) override {
    return driver_.reconcile(std::move(key));
  }

 private:
  Memories<Memory> memories_;
  Driver driver_;
};

/// An operation that has a loop of its own.
template <class Loop>
class OfLoop final : public Runner {
 public:
  explicit OfLoop(const Services& services) : loop_(services) {}

  async::Task<Result<async::Duration>> reconcile(ClusterKey key) override {
    return loop_.reconcile(std::move(key));
  }
  std::optional<ClusterKey> source_of(const ClusterKey& key) const override {
    if constexpr (requires { loop_.source_of(key); }) {
      return loop_.source_of(key);
    }
    return {};
  }

 private:
  Loop loop_;
};

struct Listings {
  explicit Listings(const Services& of) : services(of) {}
  async::Task<Result<async::Duration>> reconcile(ClusterKey key) const {
    return backup::start_listing(services, std::move(key));
  }

  const Services& services;
};

struct LostPods {
  explicit LostPods(const Services& of) : services(of) {}
  async::Task<Result<async::Duration>> reconcile(ClusterKey key) {
    began = began.value_or(services.clock.wall_now());
    return abandon_lost_pods(services, std::move(key), *began);
  }

  const Services& services;
  std::optional<async::WallTime> began;  // to lead, which may be long after the process started
};

struct RunnerRow {
  std::string_view name;
  std::unique_ptr<Runner> (*make)(const Services&);
};

template <class Kind>
std::unique_ptr<Runner> make_runner(const Services& services) {
  return std::make_unique<Kind>(services);
}

constexpr auto kRunners = std::to_array<RunnerRow>({
    {"standby", make_runner<OfClusters<standby::Memory, standby::begin>>},
    {"recovery", make_runner<OfClusters<ClusterMemory, recovery::begin>>},
    {"move-in", make_runner<OfClusters<move_in::Memory, move_in::begin>>},
    {"rehearsal", make_runner<OfClusters<upgrade::Memory, rehearsal::begin>>},
    {"rolling-upgrade", make_runner<OfClusters<upgrade::Memory, upgrade::begin>>},
    {"volumes", nullptr},  // the next one carries it out
    {"blue-green", make_runner<OfClusters<blue_green::Memory, blue_green::begin>>},
    {"backup", make_runner<OfClusters<backup::Memory, backup::begin>>},
    {"restore", make_runner<OfLoop<restore::Restores>>},
    {"restore-test", make_runner<OfLoop<drill::Drills>>},
    {"upgrade-check", make_runner<OfClusters<upgrade::TrialMemory, upgrade::begin_trial>>},
    {"backup-listing", make_runner<OfLoop<Listings>>},
    {"warnings", make_runner<OfClusters<warnings::Memory, warnings::begin>>},
});
static_assert(std::ranges::equal(
                  kRunners, api::kOperationKinds, {}, &RunnerRow::name, &api::OperationKind::name),
              "kRunners needs one row for each of api::kOperationKinds, in that order");

}  // namespace

struct Operations::Kinds {
  /// What a cluster waits for after its last run.
  struct Waits {
    std::uint64_t revision = 0;  // of the store, before that run
    async::TimePoint others{};
    async::TimePoint warnings{};
  };

  std::vector<std::unique_ptr<Runner>> runners;
  std::map<ClusterKey, Waits> waits;
};

Operations::Operations(Services services)
    : services_(std::move(services)), kinds_(std::make_unique<Kinds>()) {
  for (const RunnerRow& row : kRunners) {
    if (row.make != nullptr) {
      kinds_->runners.push_back(row.make(services_));
    }
  }
  // It belongs to the backups, but neither waits for the other.
  kinds_->runners.insert(
      kinds_->runners.end() - 1,
      make_runner<OfClusters<store_check::Memory, store_check::begin>>(services_));
  // After the operations have read those pods, and before the warnings, which stay the last.
  kinds_->runners.insert(kinds_->runners.end() - 1, make_runner<OfLoop<LostPods>>(services_));
}
Operations::~Operations() = default;

/// One after the other: the operations of a cluster share one record of its status, which none of
/// them may store after another has changed it. One that fails does not hold the others up.
async::Task<Result<async::Duration>> Operations::reconcile(ClusterKey key) {
  // Warnings look twice a minute for ever. If that alone is the reason for this run, the others
  // rest: each of their turns may cost requests, and counts for their backoff.
  const async::TimePoint began = services_.clock.now();
  const Kinds::Waits last = kinds_->waits[key];
  kinds_->waits.erase(key);
  const bool only_warnings =
      last.revision == services_.store.revision() && began >= last.warnings && began < last.others;
  Kinds::Waits waits{
      services_.store.revision(), only_warnings ? last.others : began + kNever, began + kNever};
  std::optional<Error> first_error;
  static_assert(kRunners.back().name == "warnings");
  for (const auto& runner : kinds_->runners) {
    const bool is_warnings = runner == kinds_->runners.back();
    if (only_warnings && !is_warnings) {
      continue;
    }
    const auto rest = co_await runner->reconcile(key);
    if (rest && is_warnings) {
      waits.warnings = services_.clock.now() + *rest;
    } else if (rest) {
      waits.others = std::min(waits.others, services_.clock.now() + *rest);
    } else if (!first_error) {
      first_error = rest.error();
    }
  }
  if (first_error) {
    co_return *first_error;
  }
  if (waits.warnings < began + kNever) {
    kinds_->waits[key] = waits;
  }
  co_return std::max(std::min(waits.others, waits.warnings) - services_.clock.now(),
                     async::Duration::zero());
}

std::optional<ClusterKey> Operations::source_of(const ClusterKey& key) const {
  for (const auto& runner : kinds_->runners) {
    if (auto source = runner->source_of(key)) {
      return source;
    }
  }
  return std::nullopt;
}

void Operations::use_platform(resources::Platform platform) { services_.platform = platform; }

}  // namespace baokeeper::operations
