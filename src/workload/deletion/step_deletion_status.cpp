// Says what a deletion waits for, once that lasts or an API request was refused: an Event, and the
// condition Available. A deletion that goes quickly writes nothing.

#include "../health/leader_checks.hpp"
#include "../steps.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::workload {
namespace {

/// Longer than a server takes to stop when it is told to.
constexpr std::chrono::seconds kStopPatience{60};

std::string available_message(const kube::Object& status) {
  const auto list = api::parse_conditions(kube::at(status, {"conditions"}));
  const auto* found = api::find(list, api::condition::kAvailable);
  return found == nullptr ? std::string() : found->message;
}

}  // namespace

async::Task<Next> step_deletion_status(Pass& pass) {
  pass.facts.problems = pass.problems.current();
  const bool lasts = pass.timed_out("Deleting", pass.facts.progress, kStopPatience);
  const bool is_told = lasts || !pass.problems.current().empty();
  // The servers may have ended, and the cluster must not stay Ready without them.
  if (!pass.timed_out("DeletionBegan", "began", kLeaderPatience) && !is_told) {
    co_return Next::Continue;
  }
  kube::Object fields = status::summarize_deletion(
      pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
  const std::string message = available_message(fields);
  const bool is_news = (lasts && pass.memory.timers.first_attempt("Deleting")) ||
                       message != available_message(pass.cluster.status);
  const auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kStatusManager), std::move(fields));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "Status could not be written");
    co_return Next::Continue;
  }
  if (written && is_told && is_news) {
    pass.event(true, "Deleting", "Delete", message);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
