// The freeze is not tight, so a snapshot counts only while Raft's index is the one from before it
// was taken, and only if that is the last index that any leader has shown.
#include "freeze.hpp"

#include "quotas.hpp"
#include "snapshots.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/inventory/reader.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::mover {
namespace {

/// For requests that were admitted before the freeze.
constexpr std::chrono::milliseconds kDrainFor{250};
constexpr std::chrono::milliseconds kWatchPause{20};
constexpr std::chrono::seconds kTriesFor{30};
/// A machine that hangs for a moment is not off.
constexpr std::chrono::seconds kQuietFor{3};
constexpr int kLeastTries = 3;
constexpr std::chrono::seconds kCalmSample{5};
constexpr std::chrono::milliseconds kRevocationTakes{100};

Error keeps_writing() {
  return make_error(ErrorKind::Conflict,
                    "Vault wrote during every snapshot for more than 30 s, although its clients "
                    "were turned away. Each client address gets one request through, and each "
                    "lease that expires is a write. Choose a quieter time; or stop the clients "
                    "that log in most, and wait until their leases have ended.");
}

/// Nothing where the server does not lead, or has not applied all that is committed.
std::optional<std::int64_t> settled_index(const Reply& leader) {
  const auto index = number_at(leader.body, {"raft_committed_index"});
  const bool settled = flag_at(leader.body, {"is_self"}) && index > 0 &&
                       index == number_at(leader.body, {"raft_applied_index"});
  return settled ? std::optional(index) : std::nullopt;
}

/// Gives the index that the snapshot has. A Vault whose leases expire never stands still for long,
/// so it tries every gap between two writes.
async::Task<Result<std::int64_t>> whole_snapshot(Tools& tools, Server leader, json::object order) {
  const async::TimePoint end = tools.clock.now() + kTriesFor;
  for (int tries = 0; tries < kLeastTries || tools.clock.now() < end; ++tries) {
    const Reply before = co_await leader.get("sys/leader");
    if (!flag_at(before.body, {"is_self"})) {
      co_return make_error(ErrorKind::NoLeader, "Vault's leader stopped leading. " + before.error);
    }
    const auto index = settled_index(before);
    if (!index) {
      co_await tools.clock.sleep_for(kWatchPause);
      continue;
    }
    const auto taken = co_await take_snapshot(tools, leader, order);
    CO_RETURN_IF_ERROR(taken);
    const Reply after = co_await leader.get("sys/leader");
    if (settled_index(after) == *index) {
      co_return *index;
    }
  }
  co_return keeps_writing();
}

/// What one server showed last.
struct Sight {
  async::TimePoint answered_at;
  bool answers = true;  // until it is known not to
  bool refuses = false;
  bool leads = false;
  std::int64_t led_to = 0;  // the highest index that it showed as the leader
};

async::Task<void> watch_server(Tools& tools, Server server, Sight* sight) {
  for (;;) {
    const Reply reply = co_await ask_briefly(tools, server, "sys/leader");
    sight->answers = role_in(reply) != Role::Silent;
    sight->answered_at = sight->answers ? tools.clock.now() : sight->answered_at;
    sight->refuses = reply.error.find("Connection refused") != std::string::npos;
    sight->leads = role_in(reply) == Role::Leader;
    if (sight->leads) {
      sight->led_to = std::max(sight->led_to, number_at(reply.body, {"raft_committed_index"}));
    }
    co_await tools.clock.sleep_for(kWatchPause);
  }
}

/// `has`: the index of the snapshot.
async::Task<void> follow_to_end(Outage& outage,
                                std::int64_t has,
                                const std::vector<Sight>* sights,
                                Result<Done>* outcome) {
  Tools& tools = outage.tools;
  const std::vector<Server> servers = servers_of(tools, outage.order);
  const auto end = in_seconds(outage, number_at(outage.order, {"stopSeconds"}));
  std::string trouble;
  for (*outcome = Done{}; outcome->ok();) {
    const auto newest = std::ranges::max_element(*sights, {}, &Sight::led_to);
    const bool behind = has == 0 || newest->led_to > has;
    const auto since = tools.clock.now() - kQuietFor;
    const auto still = std::ranges::find_if(*sights, [since](const Sight& sight) {
      return sight.answers || sight.answered_at > since;
    });
    if (still == sights->end()) {
      if (behind) {
        *outcome = make_error(
            ErrorKind::Conflict,
            "Vault was written to after its last snapshot, so that is not restored. " + trouble);
      }
      co_return;
    }
    const Server& answering = servers[static_cast<std::size_t>(still - sights->begin())];
    if (behind && newest->leads) {
      const auto place = static_cast<std::size_t>(newest - sights->begin());
      const auto index = co_await whole_snapshot(tools, servers[place], outage.order);
      has = index ? *index : 0;
      trouble = index ? "" : index.error().message;
    }
    *outcome = co_await pause_until(
        outage,
        end,
        "Vault still answers at " + answering.endpoint().cluster + ", so nothing is restored.");
  }
}

}  // namespace

async::Task<Result<Done>> check_calm(Tools& tools, Server leader, async::Duration takes) {
  const Reply before = co_await leader.list("auth/token/accessors");
  co_await tools.clock.sleep_for(kCalmSample);
  const Reply after = co_await leader.list("auth/token/accessors");
  if (!before.ok() || !after.ok()) {
    co_return Done{};  // the inventory has told the person that the tokens are unknown
  }
  std::vector<std::string> ended;
  std::ranges::set_difference(
      inventory::keys_of(before), inventory::keys_of(after), std::back_inserter(ended));
  // The person needs a gap as well, in which the leader stops.
  if (std::ssize(ended) * (takes + kRevocationTakes) < kCalmSample) {
    co_return Done{};
  }
  co_return make_error(
      ErrorKind::Conflict,
      fmt::format("{} tokens have ended within {} s. Each is a write, and a move from an address "
                  "needs a snapshot between two writes. Stop the clients that log in most, and "
                  "wait until their tokens have ended. A Helm release moves however busy it is.",
                  ended.size(),
                  kCalmSample.count()));
}

async::Task<Result<bool>> freeze_until_stopped(Outage& outage) {
  Tools& tools = outage.tools;
  const std::vector<Server> servers = servers_of(tools, outage.order);
  const auto leader = co_await leader_among(servers);
  CO_RETURN_IF_ERROR(leader);
  report(outage, api::outage::kSwitching);
  const auto closed = co_await turn_clients_away(*leader, object_at(outage.order, {"quotas"}));
  CO_RETURN_IF_ERROR(closed);
  co_await tools.clock.sleep_for(kDrainFor);
  const auto index = co_await whole_snapshot(tools, *leader, outage.order);
  CO_RETURN_IF_ERROR(index);
  outage.state["frozenAt"] =
      std::chrono::floor<std::chrono::seconds>(tools.clock.wall_now()).time_since_epoch().count();
  report(outage,
         api::outage::kSwitching,
         fmt::format("Vault is frozen. Stop every Vault server now, the standbys first, and keep "
                     "them from starting again. If one still answers after {} s, its clients are "
                     "let in again.",
                     number_at(outage.order, {"stopSeconds"})));
  std::vector<Sight> sights(servers.size(), Sight{tools.clock.now()});
  Result<Done> outcome;
  async::TaskGroup watchers(tools.context);
  for (std::size_t place = 0; place < servers.size(); ++place) {
    watchers.spawn("watch", watch_server(tools, servers[place], &sights[place]));
  }
  co_await watchers.close_after(follow_to_end(outage, *index, &sights, &outcome));
  CO_RETURN_IF_ERROR(outcome);
  co_return std::ranges::all_of(sights, &Sight::refuses);
}

}  // namespace baokeeper::mover
