// What a survey makes of each volume, and which one it proposes. Pure.
//
// The newest log is the one with the highest term, and among those the highest index. The index
// alone misleads: a leader that was cut off goes on appending entries that nobody ever commits,
// and lacks what the next leader acknowledged.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::recovery {

/// What a pod does with `volume` in the present phase.
resources::VolumeTask task_for(const api::RecoveryStatus& status, const Volume& volume);

/// Nothing while its pod may still report.
std::optional<api::SurveyedVolume> judge_volume(const Volume& volume, WallTime now);

/// Null where none has data. A volume that was set aside counts only where no other has any: its
/// term may be that of another history.
const api::SurveyedVolume* newest_volume(const std::vector<api::SurveyedVolume>& volumes);

/// Whether volumes or servers have come or gone since the survey, so that it may mislead.
bool is_survey_outdated(const api::RecoveryStatus& status, const Observation& seen);

/// A sentence: which writes may be missing on `volume`.
std::string loss_of(const api::RecoveryStatus& status, const api::SurveyedVolume& volume);

/// The node that the copy's PVC is provisioned for, or "". With binding mode Immediate its zone
/// would follow from its name, and one pod has to mount both volumes. Other PVCs get none: the
/// scheduler places them, and would not bind one that names a node to a volume that exists already.
/// `storage_class`: the copy's; "" is the default.
std::string node_for_copy(const api::RecoveryStatus& status,
                          const Volume& survivor,
                          std::string_view storage_class);

}  // namespace baokeeper::operations::recovery
