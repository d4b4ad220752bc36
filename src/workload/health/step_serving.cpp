// Reports servers that call themselves healthy and do not serve. Their pods measure that, and kill
// such a leader (pod/serving/watchdog.hpp). A leader of an earlier release does neither, so the
// operator watches its Raft index, and tries a write only where others' writes have stopped.
#include "../steps.hpp"
#include "../ways.hpp"
#include "active_server.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::minutes kKillIsNews{10};
constexpr std::chrono::seconds kBetweenIndexReads{30};
constexpr std::chrono::seconds kBetweenHangTests{10};
constexpr std::chrono::seconds kHangTimeout{5};
/// More than our own test causes, together with the end of its token.
constexpr std::uint64_t kEntriesOfOthers = 20;

void tell_of_kill(Pass& pass, const PodView& pod, WallTime now) {
  const auto blank = pod.leader_killed.find(' ');
  const auto killed = parse_rfc3339(pod.leader_killed.substr(0, blank));
  if (blank == std::string::npos || !killed || now - *killed > kKillIsNews ||
      *killed <= pass.memory.health.told_kill) {
    return;
  }
  pass.memory.health.told_kill = *killed;
  pass.event(true,
             "HungLeaderKilled",
             "Repair",
             fmt::format("{} led and did not serve: {}. It was killed at {}, so that another "
                         "server could lead.",
                         pod.name,
                         pod.leader_killed.substr(blank + 1),
                         format_rfc3339(*killed)));
}

constexpr const char* kToLetOthersLead = "If the other servers are Ready, to let one of them lead";

void report_leader(Pass& pass, const std::string& name, const std::string& message, Ways ways) {
  pass.problem(degrading("LeaderCannotServe", message, std::move(ways), {name}));
  pass.facts.unserved = message;
}

void report_pod(Pass& pass, const PodView& pod, bool leads) {
  const bool removed = std::ranges::count(pass.memory.raft.votes.outsiders, pod.name) > 0;
  if (removed || pod.lost_since ||
      (pod.room == VolumeRoom::Full && pod.not_serving.ends_with(" is full"))) {
    return;  // other steps know more about these
  }
  const std::string message = fmt::format("{} cannot serve requests: {}",
                                          leads ? "The leader " + pod.name : pod.name,
                                          excerpt(pod.not_serving, 200));
  const api::WayOut repair =
      way::repair("pod/" + pod.name, "The server is Ready again once the cause is gone");
  if (leads) {
    report_leader(
        pass, pod.name, message, {repair, way::delete_pods({pod.name}, kToLetOthersLead)});
  } else {
    pass.problem(degrading("ServerNotServing", message, {repair}, {pod.name}));
  }
}

bool got_no_answer(const Error& error) {
  return error.kind == ErrorKind::Timeout || error.kind == ErrorKind::Unknown;
}

/// A login is a write, too, and may be what hangs.
async::Task<Result<Done>> write_once(Pass& pass, PodView leader) {
  auto login = co_await operator_login(pass, pass.endpoint(leader));
  CO_RETURN_IF_ERROR(login);
  const auto commit =
      co_await servers::make_commit(pass.services.bao,
                                    std::make_shared<const api::Cluster>(pass.cluster),
                                    pass.endpoint(leader),
                                    std::move(login->token));
  CO_RETURN_IF_ERROR(commit);
  co_return Done{};
}

async::Task<Result<Done>> send_audited_request(Pass& pass, PodView leader) {
  async::Clock& clock = pass.services.clock;
  co_return co_await async::with_deadline<Done>(
      clock, clock.now() + kHangTimeout, pass.services.bao.serves(pass.endpoint(leader)));
}

/// A restart ends a pod's report, and the new pod needs up to half a minute to find the same fault.
/// So status improves only after a leader has answered a request.
async::Task<void> confirm_recovery(Pass& pass, std::optional<PodView> leader) {
  if (leader) {
    const auto request = co_await send_audited_request(pass, std::move(*leader));
    if (request || !(got_no_answer(request.error()) || request.error().http_status == 500)) {
      co_return;
    }
  }
  pass.problems.unknown("LeaderCannotServe");
  pass.problems.unknown("ServerNotServing");
  pass.poll_after(kHangTimeout);
}

/// What hangs, as a clause; "" where nothing does.
async::Task<std::string> find_hang(Pass& pass, PodView leader, bool with_write) {
  async::Clock& clock = pass.services.clock;
  const auto request = co_await send_audited_request(pass, leader);
  if (!request && got_no_answer(request.error())) {
    co_return "requests do not return, so an audit device or the disk below it probably hangs";
  }
  if (!with_write) {
    co_return "";
  }
  const auto write = co_await async::with_deadline<Done>(
      clock, clock.now() + kHangTimeout, write_once(pass, leader));
  co_return !write && got_no_answer(write.error())
      ? fmt::format("writes do not return, so its data volume data-{} probably hangs", leader.name)
      : "";
}

async::Task<void> watch_earlier_leader(Pass& pass, PodView leader) {
  LeaderWatch& watch = pass.memory.health.leader_watch;
  if (watch.start != leader.start()) {
    watch = {leader.start()};
  }
  async::Clock& clock = pass.services.clock;
  if (clock.now() >= watch.next_read) {
    const ServerView view =
        co_await servers::ask_server(clock, pass.services.bao, pass.endpoint(leader));
    const std::uint64_t before = std::exchange(watch.index, view.applied_index);
    const bool stands_still = view.active && before == watch.index;
    // After a restart of the operator, status may know of a hang already.
    const bool suspect = watch.failures > 0 || pass.problems.is_reported("LeaderCannotServe");
    watch.tested_index = watch.tested_index == 0 ? watch.index : watch.tested_index;
    const bool writes_stopped = watch.index >= watch.tested_index + kEntriesOfOthers;
    const bool audit_is_due = clock.now() >= watch.next_request &&
                              !array_at(pass.cluster.spec, schema::kSpec.audit).empty();
    if (stands_still && (suspect || writes_stopped || audit_is_due)) {
      watch.cause = co_await find_hang(pass, leader, suspect || writes_stopped);
      watch.failures = watch.cause.empty() ? 0 : watch.failures + 1;
      watch.tested_index = suspect || writes_stopped ? watch.index : watch.tested_index;
      watch.next_request = clock.now() + pass.services.settings.safety_pass;
    } else if (before != 0) {
      watch.failures = 0;
    }
    watch.concluded = before != 0;
    const bool soon = watch.failures > 0 || suspect;
    watch.next_read = clock.now() + (soon ? kBetweenHangTests : kBetweenIndexReads);
  }
  pass.requeue_after(watch.next_read - clock.now());
  const bool was_reported = pass.problems.is_reported("LeaderCannotServe");
  if (!watch.concluded) {
    pass.problems.unknown("LeaderCannotServe");
  } else if (watch.failures >= (was_reported ? 1 : 2)) {
    report_leader(pass,
                  leader.name,
                  fmt::format("The leader {} cannot serve requests: {}.", leader.name, watch.cause),
                  {way::kill(leader.name, kToLetOthersLead)});
  }
}

}  // namespace

async::Task<Next> step_serving(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto leader = active_pod(seen);
  bool reports_ended = pass.problems.is_reported("LeaderCannotServe") ||
                       pass.problems.is_reported("ServerNotServing");
  if (leader && !leader->not_serving.empty()) {
    report_pod(pass, *leader, true);
  }
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      tell_of_kill(pass, pod, seen.now);
      reports_ended = reports_ended && pod.not_serving.empty();
      if (!pod.not_serving.empty() && !(leader && leader->name == pod.name)) {
        report_pod(pass, pod, false);
      }
    }
  }
  if (leader && !leader->watches && pass.workload.initialized && !pass.held) {
    co_await watch_earlier_leader(pass, *leader);
  } else if (reports_ended && !api::has_no_votes(pass.cluster)) {
    co_await confirm_recovery(pass, leader);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
