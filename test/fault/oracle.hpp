// What has to hold after a person has acted, with no other help than the advice of status: every
// acknowledged write can be read, the cluster becomes Ready, backups go on or say why not, no
// invariant is broken, and the operator comes to rest.
#pragma once

#include "fault/advice.hpp"
#include "fault/desk.hpp"

#include <map>
#include <string>

namespace baokeeper::fault {

/// What went wrong, by rule: "data", "ready", "backup", "rest", and so on. Each broken invariant
/// and each gap in the data is a rule of its own, so that none is excused with another.
using Complaints = std::map<std::string, std::string>;

/// One line for each.
std::string listed(const Complaints& complaints);

void check_data(Desk& desk, Complaints& complaints);
void check_invariants(const Desk& desk, Complaints& complaints);

/// Asks for a backup, if the cluster has any: it is taken, or condition BackingUp says why not.
void check_backups_say_why(Desk& desk, Complaints& complaints);

/// Lets the cluster settle and checks all rules. `cold_start`: all servers then start again at
/// once, which shows whether the keys in Secrets still open the data.
void judge(Desk& desk, Advice& advice, bool cold_start, Complaints& complaints);

}  // namespace baokeeper::fault
