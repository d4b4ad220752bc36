// What is kept between passes of a cluster's revocations. OpenBao has all that must not be lost.
// Lifetime: a member of Memory.
#pragma once

#include "../access/state.hpp"
#include "duty.hpp"

#include "baokeeper/api/problem.hpp"

#include <array>
#include <memory>

namespace baokeeper::management {

struct OpenDuty {
  Duty duty;
  /// Nothing until the role has been read after its change, which is not before `judged_from`.
  std::optional<Loss> loss;
  async::TimePoint judged_from{};
  api::WallTime changed_at{};  // by the operator's clock, at the latest
  /// It begins once the tokens that manifests keep in Secrets have been replaced.
  std::optional<async::TimePoint> begins;
  std::set<std::string> spared;  // the accessors of their replacements
  std::string lasts_until;       // of what cannot be revoked
  std::string problem;
  Retry retry;

  bool is_carried_out() const { return !duty.lasts_until.empty(); }
};

/// By their IDs. A coroutine keeps the pointer while another one may end the duty.
using OpenDuties = std::map<std::string, std::shared_ptr<OpenDuty>>;

/// A walk through all tokens of a namespace, or through the leases of one role, in the order of
/// their IDs.
struct Scan {
  OpenDuties duties;
  std::string ns;
  std::vector<std::string> folders;  // of leases; none for tokens
  std::vector<std::string> open;     // the next IDs, the first one at the back
  std::string done_until;            // this ID and all before it have been looked at
  bool has_more = true;              // behind `open`
  kube::Object stored;               // its progress, as OpenBao has it
  async::Duration took{};
  std::optional<Error> failure;
  int failures = 0;
};

struct RevocationMemory {
  OpenDuties duties;
  bool loaded = false;
  async::TimePoint next_load{};
  /// The scan of tokens, and one of leases. A large one of either kind holds up none of the other.
  std::array<std::optional<Scan>, 2> scans;
  async::TimePoint unhurried_from{};
  std::optional<api::Problem> ownerless;  // as the cluster has last been told
};

}  // namespace baokeeper::management
