#include "calm.hpp"

#include "baokeeper/base/hash.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Servers start, join and elect in less.
constexpr async::Duration kMoving = std::chrono::seconds{30};
/// Then a look for each quarter of the time that nothing has changed.
constexpr int kShare = 4;
constexpr async::Duration kRarest = std::chrono::minutes{5};

/// Every pass makes one, so no text is put together for it.
struct Digest {
  std::uint64_t value = fnv1a("");

  void add(std::string_view text) { value = fnv1a(" ", fnv1a(text, value)); }
  void add(std::int64_t number) { value = fnv1a(" ", value ^ static_cast<std::uint64_t>(number)); }
  template <class First, class Second, class... Rest>
  void add(const First& first, const Second& second, const Rest&... rest) {
    add(first);
    add(second, rest...);
  }
};

}  // namespace

std::uint64_t standing(const Observation& seen, const status::Facts& facts) {
  Digest digest;
  digest.add(seen.cluster.uid, seen.cluster.generation);
  for (const auto& [name, value] : seen.cluster.annotations) {
    digest.add(name, value);
  }
  if (seen.stateful_set) {
    const StatefulSetView& set = *seen.stateful_set;
    digest.add(set.uid, set.replicas, set.partition, set.template_hash);
  }
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      digest.add(ordinal, pod.uid, pod.ip, pod.started_at);
      digest.add(pod.ready, pod.running, pod.deleting, pod.failed, pod.labelled_active);
    }
  }
  for (const auto& [ordinal, claim] : seen.claims) {
    digest.add(ordinal, claim.uid, claim.deleting);
  }
  for (const auto& [ordinal, server] : seen.servers) {
    digest.add(ordinal, server.answered, server.initialized);
    digest.add(server.sealed, server.active, server.following);
  }
  digest.add(facts.read_replicas.ready, facts.read_replicas.work);
  digest.add(facts.votes.wrong.message);  // it names the servers whose votes are wrong
  for (const auto& problem : facts.problems) {
    digest.add(std::string_view(problem.reason));
  }
  return digest.value;
}

async::Duration next_look(async::Duration wanted, async::Duration calm) {
  return std::max(wanted, std::min((calm - kMoving) / kShare, kRarest));
}

}  // namespace baokeeper::workload
