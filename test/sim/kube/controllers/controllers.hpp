// The controllers of kube-controller-manager that an operator meets, each in miniature, all
// reacting through the reactor in a fixed order. Lifetime: the server outlives them. Close before
// destruction where a coroutine can wait for it; the destructor otherwise runs the reactor until
// its tasks have stopped. Reactor thread only.
#pragma once

#include "sim/kube/controllers/claim_controller.hpp"
#include "sim/kube/controllers/garbage_collector.hpp"
#include "sim/kube/controllers/job_controller.hpp"
#include "sim/kube/controllers/namespace_controller.hpp"
#include "sim/kube/controllers/stateful_set_controller.hpp"

namespace baokeeper::sim {

class Controllers {
  async::TaskGroup group_;  // before the controllers: their tasks live in it

 public:
  /// `delay` is the reaction time of each controller to each change.
  explicit Controllers(ApiServer& server, ReactionTime delay = std::chrono::milliseconds{5});
  ~Controllers();

  /// Stops all of them.
  async::Task<void> close();

  StatefulSetController stateful_sets;
  GarbageCollector garbage;
  JobController jobs;
  NamespaceController namespaces;
  ClaimController claims;

 private:
  boost::asio::io_context& context_;
};

}  // namespace baokeeper::sim
