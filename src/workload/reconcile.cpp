// Starts a pass over one cluster, and decides when to requeue it.
#include "calm.hpp"
#include "first_look.hpp"
#include "health/leader_checks.hpp"
#include "report/measure.hpp"
#include "secrets.hpp"
#include "steps.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/workload/reconciler.hpp"

#include <random>
#include <utility>

namespace baokeeper::workload {
namespace {

constexpr std::size_t kKeptCaches = 4;

std::uint64_t hash_annotations(const api::Cluster& cluster) {
  std::uint64_t hash = fnv1a("annotations");
  for (const auto& [name, value] : cluster.annotations) {
    if (name != api::kTriggerBackupAnnotation && name != api::kCheckUpgradeAnnotation) {
      // those two ask for something else
      hash = fnv1a(name, fnv1a(value, hash));
    }
  }
  return hash;
}

/// Whether everything is to be looked at, Secrets included. A changed annotation is how a person
/// says "look again"; a changed spec is that only while something is wrong, for what it changes by
/// itself (names in a certificate) its own step sees.
bool wants_full_pass(const Memory& memory, const api::Cluster& cluster, async::TimePoint now) {
  return now >= memory.next_full_pass || memory.seen_annotations != hash_annotations(cluster) ||
         (memory.report.troubled && memory.seen_generation != cluster.generation);
}

/// The safety pass of a cluster, spread by its name so that a thousand clusters do not come at
/// once.
async::Duration safety_delay(const Settings& settings, const ClusterKey& key, std::uint64_t seed) {
  const std::uint64_t spread = fnv1a(key.text(), seed + 1) % 400;
  return settings.safety_pass * (800 + static_cast<std::int64_t>(spread)) / 1000;
}

/// What the steps asked to look for again, as rarely as the cluster's calm allows.
void space_out(Pass& pass) {
  const std::uint64_t now_standing = standing(pass.observe(), pass.facts);
  const async::TimePoint now = pass.services.clock.now();
  if (pass.memory.standing != now_standing) {
    pass.memory.standing = now_standing;
    pass.memory.standing_since = now;
  }
  if (pass.poll) {
    pass.requeue_after(next_look(*pass.poll, now - pass.memory.standing_since));
  }
}

}  // namespace

Reconciler::Reconciler(Services services) : services_(std::move(services)) {}
Reconciler::~Reconciler() = default;

async::Task<void> Reconciler::watch_leaders(std::function<void(const ClusterKey&)> look_at) {
  return check_leaders(services_, memories_, std::move(look_at));
}

std::unique_ptr<PassCache> Reconciler::take_cache(const kube::Cached& cluster) {
  const auto kept = std::ranges::find_if(
      caches_, [&cluster](const auto& cache) { return cache->is_of(cluster); });
  if (kept == caches_.end()) {
    return std::make_unique<PassCache>();
  }
  std::unique_ptr<PassCache> cache = std::move(*kept);
  caches_.erase(kept);
  return cache;
}

async::Task<Result<NextPass>> Reconciler::reconcile(ClusterKey key) {
  const auto* cached = services_.store.find(kube::kOpenBaoClusters, key);
  if (cached == nullptr) {
    memories_.erase(key);
    services_.images->forget(key);
    services_.metrics.drop_cluster(key.namespace_, key.name);
    co_return NextPass{std::chrono::hours{24 * 365}};
  }
  std::unique_ptr<PassCache> cache = take_cache(*cached);
  auto cluster = cache->begin_pass(*cached);
  CO_RETURN_IF_ERROR(cluster);
  auto& slot = memories_[key];
  if (slot == nullptr || slot->uid != cluster->uid) {
    if (slot != nullptr) {
      services_.metrics.drop_cluster(key.namespace_, key.name);  // of a cluster that is gone
    }
    slot = std::make_unique<Memory>();
    slot->uid = cluster->uid;
    if (services_.store.size(kube::kOpenBaoClusters) >= services_.settings.many_clusters) {
      if (const auto can_wait = first_look(services_, *cluster)) {
        co_return NextPass{*can_wait};
      }
    }
  }
  Memory& memory = *slot;
  const async::TimePoint now = services_.clock.now();
  const std::uint64_t annotations = hash_annotations(*cluster);
  const std::int64_t generation = cluster->generation;
  const bool full = wants_full_pass(memory, *cluster, now);
  if (full) {
    *cache = PassCache();
  }
  Pass pass{services_, memory, *cache, std::move(cluster).value(), {}, {}};
  pass.workload = status::parse_workload_status(pass.cluster.status);
  pass.full = full;
  pass.asked = memory.seen_annotations != annotations;
  const bool labels_refused = std::exchange(memory.labels_refused, false);
  pass.reads_secrets = pods_await_files(pass) || full || labels_refused;

  co_await run_steps(pass);
  if (pass.error) {
    co_return *pass.error;
  }
  measure_pass(pass);
  space_out(pass);
  memory.seen_generation = generation;
  if (pass.full) {
    memory.seen_annotations = annotations;
    memory.next_full_pass =
        now + safety_delay(services_.settings,
                           key,
                           static_cast<std::uint64_t>(now.time_since_epoch().count()));
  }
  pass.requeue_after(memory.next_full_pass - services_.clock.now());
  if (!full) {
    cache->end_pass(std::move(pass.cluster));
    if (caches_.size() == kKeptCaches) {
      caches_.erase(caches_.begin());
    }
    caches_.push_back(std::move(cache));
  }
  co_return NextPass{std::max<async::Duration>(*pass.requeue, async::Duration::zero())};
}

}  // namespace baokeeper::workload
