// A node without containers: binds every pod, calls it Running and Ready at once, and ends it when
// it is deleted. For tests and benchmarks that are about objects only; where servers matter,
// sim/bao plays the node. Reactor thread only.
#pragma once

#include "sim/kube/controllers/controller.hpp"

#include <functional>

namespace baokeeper::sim {

class InstantNode final : public Controller {
 public:
  InstantNode(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

  /// Pods for which this is false stay Pending. Empty = all run. After a change of mind call
  /// look_again().
  std::function<bool(const Object& pod)> runs;
  /// Looks at every pod again.
  void look_again();

 private:
  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;

  std::uint64_t addresses_ = 0;
};

/// Sets the phase and the Ready condition of a pod, as a kubelet does.
void set_pod_ready(ApiServer& server, const Ref& pod, bool ready);

}  // namespace baokeeper::sim
