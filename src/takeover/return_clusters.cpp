// Server-side apply remembers who wrote each field, also after that program is gone. The other
// operator does not force its writes of status, so it could never write a field that is ours. And
// what we applied to a StatefulSet would stay in its pods, mixed with what it applies. So the way
// back gives up our fields of status, and makes our fields of a StatefulSet the other operator's.
#include "take_over_answers.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/takeover/take_over.hpp"

#include <algorithm>

namespace baokeeper::takeover {
namespace {

bool is_our_entry(const kube::json::value& entry) {
  return kube::text_at(entry.as_object(), {"manager"}).starts_with("baokeeper");
}

bool has_our_fields(const kube::Object& object) {
  const auto& entries = kube::array_at(object, {"metadata", "managedFields"});
  return std::any_of(entries.begin(), entries.end(), is_our_entry);
}

/// Sets of fields are trees of objects.
void add_fields(kube::Object& to, const kube::Object& more) {
  for (const auto& field : more) {
    add_fields(kube::make_at(to, {field.key()}), field.value().as_object());
  }
}

/// The patch after which nothing is ours. `hand_on`: the other operator has applied it instead.
kube::Object owners_after_us(const kube::Object& object, bool hand_on) {
  kube::json::array entries;
  kube::Object fields;
  for (const auto& value : kube::array_at(object, {"metadata", "managedFields"})) {
    const auto& entry = value.as_object();
    if (is_our_entry(value) || (hand_on && api::is_others_apply(value))) {
      add_fields(fields, kube::object_at(entry, {"fieldsV1"}));
    } else {
      entries.push_back(value);
    }
  }
  if (hand_on) {
    entries.push_back(kube::Object{{"manager", api::kOtherManager},
                                   {"operation", "Apply"},
                                   {"apiVersion", kube::text_at(object, {"apiVersion"})},
                                   {"fieldsType", "FieldsV1"},
                                   {"fieldsV1", std::move(fields)}});
  }
  if (entries.empty()) {
    entries.push_back(kube::Object{});  // the API server ignores an empty list
  }
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["resourceVersion"] = kube::resource_version_of(object);
  metadata["managedFields"] = std::move(entries);
  return patch;
}

/// Nobody would keep these up to date: Ready would stay True whatever happens, and after a second
/// take-over the servers would be set back to the release that is noted here.
kube::Object without_what_gets_old() {
  kube::Object patch;
  kube::Object& status = kube::make_at(patch, {"status"});
  status["conditions"] = nullptr;
  status["release"] = nullptr;
  return patch;
}

}  // namespace

async::Task<Result<Done>> TakeOver::return_clusters() {
  const auto clusters = co_await all(kube::kOpenBaoClusters, "", "");
  if (!clusters) {
    co_return clusters.is(ErrorKind::NotFound) ? Result<Done>(Done{})
                                               : Result<Done>(clusters.error());
  }
  for (const auto& cluster : *clusters) {
    auto done = co_await return_cluster(kube::key_of(cluster));
    if (!done) {
      co_return done;
    }
  }
  co_return Done{};
}

/// The cluster's own fields go last: as long as they are ours, a later run begins again.
async::Task<Result<Done>> TakeOver::return_cluster(ObjectKey key) {
  const kube::Ref ref{kube::kOpenBaoClusters, key};
  auto cluster = co_await api_.get(ref);  // a list has no managedFields
  if (!cluster || !has_our_fields(*cluster)) {
    co_return done_or_gone(cluster);
  }
  if (!looks_after(release_, *cluster)) {
    say("OpenBaoCluster " + key.text() +
        " belongs to another installation of Baokeeper, and stays as it is. If the other operator "
        "watches its namespace, too, the two undo each other's changes: stop one of them.");
    co_return Done{};
  }
  const auto& status = kube::object_at(*cluster, {"status"});
  if (status.contains("operationLock") || status.contains("upgrade")) {
    say("OpenBaoCluster " + key.text() +
        " is in the middle of an operation, which the other operator cannot finish. Install "
        "Baokeeper again with takeOver=true, and uninstall it when the operation has ended.");
    co_return Done{};
  }
  auto done = co_await return_servers(key);
  if (!done) {
    co_return done;
  }
  kube::WriteOptions to_status = take_over_writes();
  to_status.subresource = "status";
  cluster = co_await api_.merge_patch(ref, without_what_gets_old(), std::move(to_status));
  if (cluster) {
    kube::Object patch = owners_after_us(*cluster, false);
    cluster = co_await api_.merge_patch(ref, std::move(patch), take_over_writes());
  }
  if (cluster) {
    say("OpenBaoCluster " + key.text() + " is the other operator's again.");
  }
  co_return done_or_gone(cluster);
}

async::Task<Result<Done>> TakeOver::return_servers(ObjectKey cluster) {
  std::string selector = std::string(api::kClusterLabel) + "=" + cluster.name;
  const auto sets = co_await all(kube::kStatefulSets, cluster.namespace_, std::move(selector));
  CO_RETURN_IF_ERROR(sets);
  for (const auto& listed : *sets) {
    const kube::Ref ref{kube::kStatefulSets, kube::key_of(listed)};
    auto set = co_await api_.get(ref);
    if (set && has_our_fields(*set)) {
      if (!api::has_others_pods(*set)) {
        say("StatefulSet " + ref.key.text() +
            " has Baokeeper's pods, and the other operator's admission policy does not let it "
            "change them. The servers run on, but it cannot upgrade or scale them.");
      }
      kube::Object patch = owners_after_us(*set, true);
      set = co_await api_.merge_patch(ref, std::move(patch), take_over_writes());
    }
    auto done = done_or_gone(set);
    if (!done) {
      co_return done;
    }
  }
  co_return Done{};
}

}  // namespace baokeeper::takeover
