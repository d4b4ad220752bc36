#include "retention.hpp"

#include "../common/small_objects.hpp"

#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>

#include <optional>
#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::size_t kMostObjects = 20'000;
// Then nothing may be removed, and asking for each would only take time.
constexpr std::size_t kMostRefused = 50;

/// A hold, a lock or a policy may keep one object and let the others go.
bool is_about_the_object(const Error& error) {
  const auto problem = objectstore::problem_of(error);
  return problem == objectstore::Problem::ObjectLocked ||
         problem == objectstore::Problem::AccessDenied;
}

}  // namespace

async::Task<Result<Done>> Retention::run() {
  if (inputs_.policy.max_count == 0 && !inputs_.policy.max_age) {
    co_return Done{};
  }
  const auto objects = co_await look();
  CO_RETURN_IF_ERROR(objects);
  const auto now = std::chrono::floor<std::chrono::seconds>(clock_.wall_now());
  const auto deletions =
      snapshot::decide_retention(inputs_.scope, *objects, inputs_.in_use, inputs_.policy, now);
  std::size_t kept = 0;
  std::optional<Error> first;
  for (const auto& deletion : deletions) {
    auto removing = remove(deletion);
    const auto removed = co_await std::move(removing);
    if (removed.ok()) {
      continue;
    }
    if (!is_about_the_object(removed.error()) || ++kept == kMostRefused) {
      co_return removed;
    }
    first = first ? first : removed.error();
  }
  if (!first) {
    co_return Done{};
  }
  first->message = fmt::format(
      "{} of {} old snapshots could not be deleted: {}", kept, deletions.size(), first->message);
  co_return *first;
}

async::Task<Result<std::vector<snapshot::StoredObject>>> Retention::look() {
  auto listing = objectstore::list_all(store_, snapshot::list_prefix(inputs_.scope), kMostObjects);
  const auto listed = co_await std::move(listing);
  CO_RETURN_IF_ERROR(listed);
  std::set<std::string> keys;
  for (const auto& info : *listed) {
    keys.insert(info.key);
  }
  std::vector<snapshot::StoredObject> objects;
  for (const auto& info : *listed) {
    snapshot::StoredObject object{.key = info.key, .size = info.size, .manifest = {}};
    const auto manifest = snapshot::manifest_key(info.key);
    if (snapshot::parse_object_key(inputs_.scope, info.key) && keys.contains(manifest)) {
      auto reading = get_text(store_, manifest, snapshot::kLargestManifest);
      const auto text = co_await std::move(reading);
      const auto problem = text.ok() ? std::nullopt : objectstore::problem_of(text.error());
      if (!text.ok() && problem != objectstore::Problem::ObjectMissing &&
          problem != objectstore::Problem::ObjectArchived &&
          problem != objectstore::Problem::TooLarge) {
        co_return text.error();
      }
      object.manifest = text.ok() ? snapshot::parse_manifest(*text) : std::nullopt;
    }
    objects.push_back(std::move(object));
  }
  co_return objects;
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
