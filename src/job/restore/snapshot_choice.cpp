#include "snapshot_choice.hpp"

#include "../common/stored_snapshots.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::job {
namespace {

using snapshot::Manifest;

Error no_snapshot(const Selection& selection, const std::vector<SiteSnapshots>& sites) {
  std::string prefixes;
  std::size_t count = 0;
  std::string oldest;
  auto oldest_time = std::chrono::sys_seconds::max();
  for (const SiteSnapshots& site : sites) {
    if (site.denied) {
      continue;
    }
    prefixes += (prefixes.empty() ? "" : " or ") + snapshot::list_prefix(site.scope);
    count += site.objects.size();
    const std::string last = site.objects.empty() ? "" : site.objects.back().key;
    const auto parts = snapshot::parse_object_key(site.scope, last);
    if (parts && parts->taken_at < oldest_time) {
      oldest = last;
      oldest_time = parts->taken_at;
    }
  }
  const std::string in_time =
      (selection.cluster_id.empty() ? "" : " and has cluster id " + selection.cluster_id) +
      (selection.before ? " and was taken at or before " + format_rfc3339(*selection.before) : "");
  return make_error(
      ErrorKind::NotFound,
      count == 0
          ? fmt::format("the bucket has no snapshot below {}. Check pathPrefix, and the "
                        "namespace and name of the cluster that took them",
                        prefixes)
          : fmt::format("no snapshot below {} has a manifest that fits{}. The oldest of {} is {}",
                        prefixes,
                        in_time,
                        count,
                        oldest),
      "NoSnapshot");
}

/// Whether `newer` may lack what the other site's snapshot has. It does not if that site was its
/// standby at the time: then that site had given up whatever else it had.
bool may_have_diverged(const Manifest& newer, const Manifest& other) {
  const auto& since = newer.unfollowed_primary_since;
  if (!since && newer.peer == other.namespace_ + "/" + other.cluster) {
    return false;
  }
  return newer.cluster_id != other.cluster_id || (since && other.taken_at > *since);
}

Error diverged(const Manifest& one, const Manifest& other) {
  return make_error(
      ErrorKind::Conflict,
      fmt::format(
          "{} and {} {}, so their times do not tell which is right. Choose one by its whole "
          "key, in spec.restoreFrom.snapshot or with --key",
          one.key,
          other.key,
          one.cluster_id == other.cluster_id ? "were taken while both sites were the primary"
                                             : "are snapshots of different data"),
      "SnapshotsDiverged");
}

/// The newest snapshot may be that of a cluster that was lost and created again empty.
async::Task<Result<Done>> check_is_only_data(objectstore::Store& store,
                                             const SiteSnapshots& site,
                                             Manifest chosen) {
  const bool is_settled = site.newest && site.newest->cluster_id == chosen.cluster_id &&
                          site.newest->other_data == std::string();
  if (is_settled) {
    co_return Done{};
  }
  const auto is_stored = [&site](const std::string& key) {
    return std::ranges::count(site.objects, key, &snapshot::StoredObject::key) > 0;
  };
  // A copy beside the cluster has its cluster id, and may have been noticed only after `chosen`.
  if (site.newest && site.newest->key != chosen.key &&
      site.newest->cluster_id == chosen.cluster_id &&
      is_stored(site.newest->other_data.value_or(""))) {
    co_return make_error(
        ErrorKind::Conflict,
        fmt::format("two clusters store snapshots under this name, so {} may be the other one's. "
                    "Choose one by its whole key, in spec.restoreFrom.snapshot or with --key",
                    chosen.key),
        "SnapshotsDiverged");
  }
  std::string other = chosen.other_data.value_or("");
  if (!is_stored(other)) {
    snapshot::Owner owner{.cluster_id = chosen.cluster_id,
                          .since = std::chrono::sys_seconds::max()};
    snapshot::StoreSurvey survey(site.scope, std::move(owner), {});
    auto finding = find_other_data(store, site.scope, std::move(survey), chosen.key);
    const auto found = co_await std::move(finding);
    CO_RETURN_IF_ERROR(found);
    other = found->value_or(snapshot::OtherData{}).key;
  }
  if (other.empty()) {
    co_return Done{};
  }
  co_return make_error(ErrorKind::Conflict,
                       fmt::format("the newest snapshot, {}, may be of a cluster that began again "
                                   "empty: {} has other data. Choose one by its whole key",
                                   chosen.key,
                                   other),
                       "SnapshotsDiverged");
}

/// Whoever chose an earlier snapshot among others has given up those of the same life. A cluster
/// that began from a snapshot has an origin of its own, and nobody has seen its snapshots then.
bool was_passed_over_unseen(const SiteSnapshots& site,
                            const Manifest& chosen,
                            const std::vector<snapshot::KeyScope>& scopes) {
  if (!site.newest || site.newest->taken_at <= chosen.taken_at) {
    return false;
  }
  const bool was_searched = std::ranges::any_of(scopes, [&site](const snapshot::KeyScope& scope) {
    return snapshot::list_prefix(scope) == snapshot::list_prefix(site.scope);
  });
  return !was_searched || (!site.newest->origin.empty() && site.newest->origin != chosen.origin);
}

/// No store says where backups went after it. That they ended is all that shows.
RestoreOutcome doubt_of_age(const OwnSnapshots& own, const Manifest& latest) {
  if (!own.expected_since || latest.taken_at >= *own.expected_since || latest.key == own.ignored) {
    return std::nullopt;
  }
  return RestoreTrouble{
      RestoreFailure::Verification,
      "SnapshotTooOld",
      fmt::format("the latest snapshot is of {}, but newer ones were due. Check "
                  "spec.backup.target. If there is none, set spec.restoreFrom.ignoreNewer to {}",
                  format_rfc3339(latest.taken_at),
                  latest.key)};
}

}  // namespace

async::Task<Result<ChosenSnapshot>> choose_snapshot(objectstore::Store& store,
                                                    Selection selection) {
  auto listing = list_sites_of(store, selection);
  const auto sites = co_await std::move(listing);
  CO_RETURN_IF_ERROR(sites);
  ChosenSnapshot chosen;
  std::vector<Manifest> candidates;
  for (const SiteSnapshots& site : *sites) {
    chosen.scopes.push_back(site.scope);
    Result<std::optional<Manifest>> found = site.newest;
    if (selection.before || !selection.cluster_id.empty()) {
      SnapshotFilter filter{.before = selection.before, .cluster_id = selection.cluster_id};
      auto searching = newest_manifest(store, site, std::move(filter));
      found = co_await std::move(searching);
    }
    CO_RETURN_IF_ERROR(found);
    if (const auto& manifest = *found) {
      candidates.push_back(*manifest);
    }
  }
  if (candidates.empty()) {
    co_return no_snapshot(selection, *sites);
  }
  const Manifest& newest = *std::ranges::max_element(candidates, {}, &Manifest::taken_at);
  for (const Manifest& other : candidates) {
    if (other.key != newest.key && may_have_diverged(newest, other)) {
      co_return diverged(newest, other);
    }
  }
  // The cluster that was named has only later snapshots. They still say whose data is meant.
  const auto& named = sites->front().newest;
  if (named && selection.cluster_id.empty() &&
      !snapshot::parse_object_key(selection.scope, candidates.front().key) &&
      named->cluster_id != newest.cluster_id) {
    co_return diverged(newest, *named);
  }
  for (const SiteSnapshots& site : *sites) {
    if (selection.cluster_id.empty() && snapshot::parse_object_key(site.scope, newest.key)) {
      auto checking = check_is_only_data(store, site, newest);
      const auto checked = co_await std::move(checking);
      CO_RETURN_IF_ERROR(checked);
    }
  }
  chosen.key = newest.key;
  co_return chosen;
}

async::Task<RestoreOutcome> check_own_snapshots(objectstore::Store& store,
                                                OwnSnapshots own,
                                                Manifest chosen,
                                                std::vector<snapshot::KeyScope> scopes) {
  auto listing = list_sites(store, own.scopes);
  const auto sites = co_await std::move(listing);
  if (!sites.ok()) {
    co_return trouble_of(RestoreFailure::Storage, sites.error());
  }
  const Manifest* newest = &chosen;
  bool is_loss = false;
  for (const SiteSnapshots& site : *sites) {
    is_loss = is_loss || was_passed_over_unseen(site, chosen, scopes);
    if (site.newest && site.newest->taken_at > newest->taken_at) {
      newest = &*site.newest;
    }
  }
  if (!is_loss) {
    co_return doubt_of_age(own, chosen);
  }
  if (newest->key == own.ignored) {
    co_return std::nullopt;
  }
  const bool same_prefix =
      !scopes.empty() && scopes.front().path_prefix == own.scopes.front().path_prefix;
  co_return RestoreTrouble{
      RestoreFailure::Verification,
      "NewerSnapshotExists",
      fmt::format("this cluster has a snapshot newer than that of {0}. To use it, set "
                  "spec.restoreFrom to cluster: {1}, namespace: {2} and snapshot: latest{3}. To "
                  "give it up, set its ignoreNewer to {4}",
                  format_rfc3339(chosen.taken_at),
                  newest->cluster,
                  newest->namespace_,
                  same_prefix ? "" : ", without target",
                  newest->key)};
}

async::Task<Result<std::string>> find_readable_snapshot(objectstore::Store& store,
                                                        std::vector<snapshot::KeyScope> scopes,
                                                        std::optional<async::WallTime> before,
                                                        std::vector<std::string> seal_keys,
                                                        std::string cluster_id) {
  auto listing = list_sites(store, std::move(scopes));
  const auto sites = co_await std::move(listing);
  CO_RETURN_IF_ERROR(sites);
  Manifest newest;
  for (const SiteSnapshots& site : *sites) {
    SnapshotFilter filter{before, seal_keys};
    auto searching = newest_manifest(store, site, std::move(filter));
    const auto found = co_await std::move(searching);
    CO_RETURN_IF_ERROR(found);
    const Manifest manifest = found->value_or(Manifest{});
    if (manifest.taken_at > newest.taken_at) {
      newest = manifest;
    }
  }
  co_return cluster_id.empty() || newest.cluster_id == cluster_id ? newest.key : "";
}

}  // namespace baokeeper::job
