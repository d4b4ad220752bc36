// Room on data volumes, and whether the leader serves at all. Pods tell by an annotation when their
// volume gets full; those that were made before they could are asked on the slow pass.
#include "../health/active_server.hpp"
#include "../raft/ask_gate.hpp"
#include "../steps.hpp"
#include "decide_room.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/raft_timing.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr async::Duration kRoomPatience = std::chrono::seconds{2};
/// An audit log on the data volume can fill it within minutes.
constexpr async::Duration kBetweenLooks = std::chrono::minutes{1};
constexpr async::Duration kDuringTrouble = std::chrono::seconds{20};
constexpr async::Duration kLongestPause = std::chrono::minutes{5};

bool logs_on_data_volume(const api::Cluster& cluster) {
  const auto& devices = array_at(cluster.spec, schema::kSpec.audit);
  return std::any_of(devices.begin(), devices.end(), [](const kube::json::value& device) {
    const auto* object = device.if_object();
    return object != nullptr && (text_at(*object, schema::kAuditDevice.fileOptions.filePath)
                                     .starts_with(kDataDirectory) ||
                                 kube::text_at(api::raw_audit_options(*object), {"file_path"})
                                     .starts_with(kDataDirectory));
  });
}

/// Pods that run and were made before they could tell.
bool some_are_silent(const Observation& seen) {
  return std::any_of(seen.pods.begin(), seen.pods.end(), [](const auto& entry) {
    return entry.second.ready && entry.second.room == VolumeRoom::Unknown;
  });
}

/// How full the volumes are of servers whose pods do not tell. Only with the root token: a login
/// is a write, and the roles of clusters that initialized themselves lack the right.
async::Task<void> ask_room(Pass& pass, PodView leader) {
  const bool starting = !pass.memory.bootstrap.new_root_token.empty();
  if (pass.workload.self_initialized || pass.memory.bootstrap.root_token_gone || starting) {
    co_return;
  }
  const auto token = co_await operator_token(pass, pass.endpoint(leader));
  if (!token) {
    co_return;
  }
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto known = seen.servers.find(ordinal);
    if (known == seen.servers.end() || !known->second.answered || known->second.sealed) {
      continue;
    }
    bao::Endpoint at = pass.endpoint(pod);
    bao::Token with = token.value();
    async::Clock& clock = pass.services.clock;
    const auto found = co_await async::with_deadline<std::vector<bao::FileSystem>>(
        clock,
        clock.now() + kRoomPatience,
        pass.services.bao.file_systems(std::move(at), std::move(with)));
    const auto server = pass.memory.health.servers.find(ordinal);
    if (!found || server == pass.memory.health.servers.end()) {
      continue;
    }
    VolumeRoom& room = server->second.view.room;
    for (const auto& system : *found) {
      room =
          system.path == kDataDirectory ? volume_room(system.total, system.available, room) : room;
    }
  }
}

/// Whether the leader answers clients: it says that it is healthy in any case.
async::Task<void> ask_leader(Pass& pass, PodView leader) {
  async::Clock& clock = pass.services.clock;
  const auto answer = co_await async::with_deadline<Done>(
      clock, clock.now() + kRoomPatience, pass.services.bao.serves(pass.endpoint(leader)));
  bool fails = answer.is(ErrorKind::ServerError);
  if (fails) {  // so does a server that has just stopped leading
    const auto now = co_await servers::ask_server(clock, pass.services.bao, pass.endpoint(leader));
    fails = now.active || !now.answered;
  }
  const auto server = pass.memory.health.servers.find(leader.ordinal);
  if (server != pass.memory.health.servers.end()) {
    server->second.view.fails_clients = fails;
  }
}

/// Since when it leads, by its own clock, which is the one that its answer is in.
async::Task<bool> leads_long_enough(Pass& pass, PodView leader) {
  const auto health = co_await pass.services.bao.health(pass.endpoint(leader));
  const auto status = co_await pass.services.bao.leader(pass.endpoint(leader));
  co_return health && health->active() && status && status->is_self && status->active_since &&
      health->server_time - *status->active_since >= kBetweenStepDowns;
}

/// Asks the leader to step down. Why it leads on; "" when it does not, or when it may be asked
/// soon.
async::Task<std::string> hand_over(Pass& pass, PodView leader) {
  if (!is_step_down_due(pass)) {
    co_return std::string();
  }
  const HandOverDecision decision = decide_hand_over(pass.observe());
  if (!decision.now) {
    pass.requeue_after(kDuringTrouble);
    co_return decision.why_not;
  }
  if (!co_await leads_long_enough(pass, leader)) {
    pass.requeue_after(std::chrono::seconds{2});
    co_return std::string();
  }
  // Where Raft chose one without room, or nobody else, it is not asked all the time.
  const auto pause = std::min<async::Duration>(
      kBetweenStepDowns * (1 << std::min(pass.memory.storage.hand_overs, 5U)), kLongestPause);
  const HandOver outcome = co_await step_down(pass, leader, "VolumeFull", pause);
  if (outcome == HandOver::Asked) {
    ++pass.memory.storage.hand_overs;
    pass.event(true,
               "LeadershipHandedOver",
               "HandOver",
               fmt::format("{} led and hands over to another server, because its volume data-{} is "
                           "full.",
                           leader.name,
                           leader.name));
    co_return std::string();
  }
  co_return fmt::format("{} still leads, because {}.",
                        leader.name,
                        outcome == HandOver::Refused
                            ? "the operator cannot log in or lacks the right"
                            : "no other server can take over");
}

}  // namespace

async::Task<Next> step_room(Pass& pass) {
  if (!pass.workload.initialized || is_frozen(pass.cluster)) {
    co_return Next::Continue;
  }
  const async::TimePoint now = pass.services.clock.now();
  const Observation& before = pass.observe();
  const auto leader = active_pod(before);
  const bool trouble = !room_troubles(before, {}).empty() || (leader && !leader->ready);
  const bool on_volume = logs_on_data_volume(pass.cluster);
  const bool due = now >= pass.memory.storage.next_room_look && (trouble || on_volume);
  const bool audited = !array_at(pass.cluster.spec, schema::kSpec.audit).empty();
  if (leader && (due || (pass.full && audited))) {
    pass.memory.storage.next_room_look = now + (trouble ? kDuringTrouble : kBetweenLooks);
    co_await ask_leader(pass, *leader);
  }
  if (leader && (pass.full || (due && trouble)) && some_are_silent(before)) {
    co_await ask_room(pass, *leader);
  }
  const Observation& seen = pass.observe();
  std::string why_not;
  if (!leader_lacks_room(seen)) {
    pass.memory.storage.hand_overs = 0;
  } else if (!leader_fails_clients(seen) && !api::is_blocked(api::Action::StepDown, pass.cluster)) {
    why_not = co_await hand_over(pass, *active_pod(seen));
  }
  const Observation& after = pass.observe();
  if (&after == &before && !trouble && !on_volume) {
    co_return Next::Continue;  // nothing was wrong, and nothing has changed
  }
  const auto troubles = room_troubles(after, why_not);
  for (const api::Problem& found : troubles) {
    pass.problem(found);
  }
  if (leader_fails_clients(pass.observe())) {
    pass.facts.unserved = troubles.front().message;
    pass.requeue_after(kDuringTrouble);
  } else if (on_volume) {
    pass.requeue_after(kBetweenLooks);
  } else if (!troubles.empty()) {
    pass.poll_after(kBetweenLooks);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
