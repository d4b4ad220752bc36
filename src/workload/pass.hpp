// One pass over one cluster: what it works on, and its steps in order. Each step is a file; a step
// that fails notes a problem and lets the others go on, unless they need what it makes. Lifetime: a
// local of Reconciler::reconcile, which awaits every step.
//
// A new step is a file step_<noun>.cpp, a line in the list below and one in reconcile.cpp, and a
// scenario.
#pragma once

#include "known_views.hpp"
#include "memory.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/status/summary.hpp"
#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/workload/services.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

struct Pass {
  Services& services;
  Memory& memory;
  api::Cluster cluster;
  status::WorkloadStatus workload;  // what this pass will have written at its end
  status::Facts facts;
  bool as_accepted = false;       // today's spec is refused: `cluster` has the one before it
  bool held = false;              // by a restore: it is only looked at
  bool first_life = false;        // nothing of this cluster was ever made: reads can be skipped
  bool full = false;              // slow pass: Secrets are read again, servers asked
  bool asked = false;             // ... because an annotation changed, or this process is new to it
  bool compares_indexes = false;  // a server was behind the leader a minute ago: is it still there?
  bool reads_secrets =
      false;               // Secrets that pods mount are read again: a slow pass, or a pod waits
  bool tls_ready = false;  // what the StatefulSet's pods mount is there
  bool seal_ready = false;
  bool root_token_known = false;   // its Secret was seen, or looked for, in this pass
  bool rendered = false;           // the objects step ran to its end
  bool as_spec_says = false;       // ... and the live template is what today's spec renders
  bool settings_in_place = false;  // ... or at least was rendered from the same settings
  bool traffic_placed = false;     // no client is sent to other servers than those that serve
  bool held_back = false;          // the StatefulSet waits for what its pods mount
  bool saw_read_replicas = false;  // their step has run
  std::string restart_waits;       // what a restart of servers waits for
  std::optional<int> partition;    // the rollout's decision, for the next rendering
  std::optional<int> scale_to;     // the same of a server that has left
  bool on_delete = false;          // the same: pods that are deleted get the newest template
  bool knows_too_little = false;   // to say that a trouble is over; another pass follows
  bool forbidden = false;          // the API server refused the operator a right
  bool again = false;              // a step changed what an earlier step depends on
  std::optional<Error> error;      // the API server let us down: retry with backoff
  std::optional<async::Duration> wake;
  mutable KnownViews<StatefulSetView> known_sets{};
  mutable KnownViews<PodView> known_pods{};
  mutable KnownViews<std::pair<int, ClaimView>> known_claims{};
  mutable KnownViews<std::set<std::string>> known_members{};
  mutable KnownViews<StatefulSetView> known_green_sets{};
  mutable KnownViews<PodView> known_green_pods{};
  std::optional<async::Duration> look;

  /// Look again after `delay`, or earlier.
  void wake_after(async::Duration delay) {
    if (!wake || delay < *wake) {
      wake = delay;
    }
  }
  /// Look again after `delay` for what no watch tells; rarer, the longer nothing changes.
  void look_after(async::Duration delay) {
    if (!look || delay < *look) {
      look = delay;
    }
  }
  /// Notes what is wrong with the cluster.
  void problem(Reason reason, std::string message, bool needs_person = false);
  /// Whether status tells of a problem with this reason.
  bool has_told(const Reason& reason) const {
    return workload.last_error && workload.last_error->reason == reason;
  }
  /// Whether `what` has been so for `patience`; "" = it is not so. Wakes when it will have been.
  /// One that status already tells of under `reason` has lasted: an operator that comes new to it
  /// does not take it back first.
  bool lasts(const std::string& reason, std::string what, async::Duration patience);
  /// The same for a timer whose `key` is not the `reason` that the problem is reported with.
  bool lasts_as(const std::string& key,
                const Reason& reason,
                std::string what,
                async::Duration patience);
  /// Notes a failed call; only the first counts. Conflicts and lost answers just make the pass run
  /// again.
  void failed(const Error& why, const std::string& what);
  /// The cluster as the API server has it after a write. A spec that is refused does not come back,
  /// and one that was edited meanwhile waits for the next pass, which validates it.
  void take(api::Cluster written);
  /// An Event on the cluster.
  void event(bool warning, Reason reason, std::string action, std::string note);
  /// What decisions read: stores, memory and spec, of one moment.
  Observation observe() const;
  /// Where server `pod` answers.
  bao::Endpoint endpoint(const PodView& pod) const;
  kube::Ref ref(const kube::Resource& resource, std::string name) const {
    return {resource, {cluster.key.namespace_, std::move(name)}};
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

// The steps, in their order. REQUIRES of each: the ones before it ran.

/// Finalizer, validation, release. False: nothing else may be done in this pass.
async::Task<bool> step_admission(Pass& pass);
/// What the cluster was and had in the API's other group. False: nothing may be done.
async::Task<bool> step_former_group(Pass& pass);
/// CA and server certificate.
async::Task<void> step_certificates(Pass& pass);
/// Signatures of the images that spec asks for. False: something may not be started with them, or
/// the answer is not here yet.
async::Task<bool> step_images(Pass& pass);
/// Whether an edit of the plugins fits the catalog and the mounts. False: it does not, or that is
/// not known yet.
async::Task<bool> step_plugins(Pass& pass);
/// Whether the data moves to another seal now. False: it is not known which seal the servers need,
/// so nothing may be rendered.
async::Task<bool> step_seal_change(Pass& pass);
/// Whether the static seal gets another key now. False: a Secret that the servers need for it is
/// not in place yet, so nothing may be rendered.
async::Task<bool> step_key_rotation(Pass& pass);
/// What the servers unseal with: the static seal's key, or the credentials of another.
async::Task<void> step_seal_key(Pass& pass);
async::Task<void> step_seal_credentials(Pass& pass);
/// Every rendered object, and what must not exist.
async::Task<void> step_objects(Pass& pass);
/// The way to the API server where Cilium enforces the network policies.
async::Task<void> step_cilium_policy(Pass& pass);
/// What a blue-green upgrade puts beside the serving servers.
async::Task<void> step_green(Pass& pass);
/// Tells waiting servers that they may start, once <c>-members names them.
async::Task<void> step_named(Pass& pass);
/// Asks the servers, when something depends on their answers.
async::Task<void> step_servers(Pass& pass);
/// Puts the label right by which Services find the leader.
async::Task<void> step_active_label(Pass& pass);
/// Opens servers that were started with two seals.
async::Task<void> step_unseal(Pass& pass);
/// Reminds the StatefulSet's controller of a pod that it has not made.
async::Task<void> step_missing_pods(Pass& pass);
/// Servers that wait in front of an empty volume.
async::Task<void> step_empty_volumes(Pass& pass);
/// Data volumes that get full, and a leader that cannot serve.
async::Task<void> step_room(Pass& pass);
/// Initialises the cluster, once.
async::Task<void> step_initialization(Pass& pass);
/// Servers that cannot come in by themselves.
async::Task<void> step_membership(Pass& pass);
/// Servers that spec does not ask for any more.
async::Task<void> step_shrink(Pass& pass);
/// Restarts for a changed template.
async::Task<void> step_rollout(Pass& pass);
/// Servers that caught up by a snapshot.
async::Task<void> step_stale_cache(Pass& pass);
/// Servers that never vote.
async::Task<void> step_read_replicas(Pass& pass);
/// Raft autopilot settings.
async::Task<void> step_autopilot(Pass& pass);
/// Whether anybody can ever log in to a cluster that initialises itself.
async::Task<void> step_sign_in(Pass& pass);
/// The API server's signing keys, for the login of clusters that initialised themselves.
async::Task<void> step_login_keys(Pass& pass);
/// Routes of the Gateway API.
async::Task<void> step_gateway(Pass& pass);
/// What Prometheus finds the servers by.
async::Task<void> step_service_monitor(Pass& pass);
/// Whether clients get the certificate of an ACME directory.
async::Task<void> step_acme(Pass& pass);
/// Volumes that are smaller than spec asks for.
async::Task<void> step_storage(Pass& pass);
/// Data volumes lose what makes them look like a part of somebody's application.
async::Task<void> step_claims(Pass& pass);
/// Records that the volumes have already are brought up to date, before servers change.
async::Task<void> update_records(Pass& pass);
/// The maintenance annotation on pods.
async::Task<void> step_maintenance(Pass& pass);
/// Deletion by policy; the other steps do not run.
async::Task<void> step_deletion(Pass& pass);
/// What a deletion waits for.
async::Task<void> step_deletion_status(Pass& pass);
/// Status, Events on transitions, metrics.
async::Task<void> step_status(Pass& pass);

/// A blue-green upgrade is under way, or may be, where its phase says nothing; or votes move
/// between these servers and those that spec.moveFrom names. What runs stays as it was, whatever
/// spec says.
bool is_frozen(const api::Cluster& cluster);

/// A rolling upgrade runs, or has failed after servers may have got another version. One that
/// failed before that leaves spec.replicas in force: another number may be what it needs.
bool upgrade_holds_replicas(const api::Cluster& cluster);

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

/// A token that may write to the cluster's Raft log: from <c>-root-token, or a login of the
/// operator where self-init made its role.
async::Task<Result<bao::Token>> operator_token(Pass& pass, bao::Endpoint at);

/// At the end of a pass: how far the move to another seal is.
void note_seal_change(Pass& pass);
/// The part of that which says whether the data has the new seal by now.
void note_seal_of_data(Pass& pass);
void note_key_rotation(Pass& pass);

}  // namespace baokeeper::workload
