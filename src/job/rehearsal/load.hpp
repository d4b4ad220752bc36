// The first stage of a rehearsal: a fresh snapshot of the live cluster goes into the empty copy,
// by way of a scratch file. It touches no bucket. Reactor thread only.
#pragma once

#include "baokeeper/job/rehearsal.hpp"

namespace baokeeper::job::rehearsal {

/// Ends when the copy has set up the data, or has sealed itself over it: the restart that follows
/// opens it in either case. Gives the live cluster's ID. An error's message is a sentence.
async::Task<Result<std::string>> load(const Examiner& examiner, RehearsalFlags flags);

}  // namespace baokeeper::job::rehearsal
