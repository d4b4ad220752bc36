// Whether leases threaten the leader's memory. Pure.
//
// Growth counts once it has used a twentieth of the remaining room, at whatever speed. So a flood
// is named within half a minute and a leak within days, and neither a rollout nor a busy client
// with short TTLs is named at all. A warning ends well below where it began, so that it cannot
// flap.
#pragma once

#include "history.hpp"

#include "baokeeper/api/warnings/warnings.hpp"

namespace baokeeper::operations::warnings {

struct LeaseFacts {
  ClusterKey cluster;
  std::string memory_limit;             // of the leader's container; "" = none
  std::optional<std::int64_t> allowed;  // spec.warnings.leases
  /// Who holds most of a sample of the tokens, where the operator may look them up.
  std::optional<api::TokenHolder> holder{};
};

/// `before`: the warnings about leases that status has. Those that still hold come back unchanged.
/// REQUIRES: the history has a sample.
std::vector<api::Warning> decide_leases(const History& history,
                                        const LeaseFacts& facts,
                                        const std::vector<api::Warning>& before);

/// The mount that adds most to the leases, or null where none adds much.
const Source* main_source(const History& history);

/// Whether the leader can afford to list its tokens.
bool may_list_tokens(const History& history, const LeaseFacts& facts);

}  // namespace baokeeper::operations::warnings
