#include "baokeeper/api/raft/recovery.hpp"

#include "baokeeper/api/status_tables.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr auto kRecoveryPhases = std::to_array<std::pair<std::string_view, RecoveryPhase>>({
    {"Idle", RecoveryPhase::Idle},
    {"Survey", RecoveryPhase::Survey},
    {"AwaitingApproval", RecoveryPhase::AwaitingApproval},
    {"Fencing", RecoveryPhase::Fencing},
    {"Saving", RecoveryPhase::Saving},
    {"Recovering", RecoveryPhase::Recovering},
    {"Regrowing", RecoveryPhase::Regrowing},
});

constexpr auto kVolumeStates = std::to_array<std::pair<std::string_view, VolumeState>>({
    {"Unreadable", VolumeState::Unreadable},
    {"Empty", VolumeState::Empty},
    {"Data", VolumeState::Data},
});

}  // namespace

std::string_view to_string(RecoveryPhase phase) {
  return kRecoveryPhases.at(static_cast<std::size_t>(phase)).first;
}

std::string_view to_string(VolumeState state) {
  return kVolumeStates.at(static_cast<std::size_t>(state)).first;
}

const SurveyedVolume* RecoveryStatus::volume(std::string_view server) const {
  const auto found = std::ranges::find(volumes, server, &SurveyedVolume::server);
  return found == volumes.end() ? nullptr : &*found;
}

void describe(MemberTable& table, SurveyedVolume& volume) {
  const auto& key = schema::kRecoveryStatusVolumesItem;
  table.add(key.server, volume.server, Write::Always);
  table.add(key.claimUID, volume.claim_uid);
  table.add(key.node, volume.node);
  table.add_named(key.state, volume.state, kVolumeStates);
  table.add(key.term, volume.term);
  table.add(key.index, volume.index);
  table.add(key.lastWrite, volume.last_write);
  table.add(key.setAside, volume.set_aside);
  table.add(key.message, volume.message);
  table.require(!volume.server.empty());
}

void describe(MemberTable& table, RecoveryStatus& status) {
  const auto& key = schema::kRecoveryStatus;
  table.add_named(key.phase, status.phase, kRecoveryPhases);
  table.add(key.request, status.request);
  table.add(key.operationID, status.operation_id);
  table.add(key.startTime, status.phase_started_at);
  table.add(key.generation, status.generation);
  table.add(key.nextGeneration, status.next_generation);
  table.add(key.rejoin, status.rejoin);
  table.add(key.volumes, status.volumes);
  table.add(key.proposed, status.proposed);
  table.add(key.writesLostFrom, status.writes_lost_from);
  table.add(key.highestIndex, status.highest_index);
  table.add(key.nonce, status.nonce);
  table.add(key.refusedApproval, status.refused_approval);
  table.add(key.survivor, status.survivor);
  table.add(key.approvedAt, status.approved_at);
  table.add(key.waitingFor, status.waiting_for);
  table.add(key.waitingReason, status.waiting_reason);
  table.add(key.completedAt, status.completed_at);
  table.add(key.message, status.message);
  table.require_any_member();
}

std::optional<RecoveryStatus> recovery_status(const Cluster& cluster) {
  return MemberTable::read_optional<RecoveryStatus>(at(cluster.status, schema::kStatus.recovery));
}

Object to_json(const RecoveryStatus& status) { return MemberTable::write(status); }

RecoveryPhase recovery_phase(const Cluster& cluster) {
  const auto name = text_at(cluster.status, schema::kStatus.recovery.phase);
  for (const auto& [known, phase] : kRecoveryPhases) {
    if (known == name) {
      return phase;
    }
  }
  return RecoveryPhase::Idle;
}

bool are_servers_fenced(const Cluster& cluster) {
  const RecoveryPhase phase = recovery_phase(cluster);
  return phase == RecoveryPhase::Fencing || phase == RecoveryPhase::Saving;
}

int raft_generation(const Cluster& cluster) {
  return static_cast<int>(number_at(cluster.status, schema::kStatus.recovery.generation));
}

std::string revision_of_generation(int generation) { return "r" + std::to_string(generation); }

Object with_generation(Object labels, const Cluster& cluster) {
  if (const int generation = raft_generation(cluster); generation > 0) {
    labels[kGenerationLabel] = std::to_string(generation);
  }
  return labels;
}

}  // namespace baokeeper::api
