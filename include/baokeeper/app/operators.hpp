// One Operator for each namespace that is watched, or one for all of them. Each has its own
// watches, so that rights in the named namespaces are enough, and a namespace whose rights are
// missing keeps no other one waiting. Lifetime: as an Operator. Reactor thread only.
#pragma once

#include "baokeeper/app/operator.hpp"

#include <memory>
#include <vector>

namespace baokeeper::app {

class Operators {
 public:
  /// As many as options.watch_namespaces names.
  Operators(const Dependencies& dependencies, const OperatorOptions& options);
  ~Operators();

  void start(async::TaskGroup& group);
  void wake();
  void stop();

  /// Every watched kind has been listed once in every namespace.
  bool synced() const;
  std::uint64_t passes() const;
  /// What the first of them knows: everything, unless several namespaces are named.
  const kube::Store& store() const { return operators_.front()->store(); }

 private:
  /// Shared, because an OpenBaoAccess names a cluster of another namespace.
  std::unique_ptr<management::Declarations> declarations_;
  std::vector<std::unique_ptr<Operator>> operators_;
};

}  // namespace baokeeper::app
