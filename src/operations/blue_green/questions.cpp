#include "questions.hpp"

#include "../known_cluster.hpp"
#include "../lock/read_live.hpp"
#include "../upgrade/questions.hpp"
#include "needs.hpp"
#include "orders.hpp"
#include "workloads.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/servers/raft.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::operations::blue_green {
namespace {

using Cluster = std::shared_ptr<const api::Cluster>;

/// For a login: two requests, the first of them to the API server.
constexpr async::Duration kLoginPatience = std::chrono::seconds{5};

struct Leader {
  std::string pod;
  bao::Endpoint at;
};

/// The one that says that it leads, when exactly one of both colours does.
std::optional<Leader> leader_in(const api::Cluster& cluster,
                                const Colours& colours,
                                const Endpoints& endpoints,
                                const Answers& answers) {
  ServerSet blue;
  ServerSet green;
  blue.servers = answers.blue;
  green.servers = answers.green;
  const auto leader = servers::leader_of({&blue, &green}, std::nullopt);
  if (!leader) {
    return std::nullopt;
  }
  const Side side = leader->set == &blue ? Side::Blue : Side::Green;
  const auto& colour = side == Side::Blue || !colours.green ? colours.blue : *colours.green;
  return Leader{api::pod_name(cluster, colour.revision, leader->ordinal),
                endpoints.of(side).at(leader->ordinal)};
}

async::Task<void> ask_lock_holder(const Sources& sources,
                                  std::string ns,
                                  std::string holder,
                                  Answers& answers) {
  answers.lock_holder = co_await lock::ask_holder(sources.api, std::move(ns), std::move(holder));
}

async::Task<void> ask_secrets(const Sources& sources,
                              Cluster cluster,
                              Answers& answers,
                              Memory& memory) {
  answers.snapshot_secrets =
      co_await upgrade::ask_snapshot_secrets(sources, std::move(cluster), memory);
}

/// Everything that can be asked before it is known who leads, side by side.
async::Task<void> ask_first(const Sources& sources,
                            async::TaskGroup& group,
                            Cluster cluster,
                            Record record,
                            Needs needs,
                            Endpoints servers,
                            Answers& answers,
                            Memory& memory) {
  if (needs.servers) {
    servers::ask_each(sources, group, servers.blue, answers.blue);
    servers::ask_each(sources, group, servers.green, answers.green);
  }
  if (needs.lock_holder) {
    group.spawn("ask for the holder of the lock",
                ask_lock_holder(sources, cluster->key.namespace_, record.lock->holder, answers));
  }
  if (needs.secrets) {
    group.spawn("ask for Secrets", ask_secrets(sources, cluster, answers, memory));
  }
  co_await group.join();
}

async::Task<void> ask_versions(const Sources& sources, servers::Leader leader, Answers& answers) {
  const auto history = co_await async::with_deadline<bao::VersionHistory>(
      sources.clock,
      sources.clock.now() + servers::kPatience,
      sources.bao.version_history(leader.at, leader.token));
  if (history) {
    answers.versions_led = history->versions;
  }
}

async::Task<void> ask_words(const Sources& sources,
                            async::TaskGroup& group,
                            servers::Leader leader,
                            Needs needs,
                            Answers& answers) {
  if (needs.versions) {
    group.spawn("ask which versions have led", ask_versions(sources, leader, answers));
  }
  auto raft = co_await servers::read_raft(sources.clock, sources.bao, leader, servers::kPatience);
  if (raft) {
    answers.autopilot = needs.checks ? raft->autopilot : std::nullopt;
    answers.raft = std::move(raft).value();
  }
  co_await group.join();
}

/// The login at the one that leads, and what it says of Raft. Nothing without a login.
async::Task<std::optional<bao::Token>> ask_leader(const Sources& sources,
                                                  Cluster cluster,
                                                  Leader leader,
                                                  Needs needs,
                                                  Answers& answers,
                                                  Memory& memory) {
  const async::TimePoint deadline = sources.clock.now() + kLoginPatience;
  auto logging_in = servers::token_for(sources, std::move(cluster), leader.at, memory);
  const auto token =
      co_await async::with_deadline<bao::Token>(sources.clock, deadline, std::move(logging_in));
  answers.login = upgrade::LoginView{token.ok(),
                                     token.ok() ? std::string() : token.error().message,
                                     token.is(ErrorKind::NotFound)};
  if (!token) {
    co_return std::nullopt;
  }
  const servers::Leader asked{leader.pod, leader.at, token.value()};
  async::TaskGroup group(sources.context);
  co_await group.close_after(ask_words(sources, group, asked, needs, answers));
  if (!answers.raft) {
    memory.token.reset();  // revoked, perhaps: the next turn logs in again
  }
  co_return token.value();
}

async::Task<void> ask_checks(const Sources& sources,
                             Cluster cluster,
                             bao::Endpoint leader,
                             bao::Token token,
                             servers::Endpoints blue,
                             Answers& answers) {
  co_await upgrade::ask_before_start(
      sources, std::move(cluster), std::move(leader), token, answers);
  co_await upgrade::ask_rooms(sources, std::move(blue), std::move(token), answers.rooms);
}

async::Task<Answers> ask_needs(const Sources& sources,
                               Cluster cluster,
                               Record record,
                               Needs needs,
                               Endpoints servers,
                               Memory& memory) {
  Answers answers;
  const Colours colours = colours_of(*cluster, record.blue_green);
  async::TaskGroup group(sources.context);
  auto asking =
      ask_first(sources, group, cluster, std::move(record), needs, servers, answers, memory);
  co_await group.close_after(std::move(asking));
  auto leader = leader_in(*cluster, colours, servers, answers);
  if (!leader) {
    co_return answers;
  }
  const auto token = co_await ask_leader(sources, cluster, *leader, needs, answers, memory);
  if (token && needs.checks) {
    bao::Endpoint at = std::move(leader->at);
    servers::Endpoints blue = std::move(servers.blue);
    co_await ask_checks(
        sources, std::move(cluster), std::move(at), *token, std::move(blue), answers);
  }
  co_return answers;
}

/// A pod of `set`, or one that nobody controls; the set itself must be ours while it is there.
bool is_made_by(const kube::Store& store,
                const ObjectKey& pod,
                const std::optional<StatefulSetView>& set) {
  const auto* cached = store.find(kube::kPods, pod);
  const std::string_view maker = cached == nullptr ? std::string_view() : cached->controller_uid();
  return !set || (set->ours && (maker.empty() || maker == set->uid));
}

servers::Endpoints endpoints_of_colour(const kube::Store& store,
                                       const api::Cluster& cluster,
                                       const api::Colour& colour,
                                       const Memory& memory) {
  servers::Endpoints endpoints;
  const ServerSet set = servers::read_set(store, cluster, colour.revision);
  for (const auto& [ordinal, pod] : set.pods) {
    if (servers::may_answer(pod) &&
        is_made_by(store, {cluster.key.namespace_, pod.name}, set.stateful_set)) {
      endpoints.emplace(ordinal, servers::endpoint_of(cluster, pod, memory.ca_pem));
    }
  }
  return endpoints;
}

}  // namespace

async::Task<Answers> ask(const Sources& sources,
                         std::shared_ptr<const api::Cluster> cluster,
                         Record record,
                         Endpoints servers,
                         Memory& memory) {
  const Needs needs = needs_of(*cluster, record, sources.clock.wall_now());
  co_return co_await ask_needs(
      sources, std::move(cluster), std::move(record), needs, std::move(servers), memory);
}

async::Task<Answers> ask_membership(const Sources& sources,
                                    std::shared_ptr<const api::Cluster> cluster,
                                    Record record,
                                    Endpoints servers,
                                    Memory& memory) {
  Needs needs;
  needs.servers = true;
  co_return co_await ask_needs(
      sources, std::move(cluster), std::move(record), needs, std::move(servers), memory);
}

Endpoints endpoints_of(const kube::Store& store,
                       const api::Cluster& cluster,
                       const Record& record,
                       const Memory& memory) {
  const Colours colours = colours_of(cluster, record.blue_green);
  Endpoints endpoints;
  endpoints.blue = endpoints_of_colour(store, cluster, colours.blue, memory);
  if (colours.green) {
    endpoints.green = endpoints_of_colour(store, cluster, *colours.green, memory);
  }
  return endpoints;
}

async::Task<Result<Done>> read_again(kube::Api& api,
                                     kube::Store& store,
                                     api::Cluster cluster,
                                     Record record) {
  const std::string& ns = cluster.key.namespace_;
  const Colours colours = colours_of(cluster, record.blue_green);
  std::vector<kube::Ref> refs{
      {kube::kStatefulSets, {ns, api::stateful_set_name(cluster, colours.blue.revision)}}};
  if (colours.green) {
    refs.push_back(
        {kube::kStatefulSets, {ns, api::stateful_set_name(cluster, colours.green->revision)}});
  }
  if (record.blue_green && record.blue_green->phase && is_active(*record.blue_green)) {
    const auto& status = *record.blue_green;
    if (status.job) {
      refs.push_back({kube::kJobs, {ns, executor_name(cluster, status)}});
    }
    if (status.hook && !status.hook->job.empty()) {
      refs.push_back({kube::kJobs, {ns, status.hook->job}});
    }
    if (status.snapshot && !status.snapshot->job.empty()) {
      refs.push_back({kube::kJobs, {ns, status.snapshot->job}});
    }
  }
  co_return co_await read_workload(api, store, std::move(cluster), std::move(refs));
}

}  // namespace baokeeper::operations::blue_green
