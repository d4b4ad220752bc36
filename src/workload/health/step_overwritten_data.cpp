// The volumes of a busy cluster are not backed up at the same instant. After their restore, servers
// with older ones may elect each other, and overwrite the log of one that had applied more.
#include "../steps.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

async::Task<Next> step_overwritten_data(Pass& pass) {
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.overwritten && !pod.deleting) {
      pass.problem(
          "ServerDataDiffers",
          fmt::format("{} has other data than the other servers, which went on from older volumes. "
                      "Clients get that data whenever it leads. While another server leads, copy "
                      "that one's data to new volumes: kubectl baokeeper replace {} -n {}",
                      pod.name,
                      pass.cluster.key.name,
                      pass.cluster.key.namespace_),
          true);
      break;
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
