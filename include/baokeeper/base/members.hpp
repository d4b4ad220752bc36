// What ConfigMap <c>-members says: which servers may start on an empty volume, and which of them
// come in without a vote. The operator writes it, `baokeeper pod render` reads it.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper {

/// Where a server's pod has it.
inline constexpr std::string_view kMembersFile = "/etc/bao/members/members";

/// Another key of that ConfigMap, which has this value while spec.probes.hungLeader does. So an
/// edit of the field reaches servers that run.
inline constexpr std::string_view kHungLeaderKey = "hung-leader";
inline constexpr std::string_view kOnlyReport = "Report";

/// Another key: the namespace that the operator wrote the ConfigMap for. Where a backup tool has
/// copied it and the pods into another one, no server starts before the operator has isolated it.
inline constexpr std::string_view kNamespaceKey = "namespace";

/// Follows the name of one that joins without a vote.
inline constexpr std::string_view kNonVoterMark = ":non-voter";
/// Follows the name of one that waits until its name stands there without this mark.
inline constexpr std::string_view kLaterMark = ":later";

enum class Naming { None, Voter, NonVoter, Later };

/// `members`: names with blanks between them.
Naming naming_of(std::string_view members, std::string_view name);

/// The server's configuration with the line that makes it join without a vote, and with `join`, the
/// `retry_join` blocks for servers elsewhere. One that has data does not read them.
std::string joining_without_vote(std::string config, std::string_view join = {});

}  // namespace baokeeper
