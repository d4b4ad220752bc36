// What one turn of a move sees: the cluster's own objects, what its servers and those that it moves
// from answer, and what the one that leads says of Raft. Values only. Something that was not asked,
// or did not answer, is absent: it never reads as good.
#pragma once

#include "../lock/decide.hpp"
#include "keys_view.hpp"
#include "old_configuration.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/mount_needs.hpp"
#include "baokeeper/servers/plugins.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::move_in {

using api::WallTime;
using servers::ServerSet;
using servers::ServerView;
using servers::Trouble;

/// One address of spec.moveFrom, and who answers there.
struct OldView {
  std::string address;
  ServerView server;
};

/// What only the checks before a move need. Absent: not asked, or not answered.
struct BeforeMove {
  std::optional<bao::SealStatus> seal;
  std::optional<std::vector<bao::AuditDevice>> audit;
  std::optional<servers::PluginInventory> plugins;
  std::optional<std::vector<bao::Capabilities>> rights;
  std::optional<servers::MountNeeds> mounts{};
  std::string mounts_trouble{};  // why those are absent
  std::string cut_off{};  // why new servers could not reach what those connect to; "" = they can
  std::optional<bool> may_review_tokens{};  // the new servers; asked only where a mount needs it
  std::optional<OldConfiguration> configuration{};
};

/// What spec asks for.
struct Wish {
  std::string version;
  int replicas = 3;
  std::string seal;                      // as the server's configuration names it
  bool brings_seal_key = false;          // spec.unseal names a Secret with the static seal's key
  std::vector<std::string> audit_paths;  // of spec.audit, without a slash
  std::vector<std::string> log_directories;  // that the servers can write to
  api::PluginSet plugins;
  std::vector<std::string> skip_checks;
  api::HandledRequests requests;
  bool tls = true;
  bool token_review = false;   // spec.serviceAccount.tokenReview
  bool admits_clients = true;  // the network policy admits somebody
};

struct Observation {
  std::string cluster;
  std::string namespace_;
  std::string cluster_uid;
  WallTime now{};
  bool deleting = false;
  bool gives_votes_back = false;  // before it is deleted
  bool paused = false;
  bool initialized = false;
  std::string spec_problem;
  lock::Existence lock_holder = lock::Existence::Unknown;
  std::optional<api::MoveFrom> from;
  Wish wish;
  std::optional<Trouble> secrets;  // a Secret that spec.moveFrom names cannot be used
  std::optional<Trouble> token;    // the server that leads refuses it
  ServerSet ours;
  std::vector<OldView> old;               // in the order of spec
  std::optional<servers::RaftView> raft;  // read from the one server that leads
  BeforeMove before;
  KeysView keys;              // of people who open the old servers by hand
  bool keys_refused = false;  // these, as they are now
  std::map<int, KeysTaken> keys_taken;
  /// How long this operator has seen each of our pods. The API server's clock may differ from ours.
  std::map<int, std::chrono::seconds> seen_for;
};

/// Who leads: one of ours by its ordinal, or an old one by its place in the list. Nothing unless
/// exactly one server says so.
struct Leader {
  bool ours = false;
  int at = 0;
};
std::optional<Leader> leader_in(const Observation& seen);
/// Its applied index.
std::uint64_t front(const Observation& seen);

/// Ours that wait for unseal keys, by ordinal: without those that have them and wait for data.
std::vector<int> sealed_of_ours(const Observation& seen);

/// How many servers of ours there are, or will be at first.
int size_of(const Observation& seen);
/// Names of our pods, which are their ids in Raft.
std::vector<std::string> our_ids(const Observation& seen);
/// Peers that are none of ours.
std::vector<servers::Peer> old_peers(const Observation& seen);

/// What Raft says of a server by its id. Null: not listed.
const servers::Peer* peer_of(const Observation& seen, const std::string& id);
/// Whether Raft lists any of our servers, or any other.
bool any_listed(const Observation& seen, bool ours);
bool any_votes(const Observation& seen, bool ours);
bool all_ours_vote(const Observation& seen);
/// Autopilot is about to give it a vote, or has done so.
bool is_vote_due(const Observation& seen, const std::string& id);

/// Which address belongs to which old peer: they have the same host, or that of the address goes on
/// where the name in Raft ends ("openbao-0.openbao-internal" and
/// "openbao-0.openbao-internal.ns.svc"). Where several have it, the port of the peer is one above.
/// An empty id: none fits, or several do.
std::vector<api::OldServer> matched(const Observation& seen);

}  // namespace baokeeper::operations::move_in
