#include "ask.hpp"

#include "../recovery/observe.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::standby {
namespace {

using std::chrono::milliseconds;
using Places = std::map<std::string, bao::Endpoint>;
using Answers = std::map<std::string, ServerView>;

/// Returns why the peer's certificates cannot be verified; "" if they can.
async::Task<std::string> read_peer_ca(const Services& services, kube::Ref secret, Memory& memory) {
  constexpr std::chrono::minutes kAge{1};
  if (secret.key.name.empty() || (memory.peer_ca && memory.peer_ca_secret == secret.key.name &&
                                  services.clock.now() < memory.peer_ca_until)) {
    co_return std::string();
  }
  const auto found = co_await services.api.get(secret);
  const auto pem = base64_decode(found ? kube::text_at(*found, {"data", "ca.crt"}) : "");
  if (pem && !pem->empty()) {
    memory.peer_ca = std::make_shared<const std::string>(*pem);
    memory.peer_ca_secret = secret.key.name;
    memory.peer_ca_until = services.clock.now() + kAge;
  }
  co_return memory.peer_ca  // the last one serves while the Secret is away
      ? std::string()
      : fmt::format("Create Secret {} of spec.standby.peer.caSecretRef, with key ca.crt.",
                    secret.key.name);
}

async::Task<Answers> ask_all(const Services& services, Places places) {
  servers::Endpoints numbered;
  for (const auto& [name, at] : places) {
    numbered.emplace(static_cast<int>(numbered.size()), at);
  }
  auto views = co_await servers::ask_non_voters(services, std::move(numbered));
  Answers answers;
  for (const auto& [name, at] : places) {
    const int number = static_cast<int>(answers.size());
    answers.emplace(name, std::move(views[number]));
  }
  co_return answers;
}

/// The peer's Service is asked under the name "". It and our own servers may name a leader that
/// status does not know yet.
async::Task<void> ask_sites(const Services& services,
                            std::shared_ptr<const api::Cluster> cluster,
                            api::PeerSite peer,
                            Memory& memory,
                            Observation& seen) {
  Places places = endpoints_of(*cluster, seen, memory);
  std::set<std::string> green;
  if (const auto colour = api::green_colour(*cluster)) {
    for (const auto& [ordinal, pod] :
         servers::read_set(services.store, *cluster, colour->revision).pods) {
      if (servers::may_answer(pod)) {
        places.emplace(pod.name, servers::endpoint_of(*cluster, pod, memory.ca_pem));
        green.insert(pod.name);
      }
    }
  }
  const bool may_ask = seen.peer_trouble.empty();
  if (may_ask) {
    places.emplace("", servers::endpoint_of(*cluster, peer, "", memory.peer_ca));
  }
  Answers answers = co_await ask_all(services, std::move(places));
  Places more;
  const std::string suffix = "." + peer.domain();
  for (const auto& [name, server] : answers) {
    const std::string pod = server.leader_host.substr(0, server.leader_host.find('.'));
    if (may_ask && server.leader_host == pod + suffix && !answers.contains(pod)) {
      more.emplace(pod, servers::endpoint_of(*cluster, peer, pod, memory.peer_ca));
    }
  }
  if (may_ask && !answers[""].answered) {
    // Not the error's own words, which differ from try to try.
    seen.peer_trouble = fmt::format(
        "{} does not answer on port 8200 with a certificate of the CA in "
        "spec.standby.peer.caSecretRef.",
        peer.domain());
  }
  answers.erase("");
  answers.merge(co_await ask_all(services, std::move(more)));
  for (auto& [name, server] : answers) {
    const auto ordinal = servers::ordinal_of(name, seen.ours.name);
    const bool ours = (ordinal && seen.ours.pods.contains(*ordinal)) || green.contains(name);
    if (server.active) {
      (ours ? seen.our_leader : seen.peer_leader) = name;
    }
    if (!ours) {
      seen.theirs[name] = std::move(server);
    } else if (ordinal) {
      seen.ours.servers[*ordinal] = std::move(server);
    }
  }
}

/// The lowest index of those that answer; nothing where none does.
async::Task<std::optional<std::uint64_t>> lowest_index(const Services& services,
                                                       std::vector<bao::Endpoint> ours) {
  std::optional<std::uint64_t> lowest;
  for (bao::Endpoint& at : ours) {
    const auto state =
        co_await async::with_deadline<bao::LeaderStatus>(services.clock,
                                                         services.clock.now() + servers::kPatience,
                                                         services.bao.leader(std::move(at)));
    if (state) {
      lowest = std::min(state->applied_index, lowest.value_or(state->applied_index));
    }
  }
  co_return lowest;
}

/// Takes the leader's index, and waits a moment for our servers to reach it. Autopilot's word would
/// not do: it calls a server healthy that gets no data.
async::Task<void> measure_lag(const Services& services,
                              bao::Endpoint leader,
                              std::vector<bao::Endpoint> ours,
                              Memory& memory) {
  constexpr milliseconds kLongestWait{1000};
  constexpr milliseconds kFirstPause{20};
  const WallTime asked_at = services.clock.wall_now();
  const auto front =
      co_await async::with_deadline<bao::LeaderStatus>(services.clock,
                                                       services.clock.now() + servers::kPatience,
                                                       services.bao.leader(std::move(leader)));
  if (!front) {
    co_return;
  }
  const async::TimePoint until = services.clock.now() + kLongestWait;
  for (milliseconds pause = kFirstPause;; pause += kFirstPause) {
    const auto lowest = co_await lowest_index(services, ours);
    if (lowest && memory.mark && *lowest >= memory.mark->index) {
      memory.caught_up_at = memory.mark->at;
      memory.mark.reset();
    }
    if (lowest && *lowest >= front->applied_index) {
      memory.caught_up_at = asked_at;
      memory.mark.reset();
      co_return;
    }
    if (!lowest || services.clock.now() >= until) {
      memory.mark = memory.mark.value_or(Memory::Mark{front->applied_index, asked_at});
      co_return;
    }
    co_await services.clock.sleep_for(pause);
  }
}

async::Task<void> note_lag(const Services& services,
                           api::StandbyStatus status,
                           Places places,
                           Memory& memory,
                           Observation& seen) {
  std::vector<bao::Endpoint> ours;
  for (const auto& [ordinal, server] : seen.ours.servers) {
    if (server.answered && !server.sealed) {
      ours.push_back(places.at(seen.ours.pod_name(ordinal)));
    }
  }
  if (!seen.peer_leader.empty()) {
    co_await measure_lag(services, places.at(seen.peer_leader), std::move(ours), memory);
  }
  const WallTime now = services.clock.wall_now();
  memory.caught_up_at = memory.caught_up_at.value_or(status.behind_since.value_or(now));
  seen.caught_up_at = memory.caught_up_at;
  seen.lag = std::max(std::chrono::ceil<milliseconds>(now - memory.caught_up_at.value_or(now)),
                      milliseconds{0});
}

}  // namespace

Places endpoints_of(const api::Cluster& cluster, const Observation& seen, const Memory& memory) {
  Places places;
  for (const auto& [ordinal, pod] : seen.ours.pods) {
    if (servers::may_answer(pod)) {
      places.emplace(pod.name, servers::endpoint_of(cluster, pod, memory.ca_pem));
    }
  }
  for (const auto& [name, server] : seen.theirs) {
    if (seen.peer) {
      places.emplace(name, servers::endpoint_of(cluster, *seen.peer, name, memory.peer_ca));
    }
  }
  return places;
}

Observation glance(const Services& services, const api::Cluster& cluster, const Memory& memory) {
  Observation seen;
  seen.cluster = cluster.key.name;
  seen.namespace_ = cluster.key.namespace_;
  seen.cluster_uid = cluster.uid;
  seen.domain = api::raft_domain(cluster);
  seen.now = services.clock.wall_now();
  seen.deleting = cluster.deleting;
  seen.paused = cluster.paused();
  seen.awaits_peer = api::awaits_peer(cluster);
  seen.initialized = cluster.initialized();
  seen.returning = api::is_returning(cluster);
  seen.switch_blocker = api::blocker(api::Action::SwitchOver, cluster);
  seen.upgrade_waits = api::is_blocked(api::Action::Upgrade, cluster);
  seen.spec_problem = memory.spec_problem;
  seen.spec = api::standby_spec(cluster);
  seen.peer = api::peer_site(cluster);
  seen.wanted = api::wanted_release(cluster, services.openbao_repository);
  seen.free_generation = recovery::free_generation(services.store, cluster);
  seen.switch_request = cluster.annotation(api::kSwitchOverAnnotation);
  seen.rejoin_request = cluster.annotation(api::kRejoinAnnotation);
  seen.ours = servers::read_set(services.store, cluster, api::serving_revision(cluster));
  seen.replicas = seen.ours.stateful_set ? seen.ours.stateful_set->replicas
                                         : static_cast<int>(cluster.replicas());
  return seen;
}

async::Task<Observation> observe(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Memory& memory) {
  const auto peer = api::peer_site(*cluster).value_or(api::PeerSite{});
  const auto status = api::standby_status(*cluster).value_or(api::StandbyStatus{});
  co_await servers::read_authority(services, cluster, memory);
  kube::Ref secret{kube::kSecrets, {cluster->key.namespace_, peer.ca_secret}};
  std::string trouble = co_await read_peer_ca(services, std::move(secret), memory);
  Observation seen = glance(services, *cluster, memory);
  seen.peer_trouble = std::move(trouble);
  for (const api::PeerServer& server : status.peer_servers) {
    if (seen.peer_trouble.empty()) {
      seen.theirs.try_emplace(server.name);
    }
  }
  co_await ask_sites(services, cluster, peer, memory, seen);
  const Places places = endpoints_of(*cluster, seen, memory);
  if (status.phase == api::StandbyPhase::Following) {
    co_await note_lag(services, status, places, memory, seen);
  } else {
    memory.mark.reset();
    memory.caught_up_at.reset();
  }
  const auto leader = places.find(seen.our_leader.empty() ? seen.peer_leader : seen.our_leader);
  if (seen.initialized && leader != places.end()) {
    const auto raft = co_await servers::raft_now(services, cluster, leader->second, memory);
    seen.raft = raft ? std::optional(*raft) : std::nullopt;
    seen.login_trouble = raft || is_transient(raft.error().kind) ? "" : raft.error().message;
  }
  if (status.phase == api::StandbyPhase::Following) {
    co_await note_rollback(
        services, places, !status.cannot_forward_to.empty(), memory.suspicion, seen);
  } else {
    memory.suspicion = {};
  }
  co_return seen;
}

}  // namespace baokeeper::operations::standby
