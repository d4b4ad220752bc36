#include "stored_snapshots.hpp"

#include "small_objects.hpp"

#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace baokeeper::job {
namespace {

/// The window that a snapshot is for. It was taken then or later.
std::chrono::sys_seconds window_of(const snapshot::KeyScope& scope, const std::string& key) {
  return snapshot::parse_object_key(scope, key).value_or(snapshot::KeyParts{}).taken_at;
}

/// Sites name each other, so there are two as a rule. This bounds a chain of renamed ones.
constexpr std::size_t kMostSites = 4;
/// Each costs a request.
constexpr std::size_t kMostSearched = 1000;

}  // namespace

async::Task<Result<std::vector<ListedKey>>> list_keys(objectstore::Store& store,
                                                      snapshot::KeyScope scope) {
  std::vector<ListedKey> keys;
  std::string from;
  for (bool more = true; more;) {
    auto page = co_await store.list(snapshot::list_prefix(scope), from);
    CO_RETURN_IF_ERROR(page);
    for (const auto& info : page->objects) {
      const std::string_view described = snapshot::key_of_manifest(info.key);
      const std::string_view key = described.empty() ? std::string_view(info.key) : described;
      const auto parts = snapshot::parse_object_key(scope, key);
      if (parts) {
        keys.push_back({std::string(key),
                        parts->taken_at,
                        described.empty() ? info.size : 0,
                        described.empty(),
                        !described.empty()});
      }
    }
    from = std::move(page->next);
    more = !from.empty();
  }
  // Not every store lists in the order of the keys. This puts each snapshot before its manifest.
  std::ranges::sort(keys, std::greater{}, [](const ListedKey& one) {
    return std::tie(one.window, one.key, one.has_snapshot);
  });
  for (std::size_t at = 1; at < keys.size(); ++at) {
    keys[at - 1].has_manifest = keys[at - 1].has_manifest || keys[at - 1].key == keys[at].key;
  }
  const auto repeated = std::ranges::unique(keys, {}, &ListedKey::key);
  keys.erase(repeated.begin(), repeated.end());
  co_return keys;
}

async::Task<Result<std::vector<snapshot::StoredObject>>> list_snapshots(objectstore::Store& store,
                                                                        snapshot::KeyScope scope) {
  auto listing = list_keys(store, std::move(scope));
  auto keys = co_await std::move(listing);
  CO_RETURN_IF_ERROR(keys);
  std::vector<snapshot::StoredObject> objects;
  objects.reserve(keys->size());
  for (auto& one : *keys) {
    if (one.has_snapshot) {
      objects.push_back({std::move(one.key), one.size, std::nullopt});
    }
  }
  co_return objects;
}

bool is_withheld(const Error& error) {
  const auto problem = objectstore::problem_of(error);
  return problem == objectstore::Problem::ObjectArchived ||
         problem == objectstore::Problem::AccessDenied;
}

async::Task<Result<std::optional<snapshot::OtherData>>> find_other_data(
    objectstore::Store& store,
    snapshot::KeyScope scope,
    snapshot::StoreSurvey survey,
    std::string from) {
  auto listing = list_keys(store, std::move(scope));
  const auto keys = co_await std::move(listing);
  CO_RETURN_IF_ERROR(keys);
  for (const ListedKey& listed : *keys) {
    if (listed.key == from) {
      from.clear();
    }
    if (!from.empty() || !listed.has_snapshot) {
      continue;
    }
    snapshot::StoredObject object{listed.key, listed.size, std::nullopt};
    if (listed.has_manifest) {
      auto reading = with_manifest(store, object);
      auto read = co_await std::move(reading);
      if (read.ok()) {
        object = std::move(read).value();
      } else if (!is_withheld(read.error())) {
        co_return read.error();
      }
    }
    if (survey.needs_mark(object)) {
      auto marking = with_mark(store, std::move(object));
      auto marked = co_await std::move(marking);
      CO_RETURN_IF_ERROR(marked);
      object = std::move(marked).value();
    }
    if (!survey.see(object)) {
      break;
    }
  }
  co_return survey.result();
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

async::Task<Result<snapshot::StoredObject>> with_mark(objectstore::Store& store,
                                                      snapshot::StoredObject object) {
  auto found = co_await store.head(object.key);
  if (found.ok()) {
    object.mark = found->metadata[kOwnerName];
  } else if (!is_withheld(found.error()) &&
             objectstore::problem_of(found.error()) != objectstore::Problem::ObjectMissing) {
    co_return found.error();
  }
  co_return object;
}

async::Task<Result<std::optional<snapshot::Manifest>>> newest_manifest(objectstore::Store& store,
                                                                       const SiteSnapshots& site,
                                                                       SnapshotFilter filter) {
  const auto in_time = [&filter](std::chrono::sys_seconds time) {
    return !filter.before || time <= std::chrono::floor<std::chrono::seconds>(*filter.before);
  };
  std::size_t read = 0;
  for (const auto& listed : site.objects) {
    if (snapshot::is_pre_restore(listed.key) || !in_time(window_of(site.scope, listed.key))) {
      continue;
    }
    if (!filter.seal_keys.empty() && ++read > kMostSearched) {
      break;
    }
    auto reading = with_manifest(store, listed);
    const auto object = co_await std::move(reading);
    CO_RETURN_IF_ERROR(object);
    const auto& manifest = object->manifest;
    if (manifest && snapshot::is_verified(site.scope, *object) && in_time(manifest->taken_at) &&
        (filter.cluster_id.empty() || manifest->cluster_id == filter.cluster_id) &&
        (filter.seal_keys.empty() ||
         std::ranges::count(filter.seal_keys, manifest->seal_key_id) > 0)) {
      co_return manifest;
    }
  }
  co_return std::optional<snapshot::Manifest>();
}

async::Task<Result<std::vector<SiteSnapshots>>> list_sites(objectstore::Store& store,
                                                           std::vector<snapshot::KeyScope> scopes) {
  std::vector<SiteSnapshots> sites;
  for (std::size_t at = 0; at < std::min(scopes.size(), kMostSites); ++at) {
    SiteSnapshots site{scopes[at], {}, std::nullopt, std::nullopt};
    if (std::ranges::count(sites, site.scope, &SiteSnapshots::scope) > 0) {
      continue;
    }
    auto listing = list_snapshots(store, site.scope);
    auto objects = co_await std::move(listing);
    Result<std::optional<snapshot::Manifest>> newest = std::optional<snapshot::Manifest>();
    if (objects.ok()) {
      site.objects = std::move(objects).value();
      auto reading = newest_manifest(store, site, {});
      newest = co_await std::move(reading);
    } else {
      newest = objects.error();
    }
    if (newest.ok()) {
      site.newest = std::move(newest).value();
    } else if (objectstore::problem_of(newest.error()) == objectstore::Problem::AccessDenied) {
      site.objects.clear();
      site.denied = newest.error();
      telemetry::log(telemetry::Level::Warning,
                     "the store denies access to these snapshots, so newer ones may be overlooked",
                     {{"prefix", snapshot::list_prefix(site.scope)}});
    } else {
      co_return newest.error();
    }
    auto peer = snapshot::scope_of(site.scope.path_prefix, site.newest ? site.newest->peer : "");
    if (peer && std::ranges::count(scopes, *peer) == 0) {
      scopes.push_back(std::move(*peer));
    }
    sites.push_back(std::move(site));
  }
  co_return sites;
}

async::Task<Result<std::vector<SiteSnapshots>>> list_sites_of(objectstore::Store& store,
                                                              Selection selection) {
  std::vector<snapshot::KeyScope> scopes{selection.scope};
  if (selection.peer) {
    scopes.push_back(*selection.peer);
  }
  auto listing = list_sites(store, std::move(scopes));
  auto sites = co_await std::move(listing);
  CO_RETURN_IF_ERROR(sites);
  if (const auto& denied = sites->front().denied) {
    co_return *denied;
  }
  co_return sites;
}

}  // namespace baokeeper::job
