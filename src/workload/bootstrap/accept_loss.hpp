// Everything that a cluster had is lost: every server waits in front of an empty volume. A person
// says so, with a word that fits this loss alone, and an empty cluster begins in its place.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Asks for that word while `lost`, and acts on it. Forgets it when volumes with data are back.
async::Task<void> ask_about_loss(Pass& pass, bool lost);

}  // namespace baokeeper::workload
