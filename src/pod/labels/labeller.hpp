// Keeps the labels of the server's pod true (decide_labels.hpp). It is a process of its own, so
// that neither the server nor its supervisor ever waits for Kubernetes. At rest it asks only the
// server. Lifetime: a member of the supervisor, which reaps the process.
#pragma once

#include "../descriptor.hpp"
#include "decide_labels.hpp"

#include "baokeeper/pod/supervisor.hpp"

#include <sys/types.h>

namespace baokeeper::pod {

class Labeller {
 public:
  Labeller() = default;
  Labeller(const Labeller&) = delete;
  Labeller& operator=(const Labeller&) = delete;
  Labeller(Labeller&&) = delete;
  Labeller& operator=(Labeller&&) = delete;
  ~Labeller();

  /// Does nothing outside a pod, without notes, or for a command without "-config=FILE".
  void start(const SupervisorOptions& options);
  /// The server's role may be about to change, so it is asked more often. It never blocks.
  void wake(RoleHint hint) const;
  /// A child of the supervisor has ended.
  void ended(pid_t child) { process_ = child == process_ ? 0 : process_; }

 private:
  Descriptor wakes_;
  Descriptor elections_;
  pid_t process_ = 0;
};

}  // namespace baokeeper::pod
