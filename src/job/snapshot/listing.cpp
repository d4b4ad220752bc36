#include "baokeeper/job/listing.hpp"

#include "../common/stored_snapshots.hpp"

#include "baokeeper/base/duration.hpp"

#include <boost/json.hpp>

#include <algorithm>

namespace baokeeper::job {
namespace {

/// Each costs a request, and the kubelet keeps only so much of a log.
constexpr std::size_t kMostDescribed = 1000;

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
    line["recoveryLogin"] = !object.manifest->recovery_login.empty();
  }
  return boost::json::serialize(line) + "\n";
}

}  // namespace

async::Task<Result<std::string>> describe_snapshots(objectstore::Store& store,
                                                    snapshot::KeyScope scope) {
  auto listing = list_snapshots(store, scope);
  const auto objects = co_await std::move(listing);
  CO_RETURN_IF_ERROR(objects);
  std::string text;
  for (std::size_t at = 0; at < std::min(objects->size(), kMostDescribed); ++at) {
    auto reading = with_manifest(store, (*objects)[at]);
    const auto object = co_await std::move(reading);
    CO_RETURN_IF_ERROR(object);
    text += line_about(scope, *object);
  }
  const boost::json::object last{{"snapshots", objects->size()},
                                 {"prefix", snapshot::list_prefix(scope)}};
  co_return text + boost::json::serialize(last) + "\n";
}

}  // namespace baokeeper::job
