// The OpenBaoRestore that makes a copy of a cluster for single secrets. Pure.
#pragma once

#include "../commands/snapshot_choice.hpp"

#include <chrono>

namespace baokeeper::plugin {

/// How long a copy stays when nobody deletes it: the time that a person has to answer.
inline constexpr std::chrono::minutes kCopyLifetime{15};

/// The restore and its copy have the same name. `suffix`: eight hex digits. Invalid: the sentence
/// says what to wait for.
Result<kube::Object> plan_copy(const kube::Object& cluster,
                               const SnapshotChoice& snapshot,
                               const Request& request,
                               const std::string& suffix,
                               const std::string& earlier_key = {});

}  // namespace baokeeper::plugin
