#include "baokeeper/api/rehearsal/rehearsal.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr auto kRehearsalPhases = std::to_array<std::pair<std::string_view, RehearsalPhase>>({
    {"Checking", RehearsalPhase::Checking},
    {"Preparing", RehearsalPhase::Preparing},
    {"Restoring", RehearsalPhase::Restoring},
    {"Reading", RehearsalPhase::Reading},
    {"Upgrading", RehearsalPhase::Upgrading},
    {"Passed", RehearsalPhase::Passed},
    {"Failed", RehearsalPhase::Failed},
});

void describe_start(MemberTable& table, RehearsedStart& start) {
  table.add(schema::kRehearsedStart.startSeconds, start.start);
  table.add(schema::kRehearsedStart.memoryBytes, start.memory);
}

/// The operator's default repository is not known here, so that of `image` stands for it.
bool spec_asks_for(const Cluster& cluster, const std::string& version, const std::string& image) {
  std::string_view repository = std::string_view(image).substr(0, image.find('@'));
  if (const auto tag = repository.find_last_of(":/");
      tag != std::string_view::npos && repository[tag] == ':') {
    repository = repository.substr(0, tag);
  }
  const Release wanted = wanted_release(cluster, repository);
  return wanted.version == version && wanted.image == image;
}

bool is_past_rehearsing(const Cluster& cluster, const Release& running) {
  if (const auto colours = blue_green_colours(cluster);
      colours && colours->phase != BlueGreenPhase::Idle) {
    return true;
  }
  const auto upgrade = upgrade_status(cluster);
  const auto runs = [&running](const std::string& version, const std::string& image) {
    return running.version == version && running.image == image;
  };
  return upgrade && (!runs(upgrade->from_version, upgrade->from_image) ||
                     runs(upgrade->target_version, upgrade->target_image));
}

}  // namespace

void describe(MemberTable& table, RehearsalStatus& status) {
  const auto& key = schema::kRehearsalStatus;
  table.require(table.add_named(key.phase, status.phase, kRehearsalPhases));
  table.add(key.waitingFor, status.waiting_for);
  table.add(key.operationID, status.operation_id);
  table.add(key.request, status.request);
  table.add(key.retry, status.retry);
  table.add(key.fromVersion, status.from_version);
  table.add(key.fromImage, status.from_image);
  table.add(key.targetVersion, status.target_version);
  table.add(key.targetImage, status.target_image);
  table.add(key.startTime, status.start_time);
  table.add(key.phaseStartedAt, status.phase_started_at);
  table.add(key.completionTime, status.completion_time);
  table.add(key.reason, status.reason);
  table.add(key.message, status.message);
  table.add(key.overridden, status.overridden);
  table.add(key.findings, status.findings);
  table.add_group(key.before, status.before, describe_start);
  table.add_group(key.after, status.after, describe_start);
}

std::optional<RehearsalStatus> rehearsal_status(const Cluster& cluster) {
  return MemberTable::read_optional<RehearsalStatus>(at(cluster.status, schema::kStatus.rehearsal));
}

bool rehearses_upgrades(const Cluster& cluster) {
  const auto& enabled = at(cluster.spec, schema::kSpec.upgrade.rehearsal.enabled);
  return at(cluster.spec, schema::kSpec.upgrade.rehearsal).is_object() &&
         (!enabled.is_bool() || enabled.get_bool());
}

bool overrides_rehearsal(const Cluster& cluster) {
  return std::ranges::any_of(
      array_at(cluster.spec, schema::kSpec.upgrade.skipChecks),
      [](const auto& name) { return name.is_string() && name.get_string() == kRehearsalCheck; });
}

std::string retry_token(const Cluster& cluster) {
  constexpr std::size_t kLongest = 256;
  const std::string token(text_at(cluster.spec, schema::kSpec.upgrade.requests.retry));
  return token.empty() ? token : bounded_name(token, kLongest);
}

bool may_rehearse(const Cluster& cluster) {
  const auto running = rehearses_upgrades(cluster) ? cluster.release() : std::nullopt;
  return running && cluster.initialized() && !follows_peer(cluster) &&
         !is_past_rehearsing(cluster, *running);
}

RehearsalNeed rehearsal_need(const Cluster& cluster) {
  const auto running = may_rehearse(cluster) ? cluster.release() : std::nullopt;
  if (!running) {
    return RehearsalNeed::None;
  }
  const auto status = rehearsal_status(cluster);
  const bool applies = status && status->request.empty() &&
                       status->from_version == running->version &&
                       status->from_image == running->image &&
                       spec_asks_for(cluster, status->target_version, status->target_image);
  if (!applies) {
    return spec_asks_for(cluster, running->version, running->image) ? RehearsalNeed::None
                                                                    : RehearsalNeed::Due;
  }
  // A request that was only taken out of spec asks for nothing.
  const std::string retry = retry_token(cluster);
  if (!status->has_ended() || (!retry.empty() && retry != status->retry)) {
    return RehearsalNeed::Due;
  }
  const bool accepted = status->overridden && overrides_rehearsal(cluster);
  return status->phase == RehearsalPhase::Passed || accepted ? RehearsalNeed::None
                                                             : RehearsalNeed::Stopped;
}

}  // namespace baokeeper::api
