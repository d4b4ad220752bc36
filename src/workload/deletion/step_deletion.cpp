// What is left after a cluster is deleted is the person's choice (spec.deletionPolicy). Retain:
// volumes stay, and so do the Secrets that open them. DeletePVCs and DeleteAll: volumes go, after
// the servers are gone, by UID, and then those Secrets, unless backups need them. However the
// cluster is deleted (the garbage collector is first in a foreground deletion), none of these has
// an owner. Deletion works while paused and with a spec that could not run: nobody's namespace
// hangs because of us.
#include "../access/shared_objects.hpp"
#include "../return/copy_policy.hpp"
#include "../seal/seal_key_copy.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "deletion_in_move.hpp"
#include "keys_of_backups.hpp"
#include "proof_of_no_data.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/restore_from/recovery_login.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::workload {
namespace {

/// The Secrets that have no owner, and so stay until they are deleted here.
std::vector<std::string> lasting_secrets(const api::Cluster& cluster) {
  std::vector<std::string> names{api::root_token_name(cluster),
                                 api::tls_ca_name(cluster),
                                 api::unseal_key_name(cluster),
                                 api::unseal_key_next_name(cluster),
                                 api::unseal_key_previous_name(cluster),
                                 api::seal_credentials_name(cluster),
                                 api::unseal_key_copy_name(cluster),
                                 api::unseal_key_next_copy_name(cluster)};
  if (!api::has_static_seal(cluster) && api::wants_recovery_login(cluster)) {
    names.push_back(api::recovery_login_name(cluster));
  }
  return names;
}

/// The seal key whose Secret is gone while the operator still knows it, or its copy is there: the
/// volumes are worth nothing without. A namespace that ends takes nothing in, and must not be held
/// up by it.
async::Task<bool> bring_key_back(Pass& pass) {
  const bool recalled = co_await recall_seal_key(pass);
  if (!recalled || !pass.memory.seal.key_known) {
    co_return recalled;
  }
  resources::Desired desired = known_seal_key(pass);
  const auto made = co_await pass.create(desired.ref, std::move(desired.body));
  if (!made && is_transient(made.error().kind)) {
    pass.failed(made.error(), "The seal key could not be retained");
    co_return false;
  }
  if (made) {
    pass.audit("UnsealKeyRestored");
  }
  co_return true;
}

/// Without an owner the garbage collector leaves a Secret alone. False: not done yet.
async::Task<bool> retain_secrets(Pass& pass) {
  for (const auto& name : lasting_secrets(pass.cluster)) {
    auto read = co_await read_secret(pass, name);
    bool kept = read.state != SecretRead::State::Failed;
    if (read.state == SecretRead::State::Ours) {
      kube::Object secret = std::move(read.object);
      if (had_backups(pass) && opens_backups(pass.cluster, name)) {
        kept = co_await keep_for_backups(pass, std::move(secret));
      } else {
        kept = co_await keep_secret(pass, std::move(secret));
      }
    } else if (read.state == SecretRead::State::Missing &&
               name == api::unseal_key_name(pass.cluster)) {
      kept = co_await bring_key_back(pass);
    }
    if (!kept) {
      co_return false;
    }
  }
  co_return true;
}

async::Task<bool> remove(Pass& pass, kube::Ref ref, std::string uid) {
  kube::DeleteOptions options;
  options.permit =
      servers::vouch<servers::Ground::Disposed>(servers::Change::Retire, ref.key.name).server();
  options.uid = std::move(uid);
  options.propagation = "Background";
  co_return co_await pass.remove(std::move(ref), std::move(options));
}

/// How long the StatefulSet controller may still act on a StatefulSet that is gone: it reads a
/// cache, too, and may make a pod and its volume for a moment longer.
constexpr std::chrono::seconds kControllerLag{2};

/// A data or audit volume of this cluster, whichever of its StatefulSets it was made for: those
/// that an upgrade has retired go with the cluster, too.
std::optional<std::pair<int, ClaimView>> claim_of_any_revision(const api::Cluster& cluster,
                                                               const kube::Object& object) {
  constexpr std::string_view kPrefix = "data-";
  const auto name = kube::text_at(object, {"metadata", "name"});
  if (api::is_audit_claim(cluster, name)) {
    ClaimView view;
    view.name = name;
    view.uid = kube::uid_of(object);
    view.deleting = kube::is_deleting(object);
    view.owner_uid = kube::annotation_of(object, api::kOwnerUidAnnotation);
    return std::pair{0, std::move(view)};
  }
  if (!name.starts_with(kPrefix)) {
    return std::nullopt;
  }
  if (api::is_read_replica(cluster, name.substr(kPrefix.size()))) {
    return servers::view_claim(object,
                               name.substr(kPrefix.size(), name.rfind('-') - kPrefix.size()));
  }
  const auto revision = api::revision_of_pod(cluster, name.substr(kPrefix.size()));
  return revision ? servers::view_claim(object, api::stateful_set_name(cluster, *revision))
                  : std::nullopt;
}

/// What goes with the cluster: everything of its name, or only what was made for this very object.
enum class Whose { Everybodys, Own };

/// The claims as the API server shows them now. A volume that no watch has told of yet must not
/// stay behind, or a cluster of the same name would start on it.
async::Task<bool> delete_claims(Pass& pass, Whose whose) {
  kube::ListOptions options;
  options.label_selector = api::cluster_selector(pass.cluster.key.name);
  auto page = co_await pass.services.api.list(
      kube::kPersistentVolumeClaims, pass.cluster.key.namespace_, std::move(options));
  if (!page) {
    pass.failed(page.error(), "The PersistentVolumeClaims could not be listed");
    co_return false;
  }
  const kube::ListPage listed = std::move(page).value();
  for (const auto& object : listed.items) {
    const auto claim = claim_of_any_revision(pass.cluster, object);
    const bool another = claim && !pass.cluster.has_uid(claim->second.owner_uid);
    if (!claim || claim->second.deleting || (whose == Whose::Own && another)) {
      continue;
    }
    pass.audit("VolumeDeleted", {{"claim", claim->second.name}});
    const bool done = co_await remove(
        pass, pass.ref(kube::kPersistentVolumeClaims, claim->second.name), claim->second.uid);
    if (!done) {
      co_return false;
    }
  }
  co_return true;
}

/// Those that are there: the one that serves, and what an upgrade under way has beside it.
std::vector<std::string> stateful_sets(const Pass& pass) {
  std::vector<std::string> names;
  const kube::Store& store = pass.services.store;
  const kube::Ref serving = pass.ref(kube::kStatefulSets, api::stateful_set_name(pass.cluster));
  if (store.find(serving.resource, serving.key) != nullptr) {
    names.push_back(serving.key.name);
  }
  for (const auto* cached : store.of_cluster(pass.cluster.key, kube::kStatefulSets)) {
    if (cached->name() != serving.key.name && cached->controller_uid() == pass.cluster.uid) {
      names.emplace_back(cached->name());
    }
  }
  return names;
}

/// The cache may still have a cluster that an earlier pass has let go. Secrets and volumes of its
/// name may be the next cluster's by now.
async::Task<bool> still_exists(Pass& pass) {
  const auto live =
      co_await pass.services.api.get(pass.ref(kube::kOpenBaoClusters, pass.cluster.key.name));
  if (!live && !live.is(ErrorKind::NotFound)) {
    pass.failed(live.error(), "The cluster could not be read");
  }
  co_return live.ok() && kube::uid_of(*live) == pass.cluster.uid;
}

/// StatefulSet first, then its pods have to be gone. False: not done yet, an event will tell.
async::Task<bool> end_servers(Pass& pass) {
  const std::vector<std::string> sets = stateful_sets(pass);
  for (const auto& set : sets) {
    pass.memory.deletion.stateful_set_gone.reset();
    kube::Ref ref = pass.ref(kube::kStatefulSets, set);
    const auto* live = pass.services.store.find(ref.resource, ref.key);
    if (live != nullptr && !live->deleting() && live->controller_uid() == pass.cluster.uid) {
      std::string uid(live->uid());
      co_await remove(pass, std::move(ref), std::move(uid));
    }
  }
  if (!sets.empty()) {
    pass.facts.progress = fmt::format(
        "StatefulSet {} to be gone; if it has finalizers, remove them", fmt::join(sets, ", "));
    co_return false;
  }
  std::string names;
  for (const auto* pod : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    if (api::revision_of_pod(pass.cluster, pod->name()) ||
        api::is_read_replica(pass.cluster, pod->name())) {
      names.append(names.empty() ? "" : ", ").append(pod->name());
    }
  }
  if (!names.empty()) {
    pass.facts.progress = fmt::format(
        "these pods to end: {}. Where a node is gone for good, kubectl "
        "delete pod NAME --force lets it go on",
        names);
    pass.poll_after(std::chrono::seconds{10});
  }
  co_return names.empty();
}

/// A copy's NetworkPolicy goes after its servers. Servers that a person orphans keep it.
bool must_end_before_policy(const Pass& pass) {
  return has_policy_of_copy(pass) && !pass.cluster.has_finalizer("orphan") &&
         std::ranges::all_of(stateful_sets(pass), [&pass](const std::string& name) {
           const auto* set =
               pass.services.store.find(kube::kStatefulSets, {pass.cluster.key.namespace_, name});
           return set->controller_uid() == pass.cluster.uid;
         });
}

/// The servers first. False as above.
async::Task<bool> delete_volumes(Pass& pass, Whose whose) {
  const bool ended = co_await end_servers(pass);
  if (!ended) {
    co_return false;
  }
  auto& gone = pass.memory.deletion.stateful_set_gone;
  const async::TimePoint now = pass.services.clock.now();
  gone = gone.value_or(now);
  if (now - *gone < kControllerLag) {
    pass.requeue_after(*gone + kControllerLag - now);
    co_return false;
  }
  const bool exists = co_await still_exists(pass);
  if (!exists) {
    co_return false;
  }
  co_return co_await delete_claims(pass, whose);
}

/// After the volumes, or a volume could be left without its key. What an earlier cluster of this
/// name retained goes, too: nobody else would ever delete it. What opens backups stays.
/// False: not done yet.
async::Task<bool> delete_secrets(Pass& pass, Whose whose) {
  // Whose::Own is for a cluster that is proven to have had no data, and so no backups.
  const bool keeps = whose == Whose::Everybodys && had_backups(pass);
  if (keeps) {
    const bool retained = co_await retain_secrets(pass);
    if (!retained) {
      co_return false;
    }
  }
  std::vector<std::string> kept;
  for (const auto& name : lasting_secrets(pass.cluster)) {
    const auto read = co_await read_secret(pass, name);
    if (read.state == SecretRead::State::Failed) {
      co_return false;
    }
    const bool another =
        !pass.cluster.has_uid(kube::annotation_of(read.object, api::kOwnerUidAnnotation));
    if (read.state != SecretRead::State::Ours || kube::is_deleting(read.object) ||
        (whose == Whose::Own && another)) {
      continue;
    }
    if ((keeps && opens_backups(pass.cluster, name)) || is_kept_for_backups(read.object)) {
      kept.push_back(name);
      continue;
    }
    pass.audit("SecretDeleted", {{"secret", name}});
    kube::Ref ref = pass.ref(kube::kSecrets, name);
    std::string uid(kube::uid_of(read.object));
    const bool done = co_await remove(pass, std::move(ref), std::move(uid));
    if (!done) {
      co_return false;
    }
  }
  if (!kept.empty() && pass.may_write()) {
    pass.event(false,
               "SealKeyKept",
               "Delete",
               fmt::format("These Secrets stay, because the backups need them: {}. Delete them "
                           "when you need none of those snapshots any more.",
                           fmt::join(kept, ", ")));
  }
  co_return true;
}

/// Without rights in the namespace the operator can neither keep nor delete anything. That holds
/// nobody up where nothing was ever started, or where the namespace goes with all that is in it,
/// and has taken the operator's RoleBinding first.
async::Task<bool> may_go_as_it_is(Pass& pass) {
  const kube::Store& store = pass.services.store;
  if (!pass.workload.initialized && stateful_sets(pass).empty() &&
      store.of_cluster(pass.cluster.key, kube::kPersistentVolumeClaims).empty()) {
    co_return true;
  }
  const kube::Ref ref{kube::kNamespaces, {"", pass.cluster.key.namespace_}};
  const auto found = co_await pass.services.api.get(ref);
  co_return found&& kube::is_deleting(found.value());
}

async::Task<void> drop_finalizer(Pass& pass) {
  kube::json::array kept;
  for (const auto& finalizer : pass.cluster.finalizers) {
    if (finalizer != api::kClusterFinalizer) {
      kept.emplace_back(finalizer);
    }
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pass.cluster.uid;
  metadata["resourceVersion"] = pass.cluster.resource_version;
  metadata["finalizers"] = std::move(kept);
  const auto written = co_await pass.patch(pass.ref(kube::kOpenBaoClusters, pass.cluster.key.name),
                                           std::move(patch));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "The finalizer could not be removed");
  }
}

}  // namespace

async::Task<Next> step_deletion(Pass& pass) {
  if (!pass.cluster.has_finalizer(api::kClusterFinalizer)) {
    co_return Next::Continue;  // somebody else's finalizer holds it
  }
  if (waits_for_move(pass)) {
    co_return Next::Continue;
  }
  bool done = false;
  const bool retain = pass.cluster.deletion_policy() == api::DeletionPolicy::Retain;
  std::optional<bool> may_delete = true;
  if (retain) {
    may_delete = co_await prove_no_data(pass);
  }
  if (may_delete == false) {
    const bool exists = co_await still_exists(pass);
    if (!exists) {
      co_return Next::Continue;
    }
    co_await step_claims(pass);
    done = co_await retain_secrets(pass);
    done = done && !pass.error;  // the next cluster goes on from the record on the volumes
  } else if (may_delete == true) {
    const Whose whose = retain ? Whose::Own : Whose::Everybodys;
    done = co_await delete_volumes(pass, whose);
    if (done) {
      done = co_await delete_secrets(pass, whose);
    }
  }
  if (done && must_end_before_policy(pass)) {
    done = co_await end_servers(pass);
    if (done) {
      done = co_await remove_policy_of_copy(pass);
    }
  }
  if (!done && pass.forbidden) {
    done = co_await may_go_as_it_is(pass);
  }
  if (done && !pass.error) {
    co_await leave_token_review_binding(pass);
    co_await delete_connection_copies(pass);
    done = !pass.error;
  }
  if (done && pass.may_write()) {
    pass.audit("ClusterDeleted");
    co_await drop_finalizer(pass);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
