// The volumes of a busy cluster are not backed up at the same instant. If the newest one is
// restored minutes after the others, those have elected a leader, which overwrites the log of a
// server that had applied more. Its pod then stops that server.
#include "../read_replicas/read_replica_facts.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/volumes/replacement.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

bool has_other_data(const std::pair<const int, PodView>& entry) {
  return entry.second.overwritten && !entry.second.deleting;
}

/// `is_only_voter`: of those with other data. A replacement needs all the other voters.
void report_other_data(Pass& pass, const PodView& pod, bool is_only_voter) {
  const std::string when = "To give those writes up, and the server a new volume";
  pass.problem(
      stalling("ServerDataDiffers",
               fmt::format("{} is stopped, because it has later writes than the other servers, "
                           "which went on from older volumes. They cannot be merged.",
                           pod.name),
               {is_only_voter ? way::replace(pod.name, when) : way::wipe(pod.name, when)},
               {pod.name}));
}

}  // namespace

async::Task<Next> step_overwritten_data(Pass& pass) {
  const auto& voters = pass.observe().pods;
  if (const auto voter = std::ranges::find_if(voters, has_other_data); voter != voters.end()) {
    report_other_data(pass, voter->second, std::ranges::count_if(voters, has_other_data) == 1);
  } else if (api::read_replicas(pass.cluster) > 0) {
    const ReadReplicas replicas = see_read_replicas(pass);
    const auto replica = std::ranges::find_if(replicas.pods, has_other_data);
    if (replica != replicas.pods.end()) {
      report_other_data(pass, replica->second, false);
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
