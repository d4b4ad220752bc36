// A Kubernetes controller in miniature: changes name objects to look at, and after a delay each is
// looked at once, however many changes came meanwhile. Looking never waits. Lifetime: the server,
// the group and its clock outlive the controller. Reactor thread only.
#pragma once

#include "sim/kube/api_server.hpp"

#include "baokeeper/async/task_group.hpp"

#include <set>
#include <string>

namespace baokeeper::sim {

/// How long a simulated controller takes to react.
using ReactionTime = async::Duration;

class Controller {
 public:
  Controller(std::string name, ApiServer& server, async::TaskGroup& group, ReactionTime delay);
  virtual ~Controller() = default;
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;

  /// Looks at `ref` after the usual delay, or after `after`.
  void enqueue(const Ref& ref);
  void enqueue_after(const Ref& ref, async::Duration after);
  /// Stops or resumes looking; what was named meanwhile is looked at on resumption.
  void pause(bool paused);

 protected:
  /// Names the objects that `change` concerns, by enqueue().
  virtual void notice(const Change& change) = 0;
  /// Brings the world nearer to what the object asks for. The object may be gone.
  virtual void reconcile(const Ref& ref) = 0;
  /// Notices every object that exists already. Call from the constructor of the most derived class.
  void notice_existing();

  Reply perform(Request request);
  ApiServer& server_;

 private:
  async::Task<void> look_later(Ref ref, async::Duration after);

  std::string name_;
  async::TaskGroup& group_;
  ReactionTime delay_;
  std::set<Ref> pending_;
  std::set<Ref> held_;  // named while paused
  bool paused_ = false;
  std::shared_ptr<Store::Observer> observer_;
};

/// The reference of a controller owner, as ownerReferences hold it.
boost::json::object controller_reference(const Object& owner);
/// The object of `resource` that controls `object`, by its owner reference; key.name is "" when
/// there is none.
Ref controlling(const Resource& resource, const Object& object);

}  // namespace baokeeper::sim
