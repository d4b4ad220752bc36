// Plays the life of cluster "c" while a client writes, and judges it. A line is a command of the
// stories, or one of these:
//
//   FAULT then REPAIR    performs the first command, and keeps the second for later
//   mend                 performs the oldest repair that was kept
//   settle               performs all repairs. The person then does what status says, until the
//                        cluster is Ready, and the witness, the client and the invariants judge
//   after-writes N       waits for so many writes of the operator, at most a minute
//   endure DURATION      nobody helps. If the cluster is Ready afterwards, the witness checks that
//   attend DURATION      the person does what status says, although faults go on
//   operator-meets POINT a fault of spoil.hpp, counted from now: "crash after write 3"
//   restore NAME         asks for a restore of the newest snapshot
//   take-back            undoes the last edit, or deletes the last restore
//   apply-anew           deletes the cluster, and applies its manifest again
//
// victims.hpp has the words that stand for a server or a node. Every subset of the lines after
// `cluster` is a life too, so that a failure can be shrunk. Reactor thread only.
#pragma once

#include "fault/person.hpp"

#include <string>
#include <vector>

namespace baokeeper::fault {

/// Ends at the first complaint. Nothing is excused.
Verdict play_life(const std::vector<std::string>& lines);

}  // namespace baokeeper::fault
