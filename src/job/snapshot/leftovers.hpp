// What a failed attempt may have left in the store, and its removal: first the manifest, so that a
// doubtful snapshot never looks like a verified one, then the object. An object of somebody else is
// not touched. Lifetime: store and clock outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <string>

namespace baokeeper::job {

/// The metadata in which an object names the process that stored it.
inline constexpr const char* kRunName = "run";

class Leftovers {
 public:
  Leftovers(objectstore::Store& store, async::Clock& clock, std::string key, std::string run)
      : store_(store), clock_(clock), key_(std::move(key)), run_(std::move(run)) {}

  /// The object may be there; with `ours` it is certain that it is our own.
  void note_object(bool ours);
  /// It is not there, or not ours.
  void forget_object() { object_ = false; }
  void note_manifest() { manifest_ = true; }
  bool any() const { return object_ || manifest_; }

  /// Removes them, trying again what may pass, until `deadline`. Done: nothing of ours is there.
  async::Task<Result<Done>> remove(async::TimePoint deadline);

 private:
  async::Task<Result<Done>> remove_patiently();
  async::Task<Result<Done>> remove_once();

  objectstore::Store& store_;
  async::Clock& clock_;
  std::string key_;
  std::string run_;
  bool object_ = false;
  bool ours_ = false;
  bool manifest_ = false;
};

}  // namespace baokeeper::job
