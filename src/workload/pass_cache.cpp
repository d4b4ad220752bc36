#include "pass_cache.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

#include <utility>

namespace baokeeper::workload {

namespace {

std::string object_versions(const api::Cluster& cluster, const kube::Store& store) {
  std::vector<const kube::Cached*> objects = store.of_cluster(cluster.key);
  // These are read by name, also when their label names another cluster.
  const auto add = [&](const kube::Resource& resource, std::string name) {
    if (const auto* object = store.find(resource, {cluster.key.namespace_, std::move(name)})) {
      objects.push_back(object);
    }
  };
  add(kube::kConfigMaps, api::members_map_name(cluster));
  add(kube::kStatefulSets, api::stateful_set_name(cluster));
  add(kube::kStatefulSets, api::read_set_name(cluster));
  if (const auto green = api::green_colour(cluster)) {
    add(kube::kStatefulSets, api::stateful_set_name(cluster, green->revision));
  }
  std::string versions;
  for (const kube::Cached* object : objects) {
    versions.append(object->uid()).append("/").append(object->resource_version()).append(" ");
  }
  return versions;
}

template <class Value>
void keep_only_last(std::list<Value>& list) {
  while (list.size() > 1) {
    list.pop_front();
  }
}

}  // namespace

PassCache::ClusterVersion::ClusterVersion(const api::Cluster& cluster)
    : uid(cluster.uid),
      resource_version(cluster.resource_version),
      generation(cluster.generation),
      annotations(cluster.annotations),
      spec(cluster.spec) {}

bool PassCache::ClusterVersion::matches(const api::Cluster& cluster) const {
  return uid == cluster.uid && resource_version == cluster.resource_version &&
         generation == cluster.generation && annotations == cluster.annotations &&
         kube::same(spec, cluster.spec);
}

bool PassCache::is_of(const kube::Cached& cluster) const {
  return parsed_version_ && parsed_version_->uid == cluster.uid() &&
         parsed_version_->resource_version == cluster.resource_version();
}

Result<api::Cluster> PassCache::begin_pass(const kube::Cached& cluster) {
  if (parsed_) {
    return *std::exchange(parsed_, std::nullopt);
  }
  auto parsed = api::parse_cluster(kube::Store::parse(cluster));
  if (parsed) {
    parsed_version_.emplace(*parsed);
  }
  return parsed;
}

void PassCache::end_pass(api::Cluster cluster) {
  if (parsed_version_ && parsed_version_->matches(cluster)) {
    parsed_ = std::move(cluster);
  }
  keep_only_last(derived_);
  for (Derived& last : derived_) {
    keep_only_last(last.observations);
  }
}

Derived& PassCache::derived(const api::Cluster& cluster, const kube::Store& store) {
  bool changed = !derived_version_ || !derived_version_->matches(cluster);
  if (changed) {
    derived_version_.emplace(cluster);
  }
  if (std::exchange(store_revision_, store.revision()) != store.revision() || changed) {
    std::string versions = object_versions(cluster, store);
    changed = changed || versions != object_versions_;
    object_versions_ = std::move(versions);
  }
  if (changed) {
    if (!derived_.empty()) {
      derived_.back().rendering.reset();  // the largest result; its users share it
    }
    derived_.emplace_back();
  }
  return derived_.back();
}

}  // namespace baokeeper::workload
