// The claim on the one submission that an OpenBaoRestore ever has: read, judged and written into
// its status just before the snapshot is sent. It is written with the resourceVersion of the very
// object that was judged; so of all processes that ever try, in whatever order, one at most
// succeeds, and none without being certain of it. The calls that it makes, for the Job's Role: get
// pods, get openbaorestores, patch openbaorestores/status. Lifetime: what it refers to outlives it.
// Reactor thread only.
#pragma once

#include "restore_trouble.hpp"

#include "baokeeper/api/restore.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/job/restore.hpp"
#include "baokeeper/kube/api.hpp"

#include <string>

namespace baokeeper::job {

/// What the claim says of the snapshot.
struct Staged {
  std::string digest;
  std::uint64_t size = 0;
  std::string key{};
  // As far as a manifest tells.
  std::optional<async::WallTime> taken_at{};
  std::string recovery_login{};
};

/// The server that it is sent to.
struct Receiver {
  std::string pod;
  std::string cluster_id;  // OpenBao's own; "" = not known
};

/// Why `restore`, as it is now, does not let this Job send anything. Pure.
RestoreOutcome doubt_of_request(const api::Restore& restore,
                                const RestoreInputs& inputs,
                                const Staged& staged,
                                async::WallTime now);

/// The pod of a server, as the API server tells it now; Malformed where it says too little. Pure.
Result<api::SubmissionClaim> claim_on(const kube::Object& pod);

class RestoreClaim {
 public:
  RestoreClaim(async::Clock& clock, kube::Api& kube, const RestoreInputs& inputs)
      : clock_(clock), kube_(kube), inputs_(inputs) {}

  /// Claims the submission to `target`. After any trouble, a lost answer among them, nothing may be
  /// sent.
  async::Task<RestoreOutcome> make(Receiver target, Staged staged);
  /// REQUIRES: make() had no trouble
  const api::SubmissionClaim& claim() const { return claim_; }

 private:
  async::Task<Result<api::Restore>> read_request();
  async::Task<RestoreOutcome> write(api::Restore judged);

  async::Clock& clock_;
  kube::Api& kube_;
  const RestoreInputs& inputs_;
  api::SubmissionClaim claim_;
};

}  // namespace baokeeper::job
