#include "calm.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Servers start, join and elect in less.
constexpr async::Duration kMoving = std::chrono::seconds{30};
/// Then a look for each quarter of the time that nothing has changed.
constexpr int kShare = 4;
constexpr async::Duration kRarest = std::chrono::minutes{5};

}  // namespace

std::uint64_t standing(const Observation& seen, const status::Facts& facts) {
  std::string text = fmt::format("{} {}", seen.cluster.uid, seen.cluster.generation);
  for (const auto& [name, value] : seen.cluster.annotations) {
    text += fmt::format(" {}={}", name, value);
  }
  if (seen.stateful_set) {
    const StatefulSetView& set = *seen.stateful_set;
    text += fmt::format("\n{} {} {} {}", set.uid, set.replicas, set.partition, set.template_hash);
  }
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      text += fmt::format("\n{} {} {} {} {} {} {} {} {}",
                          ordinal,
                          pod.uid,
                          pod.ip,
                          pod.started_at,
                          pod.ready,
                          pod.running,
                          pod.deleting,
                          pod.failed,
                          pod.labelled_active);
    }
  }
  for (const auto& [ordinal, claim] : seen.claims) {
    text += fmt::format("\n{} {} {}", ordinal, claim.uid, claim.deleting);
  }
  for (const auto& [ordinal, server] : seen.servers) {
    text += fmt::format("\n{} {} {} {} {} {}",
                        ordinal,
                        server.answered,
                        server.initialized,
                        server.sealed,
                        server.active,
                        server.following);
  }
  text += fmt::format("\n{} {}", facts.read_replicas.ready, facts.read_replicas.work);
  text += "\n" + facts.votes.wrong.message;  // it names the servers whose votes are wrong
  for (const auto& problem : facts.problems) {
    text += "\n" + problem.reason;
  }
  return fnv1a(text);
}

async::Duration next_look(async::Duration wanted, async::Duration calm) {
  return std::max(wanted, std::min((calm - kMoving) / kShare, kRarest));
}

}  // namespace baokeeper::workload
