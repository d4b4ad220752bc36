#include "baokeeper/job/listing.hpp"

#include "../common/stored_snapshots.hpp"

#include "baokeeper/base/duration.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <tuple>

namespace baokeeper::job {
namespace {

/// Each costs a request, and the kubelet keeps only so much of a log.
constexpr std::size_t kMostDescribed = 1000;

struct ListedSnapshot {
  std::chrono::sys_seconds window;
  const snapshot::KeyScope* scope;
  const snapshot::StoredObject* object;
};

std::string line_about(const snapshot::KeyScope& scope, const snapshot::StoredObject& object) {
  const bool verified = snapshot::is_verified(scope, object);
  const auto parts = snapshot::parse_object_key(scope, object.key).value_or(snapshot::KeyParts{});
  boost::json::object line{
      {"key", object.key},
      {"size", object.size},
      {"takenAt", format_rfc3339(verified ? object.manifest->taken_at : parts.taken_at)},
      {"verified", verified}};
  if (verified) {
    line["type"] = to_string(object.manifest->type);
    line["version"] = object.manifest->version;
    line["clusterID"] = object.manifest->cluster_id;
    line["digest"] = object.manifest->digest;
    line["sealKeyID"] = object.manifest->seal_key_id;
    line["recoveryLogin"] = !object.manifest->recovery_login.empty();
  }
  return boost::json::serialize(line) + "\n";
}

}  // namespace

async::Task<Result<std::string>> describe_snapshots(objectstore::Store& store,
                                                    snapshot::KeyScope scope,
                                                    std::optional<snapshot::KeyScope> peer) {
  Selection selection{std::move(scope), std::nullopt, std::move(peer)};
  auto listing = list_sites_of(store, std::move(selection));
  const auto sites = co_await std::move(listing);
  CO_RETURN_IF_ERROR(sites);
  std::vector<ListedSnapshot> all;
  std::string prefixes;
  boost::json::array denied;
  for (const SiteSnapshots& site : *sites) {
    if (site.denied) {
      denied.emplace_back(snapshot::list_prefix(site.scope));
      continue;
    }
    prefixes += (prefixes.empty() ? "" : " or ") + snapshot::list_prefix(site.scope);
    for (const snapshot::StoredObject& object : site.objects) {
      const auto parts = snapshot::parse_object_key(site.scope, object.key);
      all.push_back({parts.value_or(snapshot::KeyParts{}).taken_at, &site.scope, &object});
    }
  }
  std::ranges::sort(all, std::greater{}, [](const ListedSnapshot& one) {
    return std::tie(one.window, one.object->key);
  });
  std::string text;
  for (std::size_t at = 0; at < std::min(all.size(), kMostDescribed); ++at) {
    auto reading = with_manifest(store, *all[at].object);
    const auto object = co_await std::move(reading);
    CO_RETURN_IF_ERROR(object);
    text += line_about(*all[at].scope, *object);
  }
  boost::json::object last{{"snapshots", all.size()}, {"prefix", prefixes}};
  if (!denied.empty()) {
    last["denied"] = std::move(denied);
  }
  co_return text + boost::json::serialize(last) + "\n";
}

}  // namespace baokeeper::job
