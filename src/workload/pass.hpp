// One reconcile of one cluster: what its steps (steps.hpp) work on. What a feature hands to later
// steps is a struct in that feature's state.hpp. Lifetime: a local of Reconciler::reconcile, which
// awaits every step.
#pragma once

#include "known_views.hpp"
#include "memory.hpp"
#include "pass_cache.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/servers/operator_login.hpp"
#include "baokeeper/status/summary.hpp"
#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/telemetry/log.hpp"
#include "baokeeper/workload/services.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct Pass {
  Services& services;
  Memory& memory;
  PassCache& cache;
  api::Cluster cluster;
  status::WorkloadStatus workload;  // what this pass will have written at its end
  status::Facts facts;
  Problems& problems = memory.problems;
  bool as_accepted = false;  // today's spec is refused: `cluster` has the one before it
  bool held = false;         // by a restore: it is only looked at
  bool first_life = false;   // nothing of this cluster was ever made: reads can be skipped
  bool full = false;         // slow pass: Secrets are read again, servers asked
  bool asked = false;        // ... because an annotation changed, or this process is new to it
  bool reads_secrets =
      false;                // Secrets that pods mount are read again: a slow pass, or a pod waits
  bool seal_waits = false;  // spec asks for another seal: `cluster` has the one of the servers
  bool forbidden = false;   // the API server refused the operator a right
  std::set<std::string> lost_pods{};           // of servers whose node does not respond
  std::optional<api::Problem> young_outage{};  // a majority is away, but not yet for long
  bool outdated = false;       // what earlier steps have read has changed: it counts as Next::Again
  std::optional<Error> error;  // the API server let us down: retry with backoff
  std::optional<async::Duration> requeue;
  std::optional<async::Duration> poll;

  TlsResult tls;
  SealResult seal;
  ObjectsResult objects;
  BootstrapResult bootstrap;
  SharedLogin login;
  RaftResult raft;
  RolloutResult rollout;
  ReadReplicasResult read_replicas;

  mutable KnownViews<StatefulSetView> known_sets{};
  mutable KnownViews<PodView> known_pods{};
  mutable KnownViews<std::pair<int, ClaimView>> known_claims{};
  mutable KnownViews<std::set<std::string>> known_members{};
  mutable KnownViews<StatefulSetView> known_green_sets{};
  mutable KnownViews<PodView> known_green_pods{};

  /// Reconciles again after `delay` at the latest.
  void requeue_after(async::Duration delay) {
    if (!requeue || delay < *requeue) {
      requeue = delay;
    }
  }
  /// The same for what no watch reports. The delay grows while nothing changes.
  void poll_after(async::Duration delay) {
    if (!poll || delay < *poll) {
      poll = delay;
    }
  }
  /// Notes what is wrong with the cluster.
  void problem(Reason reason, std::string message, bool needs_person = false);
  /// The same with ways out and subjects.
  void problem(api::Problem found) { problems.found(std::move(found)); }
  /// Whether to report a problem that counts only once `subject` has stayed the same for `delay`.
  /// An empty subject means that it is clear. A problem that is reported already does not wait
  /// again. `key` names the timer where two checks share a reason. It requeues the cluster.
  bool debounce(const Reason& reason,
                std::string_view subject,
                async::Duration delay,
                std::string_view key = {});
  /// The same for a wait that is no problem.
  bool timed_out(std::string_view key, std::string_view subject, async::Duration timeout);
  /// Notes a failed call; only the first counts. Conflicts and lost answers just make the pass run
  /// again.
  void failed(const Error& why, const std::string& what);
  /// The cluster as the API server has it after a write. A spec that is refused does not come back,
  /// and one that was edited meanwhile waits for the next pass, which validates it.
  void take(api::Cluster written);
  /// An Event on the cluster.
  void event(bool warning, Reason reason, std::string action, std::string note);
  /// A line of the audit log about the cluster.
  void audit(std::string_view type, std::vector<telemetry::Field> fields = {}) const;
  /// What decisions read: stores, memory and spec, of one moment. It is valid until the pass ends.
  const Observation& observe() const;
  Derived& derived() const { return cache.derived(cluster, services.store); }
  /// Where server `pod` answers.
  bao::Endpoint endpoint(const PodView& pod) const;
  kube::Ref ref(const kube::Resource& resource, std::string name) const {
    return {resource, {cluster.key.namespace_, std::move(name)}};
  }
  /// These two write as the workload's field manager.
  async::Task<Result<kube::Object>> patch(kube::Ref ref, kube::Object body) const {
    return services.api.merge_patch(
        std::move(ref), std::move(body), {std::string(status::kWorkloadManager), {}, false, false});
  }
  /// True when it is gone or on its way. A failure is noted.
  async::Task<bool> remove(kube::Ref ref, kube::DeleteOptions options);
  async::Task<Result<kube::Object>> create(kube::Ref ref, kube::Object body) const {
    return services.api.create(
        std::move(ref), std::move(body), {std::string(status::kWorkloadManager), {}, false, false});
  }
  /// Both clients refuse the writes of an operator that does not lead. Ask this only before you
  /// tell people of a write that is still to come.
  bool may_write() const { return services.may_write(); }
};

/// Writes the workload's part of status now, because the next effect depends on it being there.
async::Task<bool> persist(Pass& pass);

/// Whether spec is still what was decided on: a list that is behind may show one that asked for
/// fewer servers. Ask before a step that cannot be taken back.
async::Task<bool> is_spec_current(Pass& pass);

/// A blue-green upgrade is under way, or may be, where its phase says nothing; or votes move
/// between these servers and those that spec.moveFrom names. What runs stays as it was, whatever
/// spec says.
bool is_frozen(const api::Cluster& cluster);

/// Whether the server certificate was seen, or issued, with every name that it is to have; true
/// without TLS.
bool certificate_names_all(const Pass& pass);

/// How a Secret of ours and one of somebody else's are told apart: by controller UID, or by our
/// cluster label where there is no controller (the Secrets that data depends on, also those of an
/// earlier cluster of this name that were retained, and what a person made who was told to). The
/// copy of the seal key has an annotation of that name instead.
bool is_ours(const kube::Object& object, const api::Cluster& cluster);

/// `live` with this cluster as its owner, where it still has the owner of before: api::Cluster's
/// source_uid(). Else as it is, without a request.
async::Task<Result<kube::Object>> take_over(Pass& pass, kube::Ref ref, kube::Object live);

/// What status keeps of the seal key, to know it again: 16 hex digits of a hash of 32 random bytes
/// and the cluster's UID, from which nobody finds the key.
std::string seal_key_fingerprint(const api::Cluster& cluster, const Sensitive<std::string>& key);
/// Whether `kept` is that of `key`, written for this cluster in either API group.
bool fits_seal_key(const api::Cluster& cluster,
                   const Sensitive<std::string>& key,
                   std::string_view kept);

/// Asks one server, and keeps its answer in `kept`: the cluster's memory of the servers of its
/// colour.
async::Task<void> ask_again(Pass& pass,
                            PodView pod,
                            std::map<int, ServerMemory>& kept,
                            bool about_setup);

/// A token that may write to the cluster's Raft log: from <c>-root-token, or a login of the
/// operator where it has a role.
async::Task<Result<bao::Token>> operator_token(Pass& pass, bao::Endpoint at);
/// The same with how it was obtained. A failure is not noted on the pass.
async::Task<Result<servers::OperatorLogin>> operator_login(Pass& pass, bao::Endpoint at);

/// At the end of a pass: how far the move to another seal is.
async::Task<void> note_seal_change(Pass& pass);
/// The part of that which says whether the data has the new seal by now.
void note_seal_of_data(Pass& pass);
void note_key_rotation(Pass& pass);

}  // namespace baokeeper::workload
