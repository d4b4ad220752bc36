#include "membership.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/raft.hpp"
#include "baokeeper/servers/read.hpp"

namespace baokeeper::operations {
namespace {

async::Task<void> ask_raft(const servers::Sources& sources,
                           servers::Leader leader,
                           Membership& answers) {
  auto raft =
      co_await servers::read_raft(sources.clock, sources.bao, leader, servers::kRaftPatience);
  if (raft.is(ErrorKind::Forbidden)) {
    // A token that has ended is refused everything, and so is a good one by a leader that is new.
    // Every policy that an operator ever wrote allows the next question.
    const auto allowed = co_await sources.bao.autopilot_configuration(leader.at, leader.token);
    if (allowed) {
      raft =
          co_await servers::read_raft(sources.clock, sources.bao, leader, servers::kRaftPatience);
      answers.raft_withheld = raft.is(ErrorKind::Forbidden);
    }
  }
  if (raft) {
    answers.raft = std::move(raft).value();
  }
  const auto history = co_await sources.bao.version_history(leader.at, leader.token);
  if (history) {
    answers.versions_led = history->versions;
  }
}

}  // namespace

servers::Endpoints endpoints_of(const kube::Store& store,
                                const api::Cluster& cluster,
                                const servers::Access& access) {
  servers::Endpoints endpoints;
  for (const auto& [ordinal, pod] :
       servers::pods_of(store, cluster.key, api::stateful_set_name(cluster))) {
    if (servers::may_answer(pod)) {
      endpoints.emplace(ordinal, servers::endpoint_of(cluster, pod, access.ca_pem));
    }
  }
  return endpoints;
}

std::optional<int> only_leader(const std::map<int, servers::ServerView>& answers) {
  servers::ServerSet set;
  set.servers = answers;
  const auto leader = servers::leader_of({&set}, std::nullopt);
  return leader ? std::optional(leader->ordinal) : std::nullopt;
}

async::Task<std::optional<bao::Token>> ask_leader(const servers::Sources& sources,
                                                  std::shared_ptr<const api::Cluster> cluster,
                                                  int leader,
                                                  servers::Endpoints servers,
                                                  Membership& answers,
                                                  servers::Access& access) {
  const auto token = co_await servers::token_for(sources, cluster, servers.at(leader), access);
  answers.login = LoginView{token.ok(),
                            token.ok() ? std::string() : token.error().message,
                            token.is(ErrorKind::NotFound)};
  if (!token) {
    co_return std::nullopt;
  }
  const servers::Leader asked{api::pod_name(*cluster, leader), servers.at(leader), token.value()};
  co_await ask_raft(sources, asked, answers);
  if (!answers.raft && !answers.raft_withheld) {
    access.token.reset();  // it may be revoked, so the next iteration logs in again
  }
  co_return token.value();
}

async::Task<Membership> ask_membership(const servers::Sources& sources,
                                       std::shared_ptr<const api::Cluster> cluster,
                                       servers::Endpoints servers,
                                       servers::Access& access) {
  Membership answers;
  answers.servers = co_await servers::ask_servers(sources, servers);
  const auto leader = only_leader(answers.servers);
  if (leader) {
    co_await ask_leader(sources, std::move(cluster), *leader, std::move(servers), answers, access);
  }
  co_return answers;
}

}  // namespace baokeeper::operations
