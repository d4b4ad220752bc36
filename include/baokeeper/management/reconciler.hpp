// The third controller: it gives each cluster with spec.management what its OpenBaoConfigurations
// and OpenBaoAccesses declare. It has its own queue and its own login, and writes nothing into the
// cluster's status. Revocations have a second queue, so that they hold nothing up. Lifetime:
// everything in Services outlives it; it outlives run(). Reactor thread only.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/management/declarations.hpp"
#include "baokeeper/resources/inputs.hpp"
#include "baokeeper/runtime/controller.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/status/notice.hpp"

#include <functional>
#include <map>
#include <memory>

namespace baokeeper::management {

struct Services : servers::Sources {
  kube::Store& store;  // clusters and their objects
  Declarations& declarations;
  std::string watch_namespace;  // of `store`; "" = all
  std::function<async::Task<Result<resources::OidcFacts>>()> signing_keys;
  /// How long a cluster that another installation has just let go is still left alone.
  std::function<async::Duration(const ClusterKey&)> handover;
  std::function<void(status::Notice)> notify;
  /// open_revocation() may give something else for this cluster.
  std::function<void(const ClusterKey&)> has_news;
};

struct Memory;

class Reconciler {
 public:
  Reconciler(Services services,
             telemetry::Metrics& metrics,
             runtime::ControllerOptions options,
             std::function<bool()> ready);
  ~Reconciler();
  Reconciler(const Reconciler&) = delete;
  Reconciler& operator=(const Reconciler&) = delete;

  async::Task<void> run() { return controller_.run(); }
  async::Task<void> run_revocations() { return revocations_.run(); }
  void wake() {
    controller_.wake();
    revocations_.wake();
  }
  void stop() {
    controller_.stop();
    revocations_.stop();
  }
  std::uint64_t passes() const { return controller_.started() + revocations_.started(); }
  /// The cluster or one of its objects has changed in `store`.
  void changed(const ClusterKey& key, const kube::Resource& resource);
  /// One that no manifest shows, for the status of the cluster. An error as long as that is
  /// unknown.
  Result<std::optional<api::Problem>> open_revocation(const ClusterKey& key) const;

 private:
  bool has_listed() const;
  bool concerns(const ClusterKey& key, const kube::Resource& resource) const;
  void declared(const ClusterKey& key);
  async::Task<Result<runtime::Requeue>> reconcile(ClusterKey key);
  async::Task<Result<runtime::Requeue>> revoke(ClusterKey key);

  Services services_;
  telemetry::Metrics& metrics_;
  std::map<ClusterKey, std::shared_ptr<Memory>> memories_;  // only of clusters that concern it
  runtime::Controller controller_;
  runtime::Controller revocations_;
};

}  // namespace baokeeper::management
