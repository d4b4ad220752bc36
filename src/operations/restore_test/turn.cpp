#include "turn.hpp"

#include "../known_cluster.hpp"
#include "decide.hpp"
#include "observe.hpp"
#include "perform.hpp"
#include "questions.hpp"
#include "tell.hpp"

#include "baokeeper/api/image_verification.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace baokeeper::operations::drill {
namespace {

struct Test {
  ClusterKey key;
  std::string uid;
  std::string of;     // the annotation
  ClusterKey source;  // what it says
  std::string source_uid;
};

std::optional<Test> read_test(const kube::Object& restore) {
  Test test;
  test.key = kube::key_of(restore);
  test.uid = kube::uid_of(restore);
  test.of = kube::annotation_of(restore, api::kRestoreTestOfAnnotation);
  const auto first = test.of.find('/');
  const auto last = test.of.rfind('/');
  if (first == std::string::npos || first == last || kube::is_deleting(restore)) {
    return std::nullopt;
  }
  test.source = {test.of.substr(0, first), test.of.substr(first + 1, last - first - 1)};
  test.source_uid = test.of.substr(last + 1);
  return test;
}

bool knows(const api::Cluster& source, const Test& test) {
  const auto& active = api::backup_status(source).restore_test.active;
  return source.uid == test.source_uid && active && active->name == test.key.name &&
         active->namespace_ == test.key.namespace_;
}

std::vector<Test> unknown_tests(const kube::Store& store, const ClusterKey& key) {
  std::vector<Test> found;
  for (const auto* cached : store.of_cluster(key, kube::kOpenBaoRestores)) {
    auto test = read_test(kube::Store::parse(*cached));
    if (!test) {
      continue;
    }
    const auto source = cluster_in(store, test->source);
    if (!source || !knows(*source, *test)) {
      found.push_back(std::move(*test));
    }
  }
  return found;
}

/// Those that the store shows for the cluster `key`. That nobody knows of one is asked of the API
/// server before it is removed; where it does not say, the restore stays.
async::Task<Result<Done>> remove_orphans(const Services& services, ClusterKey key) {
  const auto tests = unknown_tests(services.store, key);
  for (const auto& test : tests) {
    auto live = co_await services.api.get(kube::Ref{kube::kOpenBaoClusters, test.source});
    if (!live && !live.is(ErrorKind::NotFound)) {
      if (is_transient(live.error().kind)) {
        co_return live.error();
      }
      continue;
    }
    if (live) {
      const auto source = api::parse_cluster(std::move(live).value());
      if (!source || knows(*source, test)) {
        continue;
      }
    }
    const auto outcome = co_await remove_orphan(services, test.key, test.uid, test.of);
    if (!outcome.done()) {
      co_return make_error(ErrorKind::Unreachable, outcome.message);
    }
  }
  co_return Done{};
}

/// While something is in the way that no watch tells of: a namespace, a Secret.
constexpr std::chrono::seconds kLookAgain{60};

/// Nothing more comes of it by itself.
bool waits(const Step& step) {
  return step.kind == Step::Kind::Idle || step.kind == Step::Kind::Wait;
}

class DrillTurn final : public ClusterTurn {
 public:
  DrillTurn(const Services& services,
            std::shared_ptr<const api::Cluster> cluster,
            Memory& memory,
            Drills& drills)
      : ClusterTurn(services, std::move(cluster)), memory_(memory), drills_(drills) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return step_.kind == Step::Kind::Act; }
  async::Task<Outcome> perform() override {
    return drill::perform(
        services_, cluster_, *record_.backup.restore_test.active, step_, seen_, memory_);
  }
  bool conclude(const Outcome& outcome) override {
    next_ = next_status(record_, step_, outcome, seen_);
    return next_ != record_;
  }
  /// On exactly the version that it was decided on.
  async::Task<Result<Done>> store(bool) override { return ClusterTurn::store(true); }
  void tell(bool stored) override;
  Rest rest() override;

 private:
  void observe_now();
  async::Task<Result<Done>> look_live();
  bool was_asked_lately() const {
    return memory_.asked_of == cluster_->generation &&
           services_.clock.wall_now() < memory_.ask_again;
  }

  Memory& memory_;
  Drills& drills_;
  Observation seen_;
  Step step_;
};

void DrillTurn::observe_now() {
  record_ = record_of(*cluster_);
  const auto& active = record_.backup.restore_test.active;
  if (active && memory_.test != active->name) {
    memory_ = Memory{cluster_->uid, active->name};
  }
  seen_ = observe(services_.store,
                  *cluster_,
                  record_,
                  memory_,
                  services_.watch_namespace,
                  services_.clock.wall_now());
  if (seen_.spec && seen_.refused_field.empty()) {
    seen_.unverified = api::unverified_program(*cluster_, services_.operator_image);
  }
  step_ = decide(record_, seen_);
}

/// Whatever is done or stored is decided on what the API server says now: a store may lag behind
/// another leader's writes, and a restore that it does not show may be there.
async::Task<Result<Done>> DrillTurn::look_live() {
  auto live = co_await services_.api.get({kube::kOpenBaoClusters, cluster_->key});
  CO_RETURN_IF_ERROR(live);
  auto fresh = api::parse_cluster(std::move(live).value());
  if (!fresh || fresh->uid != cluster_->uid) {
    co_return make_error(ErrorKind::Conflict, "the cluster is another one now");
  }
  cluster_ = std::make_shared<const api::Cluster>(std::move(fresh).value());
  observe_now();
  auto about = cluster_;
  if (const auto& active = record_.backup.restore_test.active) {
    const auto restore = co_await ask_restore(services_.api, std::move(about), *active);
    CO_RETURN_IF_ERROR(restore);
    seen_.restore = restore.value();
  } else if (step_.kind == Step::Kind::Begin) {
    seen_.obstacle = co_await ask_obstacle(services_.api, std::move(about));
    if (seen_.obstacle) {
      memory_.ask_again = services_.clock.wall_now() + kLookAgain;
      memory_.asked_of = cluster_->generation;
    }
  }
  step_ = decide(record_, seen_);
  co_return Done{};
}

async::Task<Result<Done>> DrillTurn::look() {
  observe_now();
  const bool asked = step_.kind == Step::Kind::Begin && was_asked_lately();
  if (asked) {
    step_ = Step{};
    step_.kind = Step::Kind::Wait;
    step_.until = memory_.ask_again;
  }
  const bool told =
      step_.kind == Step::Kind::Blocked && next_status(record_, step_, {}, seen_) == record_;
  if (waits(step_) || told) {
    co_return Done{};
  }
  co_return co_await look_live();
}

void DrillTurn::tell(bool stored) {
  const Teller teller(services_, *cluster_, "RestoreTest");
  if (stored) {
    drill::tell(teller, step_, record_, next_);
  }
  measure(teller, next_);
  const auto& active = next_.backup.restore_test.active;
  drills_.remember(
      cluster_->key,
      active ? std::optional(ClusterKey{active->namespace_, active->name}) : std::nullopt);
}

Rest DrillTurn::rest() {
  const async::Duration until = time_until(step_.until, services_.clock.wall_now());
  if (step_.kind == Step::Kind::Blocked) {
    return {std::min<async::Duration>(until, kLookAgain)};
  }
  return waits(step_) ? Rest{until, step_.kind == Step::Kind::Idle} : Rest{};
}

}  // namespace

Drills::Drills(const Services& services)
    : services_(services),
      driver_(
          services,
          kube::kOpenBaoClusters,
          [this](const ClusterKey& key) -> std::unique_ptr<Turn> {
            auto cluster = cluster_in(services_, key);
            if (!cluster) {
              return nullptr;
            }
            Memory& memory = memories_.of(key, cluster->uid);
            return std::make_unique<DrillTurn>(services_, std::move(cluster), memory, *this);
          },
          [this](const ClusterKey& key) { memories_.forget(key); }) {}

std::optional<ClusterKey> Drills::source_of(const ClusterKey& key) const {
  const auto found = sources_.find(key);
  return found == sources_.end() ? std::nullopt : std::optional(found->second);
}

void Drills::remember(const ClusterKey& source, const std::optional<ClusterKey>& test) {
  std::erase_if(sources_, [&source](const auto& entry) { return entry.second == source; });
  if (test) {
    sources_[*test] = source;
  }
}

async::Task<Result<async::Duration>> Drills::reconcile(ClusterKey key) {
  std::vector<ClusterKey> tests{key};
  if (services_.store.find(kube::kOpenBaoClusters, key) == nullptr) {
    // Its test may have outlived it.
    for (const auto& [made, source] : sources_) {
      if (source == key) {
        tests.push_back(made);
      }
    }
    remember(key, std::nullopt);
  }
  for (const auto& test : tests) {
    const auto removed = co_await remove_orphans(services_, test);
    CO_RETURN_IF_ERROR(removed);
  }
  co_return co_await driver_.reconcile(key);
}

}  // namespace baokeeper::operations::drill
