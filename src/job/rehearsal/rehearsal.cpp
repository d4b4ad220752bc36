// The stages. Each leaves a note in the scratch directory for the next: since when the copy's
// server has led, and after the second its inventory, which has no secret's value.
#include "baokeeper/job/rehearsal.hpp"

#include "../one_secret/copy_login.hpp"
#include "judge.hpp"
#include "load.hpp"
#include "trials.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/inventory/take.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

namespace baokeeper::job {
namespace rehearsal {
namespace {

namespace json = boost::json;
using inventory::Reply;
using inventory::Server;
using json_members::object_at;
using json_members::text_at;

constexpr std::chrono::milliseconds kBetweenQuestions{200};
constexpr std::chrono::milliseconds kGaugePeriod{1100};  // the server sets its gauges each second
constexpr int kMostSamples = 60;
constexpr int kQuotaTries = 60;

std::string note_path(const RehearsalFlags& flags) { return flags.scratch + "/note.json"; }

json::object read_note(const RehearsalFlags& flags) {
  std::ifstream file(note_path(flags));
  json::value note = kube::parse_or_null(std::string(std::istreambuf_iterator<char>(file), {}));
  return note.is_object() ? std::move(note.get_object()) : json::object();
}

Result<Done> write_note(const RehearsalFlags& flags, const json::object& note) {
  std::ofstream file(note_path(flags));
  file << note << std::flush;
  if (!file.good()) {
    return make_error(ErrorKind::Misconfigured, "The scratch volume cannot be written.");
  }
  return Done{};
}

/// The time at which the server began to lead, which names one leadership; "" while it does not.
async::Task<std::string> leadership_of(Server server) {
  const Reply leader = co_await server.get("sys/leader");
  const Reply health = co_await server.get("sys/health");
  const bool leads = health.status == 200 && json_members::flag_at(leader.body, {"is_self"});
  co_return std::string(leads ? text_at(leader.body, {"active_time"}) : "");
}

/// Without a deadline: the operator watches the copy's pod, and knows why it does not come.
async::Task<std::string> next_leadership(async::Clock& clock, Server server, std::string last) {
  for (;;) {
    std::string now = co_await leadership_of(server);
    if (!now.empty() && now != last) {
      co_return now;
    }
    co_await clock.sleep_for(kBetweenQuestions);
  }
}

/// The quotas are data that is compared, so they stay. They only must not hold the examiner up.
async::Task<void> lift_quotas(async::Clock& clock, Server server) {
  json::object all;
  all["rate_limit_exempt_paths"].emplace_array().emplace_back("*");
  for (int tries = 0; tries < kQuotaTries; ++tries) {
    const Reply reply = co_await server.put("sys/quotas/config", all);
    if (reply.status != 429) {
      co_return;
    }
    co_await clock.sleep_for(std::chrono::seconds{1});
  }
}

/// What the server has taken from the system, once that has stopped growing: it loads its leases in
/// the background. 0 is unknown.
async::Task<std::int64_t> settled_memory(async::Clock& clock, Server server) {
  std::int64_t most = 0;
  for (int sample = 0; sample < kMostSamples; ++sample) {
    const Reply metrics = co_await server.get("sys/metrics");
    std::int64_t now = 0;
    for (const auto& entry : json_members::array_at(metrics.body, {"Gauges"})) {
      const auto* gauge = entry.if_object();
      const auto* value = gauge != nullptr ? gauge->if_contains("Value") : nullptr;
      if (value != nullptr && value->is_number() &&
          text_at(*gauge, {"Name"}).ends_with("runtime.sys_bytes")) {
        now = static_cast<std::int64_t>(value->to_number<double>());
      }
    }
    if (!metrics.ok() || (now > 0 && most > 0 && now <= most + most / 20)) {
      co_return std::max(now, most);
    }
    most = std::max(now, most);
    co_await clock.sleep_for(kGaugePeriod);
  }
  co_return most;
}

async::Task<Result<Done>> examine_before(const Examiner& examiner,
                                         Server server,
                                         json::object& note) {
  // A copy that was restarted in the middle of its restore is empty, and would pass.
  const Reply health = co_await server.get("sys/health");
  if (text_at(health.body, {"cluster_id"}) != text_at(note, {"clusterID"})) {
    co_return make_error(ErrorKind::ServerError, "The copy has not kept the snapshot's data.");
  }
  inventory::Reader reader(examiner.context, examiner.clock, server);
  const auto taken = co_await inventory::take(reader, inventory::Bounds());
  const inventory::Part* engines = taken.find(inventory::Kind::Engines, "");
  if (engines != nullptr && !engines->unknown.empty()) {
    co_return make_error(ErrorKind::ServerError,
                         "The copy does not list its secrets engines: " + engines->unknown);
  }
  const TrialPlace place{examiner.clock, server, taken};
  json::object trials = co_await first_trials(place);
  note["trials"] = std::move(trials);
  note["inventory"] = inventory::to_json(taken);
  co_return Done{};
}

/// The trials come first, so that the inventory shows what their writes have done.
async::Task<Result<Done>> examine_after(const Examiner& examiner,
                                        Server server,
                                        const json::object& note,
                                        RehearsalReport& report) {
  const auto before = inventory::parse_inventory(object_at(note, {"inventory"}));
  CO_RETURN_IF_ERROR(before);
  const TrialPlace place{examiner.clock, server, *before};
  const auto tried = co_await repeat_trials(place, object_at(note, {"trials"}));
  // A request may time out on a busy node, so a difference counts only if it is found twice.
  for (int round = 0; round < 2; ++round) {
    inventory::Reader reader(examiner.context, examiner.clock, server);
    const auto after = co_await inventory::take(reader, inventory::Bounds());
    report.findings = judge(*before, after);
    if (std::ranges::count(
            report.findings, api::CheckVerdict::Refused, &api::UpgradeCheck::verdict) == 0) {
      break;
    }
  }
  report.findings.insert(report.findings.end(), tried.begin(), tried.end());
  co_return Done{};
}

async::Task<Result<Done>> play_stage(const Examiner& examiner,
                                     RehearsalFlags flags,
                                     RehearsalReport& report) {
  const auto inputs = read_copy_inputs(flags.reader);
  CO_RETURN_IF_ERROR(inputs);
  const Server stranger(examiner.send, inputs->copy, bao::Token());
  json::object note = read_note(flags);
  std::string leadership;
  if (flags.stage == "load") {
    const auto loaded = co_await load(examiner, flags);
    CO_RETURN_IF_ERROR(loaded);
    note["clusterID"] = *loaded;
    leadership = co_await leadership_of(stranger);
  } else {
    leadership = co_await next_leadership(
        examiner.clock, stranger, std::string(text_at(note, {"leadership"})));
    const auto token = co_await enter_copy(examiner.clock, examiner.send, *inputs);
    CO_RETURN_IF_ERROR(token);
    const Server server(examiner.send, inputs->copy, *token);
    co_await lift_quotas(examiner.clock, server);
    auto examining = flags.stage == "before" ? examine_before(examiner, server, note)
                                             : examine_after(examiner, server, note, report);
    const auto examined = co_await std::move(examining);
    CO_RETURN_IF_ERROR(examined);
    report.memory = co_await settled_memory(examiner.clock, server);
    if (co_await leadership_of(stranger) != leadership) {
      co_return make_error(ErrorKind::NoLeader, "The copy stopped leading while it was read.");
    }
  }
  const Reply status = co_await stranger.get("sys/seal-status");
  report.version = text_at(status.body, {"version"});
  if (report.version.empty()) {
    co_return make_error(ErrorKind::Unreachable, "The copy does not answer: " + status.error);
  }
  if (const auto since = parse_rfc3339(leadership)) {
    report.leads_since = *since;
  }
  note["leadership"] = leadership;
  co_return write_note(flags, note);
}

}  // namespace
}  // namespace rehearsal

async::Task<RehearsalReport> rehearse(const Examiner& examiner, RehearsalFlags flags) {
  RehearsalReport report;
  if (flags.stage != "load" && flags.stage != "before" && flags.stage != "after") {
    report.failure = "The stage must be load, before or after.";
    co_return report;
  }
  const auto played = co_await rehearsal::play_stage(examiner, std::move(flags), report);
  if (!played.ok()) {
    report = {.failure = played.error().message};
  }
  co_return report;
}

}  // namespace baokeeper::job
