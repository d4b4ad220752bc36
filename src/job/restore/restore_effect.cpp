#include "restore_effect.hpp"

#include "baokeeper/async/deadline.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::job {
namespace {

using std::chrono::seconds;

constexpr seconds kPatience{120};
constexpr std::chrono::milliseconds kEffectPause{250};
constexpr seconds kAnswer{5};
// A server is at work for some 6 s after its answer, and may look as before meanwhile. What tells
// nothing by then will not later.
constexpr seconds kAtWork{30};
// And longer with a large snapshot, which it copies, and sends to the others.
constexpr std::uint64_t kBytesPerSecond = 20'000'000;

RestoreTrouble not_restored(baokeeper::Reason reason, std::string message) {
  return {RestoreFailure::NotRestored, std::move(reason), std::move(message)};
}

RestoreTrouble unverified(baokeeper::Reason reason, std::string message) {
  return {RestoreFailure::Unverified, std::move(reason), std::move(message)};
}

RestoreTrouble of_a_sealed_target(const Before& before, const Sight& sight) {
  const auto& pod = before.target.pod;
  if (!sight.leader) {
    return unverified("ServersSealed",
                      fmt::format("server {} took the snapshot and is sealed now, and no server "
                                  "leads. If the snapshot needs another seal key, give the servers "
                                  "that key as their previous one and restart them",
                                  pod));
  }
  return not_restored(
      "TargetWasStandby",
      fmt::format(
          "server {} restored nothing and sealed itself: it had lost leadership, or its volume is "
          "too small (spec.storage.size). Its log says which. Then create the restore again",
          pod));
}

}  // namespace

RestoreOutcome doubt_of_effect(const Before& before, const Sight& sight) {
  // On a busy node the leader can lose its lease while the others install the snapshot. It then
  // seals itself, and another one leads on the restored data. The operator restarts the sealed one.
  const bool replaced = sight.leader && sight.probe_alive == false;
  if (sight.target_sealed && !replaced) {
    return of_a_sealed_target(before, sight);
  }
  if (!sight.leader) {
    return unverified("NoLeader", "the server took the snapshot, and since then no server leads");
  }
  if (sight.probe_alive == true) {
    return not_restored(
        "DataUnchanged",
        fmt::format("server {} took the snapshot and did not restore it: a login "
                    "that the snapshot does not have still works. Create the restore "
                    "again",
                    before.target.pod));
  }
  const auto& was = before.target.health.cluster_id;
  const auto& is = sight.leader->health.cluster_id;
  const auto& of = before.snapshot_cluster_id;
  if (!of.empty() && is != of) {
    return unverified(
        "ClusterMismatch",
        fmt::format(
            "the servers say that they are cluster {}, and the snapshot is from {}", is, of));
  }
  const bool became_another = !of.empty() && was != of;
  if (sight.probe_alive == false || became_another) {
    return std::nullopt;
  }
  return unverified("NoProbe",
                    "a server leads, but the Job cannot tell whether the data was replaced, "
                    "because its token lacks the policy default");
}

async::Task<RestoreOutcome> RestoreEffect::await() {
  const auto began = clock_.now() + seconds{before_.size / kBytesPerSecond};
  for (;;) {
    auto looking = look();
    sight_ = co_await std::move(looking);
    auto doubt = doubt_of_effect(before_, sight_);
    const bool early = clock_.now() < began + kAtWork;
    const bool hopeless = doubt && doubt->reason == "NoProbe" && !before_.probe && !early;
    if (!doubt || hopeless || clock_.now() >= began + kPatience) {
      co_return doubt;
    }
    co_await clock_.sleep_for(kEffectPause);
  }
}

async::Task<Sight> RestoreEffect::look() {
  Sight sight;
  auto asking = client_.health(before_.target.at);
  const auto health =
      co_await async::with_deadline(clock_, clock_.now() + kAnswer, std::move(asking));
  sight.target_sealed = health.ok() && health->sealed;
  auto searching = search_.find(clock_.now());
  auto leader = co_await std::move(searching);
  if (!leader.ok()) {
    co_return sight;
  }
  auto probing = ask_probe(leader->at);
  sight.probe_alive = co_await std::move(probing);
  sight.leader = std::move(*leader);
  co_return sight;
}

async::Task<std::optional<bool>> RestoreEffect::ask_probe(bao::Endpoint at) {
  if (!before_.probe) {
    co_return std::nullopt;
  }
  auto asking = client_.lookup_self(at, before_.probe->token);
  const auto found =
      co_await async::with_deadline(clock_, clock_.now() + kAnswer, std::move(asking));
  if (found.ok()) {
    co_return true;
  }
  const auto& expires = before_.probe->expires;
  const bool expired = expires && clock_.now() >= *expires;
  co_return found.is(ErrorKind::Forbidden) && !expired ? std::optional(false) : std::nullopt;
}

}  // namespace baokeeper::job
