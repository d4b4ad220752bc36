// What people read in a story is short, and agrees with itself:
//
// - no message of a status or an Event has more than 300 characters, its commands aside
// - none sends its reader to the source
// - every problem has a way out, and none needs a leader while the quorum is lost
// - Degraded and the column of `kubectl get` name the first problem
//
// Lifetime: the world outlives it. Reactor thread only.
#pragma once

#include "scenario/world.hpp"

#include <set>
#include <string>

namespace baokeeper::scenario {

class MessagePromise {
 public:
  explicit MessagePromise(World& world);
  MessagePromise(const MessagePromise&) = delete;
  MessagePromise& operator=(const MessagePromise&) = delete;
  ~MessagePromise() { world_.hear = nullptr; }

  /// One on each line; "" if the promise holds.
  std::string breaches() const;

 private:
  void see_text(std::string_view text);
  void see_value(const kube::json::value& value);
  void see_problems(const kube::Object& status);

  World& world_;
  std::set<std::string> breaches_;
  std::shared_ptr<sim::Store::Observer> observer_;
};

}  // namespace baokeeper::scenario
