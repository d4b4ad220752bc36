// Empties a terminating namespace and then lets it go. Source: pkg/controller/namespace.
#pragma once

#include "sim/kube/controllers/controller.hpp"

namespace baokeeper::sim {

class NamespaceController final : public Controller {
 public:
  NamespaceController(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

 private:
  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
};

}  // namespace baokeeper::sim
