#include "baokeeper/servers/judge.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::servers {
namespace {

/// The answer of a server that gave one, or null.
const ServerView* answer_of(const ServerSet& set, int ordinal) {
  const auto found = set.servers.find(ordinal);
  return found == set.servers.end() || !found->second.answered ? nullptr : &found->second;
}

}  // namespace

std::vector<Member> active_servers(Sets sets) {
  std::vector<Member> active;
  for (const ServerSet* set : sets) {
    for (const auto& [ordinal, server] : set->servers) {
      if (server.answered && server.active) {
        active.push_back({set, ordinal});
      }
    }
  }
  return active;
}

std::optional<Member> leader_of(Sets sets, const std::optional<RaftView>& raft) {
  const auto active = active_servers(sets);
  if (active.size() != 1) {
    return std::nullopt;
  }
  const std::string name = active.front().name();
  const Peer* own = find_peer(raft, name);
  const bool confirmed = !raft || (raft->read_from == name && own != nullptr && own->leader);
  return confirmed ? std::optional(active.front()) : std::nullopt;
}

Trouble leader_trouble(Sets sets) {
  const auto active = active_servers(sets).size();
  return {
      "LeaderUnknown",
      active == 0 ? "No server says that it is active."
      : active > 1
          ? "More than one server says that it is active."
          : "The active server's Raft configuration could not be read, or does not name it leader.",
      -1};
}

std::optional<RaftView> as_they_say(const ServerSet& set) {
  const auto leader = leader_of({&set}, std::nullopt);
  if (!leader || !set.stateful_set) {
    return std::nullopt;
  }
  RaftView raft{leader->name(), {}};
  for (int ordinal = 0; ordinal < set.stateful_set->replicas; ++ordinal) {
    raft.peers.push_back({set.pod_name(ordinal), true, ordinal == leader->ordinal, true});
  }
  return raft;
}

const Peer* find_peer(const std::vector<Peer>& peers, const std::string& name) {
  const auto found =
      std::find_if(peers.begin(), peers.end(), [&](const Peer& peer) { return peer.name == name; });
  return found == peers.end() ? nullptr : &*found;
}

const Peer* find_peer(const std::optional<RaftView>& raft, const std::string& name) {
  return raft ? find_peer(raft->peers, name) : nullptr;
}

std::optional<Trouble> not_up(const ServerSet& set, int ordinal) {
  const std::string name = set.pod_name(ordinal);
  const auto pod = set.pods.find(ordinal);
  if (pod == set.pods.end() || pod->second.deleting) {
    return Trouble{"PodNotReady", fmt::format("Pod {} is not there yet.", name), ordinal};
  }
  if (!pod->second.ready) {
    return Trouble{
        "PodNotReady", fmt::format("{} is not Ready{}", name, words_of(pod->second)), ordinal};
  }
  const ServerView* server = answer_of(set, ordinal);
  if (server == nullptr) {
    const std::string why = set.servers.contains(ordinal) ? set.servers.at(ordinal).error : "";
    return Trouble{"HealthCheckFailed",
                   as_sentence(name + " does not answer" + (why.empty() ? "" : ": " + why)),
                   ordinal};
  }
  if (!server->initialized || server->sealed) {
    return Trouble{
        "HealthCheckFailed",
        fmt::format("{} is {}.", name, server->initialized ? "sealed" : "not initialized"),
        ordinal};
  }
  return std::nullopt;
}

std::optional<Trouble> not_replicating(const ServerSet& set,
                                       int ordinal,
                                       std::uint64_t front,
                                       std::uint64_t max_lag) {
  const ServerView* server = answer_of(set, ordinal);
  const std::uint64_t applied = server == nullptr ? 0 : server->applied_index;
  if (server == nullptr || !server->commit_after_start || applied < *server->commit_after_start) {
    return Trouble{"NotFollowing",
                   fmt::format("{} does not follow the leader yet: what is committed has not "
                               "reached it since it started.",
                               set.pod_name(ordinal)),
                   ordinal};
  }
  if (front > applied + max_lag) {
    return Trouble{
        "NotFollowing",
        fmt::format(
            "{} is more than {} entries behind the leader.", set.pod_name(ordinal), max_lag),
        ordinal};
  }
  return std::nullopt;
}

std::optional<Trouble> not_following(const ServerSet& set,
                                     int ordinal,
                                     std::uint64_t front,
                                     std::uint64_t max_lag) {
  const auto trouble = cannot_lead(set, ordinal);
  return trouble ? trouble : not_replicating(set, ordinal, front, max_lag);
}

std::string why_it_cannot_lead(const PodView& pod, const ServerView& server) {
  if (pod.deleting || (server.answered && server.active)) {
    return {};
  }
  if (!pod.setup_error.empty()) {
    return fmt::format("{} cannot lead, because its setup after unsealing failed: {}",
                       pod.name,
                       as_sentence(pod.setup_error));
  }
  if (server.answered && server.lacks_setup) {
    return fmt::format(
        "{} cannot lead, because its setup after unsealing has not finished. Its log says why, "
        "after \"post-unseal setup failed\".",
        pod.name);
  }
  return {};
}

std::optional<Trouble> cannot_lead(const ServerSet& set, int ordinal) {
  const auto pod = set.pods.find(ordinal);
  if (pod == set.pods.end()) {
    return std::nullopt;
  }
  const ServerView* server = answer_of(set, ordinal);
  std::string why = why_it_cannot_lead(pod->second, server == nullptr ? ServerView{} : *server);
  return why.empty() ? std::nullopt : std::optional(Trouble{kCannotLead, std::move(why), ordinal});
}

std::optional<Trouble> failed_setup(const ServerSet& set, int ordinal) {
  const auto trouble = cannot_lead(set, ordinal);
  return trouble && !set.pods.at(ordinal).setup_error.empty() ? trouble : std::nullopt;
}

std::optional<Trouble> loses_volume(const ServerSet& set, int ordinal) {
  if (!set.pods.contains(ordinal) || !set.pods.at(ordinal).loses_volume) {
    return std::nullopt;
  }
  return Trouble{
      "VolumesDeleted",
      set.pod_name(ordinal) +
          " is about to lose its volume. Follow VolumeBeingDeleted in condition Degraded.",
      ordinal};
}

bool lacks_commit(const ServerSet& set, int ordinal) {
  const ServerView* server = answer_of(set, ordinal);
  return server != nullptr && !server->commit_after_start && !not_up(set, ordinal);
}

std::optional<int> leader_of(const LedSet& set) {
  const auto leader = leader_of({&set}, set.raft);
  return leader ? std::optional(leader->ordinal) : std::nullopt;
}

Trouble leader_trouble(const LedSet& set) { return leader_trouble({&set}); }

std::optional<Trouble> not_back(const LedSet& set, int ordinal) {
  if (auto trouble = not_up(set, ordinal)) {
    return trouble;
  }
  const auto leader = leader_of(set);
  if (!set.raft) {
    return leader ? Trouble{"LeaderUnknown",
                            "The Raft configuration could not be read from the leader.",
                            -1}
                  : leader_trouble(set);
  }
  const std::string name = set.pod_name(ordinal);
  const auto* peer = find_peer(set.raft->peers, name);
  if (peer == nullptr || !peer->voter) {
    return Trouble{"HealthCheckFailed",
                   fmt::format("{} is not a voter in the Raft configuration.", name),
                   ordinal};
  }
  return not_replicating(set, ordinal, leader ? set.servers.at(*leader).applied_index : 0);
}

bool node_is_to_blame(const Reason& reason, std::string_view message) {
  if (reason == "Unknown" || reason == "ContainerStatusUnknown") {
    return true;  // the runtime or the kubelet lost track of it
  }
  // A missing program or Secret has these reasons too. Only the words of containerd, CRI-O and the
  // kubelet tell it apart.
  constexpr std::array<std::string_view, 5> kReasons{"StartError",
                                                     "RunContainerError",
                                                     "CreateContainerError",
                                                     "CreateContainerConfigError",
                                                     "ImageInspectError"};
  constexpr std::array<std::string_view, 5> kBrokenOff{"context canceled",
                                                       "deadline exceeded",
                                                       " is reserved",
                                                       "error reading from server",
                                                       " cache: timed out waiting"};
  return std::ranges::find(kReasons, reason) != kReasons.end() &&
         std::ranges::any_of(kBrokenOff, [message](std::string_view words) {
           return message.find(words) != std::string_view::npos;
         });
}

bool waits_for_node(const PodView& pod) {
  return pod.waiting_reason == "Unschedulable" || pod.waiting_reason == "SchedulerError" ||
         pod.waiting_reason == "SchedulingGated";
}

bool lacks_node(const PodView& pod) { return pod.lost_since || waits_for_node(pod); }

/// The kubelet doubles its pause with each crash, from 10 s or, by choice, from 1 s. A restart for
/// another image counts as a crash there, so one accident after it is enough for a pause.
static bool has_ended_once(const PodView& pod) {
  constexpr std::array<std::string_view, 2> kFirstPauses{"back-off 10s ", "back-off 1s "};
  return std::ranges::any_of(kFirstPauses, [&pod](std::string_view words) {
    return pod.waiting_message.starts_with(words);
  });
}

bool is_broken(const ServerSet& set, int ordinal) {
  const auto found = set.pods.find(ordinal);
  if (found == set.pods.end()) {
    return false;
  }
  const PodView& pod = found->second;
  if (pod.deleting || pod.ready || pod.running || pod.waiting_reason.empty()) {
    return false;
  }
  // One that its node ended is replaced by itself; one without a node has not tried yet.
  if (pod.failed || waits_for_node(pod)) {
    return false;
  }
  return pod.waiting_reason == "CrashLoopBackOff"
             ? !pod.ended_by_node && !has_ended_once(pod)
             : !node_is_to_blame(pod.waiting_reason, pod.waiting_message);
}

std::string words_of(const PodView& pod) {
  if (pod.lost_since) {
    return fmt::format(": its node {} stopped responding.", pod.node);
  }
  if (pod.waiting_reason.empty() && pod.last_words.empty()) {
    return ".";
  }
  const char* ended = pod.running ? "it runs again after it had ended" : "it ended";
  std::string words = ": " + (pod.waiting_reason.empty() ? ended : std::string(pod.waiting_reason));
  if (!pod.waiting_message.empty()) {
    words += fmt::format(" ({})", pod.waiting_message);
  }
  if (pod.last_exit) {
    words += fmt::format(", exit {}", *pod.last_exit);
  }
  return words + "." +
         (pod.last_words.empty() ? "" : " Its last words: " + as_sentence(pod.last_words));
}

}  // namespace baokeeper::servers
