// Gives the static seal of a running cluster another key, when spec.unseal.static.currentKeyID
// names a new one (api/key_rotation.hpp). The new key is made once, or comes from the Secret that
// spec names. Before any server knows it, it is in two Secrets: <c>-unseal-key-next, which the
// servers mount, and the copy of the old one. The old key stays in that copy for ever, and in
// <c>-unseal-key-previous until the next rotation, because earlier snapshots need it.
#include "../health/decide_trouble.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "brought_keys.hpp"
#include "decide_seal_change.hpp"
#include "seal_credentials.hpp"
#include "seal_key_copy.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/server_config.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using Stage = api::KeyRotation::Stage;
constexpr const char* kRotationWaits = "KeyRotationWaits";

void audit_rotation(const Pass& pass, std::string_view event, const std::string& key_id) {
  pass.audit(event, {{"key_id", key_id}});
}

async::Task<SecretRead> read_next_key(Pass& pass) {
  auto read = co_await read_secret(pass, api::unseal_key_next_name(pass.cluster));
  co_return read;
}

/// The Secret that a person brings has the key that the data is sealed with already.
bool is_key_of_today(Pass& pass, const Sensitive<std::string>& key) {
  const bool same = fits_seal_key(pass.cluster, key, pass.workload.seal_key);
  if (same) {
    pass.problem(stalling(
        "SealChanged",
        fmt::format("spec.unseal asks for the new key {}, but the Secret of its "
                    "credentialsSecretRef still holds the old one. Put the new one there.",
                    api::wanted_key_id(pass.cluster)),
        {way::repair(), way::edit("spec.unseal.static.currentKeyID", "Or, to keep the old key")}));
  }
  return same;
}

/// The new key, from the Secret that brings it; it is made where there is none yet.
async::Task<std::optional<Sensitive<std::string>>> next_key(Pass& pass, std::string key_id) {
  auto read = co_await read_next_key(pass);
  if (read.state == SecretRead::State::Missing && !pass.workload.key_rotation) {
    const auto fresh = co_await key_to_take(pass);
    if (!fresh || is_key_of_today(pass, *fresh)) {
      co_return std::nullopt;
    }
    read = co_await create_secret(pass,
                                  resources::unseal_key_next_secret(pass.cluster, *fresh, key_id));
  }
  if (read.state == SecretRead::State::Foreign) {
    note_foreign(pass, "Secret", api::unseal_key_next_name(pass.cluster));
  }
  const auto id = secret_value(read.object, "key-id");
  if (read.state != SecretRead::State::Ours || !id || id->reveal() != key_id) {
    co_return std::nullopt;
  }
  co_return secret_value(read.object, "key");
}

async::Task<void> begin_rotation(Pass& pass, std::string key_id) {
  const auto key = co_await next_key(pass, key_id);
  if (!key) {
    co_return;
  }
  const bool copied = co_await add_to_copy(pass, *key);
  if (!copied) {
    pass.poll_after(std::chrono::seconds{1});
    co_return;
  }
  pass.workload.key_rotation =
      api::KeyRotation{Stage::Known, key_id, seal_key_fingerprint(pass.cluster, *key)};
  const bool persisted = co_await persist(pass);
  if (!persisted) {
    pass.workload.key_rotation.reset();  // or the end of this pass would take it for done
    co_return;
  }
  audit_rotation(pass, "UnsealKeyRotationBegun", key_id);
  pass.event(false,
             "UnsealKeyRotationBegun",
             "Reconcile",
             fmt::format("The servers get the new unseal key {}. Each restarts three times, one "
                         "after the other.",
                         key_id));
}

/// The key of today gets a Secret of its own, for servers that use the new one already. No pod
/// mounts an earlier one of that name by now.
async::Task<void> keep_previous(Pass& pass) {
  const auto own = co_await read_secret(pass, api::unseal_key_name(pass.cluster));
  const auto key = secret_value(own.object, "key");
  if (own.state != SecretRead::State::Ours || !key) {
    co_return;  // its own step brings it back
  }
  auto kept = co_await read_secret(pass, api::unseal_key_previous_name(pass.cluster));
  const auto there = secret_value(kept.object, "key");
  if (kept.state == SecretRead::State::Foreign) {
    note_foreign(pass, "Secret", api::unseal_key_previous_name(pass.cluster));
  }
  if (kept.state == SecretRead::State::Ours && there && there->reveal() != key->reveal()) {
    const bool gone = co_await drop_secret(pass, std::move(kept.object));
    kept.state = gone ? SecretRead::State::Missing : SecretRead::State::Failed;
  }
  if (kept.state == SecretRead::State::Missing) {
    kept = co_await create_secret(
        pass, resources::unseal_key_previous_secret(pass.cluster, *key, pass.workload.seal_key_id));
  }
  pass.memory.seal.previous_kept = kept.state == SecretRead::State::Ours;
}

/// Whoever deletes the Secret with the earlier key wants the servers to forget it. They would wait
/// for it at their next start otherwise.
async::Task<void> see_previous_go(Pass& pass) {
  const auto kept = co_await read_secret(pass, api::unseal_key_previous_name(pass.cluster));
  if (kept.state == SecretRead::State::Missing) {
    pass.event(false,
               "EarlierUnsealKeyForgotten",
               "Reconcile",
               fmt::format("Secret {} was deleted, so the servers restart without the earlier "
                           "unseal key {}. Secret {} still has it.",
                           api::unseal_key_previous_name(pass.cluster),
                           pass.workload.previous_key_id,
                           api::unseal_key_copy_name(pass.cluster)));
    pass.workload.previous_key_id.clear();
  }
}

/// The data is sealed with the new key, so its Secret takes the old one's place.
async::Task<void> replace_secret(Pass& pass) {
  const auto key = co_await next_key(pass, pass.workload.key_rotation->key_id);
  const auto read = co_await read_secret(pass, api::unseal_key_name(pass.cluster));
  if (pass.error || !key) {
    co_return;
  }
  pass.memory.seal.key = *key;
  pass.memory.seal.key_id = pass.workload.key_rotation->key_id;
  pass.memory.seal.key_owner = pass.cluster.uid;
  pass.memory.seal.key_known = true;
  pass.memory.seal.key_changed = false;
  const auto there = secret_value(read.object, "key");
  if (read.state == SecretRead::State::Ours && there && there->reveal() != key->reveal()) {
    const bool gone = co_await drop_secret(pass, read.object);
    if (!gone) {
      co_return;
    }
  }
  if (read.state == SecretRead::State::Missing || !there || there->reveal() != key->reveal()) {
    const auto made = co_await create_secret(pass, known_seal_key(pass));
    if (made.state != SecretRead::State::Ours) {
      co_return;
    }
    pass.memory.seal.key_copied = false;
  }
  pass.memory.seal.key_replaced = true;
}

async::Task<void> end_rotation(Pass& pass) {
  auto read = co_await read_next_key(pass);
  const bool gone = read.state == SecretRead::State::Ours
                        ? co_await drop_secret(pass, std::move(read.object))
                        : read.state == SecretRead::State::Missing;
  if (!gone) {
    co_return;
  }
  const std::string key_id = pass.workload.key_rotation->key_id;
  pass.workload.key_rotation.reset();
  pass.memory.seal.key_replaced = pass.memory.seal.previous_kept = false;
  audit_rotation(pass, "UnsealKeyRotationCompleted", key_id);
  pass.event(false,
             "UnsealKeyRotationCompleted",
             "Reconcile",
             fmt::format("The data is sealed with the unseal key {}. The servers still know the "
                         "earlier one, so that snapshots of before can be restored.",
                         key_id));
}

/// False: a Secret that the servers need for the rotation is not in place yet.
async::Task<bool> advance_rotation(Pass& pass) {
  const auto& rotation = pass.workload.key_rotation;
  if (rotation && rotation->stage == Stage::Alone && !pass.memory.seal.key_replaced) {
    co_await replace_secret(pass);
    co_return pass.memory.seal.key_replaced;
  }
  if (rotation && rotation->stage == Stage::Used &&
      (!pass.memory.seal.previous_kept || pass.reads_secrets)) {
    co_await keep_previous(pass);
    co_return pass.memory.seal.previous_kept;
  }
  if (rotation && rotation->stage == Stage::Over) {
    co_await end_rotation(pass);
    co_return true;
  }
  if (!rotation && !pass.workload.previous_key_id.empty() && pass.reads_secrets) {
    co_await see_previous_go(pass);
  }
  const std::string wanted = api::wanted_key_id(pass.cluster);
  const bool asked = pass.workload.initialized && !rotation && !pass.workload.seal_change &&
                     !wanted.empty() && wanted != pass.workload.seal_key_id &&
                     !pass.workload.seal_key.empty();
  const std::string why = asked ? why_no_restarts(pass.observe()) : std::string();
  if (pass.debounce("SealChanged", why, kTroublePatience, kRotationWaits)) {
    pass.problem(waiting_seal_problem(
        pass.observe(),
        fmt::format("The rotation to the unseal key {} waits, because {}.", wanted, why)));
  }
  if (!asked) {
    co_return true;
  }
  pass.poll_after(std::chrono::seconds{1});
  const auto can_seal = why.empty() ? co_await has_recovery_key(pass) : std::nullopt;
  if (can_seal == false) {
    pass.problem(stalling("SealChanged", kNeedsRecoveryKey, {way::run_bao(kMakeRecoveryKey)}));
  } else if (can_seal == true) {
    co_await begin_rotation(pass, wanted);
  }
  co_return true;
}

}  // namespace

async::Task<Next> step_key_rotation(Pass& pass) {
  const bool was_rotating = pass.workload.key_rotation.has_value();
  const bool keys_in_place = co_await advance_rotation(pass);
  if (!was_rotating && pass.workload.key_rotation) {
    co_await step_data_records(pass);
  }
  if (!keys_in_place) {
    pass.poll_after(std::chrono::seconds{1});
  }
  co_return continue_if(keys_in_place);
}

void note_key_rotation(Pass& pass) {
  auto& rotation = pass.workload.key_rotation;
  const bool rolled =
      rotation && pass.objects.settings_in_place && all_serve_with_newest(pass.observe());
  if (!rolled || rotation->stage == Stage::Over ||
      (rotation->stage == Stage::Alone && !pass.memory.seal.key_replaced)) {
    return;
  }
  if (rotation->stage == Stage::Used) {
    pass.workload.previous_key_id = pass.workload.seal_key_id.empty()
                                        ? std::string(resources::kCommonSealKeyId)
                                        : pass.workload.seal_key_id;
    pass.workload.seal_key = rotation->fingerprint;
    pass.workload.seal_key_id = rotation->key_id;
  }
  rotation->stage = static_cast<Stage>(static_cast<int>(rotation->stage) + 1);
  pass.requeue_after(std::chrono::milliseconds{100});
}

}  // namespace baokeeper::workload
