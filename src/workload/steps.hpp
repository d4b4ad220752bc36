// The steps of a pass. steps.cpp has their order. A step that fails reports a problem and lets the
// others run, unless they need what it makes.
//
// A new step is a function in its feature's folder, a line here, a row in steps.cpp and a scenario.
#pragma once

#include "pass.hpp"

namespace baokeeper::workload {

enum class Next {
  Continue,
  Stop,   // skip the remaining steps, and write status
  Again,  // an earlier step has new work: start another round at the next barrier
};

inline Next continue_if(bool condition) { return condition ? Next::Continue : Next::Stop; }

/// Runs all steps that apply to the cluster.
async::Task<void> run_steps(Pass& pass);

/// Checks spec. A running cluster whose spec is invalid goes on with the last valid one.
async::Task<Next> step_validation(Pass& pass);
/// Adopts the status and the objects that the cluster had in the API's other group.
async::Task<Next> step_former_group(Pass& pass);
/// Holds back an edit until its images are verified and its plugins fit.
async::Task<Next> step_images_and_plugins(Pass& pass);
/// Finds out whether a restore holds the cluster.
async::Task<Next> step_restore_hold(Pass& pass);
/// Adds the finalizer.
async::Task<Next> step_finalizer(Pass& pass);
/// Records the version that the pods run, or recovers status from the volumes.
async::Task<Next> step_release(Pass& pass);
/// Decides whether spec.restoreFrom acts, and starts over after a correction.
async::Task<Next> step_prepare_restore_from(Pass& pass);
/// Moves the data to another seal. It stops while the servers' seal is not known.
async::Task<Next> step_seal_change(Pass& pass);
/// Updates the records on the data PVCs, before any server changes.
async::Task<Next> step_data_records(Pass& pass);
/// Gives the static seal another key. It stops until the Secrets for that exist.
async::Task<Next> step_key_rotation(Pass& pass);

/// Issues or checks the CA and the server certificate.
async::Task<Next> step_certificates(Pass& pass);
/// Provides the static seal's key, or checks the credentials of another seal.
async::Task<Next> step_seal_key(Pass& pass);
/// Records audit devices before a pod gets them. It stops if that fails.
async::Task<Next> step_audit(Pass& pass);
/// Checks the objects that spec names for the pods, and holds the template back without them.
async::Task<Next> step_references(Pass& pass);
/// Labels the servers whose nodes must not get the majority.
async::Task<Next> step_spread(Pass& pass);
/// Applies every rendered object, and deletes those that must not exist.
async::Task<Next> step_objects(Pass& pass);
/// Opens the way to the API server where Cilium enforces network policies.
async::Task<Next> step_cilium_policy(Pass& pass);
/// Applies the objects of a blue-green upgrade's new servers.
async::Task<Next> step_green(Pass& pass);
/// Adopts retired servers that Velero has restored.
async::Task<Next> step_restored_servers(Pass& pass);
/// Notifies waiting pods that ConfigMap NAME-members lets them start.
async::Task<Next> step_named(Pass& pass);
/// Asks the servers for their health, when something depends on it.
async::Task<Next> step_servers(Pass& pass);
/// Reports servers whose disk or audit device hangs.
async::Task<Next> step_serving(Pass& pass);
/// Reports a server whose data differs from the leader's.
async::Task<Next> step_overwritten_data(Pass& pass);
/// Reports a seal that the running servers can no longer use.
async::Task<Next> step_seal_health(Pass& pass);
/// Counts the leases after a server was killed for memory.
async::Task<Next> step_memory_kills(Pass& pass);
/// Reports servers whose node does not respond.
async::Task<Next> step_lost_nodes(Pass& pass);
/// Corrects the label by which Services find the leader.
async::Task<Next> step_active_label(Pass& pass);
/// Unseals servers that were started with two seals.
async::Task<Next> step_unseal(Pass& pass);
/// Makes the StatefulSet controller retry a pod that it has not created.
async::Task<Next> step_missing_pods(Pass& pass);
/// Lets a server start on an empty volume, once its old peer has left Raft.
async::Task<Next> step_empty_volumes(Pass& pass);
/// Reports full volumes, and moves leadership away from them.
async::Task<Next> step_room(Pass& pass);
/// Restores the snapshot of spec.restoreFrom into the empty server.
async::Task<Next> step_restore_from(Pass& pass);
/// Initializes the cluster, once.
async::Task<Next> step_initialization(Pass& pass);
/// Repairs or reports servers that cannot join by themselves.
async::Task<Next> step_membership(Pass& pass);
/// Removes the servers that spec no longer asks for.
async::Task<Next> step_shrink(Pass& pass);
/// Creates the logins of the operator and its Jobs where no self-initialisation did.
async::Task<Next> step_create_login(Pass& pass);
/// Creates them again for a site with a peer, where OpenBao refuses them.
async::Task<Next> step_site_login(Pass& pass);
/// Brings a former root token back when a restore has brought its data back.
async::Task<Next> step_former_tokens(Pass& pass);
/// Makes the logins in the data of spec.restoreFrom trust this Kubernetes.
async::Task<Next> step_rebind_logins(Pass& pass);
/// Sends the Raft autopilot settings.
async::Task<Next> step_autopilot(Pass& pass);
/// Sends the API server's signing keys to the operator's login.
async::Task<Next> step_login_keys(Pass& pass);
/// Reports a cluster to which nobody can ever log in.
async::Task<Next> step_sign_in(Pass& pass);
/// Restarts servers one by one for a changed pod template.
async::Task<Next> step_rollout(Pass& pass);
/// Restarts servers that caught up by a snapshot.
async::Task<Next> step_stale_cache(Pass& pass);
/// Reconciles the servers that never vote.
async::Task<Next> step_read_replicas(Pass& pass);
/// Expands PVCs that are smaller than spec asks for.
async::Task<Next> step_storage(Pass& pass);
/// Expands the PVCs that each server has for audit files.
async::Task<Next> step_audit_claims(Pass& pass);
/// Removes Argo CD's tracking label from the data PVCs, and writes their records.
async::Task<Next> step_claims(Pass& pass);
/// Sets the maintenance annotation on pods.
async::Task<Next> step_maintenance(Pass& pass);
/// Applies the routes of the Gateway API.
async::Task<Next> step_gateway(Pass& pass);
/// Lets the servers review tokens.
async::Task<Next> step_token_review(Pass& pass);
/// Reports a load balancer or node port that the network policy admits nobody from.
async::Task<Next> step_clients_admitted(Pass& pass);
async::Task<Next> step_copy_isolated(Pass& pass);
/// Reports mounts that cannot reach their identity provider or database, or review tokens.
async::Task<Next> step_mounts(Pass& pass);
/// Reports a revocation whose manifest is deleted.
async::Task<Next> step_revocations(Pass& pass);
/// Promotes and demotes, so that exactly the servers of spec.replicas vote.
async::Task<Next> step_votes(Pass& pass);
/// Revokes the login with which mounts and votes were read.
async::Task<Next> step_end_shared_login(Pass& pass);
/// Reports servers that run and receive no writes.
async::Task<Next> step_replication(Pass& pass);
/// Copies the ConfigMap with the CA into the namespaces of clients.
async::Task<Next> step_connection_copies(Pass& pass);
/// Applies the ServiceMonitor.
async::Task<Next> step_service_monitor(Pass& pass);
/// Checks that the leader has a certificate from the ACME directory.
async::Task<Next> step_acme(Pass& pass);
/// Reports servers that are older than a Secret which they read at their start.
async::Task<Next> step_startup_secrets(Pass& pass);

/// Writes status, Events and metrics.
async::Task<Next> step_status(Pass& pass);

/// Carries out spec.deletionPolicy and removes the finalizer.
async::Task<Next> step_deletion(Pass& pass);
/// Reports what the deletion waits for.
async::Task<Next> step_deletion_status(Pass& pass);

// Parts of steps that have a file of their own.

/// False: an image of spec may not be started, or its registry has not answered yet.
async::Task<bool> check_images(Pass& pass);
/// False: an edit of the plugins does not fit the catalog or the mounts, or that is not known yet.
async::Task<bool> check_plugins(Pass& pass);
async::Task<void> check_seal_credentials(Pass& pass);
/// What condition Ready has to know of the votes, also where step_votes did not run.
void note_votes(Pass& pass);

}  // namespace baokeeper::workload
