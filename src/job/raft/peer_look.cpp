#include "peer_look.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/bao/between_seals.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::job {
namespace {

constexpr std::chrono::seconds kPeerLook{2};  // one question
constexpr std::chrono::milliseconds kShortLook{250};

struct Answer {
  PeerView view;
  bool leads = false;
  std::string leader_address;
};

/// Where a server that joins reaches the leader. With spec.configuration.apiAddress, what the
/// leader calls its address is a load balancer or an Ingress; its name in Raft is always its own.
std::string join_address(const bao::LeaderStatus& leader, const bao::Endpoint& at) {
  constexpr std::string_view kScheme = "https://";
  const std::string ours = fmt::format(".svc:{}", api::kClusterPort);
  const std::string& raft = leader.cluster_address;
  if (!raft.starts_with(kScheme) || !raft.ends_with(ours) || at.port != api::kApiPort) {
    return leader.leader_address;
  }
  const std::string host = raft.substr(kScheme.size(), raft.rfind(':') - kScheme.size());
  return fmt::format("{}://{}:{}", at.tls ? "https" : "http", host, api::kApiPort);
}

async::Task<void> ask(async::Clock& clock,
                      bao::Client& client,
                      bao::Endpoint at,
                      async::Duration patience,
                      Answer& answer) {
  auto asking = client.health(at);
  const auto health =
      co_await async::with_deadline(clock, clock.now() + patience, std::move(asking));
  auto& view = answer.view;
  const auto between =
      co_await bao::ask_between_seals(clock, clock.now() + patience, client, at, health);
  if (between) {
    view.answers = view.initialized = view.unsealed = view.changes_seal = true;
    view.applied_index = between->applied_index;
    answer.leads = between->is_self;
    answer.leader_address = join_address(*between, at);
    co_return;
  }
  if (!health.ok()) {
    view.error = health.error().message;
    co_return;
  }
  view.answers = true;
  view.initialized = health->initialized;
  view.unsealed = health->unsealed();
  view.version = health->version;
  view.cluster_id = health->cluster_id;
  if (!view.unsealed) {
    co_return;
  }
  auto asking_again = client.leader(at);
  const auto leader =
      co_await async::with_deadline(clock, clock.now() + patience, std::move(asking_again));
  if (!leader.ok() || leader->applied_index == 0) {
    co_return;  // its index stays unknown
  }
  view.applied_index = leader->applied_index;
  answer.leads = health->active() && leader->is_self;
  answer.leader_address = join_address(*leader, at);
  if (leader->active_since && health->server_time.time_since_epoch().count() > 0) {
    view.leading_for = std::chrono::floor<std::chrono::seconds>(
        std::chrono::system_clock::time_point(health->server_time) - *leader->active_since);
  }
}

}  // namespace

async::Task<PeerLook> look_at_peers(boost::asio::io_context& context,
                                    async::Clock& clock,
                                    bao::Client& client,
                                    Servers servers,
                                    std::set<std::string> doubted) {
  std::map<std::string, Answer> answers;
  async::TaskGroup questions(context);
  for (const auto& [pod, at] : servers) {
    questions.spawn("ask " + pod,
                    ask(clock,
                        client,
                        at,
                        doubted.contains(pod) ? async::Duration(kShortLook) : kPeerLook,
                        answers[pod]));
  }
  auto joining = questions.join();
  co_await questions.close_after(std::move(joining));
  PeerLook look;
  std::string silent;
  for (auto& [pod, answer] : answers) {
    if (answer.leads && !look.survey.leader.empty()) {
      look.doubt = Reason::TwoLeaders;
      look.why = named({look.survey.leader, pod}) + " both say that they lead";
    } else if (answer.leads) {
      look.survey.leader = pod;
      look.survey.leader_address = answer.leader_address;
    }
    silent = answer.view.answers ? silent : answer.view.error;
    look.survey.servers[pod] = std::move(answer.view);
  }
  if (look.doubt == Reason::TwoLeaders) {
    look.survey.leader.clear();
  } else if (look.survey.leader.empty()) {
    const bool nobody = std::ranges::none_of(
        look.survey.servers, [](const auto& entry) { return entry.second.answers; });
    look.doubt = nobody ? Reason::Unreachable : Reason::NobodyLeads;
    look.why = nobody ? "no server answers: " + silent : "no server says that it leads";
  }
  co_return look;
}

}  // namespace baokeeper::job
