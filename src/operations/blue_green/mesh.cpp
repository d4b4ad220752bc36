#include "mesh.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace baokeeper::operations::blue_green {
Mesh::Mesh(const api::BlueGreenStatus& status, const Observation& seen)
    : status_(status), seen_(seen) {}

const api::Colour& Mesh::colour(Side side) const {
  return side == Side::Blue ? status_.blue : status_.green;
}

const ServerSet& Mesh::view(Side side) const {
  return side == Side::Blue ? seen_.blue : seen_.green;
}

std::string Mesh::name(Node node) const {
  return api::workload_name(seen_.cluster, colour(node.side).revision) + "-" +
         std::to_string(node.ordinal);
}

std::optional<Node> Mesh::leader() const {
  const auto leader =
      seen_.raft ? servers::leader_of({&seen_.blue, &seen_.green}, seen_.raft) : std::nullopt;
  return leader ? std::optional(
                      Node{leader->set == &seen_.blue ? Side::Blue : Side::Green, leader->ordinal})
                : std::nullopt;
}

Trouble Mesh::leader_trouble() const {
  return servers::leader_trouble({&seen_.blue, &seen_.green});
}

const servers::Peer* Mesh::peer(Node node) const {
  return servers::find_peer(seen_.raft, name(node));
}

int Mesh::count_peers(Side side, bool (*matches)(const servers::Peer&)) const {
  int count = 0;
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    const auto* found = peer({side, ordinal});
    count += found != nullptr && (matches == nullptr || matches(*found)) ? 1 : 0;
  }
  return count;
}

bool Mesh::any_listed(Side side) const { return count_peers(side) > 0; }

bool Mesh::all_listed(Side side) const { return seen_.raft && count_peers(side) == replicas(side); }

bool Mesh::any_voter(Side side) const {
  return count_peers(side, [](const servers::Peer& one) { return one.voter; }) > 0;
}

bool Mesh::any_vote_due(Side side) const { return count_peers(side, servers::is_vote_due) > 0; }

bool Mesh::may_vote(Node node) const {
  const servers::Peer* found = peer(node);
  return found != nullptr && (is_lost(node) ? found->voter : servers::is_vote_due(*found));
}

bool Mesh::any_demoted(Side side) const {
  const auto matches = [](const servers::Peer& one) { return one.keeps_up && one.wished == false; };
  return count_peers(side, matches) > 0;
}

bool Mesh::all_vote(Side side) const {
  const auto keeps_vote = [](const servers::Peer& one) { return one.voter && one.wished == true; };
  return seen_.raft && count_peers(side, keeps_vote) == replicas(side);
}

bool Mesh::votes_exactly(Side side) const { return vote_trouble(side).empty(); }

std::string Mesh::vote_trouble(Side side) const {
  if (!seen_.raft) {
    return "The Raft configuration could not be read from the leader.";
  }
  // The way back needs only a majority of Blue. The workload pass reports the others afterwards.
  const bool goes_back = (status_.phase == api::BlueGreenPhase::RollingBack ||
                          status_.phase == api::BlueGreenPhase::RollbackCleanup) &&
                         could_stand_alone(side);
  std::set<std::string> excused;
  std::string missing;
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    const bool is_listed = peer({side, ordinal}) != nullptr;
    const bool may_be_away =
        replaces_volumes(status_) ||
        (status_.phase >= api::BlueGreenPhase::RollingBack && is_lost({side, ordinal}));
    if (side == Side::Blue &&
        ((may_be_away && not_up({side, ordinal})) || (goes_back && !is_listed))) {
      excused.insert(name({side, ordinal}));
    } else if (!is_listed) {
      missing = name({side, ordinal});
    }
  }
  for (int ordinal = 0; side == Side::Blue && ordinal < replicas(Side::Green); ++ordinal) {
    if (const Node green{Side::Green, ordinal}; is_lost(green) && !may_vote(green)) {
      excused.insert(name(green));  // whatever autopilot wishes
    }
  }
  for (const auto& found : seen_.raft->peers) {
    if (excused.contains(found.name)) {
      continue;
    }
    bool wanted = false;
    for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
      wanted = wanted || found.name == name({side, ordinal});
    }
    if (found.voter != wanted) {
      return fmt::format("{} {} in the Raft configuration.",
                         found.name,
                         wanted ? "does not vote yet" : "still votes");
    }
    if (!found.wished) {
      return fmt::format("Whether autopilot leaves {} as it is could not be read.", found.name);
    }
    if (*found.wished != wanted) {
      return fmt::format("Autopilot is about to change the vote of {}.", found.name);
    }
  }
  return missing.empty() ? ""
                         : missing +
                               " is not in the Raft configuration. If it was removed, it joins "
                               "again only with an empty volume.";
}

std::optional<Trouble> Mesh::not_up(Node node) const {
  return servers::not_up(view(node.side), node.ordinal);
}

std::optional<Trouble> Mesh::not_caught_up(Node node) const {
  if (auto trouble = not_up(node)) {
    return trouble;
  }
  const auto lead = leader();
  if (!lead) {
    return leader_trouble();
  }
  if (peer(node) == nullptr) {
    return Trouble{
        "NotInRaft", fmt::format("{} is not in the Raft configuration.", name(node)), node.ordinal};
  }
  const auto& front = view(lead->side).servers.at(lead->ordinal);
  // Of Blue only the votes are needed, and so it is of Green once one of its servers has led.
  if (node.side == Side::Blue || lead->side == Side::Green || is_closed(status_, seen_)) {
    return not_replicating(view(node.side), node.ordinal, front.applied_index, kMaxLag);
  }
  const auto loss = loses_volume(view(node.side), node.ordinal);
  return loss ? loss : not_following(view(node.side), node.ordinal, front.applied_index, kMaxLag);
}

std::optional<Trouble> Mesh::any_not_up(Side side) const {
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    if (auto trouble = not_up({side, ordinal})) {
      return trouble;
    }
  }
  return std::nullopt;
}

std::optional<Trouble> Mesh::any_not_caught_up(Side side) const {
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    if (auto trouble = not_caught_up({side, ordinal})) {
      return trouble;
    }
  }
  return std::nullopt;
}

bool Mesh::is_lost(Node node) const {
  const auto pod = view(node.side).pods.find(node.ordinal);
  const auto server = view(node.side).servers.find(node.ordinal);
  const bool answers = server != view(node.side).servers.end() && server->second.answered;
  return pod != view(node.side).pods.end() && servers::lacks_node(pod->second) && !answers;
}

int Mesh::caught_up(Side side) const {
  int count = 0;
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    count += not_caught_up({side, ordinal}) ? 0 : 1;
  }
  return count;
}

bool Mesh::could_stand_alone(Side side) const {
  servers::Quorum quorum = servers::quorum_of({&seen_.blue, &seen_.green}, seen_.raft);
  std::vector<std::string> names;
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    names.push_back(name({side, ordinal}));
    quorum.member(names.back()).stays = !not_caught_up({side, ordinal});
  }
  return servers::could_stand_alone(quorum, names);
}

std::optional<Node> Mesh::single() const {
  for (int ordinal = 0; replaces_one_volume(status_) && ordinal < replicas(Side::Blue); ++ordinal) {
    if (name({Side::Blue, ordinal}) == status_.replacement->server) {
      return Node{Side::Blue, ordinal};
    }
  }
  return std::nullopt;
}

std::optional<Trouble> Mesh::blue_trouble() const {
  if (!replaces_volumes(status_)) {
    return any_not_caught_up(Side::Blue);
  }
  const auto leaving = single();
  for (int ordinal = 0; leaving && ordinal < replicas(Side::Blue); ++ordinal) {
    const Node node{Side::Blue, ordinal};
    if (auto trouble = node == *leaving ? std::nullopt : not_caught_up(node)) {
      return trouble;
    }
  }
  if (auto trouble = leaving ? any_losing_volume(Side::Blue) : std::nullopt) {
    return trouble;
  }
  return could_stand_alone(Side::Blue) ? std::nullopt : any_not_caught_up(Side::Blue);
}

std::optional<Trouble> Mesh::any_losing_volume(Side side) const {
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    const Node node{side, ordinal};
    if (auto loss = loses_volume(view(side), ordinal); loss && !not_up(node) && node != single()) {
      return loss;
    }
  }
  return std::nullopt;
}

std::optional<Node> Mesh::lacking_commit(Side side) const {
  for (int ordinal = 0; ordinal < replicas(side); ++ordinal) {
    if (lacks_commit(view(side), ordinal)) {
      return Node{side, ordinal};
    }
  }
  return std::nullopt;
}

std::optional<Trouble> Mesh::broken(Side side) const {
  for (const auto& [ordinal, pod] : view(side).pods) {
    if (is_broken(view(side), ordinal)) {
      return Trouble{
          "GreenPodBroken", fmt::format("{} cannot start{}", pod.name, words_of(pod)), ordinal};
    }
  }
  return std::nullopt;
}

std::optional<Trouble> Mesh::failed_setup(Side side) const {
  for (const auto& [ordinal, pod] : view(side).pods) {
    if (auto trouble = servers::failed_setup(view(side), ordinal)) {
      return trouble;
    }
  }
  return std::nullopt;
}

bool is_one_way(const api::BlueGreenStatus& status) {
  return !same_version(status.blue.version, status.green.version);
}

bool is_closed(const api::BlueGreenStatus& status, const Observation& seen) {
  if (status.way_back == api::WayBack::Closed) {
    return true;
  }
  if (!is_one_way(status)) {
    return false;
  }
  // Whoever says that it is active: for this it need not be proven.
  if (!servers::active_servers({&seen.green}).empty()) {
    return true;
  }
  const auto led = seen.versions_led.value_or(std::vector<std::string>{});
  return std::any_of(led.begin(), led.end(), [&](const std::string& version) {
    return same_version(version, status.green.version) || is_newer(version, status.blue.version);
  });
}

bool services_select(const Observation& seen, Side side) {
  return std::all_of(seen.services.begin(), seen.services.end(), [&](const ServiceView& service) {
    return service.side == side;
  });
}

}  // namespace baokeeper::operations::blue_green
