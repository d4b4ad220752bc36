// The garbage collector: objects go when all their owners are gone, owners wait for their
// dependents (Foreground) or leave them (Orphan). Source: pkg/controller/garbagecollector.
#pragma once

#include "sim/kube/controllers/controller.hpp"

#include <map>
#include <set>

namespace baokeeper::sim {

class GarbageCollector final : public Controller {
 public:
  GarbageCollector(ApiServer& server, async::TaskGroup& group, ReactionTime delay);

 private:
  void notice(const Change& change) override;
  void reconcile(const Ref& ref) override;
  void index(const Change& change);
  /// True when the owner exists in the dependent's namespace (or cluster-wide) under that uid.
  bool exists(const Object& reference, const Ref& dependent) const;
  void collect_if_orphaned(const Ref& ref, const Object& object);
  void finish_owner(const Ref& ref, const Object& object);
  void drop_finalizer(const Ref& ref, std::string_view finalizer);

  std::map<std::string, Ref> by_uid_;
  std::map<std::string, std::set<Ref>> dependents_;  // by owner uid
};

}  // namespace baokeeper::sim
