// Brings a CustomResourceDefinition to an API server and waits until it is served. A schema of
// whoever brought the API before (the chart's crds directory, another operator) is taken over
// whole. One that a later Baokeeper brought stays, as long as it has all fields of this one:
// several releases may look after a namespace each, and none may take fields away from another.
// Lifetime: api and clock outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/api.hpp"

#include <functional>

namespace baokeeper::crds {

enum class Installed { Created, Updated, Unchanged, KeptNewer };

/// Whether `served` came with a later release than `definition` and lacks none of its fields. Pure.
bool is_newer_and_whole(const kube::Object& served, const kube::Object& definition);

class DefinitionInstaller {
 public:
  /// `patience`: how long a busy API server, rights that have just been granted, and an older
  /// definition that is being deleted are waited for, in all.
  DefinitionInstaller(kube::Api& api, async::Clock& clock, async::Duration patience);

  /// Called with the reason before each pause but the first, short ones.
  void on_wait(std::function<void(const Error&)> callback) { on_wait_ = std::move(callback); }

  /// Completes when the definition is Established.
  async::Task<Result<Installed>> install(kube::Object definition);

 private:
  async::Task<Result<Installed>> put(kube::Object definition);
  async::Task<Result<Done>> await_established(kube::Ref ref);
  async::Task<bool> pause_after(const Error& error);

  kube::Api& api_;
  async::Clock& clock_;
  async::TimePoint began_;
  async::TimePoint deadline_;
  async::Backoff pauses_;
  std::function<void(const Error&)> on_wait_;
};

}  // namespace baokeeper::crds
