#include "decide_survey.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace baokeeper::operations::recovery {
namespace {

using api::SurveyedVolume;
using api::VolumeState;

/// A pod beside its server starts within seconds, unless the node is gone. Any other has to get a
/// node and its volume attached first, unless the scheduler already says that it cannot.
std::chrono::seconds patience_for(const Volume& volume) {
  const bool quick = !volume.node.empty() || (volume.reader && !volume.reader->trouble.empty());
  return std::chrono::seconds{quick ? 30 : 120};
}

}  // namespace

resources::VolumeTask task_for(const api::RecoveryStatus& status, const Volume& volume) {
  resources::VolumeTask task{status.operation_id, volume.server, volume.node};
  if (status.phase == api::RecoveryPhase::Saving) {
    const SurveyedVolume* surveyed = status.volume(volume.server);
    task.node = surveyed == nullptr ? std::string() : surveyed->node;  // its pod is gone by now
    task.stopped = true;
    task.generation = volume.server == status.survivor ? status.next_generation : 0;
  }
  return task;
}

std::string node_for_copy(const api::RecoveryStatus& status,
                          const Volume& survivor,
                          std::string_view storage_class) {
  const SurveyedVolume* surveyed = status.volume(survivor.server);
  const bool same_class = storage_class.empty() || storage_class == survivor.claim.storage_class;
  return surveyed != nullptr && survivor.placed_blindly && same_class ? surveyed->node : "";
}

std::optional<SurveyedVolume> judge_volume(const Volume& volume, WallTime now) {
  SurveyedVolume found;
  found.server = volume.server;
  found.claim_uid = volume.claim.uid;
  found.node = volume.node;
  found.set_aside = volume.set_aside;
  if (volume.known_empty) {
    found.state = VolumeState::Empty;
  } else if (volume.claim.deleting) {
    found.message = "its PVC is being deleted, and goes when its pod ends";
  } else if (!volume.reader) {
    return std::nullopt;
  } else if (const auto& report = volume.reader->report) {
    found.state = report->index > 0 ? VolumeState::Data : VolumeState::Empty;
    found.node = volume.node.empty() && volume.placed_blindly ? volume.reader->node : volume.node;
    found.term = report->term;
    found.index = report->index;
    found.last_write = report->last_write;
  } else if (volume.reader->ended || now - volume.reader->created_at >= patience_for(volume)) {
    found.message = !volume.reader->trouble.empty() ? volume.reader->trouble
                    : volume.node.empty()           ? "no pod could mount it"
                                                    : "node " + volume.node + " starts no pod";
  } else {
    return std::nullopt;
  }
  return found;
}

const SurveyedVolume* newest_volume(const std::vector<SurveyedVolume>& volumes) {
  const auto rank = [](const SurveyedVolume& volume) {
    // Among those that were set aside only the time can tell which history is the later one.
    const WallTime when = volume.set_aside ? volume.last_write.value_or(WallTime{}) : WallTime{};
    return std::tuple(
        volume.state == VolumeState::Data, !volume.set_aside, when, volume.term, volume.index);
  };
  const auto newest = std::ranges::max_element(volumes, {}, rank);
  return newest != volumes.end() && newest->state == VolumeState::Data ? &*newest : nullptr;
}

bool is_survey_outdated(const api::RecoveryStatus& status, const Observation& seen) {
  const auto is_news = [&status](const Volume& volume) {
    const SurveyedVolume* surveyed = status.volume(volume.server);
    if (surveyed == nullptr || surveyed->claim_uid != volume.claim.uid) {
      return !volume.known_empty;
    }
    const bool started = volume.running_since && *volume.running_since > status.phase_started_at;
    return surveyed->state == VolumeState::Data ? volume.claim.deleting : started;
  };
  const auto is_gone = [&seen](const SurveyedVolume& surveyed) {
    const Volume* volume = seen.volume(surveyed.server);
    return surveyed.state == VolumeState::Data &&
           (volume == nullptr || volume->claim.uid != surveyed.claim_uid);
  };
  return std::ranges::any_of(seen.volumes, is_news) || std::ranges::any_of(status.volumes, is_gone);
}

std::string loss_of(const api::RecoveryStatus& status, const SurveyedVolume& volume) {
  std::string words = volume.last_write
                          ? fmt::format("Writes that were acknowledged after {} may be lost.",
                                        format_rfc3339(*volume.last_write))
                          : "Its log is empty, so nothing says from when writes may be lost.";
  if (status.highest_index > volume.index) {
    words +=
        fmt::format(" At least {} Raft entries are missing.", status.highest_index - volume.index);
  }
  return words;
}

}  // namespace baokeeper::operations::recovery
