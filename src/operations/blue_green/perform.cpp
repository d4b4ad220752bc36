#include "perform.hpp"

#include "../removal.hpp"
#include "../snapshot/make_snapshot_job.hpp"
#include "decisions/preflight.hpp"
#include "perform_parts.hpp"
#include "volumes/perform.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/text.hpp"

#include <openssl/rand.h>

#include <array>

namespace baokeeper::operations::blue_green {
namespace {

/// Where the one server that says that it is active answers.
const bao::Endpoint* leader_of(const Observation& seen, const Endpoints& servers) {
  for (const auto& leader : servers::active_servers({&seen.blue, &seen.green})) {
    const auto& of = servers.of(leader.set == &seen.blue ? Side::Blue : Side::Green);
    const auto found = of.find(leader.ordinal);
    if (found != of.end()) {
      return &found->second;
    }
  }
  return nullptr;
}

async::Task<Outcome> make_commit(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Observation seen,
                                 Endpoints servers,
                                 Memory& memory) {
  const auto* leader = leader_of(seen, servers);
  if (leader == nullptr) {
    co_return failed("no server leads");
  }
  const auto index = co_await servers::commit_now(services, cluster, *leader, memory);
  if (!index) {
    co_return outcome_of(index.error());
  }
  memory.note_commit(seen.blue, *index);
  memory.note_commit(seen.green, *index);
  co_return Outcome{};
}

async::Task<Outcome> look_again(const Services& services,
                                api::Cluster cluster,
                                Record record,
                                Memory& memory) {
  const auto read =
      co_await read_again(services.api, services.store, std::move(cluster), std::move(record));
  if (!read && is_transient(read.error().kind)) {
    co_return outcome_of(read.error());
  }
  memory.looked_again = services.clock.wall_now();  // whoever may not read waits for nothing
  co_return Outcome{};
}

/// What is left of one colour goes: its StatefulSet, then its volumes. The leader's configuration
/// is read once more for that.
async::Task<Outcome> remove_colour(const Services& services,
                                   std::shared_ptr<const api::Cluster> cluster,
                                   Record record,
                                   Step step,
                                   Observation seen,
                                   Endpoints servers,
                                   Memory& memory) {
  if (step.act == Act::DeleteVolumes && step.revision == api::serving_revision(*cluster)) {
    co_return refused("These servers serve.");
  }
  const auto answers =
      co_await ask_membership(services, cluster, record, std::move(servers), memory);
  if (step.act == Act::DeleteVolumes) {
    const auto quorum = servers::quorum_of({&seen.blue, &seen.green}, answers.raft);
    co_return co_await remove_volumes(services, *cluster, step.revision, step.replicas, quorum);
  }
  const auto& status = *record.blue_green;
  const api::Colour colour = step.side == Side::Blue ? status.blue : status.green;
  const auto quorum = servers::quorum_of({}, answers.raft);  // no copy of the data goes with it
  co_return co_await remove_workload(services, *cluster, colour.revision, quorum);
}

Outcome enter_break_glass() {
  std::array<unsigned char, 16> bytes{};
  if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) {
    return failed("the system gave no random bytes for the nonce");
  }
  Outcome outcome;
  outcome.nonce = to_hex(bytes);
  return outcome;
}

}  // namespace

async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             Record record,
                             Step step,
                             Observation seen,
                             Endpoints servers,
                             Memory& memory) {
  const bool by_itself = step.act == Act::CreateJob && seen.wish.executor_role.empty() &&
                         replaces_volumes(*record.blue_green);
  if (by_itself || step.act == Act::FillLog) {
    const auto* leader = leader_of(seen, servers);
    if (leader == nullptr) {
      co_return failed("no server leads");
    }
    auto acting = by_itself ? run_own_action(services, cluster, record, servers, *leader, memory)
                            : fill_log(services, cluster, *leader, step.entries, memory);
    co_return co_await std::move(acting);
  }
  const auto quorum = servers::quorum_of({&seen.blue, &seen.green}, seen.raft);
  switch (step.act) {
    case Act::DeleteClaim:
      co_return co_await delete_claim(services, cluster, *record.blue_green->replacement, quorum);
    case Act::DeletePod: {
      const auto& pod = (step.side == Side::Blue ? seen.blue : seen.green).pods.at(step.ordinal);
      const auto grace = step.permanent ? std::optional(0) : std::nullopt;
      const auto verdict = may(quorum, servers::Change::Restart, pod.name);
      co_return co_await take_down(services, cluster, verdict, kube::kPods, pod.uid, grace);
    }
    case Act::LookAgain:
      co_return co_await look_again(services, *cluster, record, memory);
    case Act::MakeCommit:
      co_return co_await make_commit(services, cluster, seen, servers, memory);
    case Act::CreateSnapshotJob:
      co_return co_await make_snapshot_job(services,
                                           cluster,
                                           record,
                                           order_under_way(gate_of(*record.blue_green)),
                                           record.blue_green->blue.replicas,
                                           memory.created);
    case Act::DeleteSnapshotJob:
      co_return co_await delete_snapshot_job(services, cluster, record.blue_green->snapshot->job);
    case Act::CreateJob:
      co_return co_await create_executor_job(services, *cluster, record, memory);
    case Act::DeleteJob:
      co_return co_await delete_executor_job(services, *cluster, record, memory);
    case Act::CreateHookJob:
      co_return co_await create_hook_job(services, *cluster, record, memory);
    case Act::DeleteWorkload:
    case Act::DeleteVolumes:
      co_return co_await remove_colour(services, cluster, record, step, seen, servers, memory);
    case Act::EnterBreakGlass:
      co_return enter_break_glass();
    case Act::AcquireLock:  // the turn takes it
    case Act::ReleaseLock:
    case Act::FillLog:
      break;
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::blue_green
