// The freeze is not tight, and expiring leases are writes, too. So a snapshot counts only if it has
// the last index that any server has shown. Once its standbys have stopped, a leader can write
// nothing more, and it finishes a snapshot that it began before stepping down. That is how a busy
// Vault moves. A single server has to be caught between two writes.
#include "freeze.hpp"

#include "quotas.hpp"
#include "snapshots.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/inventory/reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::mover {
namespace {

/// For requests that were admitted before the freeze.
constexpr std::chrono::milliseconds kDrainFor{250};
constexpr std::chrono::milliseconds kWatchPause{20};
constexpr std::chrono::seconds kTriesFor{30};
constexpr int kLeastTries = 3;
constexpr std::string_view kWayToCalm =
    "Stop the clients that log in most, and wait until their tokens have ended. A Helm release, or "
    "a Vault with standbys, moves however busy it is.";
constexpr std::string_view kStopAll =
    "Vault is frozen, and its snapshot is taken. Stop every Vault server now, and keep them from "
    "starting again.";
constexpr std::chrono::seconds kCalmSample{5};
constexpr std::chrono::milliseconds kRevocationTakes{100};

async::Task<void> watch_server(Tools& tools, Server server, Sight* sight) {
  for (;;) {
    const Reply reply = co_await ask_briefly(tools, server, "sys/leader");
    take_in(*sight, reply, tools.clock.now());
    co_await tools.clock.sleep_for(kWatchPause);
  }
}

/// What the mover pod has of Vault's data, and what it has told the person.
struct Progress {
  std::int64_t index = 0;  // of the snapshot
  int snapshots = 0;
  std::string trouble;
  std::string told;
};

void tell_person(Outage& outage, const std::string& words, Progress& progress) {
  if (std::exchange(progress.told, words) != words) {
    report(outage,
           api::outage::kSwitching,
           fmt::format("{} If a server still answers {} s after the freeze, its clients are let in "
                       "again.",
                       words,
                       number_at(outage.order, {"stopSeconds"})));
  }
}

void name_running(Outage& outage,
                  const std::vector<Server>& servers,
                  const std::vector<Sight>& sights) {
  std::string running;
  for (std::size_t place = 0; place < servers.size(); ++place) {
    if (sights[place].role != Role::Silent) {
      running +=
          (running.empty() ? "These still answer: " : ", ") + servers[place].endpoint().cluster;
    }
  }
  if (text_at(outage.state, {"waiting"}) != running) {
    outage.state["waiting"] = running;
    report(outage, api::outage::kSwitching);
  }
}

async::Task<Result<Done>> await_stop(Outage& outage, std::vector<Sight>* sights) {
  Tools& tools = outage.tools;
  const std::vector<Server> servers = servers_of(tools, outage.order);
  const bool is_single = servers.size() == 1;
  const auto end = in_seconds(outage, number_at(outage.order, {"stopSeconds"}));
  const auto end_of_tries = tools.clock.now() + kTriesFor;
  for (Progress progress;;) {
    const Frozen frozen = judge_frozen(*sights, tools.clock.now());
    const bool behind = progress.index == 0 || frozen.needed > progress.index;
    name_running(outage, servers, *sights);
    if (behind && frozen.is_leaderless) {
      co_return make_error(ErrorKind::Conflict,
                           "Vault's leader was gone before a snapshot had its last write, so "
                           "nothing is restored. Next time, leave the leader running until you are "
                           "told to stop it, and keep the standbys stopped. " +
                               progress.trouble);
    }
    if (!frozen.answering) {
      co_return Done{};
    }
    if (behind && is_single && progress.told.empty() && tools.clock.now() >= end_of_tries &&
        (progress.snapshots >= kLeastTries || !frozen.is_at_rest)) {
      co_return make_error(ErrorKind::Conflict,
                           "Vault wrote during every snapshot for more than 30 s, although its "
                           "clients were turned away. " +
                               std::string(kWayToCalm) + " " + progress.trouble);
    }
    // While the standbys stop, no snapshot may be under way that is sure to be too old. One before
    // that suffices where a quiet Vault is stopped all at once.
    const bool is_first = progress.snapshots == 0 && progress.told.empty();
    const bool may_try = is_single || frozen.is_alone || is_first;
    if (frozen.leader && behind && frozen.is_at_rest && may_try) {
      const auto index = co_await take_snapshot(tools, servers[*frozen.leader], outage.order);
      if (!index && is_first) {
        co_return index.error();
      }
      progress.index = index ? *index : 0;
      progress.trouble = index ? "" : index.error().message;
      ++progress.snapshots;
      // While a leader steps down, it answers nothing else.
      (*sights)[*frozen.leader].answered_at = tools.clock.now();
    } else if (!behind && (is_single || frozen.is_alone)) {
      tell_person(outage, std::string(kStopAll), progress);
    } else if (frozen.leader && !is_single && (behind || progress.told.empty())) {
      if (progress.told == kStopAll) {
        report(outage,
               api::outage::kSwitching,
               "Do not stop the leader yet: Vault has written again, so a standby has come back.");
      }
      tell_person(outage,
                  "Vault is frozen. Stop its standbys now, and leave the leader at " +
                      servers[*frozen.leader].endpoint().cluster +
                      " running until its snapshot is taken.",
                  progress);
    }
    const auto paused = co_await pause_until(outage,
                                             end,
                                             "Vault still answers at " +
                                                 servers[*frozen.answering].endpoint().cluster +
                                                 ", so nothing is restored.");
    CO_RETURN_IF_ERROR(paused);
  }
}

async::Task<void> follow_to_end(Outage& outage, std::vector<Sight>* sights, Result<Done>* outcome) {
  *outcome = co_await await_stop(outage, sights);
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
      fmt::format("{} tokens have ended within {} s. Each is a write, and a single server at an "
                  "address needs a snapshot between two writes. {}",
                  ended.size(),
                  kCalmSample.count(),
                  kWayToCalm));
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
  outage.state["frozenAt"] =
      std::chrono::floor<std::chrono::seconds>(tools.clock.wall_now()).time_since_epoch().count();
  std::vector<Sight> sights(servers.size(), Sight{tools.clock.now(), tools.clock.now()});
  Result<Done> outcome;
  async::TaskGroup watchers(tools.context);
  for (std::size_t place = 0; place < servers.size(); ++place) {
    watchers.spawn("watch", watch_server(tools, servers[place], &sights[place]));
  }
  co_await watchers.close_after(follow_to_end(outage, &sights, &outcome));
  CO_RETURN_IF_ERROR(outcome);
  co_return std::ranges::all_of(sights, &Sight::refuses);
}

}  // namespace baokeeper::mover
