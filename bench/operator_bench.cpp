#include "operator_bench.hpp"

#include "allocations.hpp"
#include "watches.hpp"

#include "baokeeper/resources/catalog.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace baokeeper::bench {
namespace {

constexpr std::chrono::minutes kPatience{5};

kube::Object cluster_object() {
  return kube::parse_or_null(R"({"spec": {"version": "2.6.2", "profile": "Development",
    "replicas": 3, "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})")
      .get_object();
}

workload::Settings settings() {
  workload::Settings settings;
  settings.operator_image = "docker.io/baokeeper/baokeeper:test";
  settings.operator_namespace = "openbao-operator-system";
  settings.operator_service_account = "openbao-operator-controller";
  settings.api_server.cidr = "10.96.0.1/32";
  return settings;
}

}  // namespace

OperatorBench::OperatorBench() : reconciler_(services()) {
  create_cluster();
  std::uint64_t seed = 0;
  for (const auto& row : app::watches()) {
    kube::ReflectorOptions options{{}, row.label_selector, ++seed};
    reflectors_.push_back(std::make_unique<kube::Reflector>(
        api_, row.resource, std::move(options), store_, world_.clock));
    group_.spawn("watch " + std::string(row.resource.plural), reflectors_.back()->run());
  }
  const auto synced = [this] {
    for (const auto& row : app::watches()) {
      if (!store_.synced(row.resource)) {
        return false;
      }
    }
    return true;
  };
  if (!world_.run_until(synced, kPatience)) {
    throw std::runtime_error("the watches never listed");
  }
  for (int round = 0; round < 5; ++round) {
    pass();  // learns what a running operator remembers
    settle();
  }
}

OperatorBench::~OperatorBench() {
  group_.cancel();
  world_.run_until([this] { return group_.size() == 0; }, kPatience);
}

void OperatorBench::create_cluster() {
  world_.start_operator();
  world_.server.add({kube::kOpenBaoClusters, key()}, cluster_object());
  const auto running = [this] {
    const kube::Object cluster = world_.object(kube::kOpenBaoClusters, key().name);
    return kube::text_at(cluster, {"status", "phase"}) == "Running" &&
           kube::number_at(cluster, {"status", "readyReplicas"}) == 3;
  };
  if (!world_.run_until(running, kPatience)) {
    throw std::runtime_error("the cluster never came up");
  }
  world_.run_for(std::chrono::minutes{1});
  world_.crash_operator();
}

workload::Services OperatorBench::services() {
  return workload::Services{world_.context,
                            world_.clock,
                            api_,
                            bao_,
                            store_,
                            status_,
                            oidc_,
                            api_endpoints_,
                            metrics_,
                            settings(),
                            [](workload::Notice) {},
                            [] { return true; }};
}

async::Task<void> OperatorBench::reconcile_once() {
  const auto next = co_await reconciler_.reconcile(key());
  if (!next) {
    throw std::runtime_error(next.error().message);
  }
}

void OperatorBench::run(async::Task<void> task) {
  const std::size_t before = group_.size();
  group_.spawn("pass", std::move(task));
  const bool done = world_.run_until([&] { return group_.size() == before; }, kPatience);
  if (!done || group_.failure()) {
    throw std::runtime_error("the pass failed or never ended");
  }
}

void OperatorBench::pass() { run(reconcile_once()); }

void OperatorBench::settle() {
  world_.context.restart();
  world_.context.poll();
}

FullStore::FullStore(OperatorBench& source, int clusters) {
  std::vector<std::pair<kube::Resource, kube::Object>> objects;
  for (const auto& row : app::watches()) {
    for (const auto& object : source.world().server.store().list(row.resource, {})) {
      if (kube::cluster_of(row.resource, *object)) {
        objects.emplace_back(row.resource, *object);
      }
    }
  }
  const std::size_t before = bytes_in_use();
  for (int number = 0; number < clusters; ++number) {
    for (auto& [resource, object] : objects) {
      kube::Object& metadata = object["metadata"].get_object();
      metadata["namespace"] = fmt::format("ns-{:04}", number);
      metadata["uid"] = fmt::format("{:08x}-0000-4000-8000-00000000{:04}", number, number);
      store_.upsert(resource, object);
      const auto hash = resources::rendered_hash(object);
      const auto* cached = store_.find(resource, kube::key_of(object));
      if (hash != 0 && cached != nullptr) {
        store_.mark_matched(*cached, hash);
      }
    }
  }
  bytes_per_object_ = static_cast<double>(bytes_in_use() - before) /
                      static_cast<double>(std::max<std::size_t>(1, store_.size()));
}

}  // namespace baokeeper::bench
