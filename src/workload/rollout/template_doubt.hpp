// Whether a changed template may reach one more server. A template that crashes a server must not
// get to the others: it is tried by one, and before the last server gets it, one that has it leads,
// because a server needs most memory then. Pure.
#pragma once

#include "decide_rollout.hpp"

#include <optional>

namespace baokeeper::workload {

/// The reason of a wait that only a corrected spec ends.
inline constexpr Reason kTemplateFails = "TemplateFails";

/// The container has ended with an error since its pod was made, and its server is not back. An end
/// that its node caused does not count.
bool has_crashed(const PodView& pod);

/// A server has the newest template already and crashes or cannot lead, or may yet: no other one
/// gets that template, whatever is wrong with it. `next` has its turn and is not asked.
std::optional<RolloutDecision> doubt_of_template(const Observation& seen, int next);

/// `next` is the last server without the newest template, and no server with it has led for long
/// enough, or one has crashed with it lately.
std::optional<RolloutDecision> doubt_of_leading(const Observation& seen, int next);

/// Server `last` handed over, and leads again each time: those with the newest template cannot
/// lead, and nobody would if it got that template, too.
RolloutDecision nobody_else_leads(const Observation& seen, int last);

/// Whether the leader may not restart before another server leads. A leader that ends hands over by
/// itself, and its successor begins to move the data to the new seal. With two servers the quorum
/// ends in the middle of that, and afterwards no key opens either volume.
/// REQUIRES: there is a StatefulSet.
bool must_hand_over(const Observation& seen);

}  // namespace baokeeper::workload
