#include "stored_snapshots.hpp"

#include "small_objects.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::size_t kMostListed = 200'000;

/// The window that a snapshot is for. It was taken then or later.
std::chrono::sys_seconds window_of(const snapshot::KeyScope& scope, const std::string& key) {
  return snapshot::parse_object_key(scope, key).value_or(snapshot::KeyParts{}).taken_at;
}

Error no_snapshot(const Selection& selection, const std::vector<snapshot::StoredObject>& objects) {
  const std::string prefix = snapshot::list_prefix(selection.scope);
  if (objects.empty()) {
    return make_error(ErrorKind::NotFound,
                      fmt::format("the bucket has no snapshot below {}. Check pathPrefix, and the "
                                  "namespace and name of the cluster that took them",
                                  prefix),
                      "NoSnapshot");
  }
  return make_error(
      ErrorKind::NotFound,
      fmt::format("no snapshot below {} has a manifest that fits{}. The oldest of {} is {}",
                  prefix,
                  selection.before
                      ? " and was taken at or before " + format_rfc3339(*selection.before)
                      : std::string(),
                  objects.size(),
                  objects.back().key),
      "NoSnapshot");
}

}  // namespace

async::Task<Result<std::vector<snapshot::StoredObject>>> list_snapshots(objectstore::Store& store,
                                                                        snapshot::KeyScope scope) {
  auto listing = objectstore::list_all(store, snapshot::list_prefix(scope), kMostListed);
  const auto listed = co_await std::move(listing);
  CO_RETURN_IF_ERROR(listed);
  std::vector<std::tuple<std::chrono::sys_seconds, std::string, std::uint64_t>> found;
  for (const auto& info : *listed) {
    if (const auto parts = snapshot::parse_object_key(scope, info.key)) {
      found.emplace_back(parts->taken_at, info.key, info.size);
    }
  }
  std::ranges::sort(found, std::greater{});
  std::vector<snapshot::StoredObject> objects;
  objects.reserve(found.size());
  for (auto& one : found) {
    objects.push_back({std::move(std::get<1>(one)), std::get<2>(one), std::nullopt});
  }
  co_return objects;
}

async::Task<Result<snapshot::StoredObject>> with_manifest(objectstore::Store& store,
                                                          snapshot::StoredObject object) {
  auto reading = get_text(store, snapshot::manifest_key(object.key), snapshot::kLargestManifest);
  const auto text = co_await std::move(reading);
  if (text.ok()) {
    object.manifest = snapshot::parse_manifest(*text);
    co_return object;
  }
  const auto problem = objectstore::problem_of(text.error());
  if (problem == objectstore::Problem::ObjectMissing || problem == objectstore::Problem::TooLarge) {
    co_return object;
  }
  co_return text.error();
}

async::Task<Result<std::string>> choose_snapshot(objectstore::Store& store, Selection selection) {
  auto listing = list_snapshots(store, selection.scope);
  const auto objects = co_await std::move(listing);
  CO_RETURN_IF_ERROR(objects);
  const auto in_time = [&selection](std::chrono::sys_seconds time) {
    return !selection.before || time <= std::chrono::floor<std::chrono::seconds>(*selection.before);
  };
  for (const auto& listed : *objects) {
    if (!in_time(window_of(selection.scope, listed.key))) {
      continue;
    }
    auto reading = with_manifest(store, listed);
    const auto object = co_await std::move(reading);
    CO_RETURN_IF_ERROR(object);
    if (snapshot::is_verified(selection.scope, *object) && in_time(object->manifest->taken_at)) {
      co_return object->key;
    }
  }
  co_return no_snapshot(selection, *objects);
}

}  // namespace baokeeper::job
