// The decisions of a move until the new servers are among the old ones: they start, get in, and get
// their seal. Pure.
//
// Servers that people open by hand (Shamir) take in nobody who has a seal of its own. So new ones
// join without one, opened with the same unseal keys, and then start again with the seal in
// spec.unseal, for which they want the keys once more. The data gets that seal from the first of
// them that leads. Until then each that restarts has to be opened again.
#pragma once

#include "observation.hpp"
#include "step.hpp"

#include "baokeeper/base/reason.hpp"

#include <optional>

namespace baokeeper::operations::move_in {

Step decide_deploying(const Observation& seen);
Step decide_joining(const api::MoveInStatus& status, const Observation& seen);
/// Nothing unless a new server waits for unseal keys.
std::optional<Step> decide_keys(const api::MoveInStatus& status, const Observation& seen);

/// It waits for other unseal keys than those that were given, or for any.
bool needs_other_keys(const Step& step);

/// People opened the old servers by hand, and one of ours has led: the data has the seal in
/// spec.unseal, with which no old server starts again.
bool data_has_our_seal(const api::MoveInStatus& status, const Observation& seen);

/// REQUIRES: no leader is known, or not what it says of Raft
Step wait_for_leader(const Observation& seen);

inline constexpr Reason kVersionsDiffer = "VersionsDiffer";
inline constexpr Reason kVolumeLost = "MoveVolumeLost";
/// A newer version of ours that leads once would keep the old servers from leading ever again.
std::optional<Step> decide_versions(const api::MoveInStatus& status, const Observation& seen);

/// A server joins only servers with its own kind of seal. So one that loses its volume between the
/// restart with its own seal and the first new leader never gets the data again.
std::optional<Step> decide_lost_volume(const api::MoveInStatus& status, const Observation& seen);

}  // namespace baokeeper::operations::move_in
