#include "observation.hpp"

#include "baokeeper/base/url.hpp"

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace {

struct HostPort {
  std::string host;
  int port = 0;
};

/// "host:8201" or "[::1]:8201".
HostPort parse_peer_address(std::string_view address) {
  const HostAndPort found = split_host_and_port(split_url(address).rest);
  return {std::string(found.host), found.port.value_or(0)};
}

bool is_same_host(const std::string& listed, const std::string& dialled) {
  return listed == dialled || dialled.starts_with(listed + ".") ||
         listed.starts_with(dialled + ".");
}

bool is_ours(const Observation& seen, const std::string& id) {
  return std::ranges::count(our_ids(seen), id) > 0;
}

}  // namespace

std::optional<Leader> leader_in(const Observation& seen) {
  std::vector<Leader> leaders;
  for (const auto& [ordinal, server] : seen.ours.servers) {
    if (server.answered && server.active) {
      leaders.push_back({true, ordinal});
    }
  }
  for (std::size_t index = 0; index < seen.old.size(); ++index) {
    const ServerView& server = seen.old[index].server;
    if (server.answered && server.active) {
      leaders.push_back({false, static_cast<int>(index)});
    }
  }
  return leaders.size() == 1 ? std::optional(leaders.front()) : std::nullopt;
}

std::uint64_t front(const Observation& seen) {
  const auto leader = leader_in(seen);
  return !leader        ? 0
         : leader->ours ? seen.ours.servers.at(leader->at).applied_index
                        : seen.old.at(static_cast<std::size_t>(leader->at)).server.applied_index;
}

std::vector<int> sealed_of_ours(const Observation& seen) {
  // Unless an old server leads, the data may have our seal, which needs nobody's keys.
  const auto leader = leader_in(seen);
  const bool old_leads = leader && !leader->ours;
  std::vector<int> sealed;
  for (const auto& [ordinal, server] : seen.ours.servers) {
    const auto taken = seen.keys_taken.find(ordinal);
    const bool waits = taken == seen.keys_taken.end() || taken->second == KeysTaken::Refused ||
                       taken->second == KeysTaken::Unsure;
    if (server.answered && server.initialized && server.sealed && waits &&
        (old_leads || server.changes_seal)) {
      sealed.push_back(ordinal);
    }
  }
  return sealed;
}

int size_of(const Observation& seen) {
  return seen.ours.stateful_set ? seen.ours.stateful_set->replicas : seen.wish.replicas;
}

std::vector<std::string> our_ids(const Observation& seen) {
  std::vector<std::string> ids;
  for (int ordinal = 0; ordinal < size_of(seen); ++ordinal) {
    ids.push_back(seen.ours.pod_name(ordinal));
  }
  return ids;
}

std::vector<servers::Peer> old_peers(const Observation& seen) {
  std::vector<servers::Peer> peers;
  const auto ours = our_ids(seen);
  for (const auto& peer : seen.raft ? seen.raft->peers : std::vector<servers::Peer>()) {
    if (std::ranges::count(ours, peer.name) == 0) {
      peers.push_back(peer);
    }
  }
  return peers;
}

std::vector<api::OldServer> matched(const Observation& seen) {
  std::vector<api::OldServer> servers;
  const auto peers = old_peers(seen);
  for (const OldView& old : seen.old) {
    const auto dialled = api::parse_server_address(old.address);
    std::vector<const baokeeper::servers::Peer*> fitting;
    for (const auto& peer : peers) {
      if (dialled && is_same_host(parse_peer_address(peer.address).host, dialled->host)) {
        fitting.push_back(&peer);
      }
    }
    if (fitting.size() > 1) {
      std::erase_if(fitting, [&](const auto* peer) {
        return parse_peer_address(peer->address).port != dialled->port + 1;
      });
    }
    const auto* found = fitting.size() == 1 ? fitting.front() : nullptr;
    servers.push_back({found == nullptr ? std::string() : found->name,
                       old.address,
                       found == nullptr ? std::string() : found->address});
  }
  return servers;
}

const servers::Peer* peer_of(const Observation& seen, const std::string& id) {
  return servers::find_peer(seen.raft, id);
}

bool any_listed(const Observation& seen, bool ours) {
  return seen.raft && std::ranges::any_of(seen.raft->peers, [&](const auto& peer) {
           return is_ours(seen, peer.name) == ours;
         });
}

bool is_vote_due(const Observation& seen, const std::string& id) {
  const auto* peer = peer_of(seen, id);
  return peer != nullptr && is_vote_due(*peer);
}

bool all_ours_vote(const Observation& seen) {
  return std::ranges::all_of(our_ids(seen), [&](const std::string& id) {
    const auto* peer = peer_of(seen, id);
    return peer != nullptr && peer->voter;
  });
}

bool any_votes(const Observation& seen, bool ours) {
  return seen.raft && std::ranges::any_of(seen.raft->peers, [&](const auto& peer) {
           return peer.voter && is_ours(seen, peer.name) == ours;
         });
}

}  // namespace baokeeper::operations::move_in
