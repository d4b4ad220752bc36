#include "perform.hpp"

#include "../../audit.hpp"
#include "../../job/make_once.hpp"
#include "../../removal.hpp"
#include "../jobs.hpp"
#include "../orders.hpp"
#include "../phases.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/job/peer_action.hpp"

namespace baokeeper::operations::blue_green {
namespace {

/// Longer than the slowest autopilot takes to carry a wish out. Other operations wait meanwhile.
constexpr std::chrono::seconds kOneStretch{20};
/// Raft puts writes that arrive together into one write to the disk.
constexpr int kLogWriters = 8;
constexpr std::chrono::seconds kOneFilling{5};

job::Servers servers_by_name(const api::Cluster& cluster,
                             const api::BlueGreenStatus& status,
                             const Endpoints& servers) {
  job::Servers named;
  for (const Side side : {Side::Blue, Side::Green}) {
    const api::Colour& colour = side == Side::Blue ? status.blue : status.green;
    for (int ordinal = 0; ordinal < colour.replicas; ++ordinal) {
      const auto found = servers.of(side).find(ordinal);
      named[api::pod_name(cluster, colour.revision, ordinal)] =
          found == servers.of(side).end() ? bao::Endpoint{} : found->second;
    }
  }
  return named;
}

/// What the writers of one filling share. It outlives them.
struct Filling {
  bao::Endpoint leader;
  bao::Token token;
  bao::AutopilotConfiguration same;
  std::uint64_t left = 0;
  async::TimePoint until{};
  std::optional<Error> error;
};

async::Task<void> write_entries(const Services& services, Filling& filling) {
  while (filling.left > 0 && !filling.error && services.clock.now() < filling.until) {
    --filling.left;
    auto writing = services.bao.configure_autopilot(filling.leader, filling.token, filling.same);
    const auto written = co_await async::with_deadline<Done>(
        services.clock, services.clock.now() + servers::kPatience, std::move(writing));
    if (!written) {
      filling.error = written.error();
    }
  }
}

async::Task<void> write_side_by_side(const Services& services,
                                     async::TaskGroup& group,
                                     Filling& filling) {
  for (int writer = 0; writer < kLogWriters; ++writer) {
    group.spawn("fill the Raft log", write_entries(services, filling));
  }
  co_await group.join();
}

}  // namespace

async::Task<Outcome> run_own_action(const Services& services,
                                    std::shared_ptr<const api::Cluster> cluster,
                                    Record record,
                                    Endpoints servers,
                                    bao::Endpoint leader,
                                    Memory& memory) {
  const auto token = co_await servers::token_for(services, cluster, std::move(leader), memory);
  if (!token) {
    co_return failed(token.error().message);
  }
  const api::BlueGreenStatus& status = *record.blue_green;
  const resources::PeerJob order = executor_order(*cluster, status);
  job::PeerInputs inputs;
  inputs.action = order.action;
  inputs.operation = status.operation_id;
  inputs.servers = servers_by_name(*cluster, status, servers);
  inputs.blue = order.blue;
  inputs.green = order.green;
  inputs.remove = order.remove == "blue" ? order.blue : order.green;
  inputs.login.secret = *token;
  inputs.ca_pem = memory.ca_pem ? *memory.ca_pem : std::string();
  inputs.sync_threshold = static_cast<std::uint64_t>(order.sync_threshold);
  // A snapshot that is broken off before its first byte would begin anew.
  inputs.timeout = status.job == api::MeshAction::Measure
                       ? std::chrono::seconds(order.timeout_seconds)
                       : kOneStretch;
  const async::TimePoint until = services.clock.now() + inputs.timeout;
  job::PeerAction action(services.context, services.clock, services.bao, std::move(inputs));
  co_await action.run();
  const job::JobResult& result = action.result();
  if (!result.succeeded() && services.clock.now() >= until) {
    co_return failed(result.message);
  }
  JobView ended;
  ended.name = executor_name(*cluster, status);
  ended.state = result.succeeded() ? JobView::State::Succeeded : JobView::State::Failed;
  ended.message = as_sentence(result.message);
  add_result(ended, result);
  memory.own_action = std::move(ended);
  co_return Outcome{};
}

async::Task<Outcome> fill_log(const Services& services,
                              std::shared_ptr<const api::Cluster> cluster,
                              bao::Endpoint leader,
                              std::uint64_t entries,
                              Memory& memory) {
  const auto token = co_await servers::token_for(services, cluster, leader, memory);
  if (!token) {
    co_return failed(token.error().message);
  }
  Filling filling;
  filling.leader = std::move(leader);
  filling.token = *token;
  filling.same.max_trailing_logs = api::autopilot(*cluster).max_trailing_logs;
  filling.left = entries;
  filling.until = services.clock.now() + kOneFilling;
  async::TaskGroup group(services.context);
  co_await group.close_after(write_side_by_side(services, group, filling));
  co_return filling.error ? failed(filling.error->message) : Outcome{};
}

async::Task<Outcome> delete_claim(const Services& services,
                                  std::shared_ptr<const api::Cluster> cluster,
                                  api::Replacement replacement,
                                  servers::Quorum quorum) {
  const auto verdict = may(std::move(quorum), servers::Change::EmptyVolume, replacement.server);
  if (!verdict.permit) {
    co_return failed(verdict.message);
  }
  kube::Ref ref{kube::kPersistentVolumeClaims,
                {cluster->key.namespace_, "data-" + replacement.server}};
  // The audit volume would tie the new pod to the old node. It goes first, because only the old
  // data volume proves that it is not the new one.
  if (const auto storage = api::audit_storage(*cluster); storage && storage->per_server) {
    const auto data = co_await services.api.get(ref);
    if (!data && !data.is(ErrorKind::NotFound)) {
      co_return outcome_of(data.error());
    }
    if (data && kube::uid_of(*data) == replacement.old_volume_uid && !kube::is_deleting(*data)) {
      kube::Ref logs = ref;
      logs.key.name = std::string(api::kAuditClaimTemplate) + "-" + replacement.server;
      auto deleted = co_await delete_volume(services, *cluster, std::move(logs), *verdict.permit);
      if (!deleted.done()) {
        co_return deleted;
      }
    }
  }
  audit(*cluster, "VolumeDeleted", {{"object", ref.text()}});
  co_return co_await take_down(
      services, cluster, verdict, ref.resource, replacement.old_volume_uid);
}

}  // namespace baokeeper::operations::blue_green
