// What one iteration of a cluster with a peer sees of both sites, and what it decides. Values only.
// What was not asked, or did not answer, is absent.
#pragma once

#include "../record.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::standby {

using api::WallTime;
using servers::ServerView;

struct Observation {
  std::string cluster;
  std::string namespace_;
  std::string cluster_uid;
  std::string domain;  // of our servers' names in Raft
  WallTime now{};
  bool deleting = false;
  bool paused = false;
  bool awaits_peer = false;  // it has never had data, and is to join
  bool initialized = false;
  bool returning = false;
  std::optional<api::Blocker> switch_blocker;
  bool upgrade_waits = false;
  std::string spec_problem;
  std::optional<api::StandbySpec> spec;
  std::optional<api::PeerSite> peer;  // also where spec has lost it too early
  api::Release wanted;
  int replicas = 0;
  int free_generation = 1;
  std::string switch_request;  // the two annotations
  std::string rejoin_request;

  servers::ServerSet ours;
  std::string our_leader;                    // a pod of either colour
  std::map<std::string, ServerView> theirs;  // by pod
  std::string peer_leader;
  std::string peer_trouble;  // why the peer cannot be asked at all, or its Service does not answer
  std::optional<servers::RaftView> raft;  // from the leader, after the servers have answered
  std::string login_trouble;              // why OpenBao refuses the operator
  /// While we follow: the last time at which every server that answers had all of the leader's
  /// writes, and how long before the end of the measurement that was.
  std::optional<WallTime> caught_up_at;
  std::chrono::milliseconds lag{0};
  bool was_ahead = false;  // a server here has applied entries that the peer's leader never had
  /// A server here has the leader's index, and yet cannot forward to it. Either it was ahead and
  /// the same pod leads again, or the link works only one way.
  bool cannot_forward = false;
  /// These two are asked for only while that is so, or status says so.
  bool all_forward = false;
  std::string leadership;  // "POD since TIME"

  /// The names of our voters-to-be, which are their ids in Raft.
  std::vector<std::string> our_ids() const;
  /// Raft's entries whose host is in `of_domain`.
  std::vector<servers::Peer> listed(const std::string& of_domain) const;
};

enum class Act {
  None,
  MovePeers,      // `subject`: an action of job/peer_action.hpp, with the peer as Blue
  RemovePeer,     // `subject`: its id
  RestartServer,  // `ordinal`
  ReplaceVolume,  // the same; its pod goes too, where it has one
};

struct Step {
  Record next;
  Act act = Act::None;
  std::string subject;
  int ordinal = 0;
  Reason event;  // reported with `message` when the step has succeeded
  std::string message;
};

}  // namespace baokeeper::operations::standby
