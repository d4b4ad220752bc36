// Volumes: binds claims, grows them when they ask for more, and keeps a deleted claim as long as a
// pod uses it. Source: pkg/controller/volume/{persistentvolume,expand,pvcprotection}.
#pragma once

#include "sim/kube/controllers/controller.hpp"

#include <set>
#include <string>

namespace baokeeper::sim {

class ClaimController final : public Controller {
 public:
  ClaimController(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

  /// Whether a larger request is met; off, a claim stays at its capacity as without
  /// allowVolumeExpansion.
  bool expands = true;
  /// Classes that do not exist: their claims stay pending.
  std::set<std::string> unknown_classes;
  /// No volume can be larger, whether it is new or grows; "" = any can be had.
  std::string largest;
  /// A provisioner keeps trying, so call this when more can be had.
  void try_again() { notice_existing(); }
  bool can_be_met(const Object& claim) const;

 private:
  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
  bool in_use(const Ref& ref) const;
};

}  // namespace baokeeper::sim
