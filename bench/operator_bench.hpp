// One cluster, running, in the in-memory world of the scenarios, and a reconciler whose passes the
// benchmark calls one by one instead of a controller. Lifetime: a local of a benchmark.
#pragma once

#include "scenario/world.hpp"

#include <memory>
#include <vector>

namespace baokeeper::bench {

class OperatorBench {
 public:
  /// Brings cluster "c" of three servers to Running with the whole operator, which then ends, and
  /// fills a store of its own. Throws when the cluster does not come up.
  OperatorBench();
  ~OperatorBench();

  /// One whole pass. Throws when it fails.
  void pass();
  /// Lets watch events reach the store; no time passes.
  void settle();
  /// Requests that passes have sent.
  std::size_t requests() const { return api_.requests(); }

  scenario::World& world() { return world_; }

  static ClusterKey key() { return {scenario::World::kNamespace, "c"}; }

 private:
  void create_cluster();
  void run(async::Task<void> task);
  async::Task<void> reconcile_once();
  workload::Services services();

  scenario::World world_;
  sim::ApiClient api_{world_.server, "baokeeper"};
  sim::BaoClient bao_{world_.fleet};
  telemetry::Metrics metrics_;
  kube::Store store_;
  status::Writer status_{world_.context, api_, store_};
  workload::OidcDiscovery oidc_{api_, world_.clock};
  workload::ApiServerEndpoints api_endpoints_{api_, world_.clock, std::chrono::minutes{50}};
  workload::Reconciler reconciler_;
  std::vector<std::unique_ptr<kube::Reflector>> reflectors_;
  async::TaskGroup group_{world_.context};
};

/// Copies of one running cluster's objects, each in a namespace of its own, in a store: what the
/// operator remembers of that many clusters.
class FullStore {
 public:
  FullStore(OperatorBench& source, int clusters);
  std::size_t objects() const { return store_.size(); }
  double bytes_per_object() const { return bytes_per_object_; }

 private:
  kube::Store store_;
  double bytes_per_object_ = 0;
};

}  // namespace baokeeper::bench
