// Keeps OpenBao clusters as their specs say: one pass per change, idempotent, writing only what
// differs. A pass is level-triggered: it looks at what is, not at what happened. Lifetime: outlives
// the controller that calls it. Reactor thread only.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/base/cluster_key.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/workload/services.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace baokeeper::workload {

struct Memory;
class PassCache;

/// When the cluster wants to be looked at again although nothing changed.
struct NextPass {
  async::Duration after;
};

class Reconciler {
 public:
  explicit Reconciler(Services services);
  ~Reconciler();

  /// One pass over one cluster. An error means that the pass could not do its work (the API server
  /// failed, a conflict): try again with backoff. Problems of the cluster itself are not errors;
  /// they are in its status.
  async::Task<Result<NextPass>> reconcile(ClusterKey key);

  /// Asks the leaders between passes, until it is cancelled. `look_at`: that cluster needs a pass.
  async::Task<void> watch_leaders(std::function<void(const ClusterKey&)> look_at);

  /// What later passes render for; before the first pass.
  void use_platform(resources::Platform platform) { services_.settings.platform = platform; }

  /// How many clusters are remembered; for the memory benchmark.
  std::size_t clusters() const { return memories_.size(); }

 private:
  /// The cache of an earlier pass over this version of the cluster, or an empty one.
  std::unique_ptr<PassCache> take_cache(const kube::Cached& cluster);

  Services services_;
  std::map<ClusterKey, std::unique_ptr<Memory>> memories_;
  std::vector<std::unique_ptr<PassCache>> caches_;  // the oldest first
};

}  // namespace baokeeper::workload
