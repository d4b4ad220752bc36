// What is done to clusters on a person's behalf or by schedule: upgrades of both kinds, backups,
// restores and tests of restores. Progress is in status alone, so that a new leader of the operator
// goes on from there; snapshots never pass through it. Lifetime: outlives the controller that calls
// it; everything in Services outlives it. Reactor thread only.
//
// An operation and a restart of servers never meet. While status.upgrade or a lock is there, the
// workload pass restarts nobody. It renders the pods as the upgrade accepted them, and other
// changes of the template wait for its end. When the spec is refused or spec.paused is set, an
// upgrade stops where it is, and so do its deadlines.
#pragma once

#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/inputs.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/status/notice.hpp"
#include "baokeeper/status/writer.hpp"
#include "baokeeper/telemetry/metrics.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace baokeeper::operations {

/// What operations work with. The clients write nothing once this process leads no more.
struct Services : servers::Sources {
  kube::Store& store;
  status::Writer& status;
  telemetry::Metrics& metrics;
  std::string operator_image;      // of Jobs whose spec names none
  std::string openbao_repository;  // of the server's image where spec.image is empty
  std::string watch_namespace;     // the only one that the operator works in; "" = all
  resources::Platform platform = resources::Platform::Kubernetes;
  /// Records an Event; never blocks and never fails.
  std::function<void(status::Notice)> notify;
  /// True while this process leads.
  std::function<bool()> may_write;
  /// The kinds of operations look at a cluster one after the other, and share one reading of it.
  mutable std::shared_ptr<const api::Cluster> last_read{};
  /// All clusters whose placement is checked at about the same time share one list of the Nodes.
  mutable std::shared_ptr<const std::vector<kube::Object>> last_nodes{};
  mutable async::TimePoint last_nodes_at{};
};

class Operations {
 public:
  explicit Operations(Services services);
  ~Operations();

  /// Everything that operations have to do for the cluster now, and when to look again. Where there
  /// is nothing to do it costs no request. An error means that something could not be done: try
  /// again with backoff.
  async::Task<Result<async::Duration>> reconcile(ClusterKey key);

  /// The cluster whose restore test made `key`, as far as this process knows: a change there is
  /// news here.
  std::optional<ClusterKey> source_of(const ClusterKey& key) const;
  /// The platform that Jobs are rendered for from now on.
  void use_platform(resources::Platform platform);

 private:
  struct Kinds;

  Services services_;
  std::unique_ptr<Kinds> kinds_;
};

}  // namespace baokeeper::operations
