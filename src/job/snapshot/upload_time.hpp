// Whether a server will wait for the whole snapshot: it stops reading a request after a time that
// is fixed when it starts (http_read_timeout), and a restore is one request. Its pod says how long
// that is; how fast bytes reach it is measured with a harmless request. Asked before the submission
// is claimed, while nothing has happened yet. Lifetime: what it refers to outlives it. Reactor
// thread only.
#pragma once

#include "../common/leader_search.hpp"
#include "../restore/restore_trouble.hpp"

#include "baokeeper/job/restore.hpp"

#include <chrono>
#include <optional>

namespace baokeeper::job {

/// For how long the server in `pod` reads one request. Pure.
std::chrono::seconds reading_time_of(const kube::Object& pod);

/// How long `size` bytes take where a request with `padding` bytes took `taken`, of which the
/// server needed a part to understand them. Pure.
std::chrono::seconds upload_time(std::uint64_t size, std::uint64_t padding, async::Duration taken);

/// Nothing where `needed` fits well into `limit`; else what to do about it. Pure.
RestoreOutcome doubt_of_time(const RestoreInputs& inputs,
                             const std::string& pod,
                             std::uint64_t size,
                             std::chrono::seconds needed,
                             std::chrono::seconds limit,
                             async::WallTime now);

class UploadTime {
 public:
  UploadTime(async::Clock& clock, bao::Client& client, kube::Api& kube, const RestoreInputs& inputs)
      : clock_(clock), client_(client), kube_(kube), inputs_(inputs) {}

  /// A trouble where `leader` would stop reading before it has all `size` bytes.
  async::Task<RestoreOutcome> check(Leader leader, bao::Token token, std::uint64_t size);

 private:
  /// How long a request with so much padding takes; nothing where the server does not take it.
  async::Task<std::optional<async::Duration>> measure(const Leader& leader,
                                                      const bao::Token& token,
                                                      std::size_t padding);

  async::Clock& clock_;
  bao::Client& client_;
  kube::Api& kube_;
  const RestoreInputs& inputs_;
};

}  // namespace baokeeper::job
