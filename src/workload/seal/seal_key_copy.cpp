#include "seal_key_copy.hpp"

#include "../secrets.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/telemetry/log.hpp"

namespace baokeeper::workload {
namespace {

constexpr std::chrono::minutes kCopyLook{60};
constexpr std::chrono::minutes kLateWrites{1};
constexpr std::chrono::seconds kNextTry{30};

std::string text_in(const kube::Object& secret, std::string_view key) {
  const auto value = secret_value(secret, key);
  return value ? value->reveal() : std::string();
}

/// Who owned it decides whether it goes with a cluster that never lived.
resources::Desired made_for_its_owner(const Pass& pass, resources::Desired desired) {
  if (!pass.memory.seal.key_owner.empty()) {
    kube::make_at(desired.body, {"metadata", "annotations"})[api::kOwnerUidAnnotation] =
        pass.memory.seal.key_owner;
  }
  return desired;
}

using MakeCopy = decltype(resources::unseal_key_copy);

/// A copy by `make`, with today's key and those in `before`, an earlier copy.
async::Task<SecretRead> create_copy(Pass& pass, MakeCopy* make, kube::Object before) {
  const Memory& memory = pass.memory;
  const kube::Object& keys = kube::object_at(before, {"data"});
  resources::Desired copy =
      made_for_its_owner(pass, make(pass.cluster, memory.seal.key, memory.seal.key_id, keys));
  auto made = co_await create_secret(pass, std::move(copy));
  co_return made;
}

async::Task<SecretRead> read_next_copy(Pass& pass) {
  auto read = co_await read_secret(pass, api::unseal_key_next_copy_name(pass.cluster));
  co_return read;
}

/// While one copy takes the place of another, a third Secret has the keys of both: whoever is
/// interrupted in between has lost none. Gives nothing where it could not be made.
async::Task<std::optional<kube::Object>> set_aside(Pass& pass, kube::Object copy) {
  auto made = co_await create_copy(pass, resources::unseal_key_next_copy, copy);
  if (made.state == SecretRead::State::Ours) {
    co_return std::move(made.object);
  }
  if (made.state != SecretRead::State::Missing) {
    co_return std::nullopt;
  }
  auto left = co_await read_next_copy(pass);  // by one who was interrupted
  if (left.state != SecretRead::State::Ours) {
    co_return std::nullopt;
  }
  if (resources::has_keys_of(left.object, copy)) {
    co_return std::move(left.object);
  }
  co_await drop_secret(pass,
                       std::move(left.object));  // older than the copy, which has all of its keys
  pass.poll_after(std::chrono::seconds{1});
  co_return std::nullopt;
}

/// What an interrupted replacement left beside the copy that it had made.
async::Task<void> clear_away(Pass& pass) {
  auto left = co_await read_next_copy(pass);
  if (left.state == SecretRead::State::Ours) {
    co_await drop_secret(pass, std::move(left.object));
  }
}

/// The copy is there, or its name is taken, or why not is noted.
async::Task<void> copy_seal_key(Pass& pass) {
  Memory& memory = pass.memory;
  const async::TimePoint now = pass.services.clock.now();
  std::optional<kube::Object> aside;
  if (!std::exchange(memory.seal.key_is_new, false)) {
    std::string name = api::unseal_key_copy_name(pass.cluster);
    auto read = co_await read_secret(pass, std::move(name));
    if (read.state == SecretRead::State::Foreign) {
      note_foreign(pass, "Secret", api::unseal_key_copy_name(pass.cluster));
    }
    if (read.state == SecretRead::State::Ours) {
      const bool same = text_in(read.object, "key") == memory.seal.key.reveal() &&
                        text_in(read.object, "key-id") == memory.seal.key_id;
      // Before data is sealed with the first Secret's key, the other may be that of an earlier
      // cluster of this name.
      if (same || !pass.workload.initialized) {
        memory.seal.key_copied = same;
        memory.seal.next_copy_look = now + kCopyLook;
        if (same && resources::has_earlier_keys(read.object)) {
          co_await clear_away(pass);
        }
        co_return;
      }
      aside = co_await set_aside(pass, read.object);
      if (!aside) {
        co_return;
      }
      const bool dropped = co_await drop_secret(pass, std::move(read.object));
      if (!dropped) {
        co_return;
      }
    } else if (read.state == SecretRead::State::Missing) {
      auto left = co_await read_next_copy(pass);
      if (left.state == SecretRead::State::Ours) {
        aside = std::move(left.object);
      } else if (left.state == SecretRead::State::Failed) {
        co_return;
      }
    } else {
      co_return;
    }
  }
  const auto made =
      co_await create_copy(pass, resources::unseal_key_copy, aside.value_or(kube::Object{}));
  memory.seal.key_copied = made.state == SecretRead::State::Ours;
  // A leader that has just lost its lease may still create the third Secret after we delete it.
  memory.seal.next_copy_look = now + (aside ? kLateWrites : kCopyLook);
  if (memory.seal.key_copied && aside) {
    co_await drop_secret(pass, std::move(*aside));
  }
}

}  // namespace

resources::Desired known_seal_key(const Pass& pass) {
  return made_for_its_owner(
      pass,
      resources::unseal_key_secret(pass.cluster, pass.memory.seal.key, pass.memory.seal.key_id));
}

async::Task<bool> recall_seal_key(Pass& pass) {
  if (pass.memory.seal.key_known) {
    co_return true;
  }
  std::string name = api::unseal_key_copy_name(pass.cluster);
  auto read = co_await read_secret(pass, std::move(name));
  if (read.state == SecretRead::State::Missing) {
    read = co_await read_next_copy(pass);
  }
  if (read.state != SecretRead::State::Ours) {
    co_return read.state != SecretRead::State::Failed;
  }
  auto key = secret_value(read.object, "key");
  const std::string& expected = pass.workload.seal_key;
  // Without volumes the key of an earlier cluster of this name opens nothing.
  const std::string owner(kube::annotation_of(read.object, api::kOwnerUidAnnotation));
  const bool is_own = pass.cluster.has_uid(owner);
  const bool opens = is_own || pass.cluster.initialized() || !pass.observe().claims.empty();
  const bool fits = opens && key && key->reveal().size() == kSealKeyBytes &&
                    (expected.empty() || fits_seal_key(pass.cluster, *key, expected));
  if (fits) {
    pass.memory.seal.key = std::move(*key);
    pass.memory.seal.key_id = text_in(read.object, "key-id");
    pass.memory.seal.key_owner = owner;
    pass.memory.seal.key_of_another = !owner.empty() && !is_own;
    pass.memory.seal.key_known = true;
  }
  co_return true;
}

bool seals_moved_data(const Pass& pass) {
  const auto move = api::move_in_status(pass.cluster);
  return move && move->phase >= api::BlueGreenPhase::Syncing;
}

bool wants_seal_key_copy(const Pass& pass) {
  if (pass.workload.restore_from.stage == api::kStageEmpty) {
    return false;  // it may be the wrong key, and a person has it
  }
  return seals_moved_data(pass) || pass.cluster.self_init() ||
         !pass.workload.initialization_started_at.empty() || pass.workload.initialized ||
         !pass.workload.seal_key.empty() || pass.observe().lived_before;
}

async::Task<void> keep_seal_key_copy(Pass& pass) {
  Memory& memory = pass.memory;
  if (!wants_seal_key_copy(pass)) {
    co_return;
  }
  const bool due =
      pass.full && (pass.asked || pass.services.clock.now() >= memory.seal.next_copy_look);
  if (memory.seal.key_copied && !due) {
    co_return;
  }
  memory.seal.key_copied = false;
  const bool was_well = !pass.error;
  co_await copy_seal_key(pass);
  if (was_well && pass.error && is_transient(pass.error->kind)) {
    pass.error.reset();  // the cluster does not wait for its copy
    pass.poll_after(kNextTry);
  }
}

async::Task<bool> add_to_copy(Pass& pass, Sensitive<std::string> key) {
  auto copy = co_await read_secret(pass, api::unseal_key_copy_name(pass.cluster));
  if (copy.state != SecretRead::State::Ours) {
    pass.memory.seal.key_copied = false;  // made anew by its own step
    co_return false;
  }
  const kube::Object added{{"data", {{"key", base64_encode(key.reveal())}}}};
  if (resources::has_keys_of(copy.object, added)) {
    co_return true;
  }
  kube::Object before = copy.object;
  kube::make_at(before, {"data"})["earlier-key-0"] = base64_encode(key.reveal());
  auto aside = co_await set_aside(pass, before);
  if (!aside) {
    co_return false;
  }
  const bool dropped = co_await drop_secret(pass, std::move(copy.object));
  if (!dropped) {
    co_return false;
  }
  const auto made = co_await create_copy(pass, resources::unseal_key_copy, std::move(before));
  if (made.state == SecretRead::State::Ours) {
    co_await drop_secret(pass, std::move(*aside));
  }
  co_return made.state == SecretRead::State::Ours;
}

}  // namespace baokeeper::workload
