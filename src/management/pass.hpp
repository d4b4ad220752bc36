// One pass over one cluster, and what is kept between passes. Every request to OpenBao goes through
// Pass: it finds the leader and logs in at the first one, and stops once the cluster is busy.
// Lifetime: a Pass is a local of one reconcile; Memory may be lost at any time, which costs a
// comparison. Reactor thread only.
#pragma once

#include "access/state.hpp"
#include "decide_mounts.hpp"
#include "outcome.hpp"
#include "retry.hpp"

#include "baokeeper/management/reconciler.hpp"

#include <optional>

namespace baokeeper::management {

inline constexpr const char* kFieldManager = "baokeeper-management";

struct ConfigurationMemory {
  std::uint64_t digest = 0;           // of the object as it was last compared
  std::uint64_t awaited_cluster = 0;  // digest of the cluster while a snapshot is awaited
  Retry retry;
};

struct Memory {
  servers::Access login;
  Retry session_retry;
  bool was_refused = false;
  bool login_given_up = false;
  async::TimePoint next_count{};

  std::uint64_t epoch = 0;  // all below holds only as long as this stays
  async::TimePoint next_resync{};
  bool keys_due = true;
  AccessMemory access;
  std::map<std::string, ConfigurationMemory> configurations;
};

struct Declared;

class Pass {
 public:
  Pass(const Services& services, Memory& memory, api::Cluster cluster);

  const Services& services;
  Memory& memory;
  const std::shared_ptr<const api::Cluster> cluster;
  /// Set once nothing more may be sent. What was under way gets no status then.
  std::optional<Outcome> stopped;
  /// When the next pass is due.
  async::TimePoint next = async::TimePoint::max();
  /// The next change first asks whether this is still the newest version: a watch may lag, and an
  /// edit may have been taken back.
  Declared* unconfirmed = nullptr;
  std::size_t writes = 0;  // that were sent to OpenBao

  async::TimePoint now() const { return services.clock.now(); }
  void requeue_at(async::TimePoint at) { next = std::min(next, at); }
  void event(bool warning, Reason reason, std::string message) const;
  /// Of the cluster as the store has it now; 0 when it is gone.
  std::uint64_t cluster_digest() const;

  /// False when the pass has stopped. REQUIRES: it was awaited before requests run side by side.
  async::Task<bool> connect();
  async::Task<Result<kube::Object>> read(std::string path);
  async::Task<Result<kube::Object>> schema(std::string path);
  /// Empty where there is nothing.
  async::Task<Result<std::vector<std::string>>> list(std::string path);
  async::Task<Result<Done>> write(std::string path, kube::Object body);
  async::Task<Result<Done>> remove(std::string path);
  /// `ns`: "" or an OpenBao namespace with a slash at its end.
  async::Task<Result<Mounts>> mounts(std::string ns);

 private:
  async::Task<bool> may_change();
  async::Task<void> diagnose(ErrorKind kind);
  template <class T>
  async::Task<Result<T>> diagnosed(async::Task<Result<T>> request);

  bao::Endpoint leader_;
  bao::Token token_;
  std::uint64_t checked_digest_;
};

/// What OpenBao's refusal means for one access or item.
Outcome refused_by_openbao(std::string_view what, const Error& error);

}  // namespace baokeeper::management
