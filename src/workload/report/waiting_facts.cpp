#include "waiting_facts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

namespace baokeeper::workload {

std::string waiting_message(const api::Cluster& cluster, const Requests& requests) {
  using api::Action;
  std::map<api::State, std::vector<std::string>> waiting;
  const auto note = [&](Action action, const api::Circumstances& known, std::string request) {
    if (const auto blocker = api::blocker(action, cluster, known); blocker && !blocker->refused) {
      waiting[blocker->state].push_back(std::move(request));
    }
  };
  for (const api::Restore& restore : requests.restores) {
    // Between taking the lock and saying so, a restore would be named as waiting for itself.
    const auto lock = api::operation_lock(cluster);
    if (restore.replaces().empty() && !(lock && lock->holder.ends_with("/" + restore.key.name))) {
      note(Action::Restore,
           {.forced = restore.force()},
           fmt::format("OpenBaoRestore {}, which replaces all data", restore.key.name));
    }
  }
  if (requests.restart) {
    const bool for_seal = api::is_in(api::State::ChangingSeal, cluster) ||
                          api::is_in(api::State::RotatingKey, cluster);
    note(Action::Restart,
         {},
         for_seal ? "the remaining restarts for the new seal or key" : "a restart of the servers");
  }
  if (requests.servers > 0 && requests.servers != cluster.replicas()) {
    note(requests.servers < cluster.replicas() ? Action::Grow : Action::Shrink,
         {},
         fmt::format("the change from {} to {} servers", requests.servers, cluster.replicas()));
  }
  if (requests.other_seal) {
    note(Action::ChangeSeal, {}, "the change of the seal or its key");
  }
  if (requests.backup) {
    note(Action::Backup, {}, "a backup");
  }
  std::vector<std::string> sentences;
  sentences.reserve(waiting.size());
  for (const auto& [state, all] : waiting) {
    sentences.push_back(fmt::format("Because the cluster {}, {}: {}.",
                                    api::report_of(state, cluster).what,
                                    all.size() == 1 ? "this waits" : "these wait",
                                    fmt::join(all, "; ")));
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace baokeeper::workload
