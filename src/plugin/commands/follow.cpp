#include "follow.hpp"

#include "../kubectl/api_group.hpp"
#include "../output/ways_out.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using End = Progress::End;
constexpr std::chrono::seconds kBetween{2};
/// An API server that restarts is away for less.
constexpr std::chrono::minutes kAway{2};

std::string after_bad_end(const Progress& end, const Object& cluster, const std::string& flags) {
  for (const api::RankedProblem& problem : problems_of(cluster)) {
    if (!problem.ways.empty() && std::ranges::count(end.about, problem.reason) > 0) {
      return ways_text(problem, kube::key_of(cluster), flags);
    }
  }
  return end.next.empty() ? next_step(cluster, view_of(cluster, flags), flags) : end.next;
}

}  // namespace

Result<std::chrono::seconds> timeout_of(const Request& request) {
  if (!request.has("timeout")) {
    return std::chrono::seconds(std::chrono::minutes(30));
  }
  const auto length = parse_duration(request.flag("timeout"));
  if (!length || *length <= std::chrono::nanoseconds(0)) {
    return make_error(ErrorKind::Invalid,
                      "--timeout takes a time such as 90s, 10m or 1h, and not \"" +
                          request.flag("timeout") + "\"");
  }
  return std::chrono::ceil<std::chrono::seconds>(*length);
}

int follow(World& world, const Request& request, const std::string& name, const Judge& judge) {
  const auto limit = timeout_of(request);
  if (!limit) {
    return fail(world, limit.error().message, kMistyped);
  }
  const std::string flags = repeated_flags(request);
  const Time begun = world.now();
  Time answered = begun;
  std::string told;
  bool well_before = false;
  while (true) {
    const auto answer =
        world.kubectl.run({"get", full_name(kube::kOpenBaoClusters), name, "--output=json"});
    const Time now = world.now();
    const auto parsed = kube::parse_or_null(answer.out);
    if (answer.ok() && parsed.is_object()) {
      answered = now;
      const auto progress = judge(parsed.get_object(), now);
      if (progress.end == End::Badly) {
        world.out << paragraph("", progress.words, 0);
        world.out << paragraph("next:", after_bad_end(progress, parsed.get_object(), flags), 0);
        return kNotDone;
      }
      // An operator that has just seen the last edit may not have said yet what it will do.
      if (progress.end == End::Well && std::exchange(well_before, true)) {
        world.out << paragraph("", progress.words, 0);
        return kDone;
      }
      well_before = progress.end == End::Well;
      if (!well_before && progress.words != told) {
        told = progress.words;
        world.out << paragraph("[" + span(now - begun) + "]", printable(told), 7) << std::flush;
      }
    } else if (now - answered > kAway || answer.err.find("NotFound") != std::string::npos ||
               !missing_right(answer).empty() || answer.code == 127) {
      return fail(world, explain(answer, "read the cluster " + name, flags));
    }
    if (now - begun >= *limit) {
      return fail(
          world,
          "Not ended after " + span(*limit) +
              ". It goes on without you; look again with: " + command_for("status", name, flags),
          kTimedOut);
    }
    world.wait(kBetween);
  }
}

}  // namespace baokeeper::plugin
