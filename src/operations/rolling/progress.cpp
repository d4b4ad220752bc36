#include "progress.hpp"

#include "../phased/progress.hpp"
#include "decide.hpp"
#include "decide_requests.hpp"

#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradePhase;
using api::UpgradeStatus;
using std::chrono::seconds;

WallTime whole(WallTime time) { return std::chrono::floor<seconds>(time); }

}  // namespace

void add(std::vector<int>& list, int ordinal) {
  if (std::find(list.begin(), list.end(), ordinal) == list.end()) {
    list.push_back(ordinal);
  }
}

void note_facts(UpgradeStatus& upgrade, const Observation& seen) {
  const auto leader = leader_of(seen);
  if (leader && !upgrade.failure) {
    const std::string name = seen.pod_name(*leader);
    upgrade.elections += !upgrade.leader.empty() && upgrade.leader != name ? 1 : 0;
    upgrade.leader = name;
  }
  bool later_led = leader && is_newer(seen.servers.at(*leader).version, upgrade.from_version);
  for (const std::string& led : seen.versions_led.value_or(std::vector<std::string>{})) {
    later_led = later_led || is_newer(led, upgrade.from_version);
  }
  if (later_led) {
    upgrade.way_back = api::WayBack::Closed;
  }
}

void enter(UpgradeStatus& upgrade, UpgradePhase phase, WallTime now) {
  upgrade.phase = phase;
  phased::start_phase(upgrade, now);
  if (phase == UpgradePhase::Pods) {
    upgrade.pod_started_at = whole(now);
  }
}

void accept_release(Record& record, api::Release release) {
  record.release = std::move(release);
  UpgradeStatus& upgrade = *record.upgrade;
  upgrade.current_partition = upgrade.replicas;
  upgrade.completed_pods.clear();
  upgrade.current_pod.clear();
}

void begin_pod(UpgradeStatus& upgrade, int ordinal, const Observation& seen) {
  upgrade.current_pod = seen.pod_name(ordinal);
  upgrade.current_partition = ordinal;
  upgrade.pod_started_at = whole(seen.now);
  upgrade.commit_target = 0;
  upgrade.commit_for.clear();
  phased::reset_timeout(upgrade);
}

void end_pod(UpgradeStatus& upgrade, WallTime now) {
  upgrade.current_pod.clear();
  upgrade.pod_started_at = whole(now);
  upgrade.commit_target = 0;
  upgrade.commit_for.clear();
  phased::reset_timeout(upgrade);
}

void end_step_down(UpgradeStatus& upgrade, bool sent, WallTime now) {
  upgrade.step_down_pod.clear();
  upgrade.step_downs += sent ? 1 : 0;
  upgrade.last_step_down = std::chrono::ceil<seconds>(now);
  phased::stop_waiting(upgrade);
}

void set_snapshot(UpgradeStatus& upgrade, api::UpgradeSnapshot snapshot) {
  upgrade.snapshot = std::move(snapshot);
  phased::reset_timeout(upgrade);
}

void begin_attempt(UpgradeStatus& upgrade, const Observation& seen, bool midway) {
  upgrade.operation_id = new_operation_id(seen, upgrade.operation_id);
  upgrade.failure.reset();
  upgrade.started_at = whole(seen.now);
  upgrade.paused_at.reset();
  upgrade.mode = api::UpgradeMode::InPlace;
  upgrade.mode_reason.clear();
  upgrade.replaced_pods.clear();
  upgrade.checks.clear();
  upgrade.attempt = 0;
  upgrade.step_down_pod.clear();
  if (!midway) {
    upgrade.snapshot.reset();
  }
  enter(upgrade, UpgradePhase::Preflight, seen.now);
}

UpgradeStatus begun(const Record& record, const Observation& seen) {
  UpgradeStatus upgrade;
  upgrade.from_version = running_version(record);
  upgrade.from_image = record.release->image;
  upgrade.target_version = seen.wish.version;
  upgrade.target_image = seen.wish.image;
  upgrade.replicas = seen.wish.replicas;
  upgrade.current_partition = seen.wish.replicas;
  upgrade.started_at = whole(seen.now);
  enter(upgrade, UpgradePhase::Preflight, seen.now);
  return upgrade;
}

}  // namespace baokeeper::operations::upgrade
