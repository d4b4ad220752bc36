// What a decision about one restore reads, of one moment: values only. Decisions read this and the
// restore itself, and nothing else.
#pragma once

#include "../job/job_reading.hpp"
#include "../lock/decide.hpp"
#include "../snapshot/gate.hpp"

#include "baokeeper/api/restore.hpp"
#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/resources/isolation.hpp"
#include "baokeeper/resources/restore_job.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::restore {

using api::WallTime;

/// Of the Job's pods: a result counts only when none of them can act any more.
enum class Executors { Ended, MayRun };

/// A server of the cluster: its pod, and what it answered. Where the operator has no login to make
/// a commit with, it is `following` once it has served for a while and has come as far as the
/// leader had then.
struct Server : servers::PodView, servers::ServerView {
  std::string stateful_set_uid;
  std::chrono::seconds sealed_for{0};   // as far as this process has seen
  std::chrono::seconds serving_for{0};  // likewise
  bool is_surplus = false;              // spec.replicas no longer asks for it

  bool is_there() const { return running && !deleting && answered; }
  bool is_lost() const { return servers::lacks_node(*this) && !answered; }
  bool serves() const { return is_there() && !sealed; }
};

/// Whether the operator itself can still log in to what was restored.
enum class Login { Works, Refused, Missing, Unasked };

/// The cluster that spec.cluster names.
struct ClusterView {
  std::string uid;
  bool deleting = false;
  bool paused = false;
  std::string hold;  // annotation openbao.org/restore-hold
  std::optional<api::OperationLock> lock;
  std::string made_for;  // UID of the restore that made it
  bool initialized = false;
  std::string trouble;       // its own words for what does not work; may be empty
  std::string unverified;    // why no Job may start: an image without a signature; "" = all may
  std::string site_mount{};  // where a cluster that began as a standby logs in; "" for any other

  bool operator==(const ClusterView&) const = default;
};

/// Whether a Disposable cluster is isolated: isolation.hpp.
struct IsolationView {
  using Finding = resources::IsolationFinding;

  bool required = false;
  std::optional<int> port_open_to_all;  // by its own NetworkPolicy
  bool canary_exists = false;           // and is not being deleted
  bool canary_policy_exists = false;
  std::string canary_address;       // while it runs
  std::string canary_trouble;       // why it does not, as the end of a sentence; may be empty
  Finding finding = Finding::None;  // of the server's pod
  std::vector<std::string> other_policies;  // that let the server out; asked before they count
};

/// Of a restore that may make a copy which is kept: kept_copy.hpp.
struct CopyView {
  bool unasked = false;          // the API server has to say whether it makes one
  bool wanted = false;           // it does, and nothing was sent yet
  bool marked = false;           // the cluster is one already
  bool marked_by_it = false;     // by this restore
  bool is_undone = false;        // by this restore, which brings the cluster's own data back
  bool has_own_policy = true;    // spec.network.policy is Enabled
  bool policy_isolates = false;  // the cluster's NetworkPolicy has been written for a copy
  bool checker_exists = false;   // and is not being deleted
  std::string marked_original;   // what the cluster's mark names
  std::string known_original;    // of the source, where that is the snapshot before such an undo
  IsolationView proof;           // its finding is the checker's
};

/// Of a restore with spec.secretsFor: reader/reader.hpp.
struct ReaderView {
  bool wanted = false;
  bool live_exists = false;  // the cluster that the field names, and it is not being deleted
  bool exists = false;       // the reader's pod
  std::optional<api::Blocker> blocker{};  // of the live cluster
};

/// Of the snapshot that is taken first: undo/undo.hpp.
struct UndoView {
  bool applies = false;  // the restore changes a cluster that has data
  bool wanted = false;   // that cluster has spec.backup, and the restore does not decline it
  std::string obstacle;  // why no Job can take it, as the end of a sentence; "" = one can
  kube::Object target;   // spec.backup.target
  SnapshotSight sight;
  bool is_asked_for = false;  // another restore waits to bring that snapshot back
};

struct Observation {
  WallTime now{};
  std::optional<ClusterView> cluster;
  std::vector<api::FieldProblem> problems;   // of the restore's spec
  std::vector<api::FieldProblem> obstacles;  // of the cluster as it is
  std::optional<api::Blocker> blocker;       // what it waits for, apart from the lock
  // Of earlier lives: history.hpp.
  bool came_back = false;  // it was worked on before, and status does not show it
  bool unmarked = false;   // it does not have its mark yet
  bool repeats = false;    // the data PVCs list a restore with its name and key
  // Asked only while the restore is being checked.
  std::optional<api::FieldProblem> secret;  // or a ServiceAccount that the Job lacks
  lock::Existence lock_holder = lock::Existence::Unknown;
  bool restarts = false;  // servers restart, or are about to
  bool edited = false;    // it is not known yet whether the last edit of the cluster restarts them
  WallTime blocked_at{};  // as in Memory
  std::string away;       // a server that is not Ready while most are; empty: none
  // Of the cluster that it makes, with clusterTemplate.
  std::optional<api::FieldProblem> in_the_way;  // asked only before it is reserved
  std::optional<servers::ClaimView> claim;      // of its first volume
  IsolationView isolation;
  CopyView copy;
  ReaderView reader;
  UndoView undo;
  bool read_replicas_run = false;  // the workload pass stops them once the cluster is held
  // Of the Job.
  JobReading job;
  std::string job_uid;
  bool job_outdated = false;  // it is stuck, and the cluster's spec was edited since it was made
  std::chrono::seconds preparation{resources::kRestorePreparation};  // the time that it has
  std::optional<job::RestoreReport> report;
  std::string out_of_disk;   // the kubelet's words, where it evicted the pod for that
  bool pod_removed = false;  // by a drain, a preemption or a person, while the Job stays
  Executors executors = Executors::Ended;
  std::string cannot_lead{};  // why the server that got the snapshot does not lead; may be empty
  // Asked only after the end of the Job.
  std::vector<Server> servers;            // those that there should be, by ordinal
  std::vector<servers::Peer> peers;       // empty: the leader has not listed them
  bool electing = false;                  // most serve, and only for a short time none has led
  bool seal_fails = false;                // tested only before a restart
  Login login = Login::Unasked;           //
  std::string login_error;                // a sentence without secrets
  std::chrono::seconds login_failing{0};  // as far as this process has seen
};

}  // namespace baokeeper::operations::restore
