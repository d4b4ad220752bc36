// What a person does in the operator's place, as commands with the names of this cluster.
#pragma once

#include "../record.hpp"
#include "observation.hpp"

#include "baokeeper/base/reason.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::blue_green {

/// Stands in the steps where the nonce goes, which is made after them.
inline constexpr std::string_view kNonceMark = "<nonce>";
/// Numbered steps out of break glass.
std::vector<std::string> human_steps(const Record& record, const Observation& seen);

/// Why a Job failed that OpenBao did not let in.
inline constexpr Reason kLoginRefused = "ExecutorLoginRefused";

/// Why a Job failed whose role may not do what the Job is for.
inline constexpr Reason kRightsMissing = "ExecutorRightsMissing";

}  // namespace baokeeper::operations::blue_green
