// The end of a Vault. A snapshot counts only while Raft's index is the one from before it was
// taken, and it is offered only when the last index that any leader showed was that one, and no
// server answers any more.
#include "quotas.hpp"
#include "snapshots.hpp"
#include "vault_steps.hpp"

#include "baokeeper/async/task_group.hpp"

#include <algorithm>

namespace baokeeper::mover {
namespace {

constexpr std::string_view kFrozenNote = "frozen.json";
constexpr std::string_view kRunNote = "run.json";
/// For requests that were admitted before the freeze.
constexpr std::chrono::milliseconds kDrainFor{250};
constexpr std::chrono::milliseconds kWatchPause{20};
constexpr std::chrono::seconds kTriesFor{30};
/// Less than it takes to elect a leader.
constexpr std::chrono::seconds kUnwatchedAtMost{3};
constexpr int kLeastTries = 3;

Error keeps_writing() {
  return make_error(ErrorKind::Conflict,
                    "Vault wrote during every snapshot for more than 30 s, although its clients "
                    "were turned away. Each client address gets one request through, and each "
                    "lease that expires is a write. Choose a quieter time; or stop the clients "
                    "that log in most, and wait until their leases have ended.");
}

/// A step outlives an interrupted command, and must not act against the next one.
bool is_called_off(const Tools& tools, const json::object& order) {
  return text_at(read_note(tools, kRunNote), {"run"}) != text_at(order, {"run"});
}

Error called_off() {
  return make_error(ErrorKind::Cancelled, "Another run of the command has taken this move over.");
}

/// Ends the steps of the run before, and withdraws what they have made.
Result<Done> begin_run(const Tools& tools, std::string_view run) {
  json::object note;
  note["run"] = run;
  for (const std::string_view name : {kRunNote, kGuardFile, kFrozenNote}) {
    const auto written = write_note(tools, name, name == kRunNote ? note : json::object());
    RETURN_IF_ERROR(written);
  }
  withdraw_snapshot(tools, kFinalSnapshot);
  return Done{};
}

/// Nothing where the server does not lead, or has not applied all that is committed.
std::optional<std::int64_t> settled_index(const Reply& leader) {
  const auto index = number_at(leader.body, {"raft_committed_index"});
  const bool settled = flag_at(leader.body, {"is_self"}) && index > 0 &&
                       index == number_at(leader.body, {"raft_applied_index"});
  return settled ? std::optional(index) : std::nullopt;
}

/// Gives the index that the snapshot has. With `seal`, no write can follow it. A Vault whose leases
/// expire never stands still for long, so it tries every gap between two writes.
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
    if (is_called_off(tools, order)) {
      co_return called_off();
    }
    if (settled_index(after) != *index) {
      continue;
    }
    if (flag_at(order, {"seal"})) {
      const Reply sealed = co_await leader.put("sys/seal", {});
      if (!sealed.ok() && sealed.status != 0) {
        co_return make_error(ErrorKind::Forbidden, "Vault was not sealed: " + sealed.error);
      }
    }
    co_return *index;
  }
  co_return keeps_writing();
}

/// So that an interrupted command does not leave the clients outside.
async::Task<Error> thawed_after(Tools& tools, json::object order, Error error) {
  const auto leader = co_await leader_among(servers_of(tools, order));
  if (leader && !is_called_off(tools, order)) {
    static_cast<void>(co_await let_clients_in(*leader, object_at(order, {"quotas"})));
  }
  co_return error;
}

/// What one server showed last.
struct Sight {
  async::TimePoint answered_at;
  bool answers = true;    // until it is known not to
  bool was_seen = false;  // or was sealed by the freeze
  bool leads = false;
  std::int64_t led_to = 0;  // the highest index that it showed as the leader
};

async::Task<void> watch_server(Tools& tools, Server server, Sight* sight) {
  for (;;) {
    const Reply reply = co_await ask_briefly(tools, server, "sys/leader");
    // A sealed server says so in JSON. A load balancer without servers has other words.
    sight->answers = reply.body.contains("errors") || reply.body.contains("is_self");
    sight->answered_at = sight->answers ? tools.clock.now() : sight->answered_at;
    sight->was_seen = sight->was_seen || sight->answers;
    sight->leads = flag_at(reply.body, {"is_self"});
    if (sight->leads) {
      sight->led_to = std::max(sight->led_to, number_at(reply.body, {"raft_committed_index"}));
    }
    co_await tools.clock.sleep_for(kWatchPause);
  }
}

/// `late`: the watch did not begin right after the freeze.
Result<Done> judge_end(bool behind,
                       bool late,
                       const std::vector<Sight>& sights,
                       const std::string& why) {
  if (behind) {
    return make_error(
        ErrorKind::Conflict,
        "Vault was written to after its last snapshot, so that is not restored. " + why);
  }
  if (late && !std::ranges::all_of(sights, &Sight::was_seen)) {
    return make_error(ErrorKind::Unknown,
                      "A Vault server stopped while nobody watched it, so it may have been written "
                      "to after the last snapshot. That is not restored.");
  }
  return Done{};
}

async::Task<void> follow_to_end(Tools& tools,
                                json::object order,
                                const std::vector<Sight>* sights,
                                Result<Done>* outcome) {
  const std::vector<Server> servers = servers_of(tools, order);
  const std::chrono::seconds quiet(number_at(order, {"quietSeconds"}));
  const auto end = tools.clock.now() + std::chrono::seconds(number_at(order, {"seconds"}));
  const json::object frozen = read_note(tools, kFrozenNote);
  const bool late = tools.clock.wall_now().time_since_epoch() >
                    std::chrono::milliseconds(number_at(frozen, {"at"})) + kUnwatchedAtMost;
  std::int64_t has = number_at(frozen, {"index"});
  std::string trouble;
  while (tools.clock.now() < end) {
    if (is_called_off(tools, order)) {
      *outcome = called_off();
      co_return;
    }
    const auto newest = std::ranges::max_element(*sights, {}, &Sight::led_to);
    const bool behind = has == 0 || newest->led_to > has;
    const auto since = tools.clock.now() - quiet;
    if (std::ranges::none_of(*sights, [since](const Sight& sight) {
          return sight.answers || sight.answered_at > since;
        })) {
      *outcome = judge_end(behind, late, *sights, trouble);
      co_return;
    }
    if (behind && newest->leads) {
      const auto place = static_cast<std::size_t>(newest - sights->begin());
      const auto index = co_await whole_snapshot(tools, servers[place], order);
      has = index ? *index : 0;
      trouble = index ? "" : index.error().message;
    }
    co_await tools.clock.sleep_for(kWatchPause);
  }
  const auto still = std::ranges::find(*sights, true, &Sight::answers) - sights->begin();
  const Server& server = servers[static_cast<std::size_t>(still) % servers.size()];
  *outcome = make_error(
      ErrorKind::Timeout,
      "Vault still answers at " + server.endpoint().cluster + ", so nothing is restored.");
}

}  // namespace

StepResult call_off(Tools& tools, json::object /*order*/) {
  const auto begun = begin_run(tools, "none");
  CO_RETURN_IF_ERROR(begun);
  co_return json::object();
}

StepResult freeze_vault(Tools& tools, json::object order) {
  const auto begun = begin_run(tools, text_at(order, {"run"}));
  CO_RETURN_IF_ERROR(begun);
  withdraw_snapshot(tools, kRehearsalSnapshot);
  const auto leader = co_await leader_among(servers_of(tools, order));
  CO_RETURN_IF_ERROR(leader);
  const auto closed = co_await turn_clients_away(*leader, object_at(order, {"quotas"}));
  Result<std::int64_t> index = closed ? Result<std::int64_t>(0) : closed.error();
  if (closed) {
    co_await tools.clock.sleep_for(kDrainFor);
    index = co_await whole_snapshot(tools, *leader, order);
  }
  if (!index) {
    co_return co_await thawed_after(tools, std::move(order), index.error());
  }
  json::object note;
  note["index"] = *index;
  note["sealed"] = flag_at(order, {"seal"}) ? leader->endpoint().cluster : "";
  note["at"] = std::chrono::floor<std::chrono::milliseconds>(tools.clock.wall_now())
                   .time_since_epoch()
                   .count();
  const auto noted = write_note(tools, kFrozenNote, note);
  CO_RETURN_IF_ERROR(noted);
  co_return note;
}

StepResult await_stop(Tools& tools, json::object order) {
  const std::vector<Server> servers = servers_of(tools, order);
  if (servers.empty()) {
    co_return make_error(ErrorKind::Invalid, "The order names no server.");
  }
  std::vector<Sight> sights(servers.size(), Sight{tools.clock.now()});
  const json::object frozen = read_note(tools, kFrozenNote);
  for (std::size_t place = 0; place < servers.size(); ++place) {
    sights[place].was_seen = servers[place].endpoint().cluster == text_at(frozen, {"sealed"});
  }
  Result<Done> outcome;
  async::TaskGroup watchers(tools.context);
  for (std::size_t place = 0; place < servers.size(); ++place) {
    watchers.spawn("watch", watch_server(tools, servers[place], &sights[place]));
  }
  co_await watchers.close_after(follow_to_end(tools, order, &sights, &outcome));
  if (!outcome) {
    co_return co_await thawed_after(tools, std::move(order), outcome.error());
  }
  json::object guard;
  for (const char* member : {"addresses", "ca", "serverName"}) {
    guard[member] = order[member];
  }
  const auto noted = write_note(tools, kGuardFile, guard);
  CO_RETURN_IF_ERROR(noted);
  auto offered = offer_snapshot(tools, kFinalSnapshot, order);
  if (is_called_off(tools, order)) {
    withdraw_snapshot(tools, kFinalSnapshot);
    co_return called_off();
  }
  co_return offered;
}

}  // namespace baokeeper::mover
