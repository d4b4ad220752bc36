// What is known of the servers of one StatefulSet: objects as the API server shows them, and what
// the servers answered themselves. The steady state and every operation read this one picture.
// Values only: a picture may be kept as long as one likes. What was not asked, or did not answer,
// is absent: it never reads as good.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/base/volume_room.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::servers {

using WallTime = std::chrono::system_clock::time_point;

struct StatefulSetView {
  std::string uid;
  std::string resource_version;
  std::string rendered_hash;  // annotation openbao.org/rendered-hash
  std::string template_hash;  // openbao.org/template-hash: of the pod template that we rendered
  int replicas = 0;
  int partition = 0;
  bool on_delete = false;     // a pod gets the newest template when somebody deletes it
  std::string claim_size{};   // what new servers' claims ask for; immutable
  std::string claim_class{};  // the same
  std::string current_revision;
  std::string update_revision;     // of the newest template; pods have theirs in PodView::revision
  bool status_is_current = false;  // status.observedGeneration has caught up
  int ready_replicas = 0;
  int updated_replicas = 0;
  std::string image;  // of the server's container in the template
  bool deleting = false;
  bool ours =
      false;  // controlled by the cluster's object, and its selector is that of its revision
};

/// On a pod whose image was changed in place: "<start> <image>", the start of its server at that
/// moment and the image of that start. The pod's status cannot tell whether the kubelet has acted:
/// it may show any name that the node has for the same content.
inline constexpr std::string_view kStartedWithAnnotation = "openbao.org/started-with";

/// One pod of the StatefulSet, and its server's container.
struct PodView {
  std::string ns;
  std::string name;
  int ordinal = 0;
  std::string uid;
  std::string resource_version;
  std::string ip;
  std::string revision;  // label controller-revision-hash
  std::string image;     // that its server's container asks for
  bool ready = false;
  WallTime ready_since{};        // when it was first seen so; long ago where nobody remembers
  bool running = false;          // container openbao runs
  std::string started_with;      // the image of that start; `image` may have been changed since
  bool runs_spec_image = false;  // it runs, and was started from `image`
  bool lacks_image = false;      // the container cannot get `image`
  bool deleting = false;
  bool labelled_server = false;        // carries the label that Services select servers by
  bool labelled_leaving = false;       // the same label says that it is on its way out
  bool labelled_active = false;        // openbao-active=true: a hint, never proof
  bool labelled_initialized = false;   // openbao-initialized=true, the same
  bool found_no_data = false;          // its init container found an empty data directory
  bool waits_for_name = false;         // ... and waits until <c>-members names the server
  bool admitted = false;               // it was told that it is named
  std::string config_hash;             // of the configuration that its template was made for
  std::string rendered_hash;           // of the one that its init container used; "" = not told
  std::string settings;                // of a read replica: hash of what spec asked of it
  std::string started_at;              // of the running server, as far as its pod has told
  std::string container_started_at{};  // only if the server has restarted in it since
  std::int64_t restarts = 0;           // of the container
  std::int64_t restarts_inside = 0;    // of the server, after crashes that its containers outlived
  std::optional<int> last_exit;  // exit code of the container's last end, or of such a crash since
  std::string last_words;        // its termination message
  Reason end_reason;             // Kubernetes' word for that end, where it says why: "OOMKilled"
  WallTime ended_at{};
  bool ended_by_node = false;  // that end says nothing of its image or settings
  std::string memory_limit;    // of the server's container; "" = none
  WallTime created_at{};
  Reason waiting_reason;  // "ImagePullBackOff", "CrashLoopBackOff", "Unschedulable", ...
  std::string waiting_message;
  std::string waiting_image;  // of the container that waits
  bool failed = false;        // ended for good: evicted, or refused by its node
  std::string node;
  std::string spread{};  // label openbao.org/spread
  /// Its node does not respond (base/lost_pod.hpp), so the rest of its status is old.
  std::optional<WallTime> lost_since{};
  std::vector<std::string> finalizers;
  WallTime ends_by{};  // of a pod that is deleted: when the time that it has to end is over
  VolumeRoom room = VolumeRoom::Unknown;  // of its data volume; of one that does not tell unknown
  bool forwards_reads = false;            // as a standby it asks the leader for everything
  bool labels_itself = false;             // its program writes openbao-active, and OpenBao does not
  bool serves_acme = false;               // it has the listener of tls.mode ACME
  /// Another operator made it. Its program kills the server as soon as the pod is to end, so that a
  /// leader has no time to hand over.
  bool of_another = false;
  // What its program reports of the server that runs now; pods of earlier releases report nothing.
  std::string setup_error{};   // why the setup after unsealing failed, without secrets
  bool stale_cache = false;    // it caught up by a snapshot: not Ready, and still a voter
  std::string stale_report{};  // its annotation for that, if it can restart without a new pod
  std::optional<std::chrono::system_clock::time_point> asked_to_restart{};  // in answer to that
  bool watches = false;         // it reports the next three
  std::string not_serving{};    // which disk or device hangs: not Ready, and maybe still a voter
  std::string seal_error{};     // why it cannot use its seal any more, without secrets
  bool has_whole_log = false;   // its Raft log is large, and a server that joins would replay it
  bool loses_volume = false;    // its PVC or its files were deleted: it has its data until it ends
  bool overwritten = false;     // its data differs from the leader's, whatever its index says
  bool behind_standby = false;  // it does not start, because the standby has later writes
  std::string leader_killed{};  // the last time that it was, in any container: "TIME CAUSE"
  std::string silent_peers{};   // servers that run, and whose pods do not answer its datagrams
  bool in_services = false;     // Kubernetes has it as Ready, whatever it reports

  /// One whose audit device fails, or whose cache is stale, is not Ready and replicates all the
  /// same.
  bool may_follow() const { return ready || stale_cache || !not_serving.empty(); }
  std::int64_t server_restarts() const { return restarts + restarts_inside; }
  /// Names one start of the container, and so the image that it runs.
  std::string container_start() const {
    return uid + "/" + std::to_string(restarts) + "/" +
           (container_started_at.empty() ? started_at : container_started_at);
  }
  /// Names one start of the server: what it answered proves nothing after the next start.
  std::string start() const { return uid + "/" + std::to_string(restarts) + "/" + started_at; }
  /// The same as start() == name, without an allocation.
  bool has_start(std::string_view name) const {
    const auto skip = [&name](std::string_view part) {
      const bool found = name.starts_with(part) && name.substr(part.size()).starts_with('/');
      name.remove_prefix(found ? part.size() + 1 : 0);
      return found;
    };
    return skip(uid) && skip(std::to_string(restarts)) && name == started_at;
  }
};

/// The data volume of one server.
struct ClaimView {
  std::string name;
  std::string uid;
  std::string resource_version;
  bool deleting = false;
  bool bound = false;
  std::string owner_uid{};            // of the OpenBaoCluster that it was made for; "" = not told
  std::string raft_domain{};          // of the servers' names in its data; "" = not told
  std::string request;                // size asked for, as a quantity
  std::string capacity{};             // what its volume has; "" = nothing yet
  std::string storage_class;          // "" = none named
  std::string asked_size{};           // what the operator asked for last, where it has noted that
  bool never_bound = false;           // no volume was ever found for it, so it holds nothing
  bool is_filled = false;             // ... and will hold a snapshot's data, or a chosen volume's
  bool resize_failed = false;         // whoever provides volumes cannot make it as large
  bool resize_needs_restart = false;  // its file system grows when the pod starts again
  bool nearly_full = false;           // as its pod or its server tells
  bool ours = false;  // our labels, and the annotation with the UID of the cluster's object

  bool operator==(const ClaimView&) const = default;
};

/// What a server answered last to GET sys/health and GET sys/leader. Not asked or no answer:
/// `answered` is false.
struct ServerView {
  bool answered = false;
  bool initialized = false;
  bool sealed = true;
  bool active = false;  // sys/leader says that it is the leader, and health does not deny it
  std::string version;
  std::string cluster_id;           // "" while sealed
  std::uint64_t applied_index = 0;  // its own
  bool following = false;      // its applied index passed a commit that was made after it started
  std::string error;           // why it did not answer
  bool fails_clients = false;  // it leads, and answers every request with an error
  VolumeRoom room = VolumeRoom::Unknown;  // as it answered itself
  WallTime leads_since{};                 // while it is active: when the operator first saw it so
  /// Index of a commit that was made after this start of its container, as far as we know of one.
  /// A server follows when its applied index has passed it; Ready and 429 prove nothing for ten
  /// seconds after a pod was replaced. Any commit will do, so that one login serves every server.
  std::optional<std::uint64_t> commit_after_start;
  bool changes_seal = false;     // health fails, because the data has another seal than it has
  bool awaits_new_seal = false;  // it is open with two seals, where it was asked
  bool lacks_setup = false;      // a standby that has not completed its setup, where it was asked
  std::string leader_host{};     // in Raft, of the leader that it has heard from last

  bool operator==(const ServerView&) const = default;
};

/// A server as the leader's Raft configuration lists it.
struct Peer {
  std::string name;  // node_id, which is the pod's name
  bool voter = false;
  bool leader = false;
  /// What autopilot will make of it (node_type); nothing where it did not say, or was not asked.
  std::optional<bool> wished{};
  std::string address{};          // "host:8201"
  bool wish_withheld = false;     // the operator may not ask autopilot
  std::optional<bool> healthy{};  // by autopilot's word, as is the next
  bool keeps_up = false;          // healthy, and close behind the leader

  bool operator==(const Peer&) const = default;
};

struct AutopilotView {
  bool healthy = false;  // apart from servers that are meant to have no vote
  int failure_tolerance = 0;
};

/// The Raft configuration, read from a server that it names as leader.
struct RaftView {
  std::string read_from;  // pod
  std::vector<Peer> peers;
  std::optional<AutopilotView> autopilot{};
};

struct ServerSet {
  std::string name;  // of the StatefulSet; its pods are <name>-0, <name>-1, ...
  std::optional<StatefulSetView> stateful_set;
  std::map<int, PodView> pods;  // by ordinal, as is all that follows
  std::map<int, ServerView> servers;
  std::map<int, ClaimView> claims;

  std::string pod_name(int ordinal) const { return name + "-" + std::to_string(ordinal); }
};

/// The servers that have a Raft cluster to themselves, and what their leader says of it.
struct LedSet : ServerSet {
  std::optional<RaftView> raft;
};

}  // namespace baokeeper::servers
