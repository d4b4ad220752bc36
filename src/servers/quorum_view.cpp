// From pods, the servers' answers and the leader's list to the view that the gate judges. Pure.
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::servers {
namespace {

/// It is deleted, has another image or was asked to restart, or the partition has let it through.
bool is_about_to_end(const ServerSet& set, const PodView& pod) {
  const auto& made = set.stateful_set;
  const bool let_through = made && !made->on_delete && pod.ordinal >= made->partition &&
                           pod.revision != made->update_revision;
  return pod.deleting || let_through || pod.asked_to_restart ||
         (pod.running && !pod.runs_spec_image);
}

Known has_caught_up(const ServerSet& set, int ordinal, std::uint64_t front) {
  const ServerView& server = set.servers.at(ordinal);
  if (server.active || (server.following && !server.commit_after_start)) {
    return Known::Yes;
  }
  return server.commit_after_start ? known(!not_replicating(set, ordinal, front)) : Known::Unknown;
}

void see_server(RaftMember& member, const ServerSet& set, int ordinal, std::uint64_t front) {
  const auto found = set.pods.find(ordinal);
  if (found == set.pods.end()) {
    member.runs = Known::No;
    return;
  }
  const PodView& pod = found->second;
  const auto server = set.servers.find(ordinal);
  member.runs = pod.running ? Known::Unknown : Known::No;
  member.node_lives = known(!pod.lost_since);
  member.stays = !is_about_to_end(set, pod);
  member.keeps_volume = !pod.loses_volume;
  member.has_data = pod.waits_for_name ? Known::No : Known::Unknown;
  VolumeRoom room = pod.room;
  if (pod.running && server != set.servers.end() && server->second.answered) {
    const ServerView& answer = server->second;
    member.leads = answer.active;
    member.runs = known(answer.initialized && !answer.sealed);
    member.caught_up = has_caught_up(set, ordinal, front);
    room = room == VolumeRoom::Unknown ? answer.room : room;
    // A server that stopped while it was joining has files, but none of the cluster's data.
    const bool never_had_any = !answer.initialized && pod.found_no_data && !pod.in_services;
    member.has_data = answer.initialized ? Known::Yes : never_had_any ? Known::No : Known::Unknown;
  }
  member.can_append = room == VolumeRoom::Unknown ? Known::Unknown : known(room < VolumeRoom::Full);
}

/// A Ready pod whose server is silent may well be the leader.
Known is_served(Sets sets) {
  Known served = Known::No;
  for (const ServerSet* set : sets) {
    for (const auto& [ordinal, pod] : set->pods) {
      const auto server = set->servers.find(ordinal);
      if (server == set->servers.end() || !server->second.answered) {
        served = pod.ready && pod.labelled_active ? Known::Unknown : served;
      } else if (server->second.active && pod.not_serving.empty()) {
        return Known::Yes;
      }
    }
  }
  return served;
}

void see_peer(RaftMember& member, const Peer& peer) {
  member.leads = peer.leader;
  member.listed = Known::Yes;
  member.votes = known(peer.voter);
  member.will_vote = peer.wished          ? known(*peer.wished)
                     : peer.wish_withheld ? member.votes  // waiting would never tell more
                                          : Known::Unknown;
  if (!peer.voter && peer.healthy == false) {
    member.will_vote = Known::No;  // autopilot promotes only healthy servers
  }
  if (peer.leader) {
    member.runs = member.caught_up = Known::Yes;  // it has just given this list
  }
}

}  // namespace

Quorum quorum_of(Sets sets, const std::vector<Peer>& peers) {
  Quorum quorum{
      peers.empty() ? Quorum::Votes::Unread : Quorum::Votes::Read, {}, 0, is_served(sets)};
  const auto leader = leader_of(sets, std::nullopt);
  for (const ServerSet* set : sets) {
    const int replicas = set->stateful_set ? set->stateful_set->replicas : 0;
    const int count = std::max(replicas, set->pods.empty() ? 0 : set->pods.rbegin()->first + 1);
    quorum.wanted = set == *sets.begin() ? replicas : quorum.wanted;
    for (int ordinal = 0; ordinal < count; ++ordinal) {
      RaftMember& member = quorum.member(set->pod_name(ordinal));
      see_server(member, *set, ordinal, leader ? leader->view().applied_index : 0);
      member.leads = member.leads && peers.empty();
    }
  }
  const std::size_t own = quorum.members.size();
  for (const Peer& peer : peers) {
    RaftMember& member = quorum.member(peer.name);
    // The operator may have no way to ask the others, so the leader's word has to do.
    if (&member >= quorum.members.data() + own && peer.keeps_up) {
      member.runs = member.caught_up = Known::Yes;
    }
    see_peer(member, peer);
  }
  return quorum;
}

void assume_votes(Quorum& quorum, Sets voters) {
  quorum.votes = Quorum::Votes::Assumed;
  for (RaftMember& member : quorum.members) {
    const bool votes = std::ranges::any_of(voters, [&member](const ServerSet* set) {
      return ordinal_of(member.name, set->name).has_value();
    });
    member.listed = member.votes = member.will_vote = known(votes);
  }
}

}  // namespace baokeeper::servers
