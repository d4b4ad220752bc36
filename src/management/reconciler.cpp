// The order of one pass: why nothing can be done, what must be compared again, and then accesses
// and configurations. A pass in which nothing is due makes no request.
#include "baokeeper/management/reconciler.hpp"

#include "access/accesses.hpp"
#include "configuration/configurations.hpp"
#include "outcome.hpp"
#include "revocation/revocation.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/resources/management.hpp"

namespace baokeeper::management {
namespace {

constexpr std::chrono::minutes kResync{5};
constexpr std::chrono::hours kQuotaEventEvery{1};
/// A count reads every object, and a thousand new accesses make a thousand passes.
constexpr std::chrono::seconds kCountEvery{10};

bool has_declarations(const Services& services, const ClusterKey& key) {
  return !services.declarations.of_cluster(key, kube::kOpenBaoAccesses).empty() ||
         !services.declarations.of_cluster(key, kube::kOpenBaoConfigurations).empty();
}

/// Which objects hear why their cluster is not configured.
enum class Audience { All, AllButGranted, Unobserved };

Effect report_to_all(const Services& services, ClusterKey key, Outcome outcome, Audience audience) {
  std::vector<kube::Ref> refs;
  for (const kube::Resource& resource : {kube::kOpenBaoConfigurations, kube::kOpenBaoAccesses}) {
    for (const kube::Cached* cached : services.declarations.of_cluster(key, resource)) {
      refs.push_back({resource, cached->key()});
    }
  }
  Result<Done> result = Done{};
  for (const kube::Ref& ref : refs) {
    const kube::Cached* cached = services.declarations.find(ref.resource, ref.key);
    if (cached == nullptr || cached->cluster() != key) {
      continue;
    }
    Declared declared(*cached);
    const bool is_access = ref.resource == kube::kOpenBaoAccesses;
    const bool stays =
        is_access && audience == Audience::AllButGranted && declared.outcome().good();
    if (declared.observed() && (stays || audience == Audience::Unobserved)) {
      continue;
    }
    auto writing =
        is_access ? report(services, declared, outcome) : report_idle(services, declared, outcome);
    const auto written = co_await std::move(writing);
    if (!written && !written.is(ErrorKind::NotFound) && !written.is(ErrorKind::Conflict)) {
      result = written;
    }
  }
  co_return result;
}

/// Of a cluster that this operator does not have. It may be another installation's, whose status
/// must stay.
async::Task<Result<runtime::Requeue>> reconcile_absent(const Services& services, ClusterKey key) {
  if (!has_declarations(services, key)) {
    co_return runtime::Requeue::done();
  }
  Result<kube::Object> live = make_error(ErrorKind::Forbidden, "it has only accesses there");
  if (!services.declarations.watches_only_accesses(key.namespace_)) {
    live = co_await services.api.get({kube::kOpenBaoClusters, key});
  }
  if (live.is(ErrorKind::NotFound) || live.is(ErrorKind::Forbidden)) {
    const Audience audience = live.is(ErrorKind::NotFound) ? Audience::All : Audience::Unobserved;
    const auto reported = co_await report_to_all(services, key, missing_cluster(key), audience);
    CO_RETURN_IF_ERROR(reported);
  } else if (!live) {
    co_return live.error();
  }
  co_return runtime::Requeue::after(kResync);
}

/// A restore that came and went between two passes has still changed its object.
std::uint64_t epoch_of(const Pass& pass) {
  std::uint64_t hash = settings_hash(*pass.cluster);
  for (const auto* restore :
       pass.services.store.of_cluster(pass.cluster->key, kube::kOpenBaoRestores)) {
    hash = fnv1a(std::to_string(restore->digest()), hash);
  }
  return hash;
}

void begin_resync_if_due(Pass& pass) {
  Memory& memory = pass.memory;
  const std::uint64_t epoch = epoch_of(pass);
  const bool changed = std::exchange(memory.epoch, epoch) != epoch;
  if (changed) {
    memory.configurations.clear();
    memory.progress.clear();
    memory.revocation.next_load = {};
    memory.has_looked_for_key = false;
    if (!memory.revocation.duties.empty()) {
      memory.wake_revocation();
    }
    memory.session_retry = {};
    memory.login_given_up = false;
  }
  if (changed || pass.now() >= memory.next_resync) {
    memory.next_resync = pass.now() + kResync;
    memory.keys_due = true;
    memory.access.compare_again();
  }
  pass.requeue_at(memory.next_resync);
}

async::Task<void> follow_own_keys(Pass& pass) {
  if (!pass.memory.keys_due) {
    co_return;
  }
  const bool connected = co_await pass.connect();
  if (!connected) {
    co_return;
  }
  const auto login = api::management_login(*pass.cluster, api::login_mount(*pass.cluster));
  const auto followed = co_await follow_keys(pass, login.mount);
  pass.memory.keys_due = pass.stopped.has_value();
  if (!followed && !pass.stopped) {
    pass.event(
        {"ManagementFailed",
         refused_by_openbao(fmt::format("give auth/{} the API server's signing keys", login.mount),
                            followed.error())
             .message});
  }
}

Effect run_pass(Pass& pass) {
  const api::Cluster& cluster = *pass.cluster;
  const auto closed = co_await drop_lone_network_policy(pass);
  CO_RETURN_IF_ERROR(closed);
  const auto busy = why_busy(cluster);
  if (const auto unmanaged = why_unmanaged(cluster)) {
    begin_resync_if_due(pass);
    if (api::management(cluster) == api::Management::Off && !cluster.deleting && !busy) {
      co_await give_up_login(pass);
    }
    co_return co_await report_to_all(pass.services, cluster.key, *unmanaged, Audience::All);
  }
  if (busy) {
    pass.memory.epoch = 0;
    pass.memory.login.token.reset();
    pass.requeue_at(pass.now() + kResync);
    // A busy cluster still lets its applications in. A standby has only the roles of its primary.
    const Audience audience = api::follows_peer(cluster) ? Audience::All : Audience::AllButGranted;
    co_return co_await report_to_all(pass.services, cluster.key, *busy, audience);
  }
  begin_resync_if_due(pass);

  co_await load_duties(pass);
  co_await reconcile_accesses(pass);
  co_await reconcile_configurations(pass);
  co_await begin_revocations(pass);
  co_await add_key_to_records(pass);
  co_await follow_own_keys(pass);
  if (!pass.stopped) {
    co_return Done{};
  }
  if (pass.stopped->reason == "RateLimited" && pass.now() >= pass.memory.next_quota_event) {
    pass.memory.next_quota_event = pass.now() + kQuotaEventEvery;
    pass.event(*pass.stopped);
  }
  // An election is no news for what is in sync, and a quota takes no access away.
  const Audience audience = pass.stopped->waits()   ? Audience::Unobserved
                            : pass.stopped_by_quota ? Audience::AllButGranted
                                                    : Audience::All;
  co_return co_await report_to_all(pass.services, cluster.key, *pass.stopped, audience);
}

/// Counts what status says, so that the metric is also right where nothing could be compared.
void count_not_ready(Pass& pass, telemetry::Metrics& metrics) {
  if (pass.now() < pass.memory.next_count) {
    pass.requeue_at(pass.memory.next_count);
    return;
  }
  pass.memory.next_count = pass.now() + kCountEvery;
  const ClusterKey& key = pass.cluster->key;
  for (const kube::Resource& resource : {kube::kOpenBaoConfigurations, kube::kOpenBaoAccesses}) {
    const auto count = std::ranges::count_if(
        pass.services.declarations.of_cluster(key, resource), [&](const kube::Cached* cached) {
          const Outcome outcome = Declared(*cached).outcome();
          // Anybody can name a cluster in an access, and must not be able to raise its alert.
          const bool is_stranger = resource == kube::kOpenBaoAccesses && outcome.turns_away();
          return !outcome.message.empty() && !outcome.good() && !outcome.waits() && !is_stranger;
        });
    metrics.set("baokeeper_cluster_manifests_not_ready",
                {key.namespace_, key.name, std::string(resource.kind)},
                static_cast<double>(count));
  }
  if (pass.memory.revocation.loaded) {
    metrics.set("baokeeper_cluster_revocations_pending",
                {key.namespace_, key.name},
                static_cast<double>(count_pending(pass.memory.revocation)));
  }
}

void tell_of_ownerless_duties(Pass& pass) {
  const auto problem =
      problem_of_ownerless(pass.memory.revocation, pass.services.declarations, pass.cluster->key);
  if (std::exchange(pass.memory.revocation.ownerless, problem) != problem) {
    pass.services.has_news(pass.cluster->key);
  }
}

runtime::ControllerOptions for_revocations(runtime::ControllerOptions options) {
  options.name = "openbaocluster-revocations";
  return options;
}

}  // namespace

Reconciler::Reconciler(Services services,
                       telemetry::Metrics& metrics,
                       runtime::ControllerOptions options,
                       std::function<bool()> ready)
    : services_(std::move(services)),
      metrics_(metrics),
      controller_(
          services_.context,
          services_.clock,
          metrics,
          options,
          [this](ClusterKey key) { return reconcile(std::move(key)); },
          [this, ready] { return ready() && has_listed(); }),
      revocations_(
          services_.context,
          services_.clock,
          metrics,
          for_revocations(std::move(options)),
          [this](ClusterKey key) { return revoke(std::move(key)); },
          std::move(ready)) {
  services_.declarations.subscribe([this](const ClusterKey& key) { declared(key); });
}

Reconciler::~Reconciler() = default;

bool Reconciler::has_listed() const {
  const Declarations& declarations = services_.declarations;
  return declarations.sees(kube::kOpenBaoAccesses, services_.watch_namespace) &&
         declarations.sees(kube::kOpenBaoConfigurations, services_.watch_namespace);
}

void Reconciler::declared(const ClusterKey& key) {
  // A cluster outside of every watched namespace concerns them all, and they write the same.
  if (services_.watch_namespace == key.namespace_ || services_.watch_namespace.empty() ||
      !services_.declarations.watches(key.namespace_) ||
      services_.declarations.watches_only_accesses(key.namespace_)) {
    controller_.enqueue(key);
  }
  if (const auto known = memories_.find(key); known != memories_.end()) {
    known->second->access.has_news = true;
  }
}

/// Most clusters have no spec.management, and cost this controller nothing.
bool Reconciler::concerns(const ClusterKey& key, const kube::Resource& resource) const {
  if (memories_.contains(key)) {
    return true;
  }
  if (resource != kube::kOpenBaoClusters) {
    return resource == kube::kNetworkPolicies &&
           services_.store.find(resource, {key.namespace_, resources::access_policy_name(key)}) !=
               nullptr;
  }
  const kube::Cached* cached = services_.store.find(resource, key);
  return has_declarations(services_, key) ||
         (cached != nullptr &&
          at(kube::Store::parse(*cached), schema::kOpenBaoCluster.spec.management).is_object());
}

void Reconciler::changed(const ClusterKey& key, const kube::Resource& resource) {
  if (concerns(key, resource)) {
    controller_.enqueue(key);
  }
}

async::Task<Result<runtime::Requeue>> Reconciler::reconcile(ClusterKey key) {
  if (const auto rest = services_.handover(key); rest > async::Duration::zero()) {
    co_return runtime::Requeue::after(rest);
  }
  const kube::Cached* cached = services_.store.find(kube::kOpenBaoClusters, key);
  if (cached == nullptr) {
    memories_.erase(key);
    const auto next = co_await reconcile_absent(services_, key);
    // Only then the metrics of that name are dropped, and a cluster of that name may have come.
    const bool gone = next && next->kind() == runtime::Requeue::Kind::Done &&
                      services_.store.find(kube::kOpenBaoClusters, key) == nullptr;
    co_return gone ? Result<runtime::Requeue>(runtime::Requeue::gone()) : next;
  }
  auto cluster = api::parse_cluster(kube::Store::parse(*cached));
  CO_RETURN_IF_ERROR(cluster);
  auto& memory = memories_[key];
  if (memory == nullptr) {
    memory = std::make_shared<Memory>();
    memory->wake_comparison = [this, key] { controller_.enqueue(key); };
    memory->wake_revocation = [this, key] { revocations_.enqueue(key); };
  }
  Pass pass(services_, *memory, std::move(cluster).value());
  const auto done = co_await run_pass(pass);
  tell_of_ownerless_duties(pass);
  // The workload controller drops the metrics of a cluster that is deleted.
  if (!pass.cluster->deleting && pass.cluster_digest() != 0) {
    count_not_ready(pass, metrics_);
  }
  CO_RETURN_IF_ERROR(done);
  co_return runtime::Requeue::after(std::max<async::Duration>(pass.next - pass.now(), {}));
}

Result<std::optional<api::Problem>> Reconciler::open_revocation(const ClusterKey& key) const {
  const auto known = memories_.find(key);
  if (known == memories_.end() || !known->second->revocation.loaded) {
    return make_error(ErrorKind::NotFound, "the operator has not read what it has to revoke");
  }
  return problem_of_ownerless(known->second->revocation, services_.declarations, key);
}

async::Task<Result<runtime::Requeue>> Reconciler::revoke(ClusterKey key) {
  const kube::Cached* cached = services_.store.find(kube::kOpenBaoClusters, key);
  const auto known = memories_.find(key);
  if (cached == nullptr || known == memories_.end()) {
    co_return runtime::Requeue::done();
  }
  const std::shared_ptr<Memory> memory = known->second;  // the cluster may go meanwhile
  auto cluster = api::parse_cluster(kube::Store::parse(*cached));
  CO_RETURN_IF_ERROR(cluster);
  Pass pass(services_, *memory, std::move(cluster).value());
  if (why_unmanaged(*pass.cluster) || why_busy(*pass.cluster) ||
      services_.handover(key) > async::Duration::zero()) {
    memory->revocation.scans = {};
    co_return runtime::Requeue::done();  // the first comparison afterwards wakes it
  }
  co_await carry_out_duties(pass);
  tell_of_ownerless_duties(pass);
  co_return memory->revocation.duties.empty() || pass.next == async::TimePoint::max()
      ? runtime::Requeue::done()
      : runtime::Requeue::after(std::max<async::Duration>(pass.next - pass.now(), {}));
}

}  // namespace baokeeper::management
