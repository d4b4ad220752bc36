// The StatefulSet controller: OrderedReady and Parallel, RollingUpdate with partition and OnDelete,
// revisions, claims, status; a pod that cannot be made is tried again later and later. Source:
// pkg/controller/statefulset/stateful_set_control.go of Kubernetes 1.34. Not here: claim
// retention "Delete", maxUnavailable.
#pragma once

#include "sim/kube/controllers/controller.hpp"

#include <map>
#include <optional>

namespace baokeeper::sim {

class StatefulSetController final : public Controller {
 public:
  StatefulSetController(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

  /// As Kubernetes 1.35.0 to 1.35.3, where MaxUnavailableStatefulSet is on: no pod is replaced for
  /// an update while any pod of the set is unavailable, the very one that the update would mend
  /// included.
  bool counts_unavailable = false;
  /// As Kubernetes 1.37 with policy Parallel: outdated pods that are unavailable are all replaced
  /// at once, and an available one only while every pod is. BAOKEEPER_KUBERNETES=1.37 switches it
  /// on for a whole test program.
  bool replaces_unavailable_first = false;

 private:
  struct Sync;  // one look at one set

  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
  void retry(const Ref& ref);
  bool adopt(const Object& set, const Object& pod);
  void settle_pods(Sync& sync);
  bool settle_replicas(Sync& sync);
  bool settle_condemned(Sync& sync);
  void roll(Sync& sync);
  void roll_unavailable_first(Sync& sync, int partition);
  bool create_claims(Sync& sync, int ordinal);
  bool create_pod(Sync& sync, int ordinal);
  void delete_pod(const Object& pod);
  void write_status(Sync& sync);

  std::map<Ref, unsigned> failures_;  // in a row
};

}  // namespace baokeeper::sim
