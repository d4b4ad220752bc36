#include "fault/outage.hpp"

#include "fault/advice.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::fault {
namespace {

/// One of `count` choices; those for different questions do not depend on each other.
std::uint64_t choice(std::string_view question, std::size_t variant, std::uint64_t count) {
  return (fnv1a(fmt::format("{} {}", variant, question)) >> 16U) % count;
}

/// That of a Job or a helper pod, if one is at work. The next ones go there too, while they can.
std::string choose_victim(Desk& desk, std::size_t variant) {
  std::string node = fmt::format("node-{}", choice("node", variant, 3));
  for (const auto& pod : unfinished_pods(desk)) {
    if (!is_of_stateful_set(*pod)) {
      node = kube::text_at(*pod, {"spec", "nodeName"});
    }
  }
  desk.perform("jobs-go-to " + node);
  // Nobody can take back a restart that the last write has ordered, so that comes first. After a
  // second a new Job is in the middle of its work.
  desk.perform(choice("moment", variant, 2) == 0 ? "run 100ms" : "run 1s");
  return node;
}

/// Long enough for every Job to be given up, or longer than the deadlines of most phases.
void sit_out(Desk& desk, std::size_t variant) {
  desk.wait([] { return false; }, std::chrono::minutes{choice("long", variant, 4) == 0 ? 12 : 4});
}

/// Whether the data outlives the volumes of one node. A recovery goes on from a single volume.
bool has_other_copies(const Desk& desk, const std::string& node) {
  const auto is_elsewhere = [&](const sim::Server* server) {
    const auto pod = desk.world().object(kube::kPods, server->node_id());
    return kube::text_at(pod, {"spec", "nodeName"}) != node;
  };
  return kube::number_at(desk.cluster(), {"spec", "replicas"}) >= 3 &&
         (desk.client().acknowledged(desk.name()) == 0 ||
          std::ranges::any_of(servers_with_pods(desk), is_elsewhere)) &&
         !desk.is_true(api::condition::kQuorumRecovery);
}

std::set<std::string> volumes_that_stay(const Desk& desk) {
  std::set<std::string> uids;
  for (const auto& claim : desk.world().server.store().list(kube::kPersistentVolumeClaims, "")) {
    if (!kube::is_deleting(*claim) && kube::label_of(*claim, api::kClusterLabel) == desk.name()) {
      uids.emplace(kube::uid_of(*claim));
    }
  }
  return uids;
}

}  // namespace

std::vector<sim::StoredObject> unfinished_pods(const Desk& desk) {
  auto pods = desk.world().server.store().list(kube::kPods, "");
  std::erase_if(pods, [](const sim::StoredObject& pod) {
    const auto phase = kube::text_at(*pod, {"status", "phase"});
    return phase == "Succeeded" || phase == "Failed" ||
           kube::text_at(*pod, {"spec", "nodeName"}).empty();
  });
  return pods;
}

bool is_of_stateful_set(const kube::Object& pod) {
  return !sim::controlling(kube::kStatefulSets, pod).key.name.empty();
}

std::vector<const sim::Server*> servers_with_pods(const Desk& desk) {
  std::vector<const sim::Server*> found;
  for (const sim::Server* server :
       desk.world().fleet.servers(fmt::format("{}/{}", scenario::World::kNamespace, desk.name()))) {
    if (!desk.world().object(kube::kPods, server->node_id()).empty()) {
      found.push_back(server);
    }
  }
  return found;
}

bool is_vote_needed(const Desk& desk, const sim::RaftGroup& group, const sim::Member& one) {
  int margin = 0;
  for (const sim::Member& member : group.configuration()) {
    const sim::Server* server = desk.world().fleet.find(member.server_key);
    const auto pod = desk.world().object(kube::kPods, member.node_id);
    const bool helps = server != nullptr && group.follows(*server) && !kube::is_deleting(pod);
    if (member.voter && &member != &one) {
      margin += !helps ? -1 : member.wished_voter ? 1 : 0;
    }
  }
  return margin <= 0;
}

bool is_last_copy(const Desk& desk, const sim::Server& server) {
  const auto& group = server.data().group;
  return group && desk.client().acknowledged(desk.name()) > 0 &&
         std::ranges::none_of(group->configuration(), [&](const sim::Member& member) {
           const sim::Server* other = desk.world().fleet.find(member.server_key);
           return member.voter && other != nullptr && other != &server &&
                  other->data().group == group &&
                  other->data().last_index >= server.data().last_index;
         });
}

void demote_voter(Desk& desk, std::size_t variant) {
  desk.perform("run 100ms");  // a restart that has been ordered comes first
  std::vector<std::string> voters;
  for (const sim::Server* server : servers_with_pods(desk)) {
    const auto& group = server->data().group;
    const sim::Member* member = group ? group->find(server->node_id()) : nullptr;
    if (member != nullptr && member->voter && !is_vote_needed(desk, *group, *member)) {
      voters.push_back(member->node_id);
    }
  }
  if (!voters.empty()) {
    desk.perform(fmt::format("vote {} no", voters[choice("voter", variant, voters.size())]));
  }
  desk.perform("run 7m");  // a cluster at rest reads the votes at its next resync
}

void lose_volume(Desk& desk, std::size_t variant) {
  desk.perform("run 100ms");
  auto servers = servers_with_pods(desk);
  std::erase_if(servers, [&desk](const sim::Server* one) { return is_last_copy(desk, *one); });
  // The only server of a returning cluster has not opened its volume yet.
  const bool has_others =
      servers_with_pods(desk).size() > 1 || desk.client().acknowledged(desk.name()) == 0;
  if (!servers.empty() && has_others) {
    desk.perform("wipe " + servers[choice("volume", variant, servers.size())]->node_id());
  }
  desk.perform("run 1m");
}

void take_seal_away(Desk& desk, std::size_t variant) {
  desk.perform("kms-gone all");
  sit_out(desk, variant);
  desk.perform("kms-gone all no");
  desk.perform("run 6m");  // the kubelet's longest pause between two starts
}

void answer_for_servers(Desk& desk, std::size_t variant, Complaints& complaints) {
  constexpr std::array kWho{"quota", "proxy", "mesh", "router"};
  const auto servers = servers_with_pods(desk);
  std::string pods;
  for (const sim::Server* server : servers) {
    if (choice("all", variant, 2) == 0 ||
        server == servers[choice("server", variant, servers.size())]) {
      pods += " " + server->node_id();
    }
  }
  const bool at_rest = is_settled(desk);
  const auto volumes = volumes_that_stay(desk);
  desk.perform(fmt::format("answered-by {}{}", kWho.at(choice("who", variant, kWho.size())), pods));
  sit_out(desk, variant);
  if (at_rest && !std::ranges::includes(volumes_that_stay(desk), volumes)) {
    complaints.emplace("volume", "a volume was deleted because of a foreign answer");
  }
  desk.perform("answered-by");
  desk.perform("run 1m");
}

void let_node_die(Desk& desk, std::size_t variant, Complaints& complaints) {
  const std::string node = choose_victim(desk, variant);
  desk.perform(
      fmt::format("node {} {}", node, choice("power", variant, 3) == 0 ? "cut-off" : "dies"));
  sit_out(desk, variant);
  bool has_pods = false;
  for (const auto& pod : unfinished_pods(desk)) {
    const bool is_there = kube::text_at(*pod, {"spec", "nodeName"}) == node;
    has_pods = has_pods || is_there;
    if (is_there && !sim::controlling(kube::kJobs, *pod).key.name.empty() &&
        !kube::is_deleting(*pod)) {
      complaints.emplace("job", kube::key_of(*pod).name + " was not given up");
    }
  }
  std::string said = kube::canonical_text(kube::object_at(desk.cluster(), {"status"}));
  for (const auto& restore : desk.world().server.store().list(kube::kOpenBaoRestores, "")) {
    said += kube::canonical_text(kube::object_at(*restore, {"status"}));
  }
  if (has_pods && !is_settled(desk) && !desk.is_true(api::condition::kPaused) &&
      said.find("ode " + node) == std::string::npos &&
      said.find("nodes are available") == std::string::npos) {
    complaints.emplace("node", "status does not name it: " + why_unsettled(desk));
  }
  const bool is_replaced = choice("end", variant, 2) == 0;
  if (is_replaced && choice("volumes", variant, 2) == 0 && has_other_copies(desk, node)) {
    desk.perform("volumes-bound host");
  }
  desk.perform(fmt::format("node {} {}", node, is_replaced ? "replaced" : "back"));
  desk.perform("run 90s");
}

void drain_node(Desk& desk, std::size_t variant) {
  const std::string node = choose_victim(desk, variant);
  desk.perform(
      fmt::format("volumes-bound {}", choice("volumes", variant, 2) == 0 ? "nowhere" : "zone"));
  desk.perform(fmt::format("node {} drained 0s", node));
  sit_out(desk, variant);
  desk.perform(fmt::format("node {} back", node));
  desk.perform("run 30s");
}

}  // namespace baokeeper::fault
