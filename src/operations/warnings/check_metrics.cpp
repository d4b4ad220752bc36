// Reads the leader's sys/metrics, which has what is needed in every configuration and costs the
// leader the same with any number of leases.
#include "checks.hpp"
#include "decide_leases.hpp"
#include "decide_servers.hpp"
#include "next_status.hpp"

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

namespace baokeeper::operations::warnings {
namespace {

using Check = api::WarningCheck;

constexpr std::array kChecksOfMetrics{Check::Leases, Check::Space};
constexpr std::string_view kMetricsUnchecked = "Leases and unused space are not checked";

/// A lease takes two writes or more, so fewer than these cannot matter yet.
bool has_many_writes(const Visit& visit) {
  constexpr std::int64_t kMany = 100;
  const auto many =
      static_cast<std::uint64_t>(std::min(kMany, visit.settings.leases.value_or(kMany)));
  return visit.index - visit.memory.metrics.last.index >= many;
}

bool is_news_due(const Visit& visit) {
  const LastRead& last = visit.memory.metrics.last;
  if (!last.at || has_many_writes(visit)) {
    return true;
  }
  const bool is_warned = !found_by(Check::Leases, visit.status).empty();
  const async::Duration pause = visit.hurries() ? async::Duration::zero()
                                : is_warned     ? std::chrono::minutes{1}
                                                : std::chrono::minutes{5};
  return visit.now() - *last.at >= pause && visit.has_news(last, is_warned);
}

void note_metrics_failure(const Visit& visit, std::string_view why) {
  if (visit.memory.metrics.failing.note(visit.now()) >= kFailureLasts) {
    visit.set_unchecked(kChecksOfMetrics,
                        "InspectionFailed",
                        fmt::format("{}, because {}.", kMetricsUnchecked, why));
  }
}

void take_reading(const Visit& visit, Reading reading, bool is_news) {
  constexpr std::chrono::seconds kMetricsLag{20};
  MetricsWatch& watch = visit.memory.metrics;
  const bool lacks_leases = !reading.leases && visit.settings.wants(Check::Leases);
  if (lacks_leases || (!reading.unused_data && visit.settings.wants(Check::Space))) {
    const std::array lacking{lacks_leases ? Check::Leases : Check::Space};
    if (watch.failing.note(visit.now()) >= kFailureLasts) {
      visit.set_unchecked(lacking,
                          "InspectionFailed",
                          fmt::format("{} not checked, because sys/metrics has no gauge {}. "
                                      "spec.telemetry.prefixFilter has to let it through.",
                                      lacks_leases ? "Leases are" : "Unused space is",
                                      lacks_leases ? "expire.num_leases" : "raft_storage.bolt"));
    }
    if (lacks_leases) {
      return;
    }
    watch.failing.next_try = {};  // leases must not wait for the other gauge
    visit.set_unchecked(std::array{Check::Leases}, {}, {});
  } else {
    watch.failing = {};
    visit.set_unchecked(kChecksOfMetrics, {}, {});
  }
  if (reading.interval.empty() || reading.interval != watch.history.last().interval) {
    watch.history.add(std::move(reading), visit.services.clock.wall_now());
  }
  if (is_news) {
    watch.last = {visit.now(), visit.index};
  }
  watch.follow_up.reset();
  if (is_news || watch.history.is_rising()) {
    watch.follow_up = visit.now() + kMetricsLag;
  }
}

async::Task<void> read_metrics(Visit& visit, bool is_news) {
  MetricsWatch& watch = visit.memory.metrics;
  const auto token = co_await token_of(visit);
  if (!token) {
    co_return;
  }
  const auto answer = co_await visit.in_time(visit.services.bao.measurements(visit.at, *token));
  if (answer) {
    const std::string own_mount = "auth/" + api::login_mount(*visit.cluster) + "/";
    take_reading(visit, reading_of(*answer, own_mount), is_news);
    co_return;
  }
  const bool lacks_right =
      answer.is(ErrorKind::Forbidden) && !co_await drop_ended_token(visit, *token);
  if (!lacks_right) {
    note_metrics_failure(
        visit, "the leader does not give sys/metrics: " + without_secrets(answer.error().message));
    co_return;
  }
  // A policy changes only by a write, which is news.
  watch = {};
  watch.last = {visit.now(), visit.index};
  watch.failing.next_try = visit.now() + (visit.hurries() ? kAnswerTime : kFailureLasts);
  visit.set_unchecked(kChecksOfMetrics,
                      "InspectionNotPermitted",
                      visit.lacks_right(kMetricsUnchecked, "sys/metrics"));
}

/// The holder of most tokens of `source`, in a small sample; OpenBao lists them in a random order.
/// Only the root token has the rights for this, unless somebody adds them to the operator's policy.
async::Task<Result<api::TokenHolder>> sample_holder(Visit& visit, bao::Token token, Source source) {
  constexpr std::size_t kSample = 20;
  bao::Client& bao = visit.services.bao;
  const std::string tokens = percent_encoded(source.ns, "/") + "auth/token/";
  const auto listed = co_await bao.read_at(visit.at, token, tokens + "accessors?list=true", {});
  CO_RETURN_IF_ERROR(listed);
  const auto& accessors = kube::array_at(*listed, {"keys"});
  std::map<api::TokenHolder, std::size_t> counts;
  std::size_t all = 0;
  for (std::size_t at = 0; at < std::min(accessors.size(), kSample); ++at) {
    kube::Object question;
    question["accessor"] = accessors[at];
    const auto found =
        co_await bao.ask_at(visit.at, token, tokens + "lookup-accessor", std::move(question));
    const auto holder =
        found ? api::token_holder(kube::object_at(*found, {"data"})) : api::TokenHolder();
    if (found && holder.path.starts_with(source.mount)) {
      ++counts[holder];
      ++all;
    }
  }
  for (const auto& [holder, count] : counts) {
    if (count >= 3 && count * 2 > all) {
      co_return holder;
    }
  }
  co_return make_error(ErrorKind::NotFound, "nobody holds most of them");
}

async::Task<void> judge_leases(Visit& visit) {
  History& history = visit.memory.metrics.history;
  LeaseFacts facts{visit.cluster->key, visit.leader.memory_limit, visit.settings.leases};
  const auto before = found_by(Check::Leases, visit.status);
  auto found = decide_leases(history, facts, before);
  const auto is_new = [&before](const api::Warning& one) { return !has_same(before, one); };
  const Source* known = main_source(history);
  const Source source = known != nullptr ? *known : Source();
  const bool of_tokens = known == nullptr || source.mount.starts_with("auth/");
  if (std::ranges::any_of(found, is_new) && of_tokens && may_list_tokens(history, facts)) {
    if (const auto token = co_await token_of(visit)) {
      const auto holder = co_await visit.in_time(sample_holder(visit, *token, source));
      facts.holder = holder ? std::optional(*holder) : std::nullopt;
      found = decide_leases(history, facts, before);
    }
  }
  const auto grows = [](const api::Warning& one) { return one.reason == "LeasesGrowing"; };
  if (std::ranges::any_of(before, grows) && std::ranges::none_of(found, grows)) {
    history.forget_growth();
  }
  put_findings(visit.status, Check::Leases, std::move(found));
}

}  // namespace

async::Task<void> check_metrics(Visit& visit) {
  MetricsWatch& watch = visit.memory.metrics;
  if (!visit.settings.wants(Check::Leases) && !visit.settings.wants(Check::Space)) {
    watch = {};
    co_return;
  }
  const bool is_news = is_news_due(visit);
  const bool follows_up = watch.follow_up && visit.now() >= *watch.follow_up;
  if ((is_news || follows_up) && visit.now() >= watch.failing.next_try) {
    co_await read_metrics(visit, is_news);
  } else if (!watch.follow_up && !visit.has_news(watch.last, false)) {
    watch.history.repeat(visit.services.clock.wall_now());
  }
  if (watch.history.samples().empty()) {
    co_return;
  }
  if (visit.settings.wants(Check::Leases) && watch.history.last().leases) {
    co_await judge_leases(visit);
  }
  if (visit.settings.wants(Check::Space) && watch.history.last().unused_data) {
    put_findings(visit.status,
                 Check::Space,
                 decide_space(watch.history,
                              visit.settings,
                              visit.cluster->key,
                              visit.leader.name,
                              found_by(Check::Space, visit.status)));
  }
}

}  // namespace baokeeper::operations::warnings
