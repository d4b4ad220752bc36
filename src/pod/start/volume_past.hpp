// Whether a volume has come back from a backup, which nobody tells a pod. A small file on it says
// who used it last, and how that ended. A restore of files gives them a new time of birth, and a
// restore of the namespace gives the pod a new ServiceAccount. Only a snapshot of the disk that is
// restored into the old namespace looks the same as a crash.
#pragma once

#include "decide_start.hpp"

#include <string>

namespace baokeeper::pod {

/// `account`: the directory with the pod's token.
VolumePast past_of_volume(const std::string& data_directory, const std::string& account);

/// False while the volume has no data, because an empty one has to stay empty.
bool mark_in_use(const std::string& data_directory, const std::string& account);
void mark_clean_stop(const std::string& data_directory);
/// It counts as restored from now on, in any pod, until a server starts on it.
void mark_as_restored(const std::string& data_directory);

}  // namespace baokeeper::pod
