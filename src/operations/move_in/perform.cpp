#include "perform.hpp"

#include "../job/make_once.hpp"
#include "../removal.hpp"
#include "unseal_keys.hpp"

#include "baokeeper/bao/commit.hpp"
#include "baokeeper/job/peer_action.hpp"

namespace baokeeper::operations::move_in {
namespace {

/// Longer than the slowest autopilot takes to carry a wish out.
constexpr std::chrono::seconds kWhile{20};
constexpr std::uint64_t kThreshold = 100;

async::Task<Outcome> make_commit(const Services& services,
                                 Observation seen,
                                 Endpoints servers,
                                 Memory& memory) {
  const auto leader = leader_in(seen);
  if (!leader) {
    co_return failed("no server leads");
  }
  const bao::Endpoint at = (leader->ours ? servers.ours : servers.old).at(leader->at);
  const auto written = co_await bao::commit_nothing(services.bao, at, memory.old_token);
  if (!written) {
    co_return outcome_of(written.error());
  }
  const auto index = co_await services.bao.leader(at);
  if (!index) {
    co_return outcome_of(index.error());
  }
  memory.note_commit(seen.ours, index->applied_index);
  co_return Outcome{};
}

job::PeerInputs inputs_of(const Record& record,
                          const Step& step,
                          const Observation& seen,
                          const Endpoints& servers,
                          const Memory& memory) {
  const api::MoveInStatus& status = *record.move_in;
  job::PeerInputs inputs;
  inputs.action = step.action;
  inputs.operation = status.operation_id;
  inputs.green = our_ids(seen);
  const bool back = status.phase == api::BlueGreenPhase::RollbackCleanup;
  for (std::size_t ordinal = 0; ordinal < inputs.green.size(); ++ordinal) {
    const auto found = servers.ours.find(static_cast<int>(ordinal));
    inputs.servers[inputs.green[ordinal]] =
        found == servers.ours.end() ? bao::Endpoint{} : found->second;
  }
  for (std::size_t index = 0; index < seen.old.size(); ++index) {
    for (const api::OldServer& server : status.old_servers) {
      const auto found = servers.old.find(static_cast<int>(index));
      if (server.address == seen.old[index].address && found != servers.old.end()) {
        inputs.blue.push_back(server.id);
        inputs.servers[server.id] = found->second;
      }
    }
  }
  inputs.remove = back ? inputs.green : inputs.blue;
  inputs.login.secret = memory.old_token;
  inputs.sync_threshold = kThreshold;
  inputs.timeout = kWhile;
  return inputs;
}

async::Task<Outcome> move_peers(const Services& services, job::PeerInputs inputs) {
  job::PeerAction action(services.context, services.clock, services.bao, std::move(inputs));
  co_await action.run();
  const job::JobResult& result = action.result();
  if (result.outcome != job::Outcome::Failed) {
    co_return Outcome{};
  }
  co_return refused(result.message, Reason::from_text(job::to_string(result.reason)));
}

}  // namespace

async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             Record record,
                             Step step,
                             Observation seen,
                             Endpoints servers,
                             Memory& memory) {
  const auto quorum = servers::quorum_of({&seen.ours}, seen.raft);
  switch (step.act) {
    case Act::MakeCommit:
      co_return co_await make_commit(services, std::move(seen), std::move(servers), memory);
    case Act::MovePeers: {
      auto inputs = inputs_of(record, step, seen, servers, memory);
      co_return co_await move_peers(services, std::move(inputs));
    }
    case Act::DeleteWorkload:
      co_return co_await remove_workload(services, *cluster, {}, quorum);
    case Act::DeleteVolumes: {
      const int replicas = seen.ours.claims.empty() ? 0 : seen.ours.claims.rbegin()->first + 1;
      co_return co_await remove_volumes(services, *cluster, {}, replicas, quorum);
    }
    case Act::OpenServers:
      co_return co_await open_servers(
          services, std::move(cluster), std::move(seen), std::move(servers.ours), memory);
    case Act::RestartServer: {  // it has no data yet, and does not end when it is asked to
      const auto& pod = seen.ours.pods.at(step.ordinal);
      const auto verdict = may(quorum, servers::Change::Restart, pod.name);
      co_return co_await take_down(services, cluster, verdict, kube::kPods, pod.uid, 1);
    }
    case Act::AcquireLock:  // the turn takes it
    case Act::ReleaseLock:
      break;
  }
  co_return Outcome{};
}

}  // namespace baokeeper::operations::move_in
