#include "retention.hpp"

#include "leftovers.hpp"

#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::size_t kRetentionBatch = 500;
// Then nothing may be removed, and asking for each would only take time.
constexpr std::size_t kMostRefused = 50;

/// A hold, a lock or a policy may keep one object and let the others go.
bool is_about_the_object(const Error& error) {
  const auto problem = objectstore::problem_of(error);
  return problem == objectstore::Problem::ObjectLocked ||
         problem == objectstore::Problem::AccessDenied;
}

bool is_good_and_own(const RetentionInputs& inputs, const snapshot::StoredObject& object) {
  return object.manifest && snapshot::is_verified(inputs.scope, object) &&
         snapshot::is_own(inputs.policy.owner, *object.manifest);
}

}  // namespace

async::Task<Result<Done>> Retention::run(RetentionInputs inputs) {
  inputs_ = std::move(inputs);
  const snapshot::RetentionPolicy& policy = inputs_.policy;
  if (policy.max_count == 0 && !policy.max_age) {
    co_return Done{};
  }
  auto listing = list_keys(store_, inputs_.scope);
  const auto keys = co_await std::move(listing);
  CO_RETURN_IF_ERROR(keys);
  const bool may_be_too_many = policy.max_count > 0 && std::ssize(*keys) > policy.max_count;
  bool has_newest = false;
  std::size_t read_count = 0;
  for (const ListedKey& listed : *keys) {
    const bool is_too_old = policy.max_age && clock_.wall_now() - listed.window > *policy.max_age;
    if (has_newest && listed.has_snapshot && !may_be_too_many && !is_too_old) {
      continue;  // it stays, whoever's it is
    }
    auto reading = read(listed);
    auto object = co_await std::move(reading);
    CO_RETURN_IF_ERROR(object);
    has_newest =
        has_newest || (is_good_and_own(inputs_, *object) && !snapshot::is_pre_restore(listed.key));
    objects_.push_back(std::move(object).value());
    if (++read_count % kRetentionBatch == 0) {
      auto removing = remove_batch();
      const auto removed = co_await std::move(removing);
      CO_RETURN_IF_ERROR(removed);
    }
  }
  auto removing = remove_batch();
  const auto removed = co_await std::move(removing);
  if (!removed.ok() || !first_refusal_) {
    co_return removed;
  }
  first_refusal_->message = fmt::format("{} of {} old snapshots could not be deleted: {}",
                                        refused_,
                                        refused_ + deleted_.size(),
                                        first_refusal_->message);
  co_return *first_refusal_;
}

async::Task<Result<snapshot::StoredObject>> Retention::read(ListedKey listed) {
  snapshot::StoredObject object{.key = listed.key, .size = listed.size, .manifest = {}};
  if (listed.has_manifest) {
    auto reading = with_manifest(store_, object);
    auto described = co_await std::move(reading);
    if (described.ok()) {
      object = std::move(described).value();
    } else if (!is_withheld(described.error())) {
      co_return described;
    }
  }
  if (!listed.has_snapshot) {
    object.key = snapshot::manifest_key(listed.key);
  } else if (!object.manifest || object.manifest->key != object.key) {
    auto marking = with_mark(store_, std::move(object));
    co_return co_await std::move(marking);
  }
  co_return object;
}

async::Task<Result<Done>> Retention::remove_batch() {
  const auto now = std::chrono::floor<std::chrono::seconds>(clock_.wall_now());
  const auto deletions =
      snapshot::decide_retention(inputs_.scope, objects_, inputs_.in_use, inputs_.policy, now);
  std::set<std::string> decided;
  for (const auto& deletion : deletions) {
    decided.insert(deletion.key);
    auto removing = remove(deletion);
    const auto removed = co_await std::move(removing);
    if (removed.ok()) {
      continue;
    }
    if (!is_about_the_object(removed.error()) || ++refused_ == kMostRefused) {
      co_return removed;
    }
    first_refusal_ = first_refusal_ ? first_refusal_ : removed.error();
  }
  std::erase_if(objects_, [this, &decided](const snapshot::StoredObject& object) {
    return decided.contains(object.key) || !is_good_and_own(inputs_, object);
  });
  co_return Done{};
}

// The snapshot first: a manifest that is left alone is found and removed the next time.
async::Task<Result<Done>> Retention::remove(snapshot::Deletion deletion) {
  const auto removed = co_await store_.remove(deletion.key);
  if (!removed.ok() || deletion.reason == snapshot::DeletionReason::LonelyManifest) {
    co_return removed;
  }
  deleted_.push_back(deletion.key);
  const auto also = co_await store_.remove(snapshot::manifest_key(deletion.key));
  co_return also;
}

}  // namespace baokeeper::job
