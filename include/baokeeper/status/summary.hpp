// What status says about a cluster: phase, conditions, counts. Pure: facts in, status out; equal
// facts give an equal status, so that nothing is written when nothing changed. Types and reasons:
// api/conditions.hpp. Problems are ranked by status/diagnose.hpp.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/problem.hpp"
#include "baokeeper/base/reason.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::status {

/// The upgrade: under way, stopped, taken back, or asked for and not begun.
struct Upgrade {
  enum class State { None, Waiting, Running, Paused, Failed, TakenBack };
  State state = State::None;
  Reason reason;  // Failed and TakenBack: CamelCase. Running: what is special; "" = nothing
  std::string message;
  Reason degraded_reason;  // Degraded says it too, under this reason; "" = it does not
  Reason lock_reason;      // HeldByBackup, ...: who has the lock that it needs; "" when nobody has
  std::string lock_message;  // who, and since when
  Reason refusal{};          // Waiting: it will not begin before a person has changed something
  std::vector<api::WayOut> ways{};  // where it has stopped, or waits for approval
  bool begins = false;              // asked for a moment ago, and nothing stands in its way

  bool operator==(const Upgrade&) const = default;
};

/// A replacement of volumes. No reason: there never was one.
struct Replacing {
  bool active = false;
  Reason reason;
  std::string message;

  bool operator==(const Replacing&) const = default;
};

/// Backups, from status.backup.
struct Backup {
  enum class State { Idle, Running, Blocked, Failed };
  State state = State::Idle;
  std::string message;

  bool operator==(const Backup&) const = default;
};

/// Whether the last recovery kit brings the cluster back.
struct RecoveryKit {
  enum class State { NotNeeded, Unknown, Ready, NotReady };
  State state = State::Unknown;  // Unknown: what status says stands
  Reason reason;
  std::string message;

  bool operator==(const RecoveryKit&) const = default;
};

/// A restore that holds the cluster.
struct Restoring {
  enum class State { None, Running, Unknown, Orphaned };
  State state = State::None;
  std::string message;

  bool operator==(const Restoring&) const = default;
};

/// The move from servers elsewhere, where spec.moveFrom asks for one or did.
struct MovingIn {
  enum class State { None, Pending, Running, Completed, TakenBack };
  State state = State::None;
  Reason reason;  // of the condition, CamelCase
  std::string message;
  bool serves = false;  // the new servers have taken over; a person lets the old ones go

  bool operator==(const MovingIn&) const = default;
};

/// A recovery from a surviving volume, under way or ended.
struct Recovery {
  Reason reason;  // of the condition; "" = nobody has ever asked for one
  std::string message;
  bool active = false;

  bool operator==(const Recovery&) const = default;
};

/// The role beside spec.standby.peer.
struct Standby {
  Reason reason;  // of the condition; "" = there is no peer
  std::string message;
  bool follows = false;  // no server here is meant to lead
  std::string leader;    // the peer's server that leads
  api::Problem cut_off;  // why it has lacked the primary's writes for a while

  bool operator==(const Standby&) const = default;
};

/// Signatures of images, where spec wants them checked.
struct Images {
  bool wanted = false;
  bool asking = false;  // a registry is asked for the first time
  std::string trouble;  // sentences: which image lacks what

  bool operator==(const Images&) const = default;
};

/// The Ingress of spec.ingress. Awaited: it has no address yet, and spec says to wait for one.
enum class Ingress { Unwanted, Awaited, Ready };

struct ReadReplicas {
  bool shown = false;  // spec asks for some, or some are still there
  int wanted = 0;
  int ready = 0;
  bool raft_is_known = true;  // false: the next two are not told
  int registered = 0;         // in the Raft configuration, when it was read last
  int healthy = 0;            // both
  int bound = 0;              // their claims that have a volume
  std::string storage_class;
  std::string work;  // a sentence while the operator changes them, or waits to

  bool operator==(const ReadReplicas&) const = default;
};

/// Who votes in Raft, as the operator read it last.
struct Votes {
  api::Problem wrong;      // why that keeps the cluster from being Ready; no reason: it does not
  std::string unreadable;  // a sentence where the operator cannot read it
  bool inherited = false;  // this process has not read it yet, so what status says stands

  bool operator==(const Votes&) const = default;
};

struct Facts {
  bool refused = false;  // spec cannot work: nothing was rendered
  bool paused = false;
  bool initialized = false;
  int replicas = 0;  // wanted
  int ready = 0;
  int surplus = 0;                  // ready, and about to be removed
  int joining = 0;                  // not ready, and new: the cluster grows
  bool lacks_for_long = false;      // servers that are not ready have not been for a while
  std::vector<std::string> active;  // pods that say, themselves, that they are active
  std::string silent_leader;        // why the one that led last does not say so
  bool servers_known =
      false;           // the servers were asked in this pass: `active`, `sealed`, `versions` count
  bool unled = false;  // no server has said that it leads, for longer than an election takes
  bool leaderless = false;        // nobody has led for a while: nothing can be read or written
  std::string unserved;           // sentence while the leader answers every request with an error
  bool leadership_moves = false;  // more than one says so, and that has not lasted
  int sealed = 0;
  std::vector<std::string> versions;  // of the servers that answered
  Reason tls_reason;                  // "" = Ready, "Disabled", or what is wrong
  std::string tls_message;
  std::string tls_valid_until;  // RFC 3339, of the server certificate
  Upgrade upgrade;
  Replacing replacing;
  Backup backup;
  RecoveryKit recovery_kit;
  Restoring restoring;
  std::string restarting;        // sentence while pods are restarted for a changed template
  bool restart_blocked = false;  // ... and have waited for long
  /// The pods that an earlier release made, and that nothing restarts.
  std::vector<std::string> older_servers;
  bool reads_briefly = false;     // ... whose servers read a request for 30 s at most
  bool gives_old_values = false;  // ... whose standbys answer reads, although spec does not ask
  bool root_token_kept = false;
  std::vector<api::Problem> login_risks;  // who else could log in as the operator
  std::string logins_unknown;             // sentence while the keys of a login cannot be read
  bool observed = true;  // this generation of spec was acted on (or is refused, or paused)
  bool app_armor_wanted = false;
  std::string app_armor_refused;  // sentence while a node refuses a pod for it
  std::string progress;           // what an unfinished initialization waits for
  std::vector<api::Problem> problems;
  std::vector<api::Problem> notices;  // what lasts, and does not make the cluster Degraded
  bool edit_may_mend = false;         // it was Stalled, and spec was edited a moment ago
  bool rolls_out = false;             // pods do not have the template yet that this spec asks for
  bool shrinks = false;               // more servers run than spec asks for
  bool settings_fail = false;  // a server crashes with changed settings: `restarting` says it
  bool seal_changes = false;   // the data gets another seal, or the static seal another key
  std::string waiting;         // sentences about requests that something holds back
  api::Problem operation;      // any that the registry calls busy; most are told in more detail
  MovingIn moving;
  Recovery recovery;
  Standby standby;
  Images images;
  ReadReplicas read_replicas;
  Votes votes;
  Ingress ingress = Ingress::Unwanted;

  bool operator==(const Facts&) const = default;
};

/// Fewer servers are ready than should be; a restart that the operator paces takes none away.
bool lacks_servers(const api::Cluster& cluster, const Facts& facts);

/// The same members as summarize() gives, of a cluster that is being deleted: `progress` is what
/// that waits for, the problems are what keeps it.
kube::Object summarize_deletion(const api::Cluster& cluster,
                                const Facts& facts,
                                std::string_view now_text);

/// The members of `status` that the status manager applies: phase, activeLeader, readyReplicas,
/// currentVersion, readReplicas, observedGeneration, conditions, problems, reason, message.
/// `now_text`: RFC 3339, for
/// conditions that change.
kube::Object summarize(const api::Cluster& cluster, const Facts& facts, std::string_view now_text);

}  // namespace baokeeper::status
