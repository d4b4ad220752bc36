// Decides whether spec.restoreFrom acts, before anything of the cluster is made. It acts only on a
// cluster that has no volumes, or whose volumes a person has declared lost. Stage Empty in status,
// and in the record on the volumes, says that it has begun.
//
// In that stage no Service has ever sent a client to the server, so its volume holds nothing that
// the bucket lacks. That makes every correction simple: after an edit of what the server was made
// with (seal, key, version, audit files), or when the cluster has lost its status, server 0 gets a
// new volume and everything begins again.
#include "../objects/write_object.hpp"
#include "../return/data_record.hpp"
#include "../seal/brought_keys.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../storage/data_claims.hpp"
#include "../ways.hpp"
#include "own_restore.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::seconds kAwaitKey{5};
constexpr std::size_t kMadeWithDigits = 16;

/// Nothing: the volumes could not be listed.
async::Task<std::optional<bool>> has_no_data(Pass& pass) {
  const status::WorkloadStatus& workload = pass.workload;
  if (workload.returning || !workload.initialization_started_at.empty()) {
    co_return false;
  }
  const auto claims = co_await list_data_claims(pass);
  if (!claims) {
    co_return std::nullopt;
  }
  co_return claims->empty();
}

/// The static seal's key is never made here: only the former cluster's opens the snapshot.
/// Nothing: it is not there, which is noted.
async::Task<std::optional<Sensitive<std::string>>> former_seal_key(Pass& pass) {
  if (!api::has_static_seal(pass.cluster)) {
    co_return Sensitive<std::string>();
  }
  const std::string name = api::unseal_key_name(pass.cluster);
  const auto read = co_await read_secret(pass, name);
  if (read.state == SecretRead::State::Ours) {
    const auto none = Sensitive<std::string>();
    co_return Sensitive<std::string>(secret_value(read.object, "key").value_or(none).reveal() +
                                     secret_value(read.object, "key-id").value_or(none).reveal());
  }
  if (read.state == SecretRead::State::Failed) {
    co_return std::nullopt;
  }
  pass.problem(stalling(
      "RestoreFromKeyMissing",
      fmt::format(
          "spec.restoreFrom needs the former cluster's unseal key, but Secret {0} {1}. Apply "
          "the recovery kit, or run: kubectl -n {2} create secret "
          "generic {0} --from-file=key && kubectl -n {2} label secret {0} {3}={4}",
          name,
          read.state == SecretRead::State::Missing ? "does not exist"
                                                   : "lacks this cluster's label",
          pass.cluster.key.namespace_,
          api::kClusterLabel,
          pass.cluster.key.name),
      {way::repair()}));
  pass.requeue_after(kAwaitKey);
  co_return std::nullopt;
}

/// With spec.unseal.credentialsSecretRef the operator copies the key from there.
async::Task<std::optional<Sensitive<std::string>>> key_of_server(Pass& pass) {
  const bool is_named =
      api::has_static_seal(pass.cluster) &&
      !text_at(pass.cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name).empty();
  if (is_named) {
    co_return co_await key_to_take(pass);
  }
  co_return co_await former_seal_key(pass);
}

/// All of spec counts but what changes nothing in the server.
std::string made_with(const api::Cluster& cluster, const Sensitive<std::string>& key) {
  kube::Object spec = cluster.spec;
  for (const auto* field : schema::Fields{&schema::kSpec.restoreFrom,
                                          &schema::kSpec.backup,
                                          &schema::kSpec.network,
                                          &schema::kSpec.replicas,
                                          &schema::kSpec.paused,
                                          &schema::kSpec.maintenance,
                                          &schema::kSpec.deletionPolicy}) {
    erase_at(spec, *field);
  }
  return sha256_hex(cluster.uid + "\n" + kube::canonical_text(spec) + "\n" + key.reveal())
      .substr(0, kMadeWithDigits);
}

/// What the Job has chosen, while the restore exists: a person may delete it at any time.
async::Task<bool> note_snapshot(Pass& pass, api::Restore restore) {
  status::RestoreFromStatus& state = pass.workload.restore_from;
  const auto& claim = restore.status.submission_claim;
  if (!claim || state.origin.empty() || restore.replaces() != state.origin) {
    co_return true;
  }
  const status::RestoreFromStatus before = state;
  state.snapshot_key = claim->key.empty() ? restore.source().key : claim->key;
  state.recovery_login = claim->recovery_login;
  if (const auto from = api::restore_from(pass.cluster)) {
    state.former = from->former.namespace_ + "/" + from->former.name;
  }
  if (!is_wanted(pass, restore)) {
    state.made_with =
        api::kStartOver;  // the server may get a snapshot that is not asked for any more
  }
  if (state == before) {
    co_return true;
  }
  co_return co_await persist(pass);
}

/// Deletes the volume of server 0 only if the API server, not a watch, says that neither the
/// cluster nor that volume has ever been opened to clients. True: it is gone.
async::Task<bool> discard_volume(Pass& pass) {
  kube::Ref ref = pass.ref(kube::kPersistentVolumeClaims, api::volume_claim_name(pass.cluster, 0));
  const auto claim = co_await pass.services.api.get(ref);
  if (!claim || kube::is_deleting(*claim)) {
    co_return claim.is(ErrorKind::NotFound);
  }
  const auto record = record_on(*claim);
  const bool unused =
      record ? !kube::flag_at(record->status, {"initialized"})
             : pass.cluster.has_uid(kube::annotation_of(*claim, api::kOwnerUidAnnotation));
  if (!unused) {
    pass.problem(stalling(
        "VolumesOfAnotherLife",
        fmt::format("spec.restoreFrom has to start over, but PVC {} may hold data.", ref.key.name),
        {way::remove("pvc/" + ref.key.name, "Only if that data is not needed")}));
    co_return false;
  }
  const std::string name = ref.key.name;
  const bool deleted = co_await remove_by_uid(
      pass,
      std::move(ref),
      std::string(kube::uid_of(*claim)),
      servers::vouch<servers::Ground::Unused>(servers::Change::Retire, name));
  if (deleted) {
    pass.audit("VolumeDeleted", {{"claim", name}, {"reason", "RestoreFromStartsOver"}});
    pass.event(false,
               "RestoreFromStartsOver",
               "Initialize",
               fmt::format("The cluster changed before it had its data, so it starts over. "
                           "PersistentVolumeClaim {}, which no client has used, is replaced.",
                           name));
  }
  co_return false;
}

/// The StatefulSet goes too, so that no pod starts from the earlier template. True: all is gone.
async::Task<bool> discard_server(Pass& pass) {
  const auto live =
      co_await pass.services.api.get(pass.ref(kube::kOpenBaoClusters, pass.cluster.key.name));
  if (!live || kube::resource_version_of(*live) != pass.cluster.resource_version) {
    co_return false;
  }
  const Observation& seen = pass.observe();
  if (seen.stateful_set) {
    kube::Ref set = pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster));
    forget_made(pass, set);
    co_await remove_by_uid(pass, std::move(set), seen.stateful_set->uid);
    co_return false;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (!pod.deleting) {  // Velero brings pods back without their owner
      co_await remove_by_uid(
          pass,
          pass.ref(kube::kPods, pod.name),
          pod.uid,
          servers::vouch<servers::Ground::Unused>(servers::Change::Retire, pod.name));
    }
  }
  if (!seen.pods.empty()) {
    co_return false;
  }
  co_return co_await discard_volume(pass);
}

/// Forgets the server of before, and records what the next one is made with.
async::Task<void> begin_with(Pass& pass, std::string hash) {
  std::vector<std::string> secrets{api::interim_token_name(pass.cluster)};
  if (api::has_static_seal(pass.cluster) &&
      !text_at(pass.cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name).empty()) {
    secrets.push_back(api::unseal_key_name(pass.cluster));
  }
  for (const std::string& name : secrets) {
    const auto read = co_await read_secret(pass, name);
    // A seal key goes only where the operator has copied it for the server that was discarded.
    const bool is_copy =
        !pass.workload.restore_from.made_with.empty() && pass.workload.accepted_loss.empty() &&
        pass.cluster.has_uid(kube::annotation_of(read.object, api::kOwnerUidAnnotation));
    if (read.state == SecretRead::State::Ours && (name == secrets.front() || is_copy)) {
      co_await drop_secret(pass, read.object, "RestoreFromStartsOver");
    }
  }
  if (pass.error) {
    co_return;
  }
  status::WorkloadStatus& workload = pass.workload;
  workload.restore_from = {.stage = std::string(api::kStageEmpty), .made_with = std::move(hash)};
  workload.initialization_started_at.clear();
  workload.initialization_volume.clear();
  workload.seal_refusal.clear();
  workload.seal_key.clear();
  workload.seal_key_id.clear();
  pass.memory.seal = {};
  pass.memory.health.servers.clear();
  pass.services.oidc.look_again();  // the restore's Job logs in with today's signing key
  co_await persist(pass);
}

}  // namespace

async::Task<Next> step_prepare_restore_from(Pass& pass) {
  const status::RestoreFromStatus& state = pass.workload.restore_from;
  const bool asked = api::restore_from(pass.cluster).has_value();
  const bool begun = state.stage == api::kStageEmpty;
  if (pass.workload.initialized || (!begun && (!asked || !state.stage.empty() || pass.held))) {
    co_return Next::Continue;
  }
  if (!begun) {
    const auto empty = co_await has_no_data(pass);
    if (empty != true) {
      co_return continue_if(empty.has_value());
    }
  }
  const auto restore = own_restore(pass);
  if (restore && begun) {
    const bool noted = co_await note_snapshot(pass, *restore);
    if (!noted) {
      co_return Next::Stop;
    }
  }
  const auto key = co_await key_of_server(pass);
  if (!key) {
    co_return Next::Stop;
  }
  std::string hash = made_with(pass.cluster, *key);
  const bool fits = hash == state.made_with;
  if (!fits && !asked) {
    note_field_removed(pass);
    co_return Next::Stop;
  }
  if (restore && !restore->deleting && (!fits || !is_wanted(pass, *restore))) {
    co_await remove_by_uid(pass, pass.ref(kube::kOpenBaoRestores, restore->key.name), restore->uid);
  }
  if (fits) {
    co_return Next::Continue;
  }
  pass.facts.progress = "The cluster prepares for the snapshot that spec.restoreFrom names.";
  pass.requeue_after(std::chrono::milliseconds{500});
  bool is_clear = !restore && !pass.held;
  if (is_clear && !state.made_with.empty()) {
    is_clear = co_await discard_server(pass);
  }
  if (is_clear) {
    co_await begin_with(pass, std::move(hash));
    pass.requeue_after(async::Duration::zero());  // a corrected version is chosen before this step
  }
  co_return Next::Stop;
}

}  // namespace baokeeper::workload
