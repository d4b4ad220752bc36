#include "decide_leases.hpp"

#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

using Seconds = std::chrono::duration<double>;

constexpr std::int64_t kManyWithoutLimit = 100'000;
constexpr std::chrono::days kHorizon{7};

double real(std::int64_t number) { return static_cast<double>(number); }

/// The number from which on leases are too many.
std::int64_t lease_mark(const LeaseFacts& facts) {
  const auto capacity = api::lease_capacity(facts.memory_limit);
  return facts.allowed.value_or(capacity ? *capacity / 2 : kManyWithoutLimit);
}

/// 0 without a limit.
double heap_share(const History& history, const LeaseFacts& facts) {
  const auto limit = parse_quantity(facts.memory_limit);
  return limit && *limit > 0 ? real(history.last().heap) / *limit : 0;
}

/// The number that the forecast is about: what fits, or without a limit what is too many.
std::int64_t lease_ceiling(const LeaseFacts& facts) {
  return api::lease_capacity(facts.memory_limit).value_or(lease_mark(facts));
}

/// Between two samples the number is taken to have changed evenly.
double leases_at(const std::vector<Sample>& samples, Time time) {
  const auto after = std::ranges::lower_bound(samples, time, {}, &Sample::at);
  if (after == samples.begin() || after == samples.end()) {
    return real(after == samples.end() ? samples.back().leases : after->leases);
  }
  const Sample& before = after[-1];
  return real(before.leases) + real(after->leases - before.leases) * Seconds(time - before.at) /
                                   Seconds(after->at - before.at);
}

double room_left(const History& history, const LeaseFacts& facts) {
  return real(std::max<std::int64_t>(lease_ceiling(facts) - history.samples().back().leases, 0));
}

/// The gain from which on growth counts.
double enough_growth(const History& history, const LeaseFacts& facts) {
  return std::clamp(room_left(history, facts) / 20, 200.0, 5000.0);
}

/// Whether growth that was found at this rate has ended. Slow growth takes longer to tell.
bool has_stopped(const History& history, const LeaseFacts& facts, double per_second) {
  const Sample& now = history.samples().back();
  const auto window = std::chrono::duration_cast<Time::duration>(std::clamp<Seconds>(
      Seconds(2500 / std::max(per_second, 1e-6)), std::chrono::minutes{5}, std::chrono::days{1}));
  const auto highest = std::ranges::max(history.samples(), {}, &Sample::leases).leases;
  if (now.leases < highest / 2 && history.samples().end()[-2].leases >= now.leases) {
    return true;  // somebody has revoked them
  }
  const double gained = real(now.leases) - leases_at(history.samples(), now.at - window);
  // A flood that began a moment ago has gained little for its rate, and has not stopped.
  const double expected =
      std::min(per_second * Seconds(window).count(), enough_growth(history, facts));
  return history.span() >= window && gained < expected / 4;
}

/// Whether the mounts' own counts speak against a lasting growth at this rate.
bool is_harmless(const History& history, const Sample& from, double per_second, std::int64_t mark) {
  constexpr std::chrono::minutes kLongestLoad{10};
  // A TTL is known only as a range, and "up to 10 minutes" may be 90 s. While there is much room,
  // it is cheaper to see whether short ones level off than to wake somebody.
  constexpr std::chrono::minutes kShortTtl{20};
  const bool can_wait = history.samples().back().leases < mark / 2;
  double created = 0;
  double plateau = real(from.leases);
  for (const Source& source : history.sources()) {
    created += source.per_second;
    plateau += can_wait && source.longest_ttl <= kShortTtl ? 0 : source.plateau();
  }
  if (created < per_second / 10) {
    // Nobody was seen to create them: a new leader counts up while it loads its leases.
    return from.at - history.samples().front().at < kLongestLoad;
  }
  return created >= per_second / 2 && plateau < real(mark);
}

/// Leases a second, over the shortest time in which they have grown enough, and steadily.
std::optional<double> lasting_growth(const History& history, const LeaseFacts& facts) {
  constexpr std::chrono::seconds kShortest{15};
  const auto& samples = history.samples();
  const Sample& now = samples.back();
  const double room = room_left(history, facts);
  const double enough = enough_growth(history, facts);
  std::int64_t highest_step = 0;
  for (std::size_t at = samples.size() - 1; at-- > 0;) {
    const Sample& from = samples[at];
    const double gained = real(now.leases - from.leases);
    const auto took = now.at - from.at;
    const double first_half = leases_at(samples, from.at + took / 2) - real(from.leases);
    // One step, however high, is no trend.
    highest_step = std::max(highest_step, samples[at + 1].leases - from.leases);
    const bool is_steady = first_half >= gained / 5 && first_half <= gained * 4 / 5 &&
                           real(highest_step) <= gained * 4 / 5;
    if (gained < enough || took < kShortest || !is_steady) {
      continue;
    }
    // The time may begin before the growth did.
    const double per_second = std::max(gained, 2 * (gained - first_half)) / Seconds(took).count();
    const bool counts = Seconds(room / per_second) < kHorizon &&
                        !is_harmless(history, from, per_second, lease_mark(facts)) &&
                        !has_stopped(history, facts, per_second);
    return counts ? std::optional(per_second) : std::nullopt;
  }
  return std::nullopt;
}

bool are_too_many(const History& history, const LeaseFacts& facts) {
  const std::int64_t leases = history.samples().back().leases;
  // Leases with much metadata fill the memory sooner than their number says.
  const bool are_heavy = !facts.allowed && heap_share(history, facts) >= 0.75 &&
                         leases * api::kBytesPerLease >= history.last().heap / 4;
  return leases >= lease_mark(facts) || are_heavy;
}

bool are_few_again(const History& history, const LeaseFacts& facts, const api::Warning& warning) {
  const double leases = real(history.samples().back().leases);
  // The heap halves with each garbage collection.
  const bool are_heavy =
      !facts.allowed && heap_share(history, facts) >= 0.3 && leases >= 0.8 * real(warning.value);
  return history.span() >= std::chrono::minutes{1} && !history.is_rising() && !are_heavy &&
         leases < 0.8 * real(lease_mark(facts));
}

std::string room_sentence(const LeaseFacts& facts) {
  const auto capacity = api::lease_capacity(facts.memory_limit);
  return capacity
             ? fmt::format(
                   "about {} fit into the memory limit of {}", *capacity, facts.memory_limit)
             : fmt::format("each takes about {} KiB of the leader's memory, which has no limit",
                           api::kBytesPerLease / 1024);
}

/// Completes a warning that has its first sentence with who is behind it.
api::Warning with_source(api::Warning warning, const History& history, const LeaseFacts& facts) {
  const std::string holder = facts.holder ? facts.holder->text() : "";
  const std::string named = holder.empty() ? "" : " (" + holder + ")";
  if (const Source* source = main_source(history)) {
    warning.subject = source->path();
    warning.message += fmt::format(" Most new ones come from {}{}.", warning.subject, named);
  } else if (facts.holder) {
    warning.message += fmt::format(" Most tokens come from {}{}.", facts.holder->path, named);
  }
  warning.message +=
      " See who holds them, and how to stop that: " + plugin_command("leases", facts.cluster);
  warning.since = history.samples().back().at;
  return warning;
}

api::Warning growing_warning(const History& history, const LeaseFacts& facts, double per_second) {
  const std::int64_t leases = history.samples().back().leases;
  const std::int64_t ceiling = lease_ceiling(facts);
  const std::string forecast =
      leases >= ceiling ? ""
                        : fmt::format(" At this rate there are {} in {}.",
                                      ceiling,
                                      rough_duration(Seconds(real(ceiling - leases) / per_second)));
  return with_source({.reason = "LeasesGrowing",
                      .subject = {},
                      .message = fmt::format("Leases grow by {}. There are {}, and {}.{}",
                                             rough_rate(per_second),
                                             leases,
                                             room_sentence(facts),
                                             forecast),
                      .value = static_cast<std::int64_t>(per_second * 3600)},
                     history,
                     facts);
}

api::Warning too_many_warning(const History& history, const LeaseFacts& facts) {
  const std::int64_t leases = history.samples().back().leases;
  std::string why = room_sentence(facts);
  if (facts.allowed) {
    why = fmt::format("spec.warnings.leases is {}", *facts.allowed);
  } else if (leases < lease_mark(facts)) {
    why = fmt::format("its leader uses {} of its memory limit of {}",
                      rough_size(history.last().heap),
                      facts.memory_limit);
  }
  return with_source({.reason = "TooManyLeases",
                      .subject = {},
                      .message = fmt::format("OpenBao has {} leases, and {}.", leases, why),
                      .value = leases},
                     history,
                     facts);
}

/// Whether the warning names no mount, or one that has stopped, while another one is known.
bool names_wrong_source(const api::Warning& warning, const History& history) {
  const Source* worst = main_source(history);
  return worst != nullptr && history.is_rising() &&
         std::ranges::none_of(history.sources(), [&](const Source& source) {
           return source.path() == warning.subject && source.plateau() * 20 >= worst->plateau();
         });
}

}  // namespace

const Source* main_source(const History& history) {
  const auto& sources = history.sources();
  const bool matters =
      !sources.empty() && sources.front().plateau() * 10 >= real(history.samples().back().leases);
  return matters ? &sources.front() : nullptr;
}

bool may_list_tokens(const History& history, const LeaseFacts& facts) {
  // The list has no pages. With 40,000 tokens it takes the leader 0.3 s and 14 MiB.
  constexpr std::int64_t kLongestList = 50'000;
  return history.samples().back().leases <= kLongestList && heap_share(history, facts) < 0.7;
}

std::vector<api::Warning> decide_leases(const History& history,
                                        const LeaseFacts& facts,
                                        const std::vector<api::Warning>& before) {
  std::vector<api::Warning> now;
  const auto many = std::ranges::find(before, Reason("TooManyLeases"), &api::Warning::reason);
  const bool had_many = many != before.end();
  if (are_too_many(history, facts) && (!had_many || names_wrong_source(*many, history))) {
    now.push_back(too_many_warning(history, facts));
  } else if (had_many && (are_too_many(history, facts) || !are_few_again(history, facts, *many))) {
    now.push_back(*many);
  }

  const auto growing = std::ranges::find(before, Reason("LeasesGrowing"), &api::Warning::reason);
  const bool was_growing = growing != before.end();
  const auto rate = lasting_growth(history, facts);
  if (rate && (!was_growing || names_wrong_source(*growing, history))) {
    now.push_back(growing_warning(history, facts, *rate));
  } else if (was_growing && (rate || !has_stopped(history, facts, real(growing->value) / 3600))) {
    now.push_back(*growing);
  }
  return now;
}

}  // namespace baokeeper::operations::warnings
