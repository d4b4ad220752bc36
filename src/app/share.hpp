// Which clusters are this installation's, where several share the work by labels. The API server
// selects the clusters, so one whose label goes is gone from the store, and nobody here works on it
// any more. Two things are left to decide here. A restore goes with its cluster, and before that is
// there, with its own labels. And a cluster that another installation has just let go rests until
// that one's last pass must have ended.
// Lifetime: api, clock and store outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/label_selector.hpp"
#include "baokeeper/kube/store.hpp"

#include <map>

namespace baokeeper::app {

class Share {
 public:
  Share(kube::Api& api, async::Clock& clock, const kube::Store& store, kube::LabelSelector selector)
      : api_(api), clock_(clock), store_(store), selector_(std::move(selector)) {}

  /// A change that the store has just taken. False: it is about another installation's cluster.
  bool concerns(const ClusterKey& key, const kube::Resource& resource);
  /// How long the cluster rests still; zero for almost every one.
  async::Duration rest(const ClusterKey& key) const;
  /// Whether operations on `key` are this installation's.
  async::Task<Result<bool>> operates(ClusterKey key);

 private:
  void notice(const ClusterKey& key);

  kube::Api& api_;
  async::Clock& clock_;
  const kube::Store& store_;
  const kube::LabelSelector selector_;
  std::map<ClusterKey, async::TimePoint> known_;  // each cluster, and until when it rests
};

}  // namespace baokeeper::app
