// The static seal's key: 32 random bytes, made once. A second key for a cluster that has data would
// lock the data away for good, so a missing Secret of a cluster that was ever started is never
// filled with a new key: it comes back from memory or from the second Secret, or a person is asked.
// Nor does another key ever take the place of one that is known.
//
// No watch tells of Secrets, so this one is also read as soon as a pod does not get what it mounts.
// Where it holds another key than the one that the data is sealed with, the StatefulSet is not
// written, because a server that restarted would stay sealed. The right key is known from memory,
// and after a restart of the operator by its fingerprint in status.
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "brought_keys.hpp"
#include "seal_key_copy.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

/// Where the servers have it.
constexpr std::string_view kKeyFile = "/etc/bao/unseal/key";

/// A pod that has the key, for a person who needs it; "" where none runs.
std::string pod_with_key(const Pass& pass) {
  for (const auto& [ordinal, pod] : pass.observe().pods) {
    if (pod.running && !pod.deleting) {
      return pod.name;
    }
  }
  return {};
}

std::string command_to_read_key(const Pass& pass, const std::string& pod) {
  return fmt::format("kubectl -n {} exec {} -c {} -- /utils/baokeeper pod cat {} > key",
                     pass.cluster.key.namespace_,
                     pod,
                     api::kServerContainer,
                     kKeyFile);
}

void note_missing(Pass& pass, const std::string& name) {
  const std::string pod = pod_with_key(pass);
  const std::string create = fmt::format(
      "kubectl -n {0} create secret generic {1} --from-file=key && kubectl -n {0} "
      "label secret {1} {2}={3}",
      pass.cluster.key.namespace_,
      name,
      api::kClusterLabel,
      pass.cluster.key.name);
  pass.problem(stalling(
      "UnsealKeyMissing",
      fmt::format("Secret {} and its copy are gone, and no server can start without that key. {}",
                  name,
                  pod.empty()
                      ? "Put it back from your backup: " + create
                      : fmt::format("Restart nothing, and put it back from a running pod: {} && {}",
                                    command_to_read_key(pass, pod),
                                    create)),
      {way::repair()}));
}

api::WayOut way_to_known_key(const std::string& name) {
  return way::remove("secret/" + name,
                     "The operator still knows the right key, and creates the Secret again");
}

void note_invalid(Pass& pass, const std::string& name) {
  // A key that is known is not lost for it: the Secret comes back when it is deleted.
  const bool known = pass.memory.seal.key_known;
  pass.memory.seal.key_changed = known;
  pass.problem(stalling(
      "UnsealKeyInvalid",
      fmt::format(
          "Secret {} has no \"key\" of {} bytes, so no server can start. Put the right one back.",
          name,
          kSealKeyBytes),
      {known ? way_to_known_key(name) : way::repair("secret/" + name)}));
}

/// Secrets with a key of ours are immutable, so somebody deleted it and made another.
void note_changed(Pass& pass, const std::string& name, const std::string& fingerprint) {
  const bool known = pass.memory.seal.key_known;
  std::string message = fmt::format(
      "Secret {} no longer holds the key of the data, so a server that restarts stays sealed. "
      "Restart nothing.",
      name);
  if (const std::string pod = pod_with_key(pass); !known) {
    message += pod.empty()
                   ? " Put the key back from your backup."
                   : " Put the key back from a running pod: " + command_to_read_key(pass, pod);
  }
  pass.problem(stalling(
      "UnsealKeyChanged",
      std::move(message),
      {known ? way_to_known_key(name) : way::repair(),
       way::annotate(
           api::kSealKeyAcceptedAnnotation, fingerprint, "Only if the new key is the right one")}));
  pass.poll_after(std::chrono::seconds{30});
}

/// The key in the Secret is the one that was there before, as far as memory or status know.
bool is_known_key(Pass& pass, const Sensitive<std::string>& key, const std::string& fingerprint) {
  if (pass.cluster.annotation(api::kSealKeyAcceptedAnnotation) == fingerprint) {
    pass.workload.seal_key = fingerprint;
    return true;
  }
  const bool as_in_memory =
      !pass.memory.seal.key_known || key.reveal() == pass.memory.seal.key.reveal();
  const bool as_in_status =
      pass.workload.seal_key.empty() || fits_seal_key(pass.cluster, key, pass.workload.seal_key);
  return as_in_memory && as_in_status;
}

/// A name of its own: a key is only replaced by one of another name. It follows from the key, so
/// that nobody has to keep both.
std::string id_of_new_key(const Sensitive<std::string>& key) {
  return "baokeeper-" + sha256_hex("name of a seal key\n" + key.reveal()).substr(0, 8);
}

/// What a new cluster's servers call their first key: what spec names, so that its name asks for no
/// other key afterwards. The key of servers elsewhere keeps the name that it has there.
std::string id_of_first_key(const Pass& pass, const Sensitive<std::string>& key) {
  std::string wanted = api::wanted_key_id(pass.cluster);
  const bool from_elsewhere = api::awaits_data(pass.cluster) && api::brings_seal_key(pass.cluster);
  return wanted.empty() && !from_elsewhere ? id_of_new_key(key) : wanted;
}

void use_key_id(Pass& pass, std::string id) {
  pass.workload.seal_key_id = pass.memory.seal.key_id = std::move(id);
}

/// What the servers call the key in the Secret. One that a person put there may lack the name; one
/// without it that an operator made has the name that all had once.
std::string id_of(const Pass& pass, const kube::Object& secret) {
  const auto id = secret_value(secret, "key-id");
  if (id || !pass.workload.seal_key_id.empty()) {
    return id ? id->reveal() : pass.workload.seal_key_id;
  }
  const auto key = secret_value(secret, "key");
  const bool by_operator = kube::label_of(secret, api::kManagedByLabel) == api::kManagedByValue;
  return by_operator || pass.workload.initialized || !key ? std::string()
                                                          : id_of_first_key(pass, *key);
}

/// A key that was made for this very cluster, which has sealed nothing with it yet: a person may
/// still put another one in its place, as that of an earlier cluster's volumes.
bool is_unused(const Pass& pass) {
  return pass.cluster.has_uid(pass.memory.seal.key_owner) && pass.workload.seal_key.empty() &&
         !pass.workload.initialized && !pass.cluster.self_init() && !seals_moved_data(pass);
}

/// What somebody put in the first Secret's place is not used. Until it is gone the right key is
/// only in memory, which a restart loses. `news`: it was not so a moment ago.
async::Task<void> keep_right_key(Pass& pass, bool news) {
  co_await recall_seal_key(pass);
  if (pass.memory.seal.key_known) {
    pass.memory.seal.key_copied = pass.memory.seal.key_copied && !news;
    co_await keep_seal_key_copy(pass);
  }
}

/// The first Secret from what memory has, and the copy.
async::Task<void> make_secrets(Pass& pass) {
  const auto made = co_await create_secret(pass, known_seal_key(pass));
  if (made.state == SecretRead::State::Ours) {
    saw_secrets(pass);
    pass.memory.seal.key_known = true;
    pass.seal.ready = true;
    pass.memory.seal.key_copied = false;
    co_await keep_seal_key_copy(pass);
  } else if (made.state == SecretRead::State::Missing) {
    pass.outdated = pass.first_life;  // the name is taken: the next round reads it
    pass.first_life = false;
    pass.poll_after(std::chrono::seconds{1});
  }
}

async::Task<void> make_new_key(Pass& pass) {
  auto key = co_await key_to_take(pass);
  if (!key) {
    co_return;
  }
  pass.memory.seal.key = std::move(*key);
  pass.memory.seal.key_owner = pass.cluster.uid;
  use_key_id(pass, id_of_first_key(pass, pass.memory.seal.key));
  pass.memory.seal.key_is_new = true;
  co_await make_secrets(pass);
  if (!pass.seal.ready) {  // a key that is nowhere
    pass.memory.seal.key = {};
    pass.memory.seal.key_owner.clear();
    pass.memory.seal.key_is_new = false;
    use_key_id(pass, {});
  }
}

}  // namespace

namespace {

std::string fingerprint_for(std::string_view uid, const Sensitive<std::string>& key) {
  return sha256_hex("seal key of " + std::string(uid) + "\n" + key.reveal()).substr(0, 16);
}

}  // namespace

std::string seal_key_fingerprint(const api::Cluster& cluster, const Sensitive<std::string>& key) {
  return fingerprint_for(cluster.uid, key);
}

bool fits_seal_key(const api::Cluster& cluster,
                   const Sensitive<std::string>& key,
                   std::string_view kept) {
  const std::string_view before = cluster.source_uid();
  const auto fits = [&](const std::string& uid) { return kept == fingerprint_for(uid, key); };
  return fits(cluster.uid) || std::ranges::any_of(api::former_uids(cluster.status), fits) ||
         (!before.empty() && kept == fingerprint_for(before, key));
}

namespace {

async::Task<void> keep_static_key(Pass& pass) {
  const std::string name = api::unseal_key_name(pass.cluster);
  const Memory& memory = pass.memory;
  const bool settled = memory.seal.key_known && !memory.seal.key_changed &&
                       (memory.seal.key_copied || !wants_seal_key_copy(pass));
  if (settled && !pass.reads_secrets) {
    pass.seal.ready = true;
    use_key_id(pass, pass.memory.seal.key_id);
    co_return;
  }
  const bool begins = pass.first_life;
  if (begins && pass.observe().claims.empty()) {
    co_await make_new_key(pass);
    co_return;
  }
  pass.first_life = false;  // an earlier cluster of this name left volumes
  const auto read = co_await read_secret(pass, name);
  if (read.state == SecretRead::State::Foreign) {
    note_foreign(pass, "Secret", name);
    co_return;
  }
  const Observation& seen = pass.observe();
  const bool may_have_data = (pass.cluster.initialized() || !seen.claims.empty()) &&
                             pass.workload.restore_from.stage != api::kStageEmpty &&
                             pass.workload.seal.empty();  // else another seal has it
  const bool news = !std::exchange(pass.memory.seal.key_changed, false);
  if (read.state == SecretRead::State::Ours) {
    auto key = secret_value(read.object, "key");
    if (!key || key->reveal().size() != kSealKeyBytes) {
      co_await keep_right_key(pass, news);
      note_invalid(pass, name);
      co_return;
    }
    const std::string fingerprint = seal_key_fingerprint(pass.cluster, *key);
    if (may_have_data && !is_unused(pass) && !is_known_key(pass, *key, fingerprint)) {
      // Not ready: a server that restarted now would stay sealed.
      co_await keep_right_key(pass, news);
      pass.memory.seal.key_changed = true;
      note_changed(pass, name, fingerprint);
      co_return;
    }
    if (pass.workload.initialized) {
      pass.workload.seal_key = fingerprint;
    }
    const std::string owner(kube::annotation_of(read.object, api::kOwnerUidAnnotation));
    pass.memory.seal.key_owner = owner;
    pass.memory.seal.key_of_another =
        !owner.empty() && !pass.cluster.has_uid(owner);  // a person marks none
    use_key_id(pass, id_of(pass, read.object));
    pass.memory.seal.key = std::move(*key);
    pass.memory.seal.key_known = true;
    const bool released = co_await keep_secret(pass, read.object);
    pass.seal.ready = released;
    co_await keep_seal_key_copy(pass);
    co_return;
  }
  if (read.state != SecretRead::State::Missing) {
    co_return;
  }
  const bool recalled = co_await recall_seal_key(pass);
  if (!recalled) {
    co_return;
  }
  if (pass.memory.seal.key_known) {
    use_key_id(pass, pass.memory.seal.key_id);
    co_await make_secrets(pass);
    if (pass.seal.ready) {
      pass.audit("UnsealKeyRestored");
      pass.event(true,
                 "UnsealKeyRestored",
                 "Repair",
                 fmt::format("Secret {} was deleted and is back with the same key.", name));
    }
  } else if (may_have_data && !begins) {
    note_missing(pass, name);
  } else {
    co_await make_new_key(pass);
  }
}

/// A standby with the wrong name for its key never unseals, so no rotation can give it another.
void note_wrong_first_name(Pass& pass) {
  const std::string wanted = api::wanted_key_id(pass.cluster);
  if (!pass.seal.ready || !api::awaits_peer(pass.cluster) || wanted.empty() ||
      wanted == pass.workload.seal_key_id) {
    return;
  }
  pass.problem(stalling(
      "SealChanged",
      fmt::format("spec.unseal.static.currentKeyID is {}, but this standby keeps the key name {} "
                  "that it was created with.",
                  wanted,
                  pass.workload.seal_key_id),
      {way::repair({},
                   fmt::format("If that is not the primary's key name, delete this OpenBaoCluster, "
                               "its PVCs and the Secrets {} and {}, and apply it again",
                               api::unseal_key_name(pass.cluster),
                               api::unseal_key_copy_name(pass.cluster))),
       way::set(
           "spec.unseal.static.currentKeyID", pass.workload.seal_key_id.c_str(), "Otherwise")}));
}

}  // namespace

async::Task<Next> step_seal_key(Pass& pass) {
  if (!api::may_have_servers(pass.cluster)) {
    co_return Next::Continue;  // which seal the old servers have is looked at first
  }
  const bool has_key = api::has_static_seal(pass.cluster);
  const auto former = api::with_former_seal(pass.cluster);
  if (has_key || (former && api::has_static_seal(*former))) {
    co_await keep_static_key(pass);
    note_wrong_first_name(pass);
    const bool has_previous = co_await has_named_previous(pass);
    pass.seal.ready = pass.seal.ready && has_previous;
    if (has_key || !pass.seal.ready) {
      co_return Next::Continue;
    }
  }
  pass.seal.ready = false;
  co_await check_seal_credentials(pass);
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
