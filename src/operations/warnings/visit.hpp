// One look at a cluster's leader, which the checks share. Each request with a token is a line in
// the audit log and a login is a write, so a check reads only when the leader's Raft index shows
// that something has changed. Asking for that index is neither. Lifetime: a local of one turn;
// everything that it refers to outlives it. Reactor thread only.
#pragma once

#include "memory.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/operations/operations.hpp"

#include <span>

namespace baokeeper::operations::warnings {

/// For one request. A leader under a flood is slow, and that is when its answer matters.
inline constexpr async::Duration kAnswerTime = std::chrono::seconds{5};
/// So long a check may fail before status says so.
inline constexpr async::Duration kFailureLasts = std::chrono::minutes{5};

struct Visit {
  const Services& services;
  std::shared_ptr<const api::Cluster> cluster;
  const api::WarningSettings& settings;
  Memory& memory;
  api::WarningsStatus& status;
  servers::PodView leader{};
  bao::Endpoint at{};
  std::uint64_t index = 0;  // the leader's

  async::TimePoint now() const { return services.clock.now(); }
  bool hurries() const { return now() < memory.hurry_until; }

  /// Whether the writes since `last` are worth a reading. `is_warned`: people wait for news.
  bool has_news(const LastRead& last, bool is_warned) const;

  /// Says of those of `checks` that spec wants why they are not made; "" where they are.
  void set_unchecked(std::span<const api::WarningCheck> checks,
                     const Reason& reason,
                     const std::string& message) const;
  /// The sentences for a login that may not read `path`.
  std::string lacks_right(std::string_view what, std::string_view path) const;

  template <class T>
  async::Task<Result<T>> in_time(async::Task<Result<T>> request) const {
    return async::with_deadline<T>(services.clock, now() + kAnswerTime, std::move(request));
  }
};

/// Finds the leader and its index. False where there is none that answers.
async::Task<bool> meet_leader(Visit& visit);

/// Nothing where the operator cannot log in now; if that lasts, status says so.
async::Task<std::optional<bao::Token>> token_of(Visit& visit);

/// After a refusal: whether the token has ended, as by a restore. It is forgotten then.
async::Task<bool> drop_ended_token(Visit& visit, bao::Token token);

}  // namespace baokeeper::operations::warnings
