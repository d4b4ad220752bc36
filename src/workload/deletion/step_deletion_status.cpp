// Says what a deletion waits for, once that lasts or an API request was refused: an Event, and the
// condition Available. A deletion that goes its way writes nothing.
#include "../pass.hpp"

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

async::Task<void> step_deletion_status(Pass& pass) {
  const bool lasts = pass.lasts("Deleting", pass.facts.progress, kStopPatience);
  if (!lasts && pass.facts.problems.empty()) {
    co_return;
  }
  kube::Object fields = status::summarize_deletion(
      pass.cluster, pass.facts, format_rfc3339(pass.services.clock.wall_now()));
  const std::string message = available_message(fields);
  const bool is_news = message != available_message(pass.cluster.status);
  const auto written = co_await pass.services.status.write(
      pass.cluster, std::string(status::kStatusManager), std::move(fields));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "Status could not be written");
    co_return;
  }
  if (written && is_news) {
    pass.event(true, "Deleting", "Delete", message);
  }
}

}  // namespace baokeeper::workload
