#include "baokeeper/kube/store.hpp"

#include "body_packer.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/kube/strip.hpp"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <cstring>
#include <utility>

namespace baokeeper::kube {
namespace {

/// A resourceVersion as a number. It is opaque to clients by contract, but a decimal counter in
/// every API server there is; what is not a number compares as 0, which is never older than
/// anything.
std::uint64_t version_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto result = std::from_chars(text.data(), text.data() + text.size(), number);
  return result.ec == std::errc() && result.ptr == text.data() + text.size() ? number : 0;
}

bool is_older(std::string_view version, std::string_view than) {
  const auto number = version_number(version);
  return number != 0 && number < version_number(than);
}

/// Read and thrown away by every pass: one block instead of an allocation for each member. The
/// object and its copies keep the block alive.
Object parse_body(std::string_view text) {
  auto block = json::make_shared_resource<json::monotonic_resource>(4 * text.size() + 1024);
  json::value body = parse_or_null(text, std::move(block));
  return body.is_object() ? std::move(body.get_object()) : Object();
}

using Name = std::pair<std::string_view, std::string_view>;

struct ByName {
  using is_transparent = void;
  static Name name(const std::unique_ptr<Cached>& cached) {
    return {cached->namespace_name(), cached->name()};
  }
  static Name name(const Name& name) { return name; }
  template <class A, class B>
  bool operator()(const A& a, const B& b) const {
    return name(a) < name(b);
  }
};

/// The order of a cluster's own list: kinds together, names in order.
bool before(const Cached* a, const Cached* b) {
  return a->resource() != b->resource() ? a->resource() < b->resource() : a->name() < b->name();
}

}  // namespace

/// It is its resource, so that an object finds its table without a further pointer.
struct Store::Table : Resource {
  static const Table& of(const Cached& cached) {
    return static_cast<const Table&>(cached.resource());
  }

  std::string pack(std::string body) { return bodies.pack(std::move(body), objects.size()); }

  BodyPacker bodies;
  std::set<std::unique_ptr<Cached>, ByName> objects;
  std::uint16_t relist = 0;
  bool relisting = false;
  bool synced = false;
  std::uint64_t observed = 0;  // everything up to this resourceVersion has come by the watch
};

void Cached::pack(const std::array<std::string_view, kParts>& parts) {
  std::size_t size = 0;
  for (const auto part : parts) {
    size += part.size();
  }
  std::unique_ptr<char[]> text(new char[size]);
  std::size_t at = 0;
  for (std::size_t i = 0; i < kParts; ++i) {
    if (!parts[i].empty()) {
      std::memcpy(text.get() + at, parts[i].data(), parts[i].size());
    }
    at += parts[i].size();
    ends_[i] = static_cast<std::uint32_t>(at);
  }
  text_ = std::move(text);
}

std::optional<ClusterKey> cluster_of(const Resource& resource, const Object& object) {
  const ObjectKey key = key_of(object);
  if (resource == kOpenBaoClusters) {
    return key;
  }
  std::string_view cluster = label_of(object, "openbao.org/cluster");
  if (resource == kOpenBaoAccesses) {
    const auto ns = text_at(object, {"spec", "cluster", "namespace"});
    return ClusterKey{ns.empty() ? key.namespace_ : std::string(ns),
                      std::string(text_at(object, {"spec", "cluster", "name"}))};
  }
  if (resource == kOpenBaoRestores || resource == kOpenBaoConfigurations) {
    cluster = text_at(object, {"spec", "cluster"});
  } else if (cluster.empty() &&
             label_of(object, "app.kubernetes.io/managed-by") == "openbao-operator") {
    cluster = label_of(object, "app.kubernetes.io/instance");
  }
  if (cluster.empty()) {
    return std::nullopt;
  }
  return ClusterKey{key.namespace_, std::string(cluster)};
}

Store::Store(OnChange on_change) : on_change_(std::move(on_change)) {}

Store::~Store() = default;

Store::Table& Store::table(const Resource& resource) {
  auto& slot = tables_[resource];
  if (!slot) {
    slot = std::make_unique<Table>();
    static_cast<Resource&>(*slot) = resource;
  }
  return *slot;
}

const Store::Table* Store::find_table(const Resource& resource) const {
  for (const auto& [kind, table] : tables_) {
    // There are few, and the length of a name rules out most of them.
    if (kind.plural == resource.plural && kind == resource) {
      return table.get();
    }
  }
  return nullptr;
}

Cached* Store::find_mutable(Table& table, std::string_view ns, std::string_view name) const {
  const auto found = table.objects.find(Name{ns, name});
  return found == table.objects.end() ? nullptr : found->get();
}

void Store::changed(const ClusterKey& cluster, const Resource& resource) {
  if (on_change_) {
    on_change_(cluster, resource);
  }
}

void Store::assign_cluster(Cached& cached, const ClusterKey& cluster) {
  const auto entry = by_cluster_.try_emplace(cluster).first;
  cached.cluster_ = &entry->first;
  auto& objects = entry->second;
  objects.insert(std::lower_bound(objects.begin(), objects.end(), &cached, before), &cached);
}

void Store::leave_cluster(Cached& cached) {
  const auto entry = by_cluster_.find(cached.cluster());
  std::erase(entry->second, &cached);
  cached.cluster_ = nullptr;
  if (entry->second.empty()) {
    by_cluster_.erase(entry);
  }
}

void Store::remove(Table& table, Cached& cached) {
  ++revision_;
  const ClusterKey left = cached.cluster();
  leave_cluster(cached);
  table.objects.erase(table.objects.find(Name{cached.namespace_name(), cached.name()}));
  changed(left, table);
}

bool Store::take(Table& table, const Object& object, bool from_our_write) {
  const auto name = text_at(object, {"metadata", "name"});
  const auto version = resource_version_of(object);
  Cached* cached = find_mutable(table, text_at(object, {"metadata", "namespace"}), name);
  if (cached != nullptr) {
    if (!from_our_write) {
      cached->seen_ = table.relist;
    }
    if (is_older(version, cached->resource_version()) && (from_our_write || cached->ahead_)) {
      return false;
    }
    const bool same = version == cached->resource_version() && uid_of(object) == cached->uid();
    cached->ahead_ = from_our_write && (cached->ahead_ || !same);
    if (same && !version.empty()) {
      return false;
    }
  }
  if (cached == nullptr && from_our_write && version_number(version) <= table.observed &&
      version_number(version) != 0) {
    return false;  // written, and deleted again: both came by the watch before the answer
  }
  const auto cluster = cluster_of(table, object);
  if (!cluster || name.empty()) {
    if (cached != nullptr) {
      remove(table, *cached);
    }
    return cached != nullptr;
  }
  if (cached == nullptr) {
    std::unique_ptr<Cached> fresh(new Cached());
    cached = fresh.get();
    cached->resource_ = &table;
    cached->ahead_ = from_our_write;
    cached->seen_ = from_our_write ? 0 : table.relist;
    cached->pack({text_at(object, {"metadata", "namespace"}), name});
    table.objects.insert(std::move(fresh));
  }
  ++revision_;
  return rewrite(*cached, object, *cluster);
}

bool Store::rewrite(Cached& cached, const Object& object, const ClusterKey& cluster) {
  const Resource& resource = cached.resource();
  const auto controller_uid = controller_uid_of(object);
  const bool deleting = is_deleting(object);
  std::string body = canonical_text(strip(resource, object));
  // The digest is never stored, and std::hash reads a long text much faster than fnv1a.
  std::uint64_t digest = fnv1a(uid_of(object), std::hash<std::string>{}(body));
  digest = fnv1a(deleting ? "-" : "+", digest);
  digest = fnv1a(controller_uid, digest);
  const bool same = cached.digest_ == digest;
  // What is there may have been shortened by mark_matched.
  body = same ? std::string(cached.body()) : table(resource).pack(std::move(body));
  const ObjectKey key = cached.key();
  cached.pack({key.namespace_,
               key.name,
               uid_of(object),
               resource_version_of(object),
               controller_uid,
               annotation_of(object, "openbao.org/rendered-hash"),
               body});
  if (same) {
    return false;
  }
  cached.digest_ = digest;
  cached.matched_ = 0;
  cached.deleting_ = deleting;
  std::optional<ClusterKey> left;
  if (cached.cluster_ != nullptr && cached.cluster() != cluster) {
    left = cached.cluster();
    leave_cluster(cached);
  }
  if (cached.cluster_ == nullptr) {
    assign_cluster(cached, cluster);
  }
  if (left) {
    changed(*left, resource);
  }
  changed(cluster, resource);
  return true;
}

void Store::observe(Table& table, const Object& object) {
  if (!table.relisting) {  // a list is not in the order of versions
    table.observed = std::max(table.observed, version_number(resource_version_of(object)));
  }
}

bool Store::upsert(const Resource& resource, const Object& object) {
  Table& in = table(resource);
  observe(in, object);
  return take(in, object, false);
}

bool Store::erase(const Resource& resource, const Object& object) {
  Table& in = table(resource);
  observe(in, object);
  Cached* cached = find_mutable(
      in, text_at(object, {"metadata", "namespace"}), text_at(object, {"metadata", "name"}));
  if (cached == nullptr ||
      (cached->ahead_ && is_older(resource_version_of(object), cached->resource_version()))) {
    return false;
  }
  remove(in, *cached);
  return true;
}

void Store::begin_replace(const Resource& resource) {
  Table& in = table(resource);
  ++in.relist;
  in.relisting = true;
}

void Store::finish_replace(const Resource& resource, std::string_view resource_version) {
  Table& in = table(resource);
  in.synced = true;
  in.relisting = false;
  in.observed = version_number(resource_version);
  std::set<ClusterKey> touched;
  for (auto at = in.objects.begin(); at != in.objects.end();) {
    Cached& cached = **at;
    const bool written_later =
        cached.ahead_ && is_older(resource_version, cached.resource_version());
    if (cached.seen_ == in.relist || written_later) {
      ++at;
      continue;
    }
    touched.insert(cached.cluster());
    leave_cluster(cached);
    at = in.objects.erase(at);
  }
  for (const auto& cluster : touched) {
    changed(cluster, in);
  }
}

bool Store::write_through(const Resource& resource,
                          const Object& live,
                          std::uint64_t desired_hash) {
  const bool result = take(table(resource), live, true);
  const Cached* cached = find(resource, key_of(live));
  if (desired_hash != 0 && cached != nullptr &&
      cached->resource_version() == resource_version_of(live)) {
    mark_matched(*cached, desired_hash);
  }
  return result;
}

void Store::mark_matched(const Cached& cached, std::uint64_t desired_hash) {
  if (cached.matched() == desired_hash) {
    return;
  }
  Cached* stored = find_mutable(table(cached.resource()), cached.namespace_name(), cached.name());
  assert(stored == &cached && desired_hash != 0);
  const bool shortened = std::exchange(stored->matched_, desired_hash) != 0;
  if (shortened || !stored->has_body()) {
    return;
  }
  Table& in = table(cached.resource());
  const std::string whole = in.bodies.unpack(stored->body());
  const Object kept = may_keep_matched(in, whole) ? strip_matched(in, parse_body(whole)) : Object();
  const std::string text = kept.empty() ? std::string() : canonical_text(kept);
  if (text.size() < whole.size()) {
    stored->pack({stored->namespace_name(),
                  stored->name(),
                  stored->uid(),
                  stored->resource_version(),
                  stored->controller_uid(),
                  stored->rendered_hash(),
                  in.pack(text)});
  }
}

const Cached* Store::find(const Resource& resource, const ObjectKey& key) const {
  const Table* in = find_table(resource);
  if (in == nullptr) {
    return nullptr;
  }
  const auto found = in->objects.find(Name{key.namespace_, key.name});
  return found == in->objects.end() ? nullptr : found->get();
}

std::vector<const Cached*> Store::of_cluster(const ClusterKey& cluster,
                                             const Resource& resource) const {
  std::vector<const Cached*> result;
  const Table* in = find_table(resource);
  const auto entry = by_cluster_.find(cluster);
  if (in != nullptr && entry != by_cluster_.end()) {
    for (const Cached* cached : entry->second) {
      if (cached->resource_ == &*in) {
        result.push_back(cached);
      }
    }
  }
  return result;
}

std::vector<const Cached*> Store::of_cluster(const ClusterKey& cluster) const {
  const auto found = by_cluster_.find(cluster);
  return found == by_cluster_.end() ? std::vector<const Cached*>() : found->second;
}

std::vector<ClusterKey> Store::clusters() const {
  std::vector<ClusterKey> result;
  if (const Table* in = find_table(kOpenBaoClusters)) {
    for (const auto& cached : in->objects) {
      result.push_back(cached->key());
    }
  }
  return result;
}

Object Store::parse(const Cached& cached) {
  Object object = parse_body(Table::of(cached).bodies.unpack(cached.body()));
  object["apiVersion"] = cached.resource().api_version();
  object["kind"] = cached.resource().kind;
  Object& metadata = make_at(object, {"metadata"});
  metadata["name"] = cached.name();
  if (!cached.namespace_name().empty()) {
    metadata["namespace"] = cached.namespace_name();
  }
  metadata["uid"] = cached.uid();
  metadata["resourceVersion"] = cached.resource_version();
  if (!cached.controller_uid().empty() && !metadata.contains("ownerReferences")) {
    Object owner;
    owner["uid"] = cached.controller_uid();
    owner["controller"] = true;
    metadata["ownerReferences"].emplace_array().push_back(std::move(owner));
  }
  return object;
}

bool Store::synced(const Resource& resource) const {
  const Table* in = find_table(resource);
  return in != nullptr && in->synced;
}

std::size_t Store::size(const Resource& resource) const {
  const Table* in = find_table(resource);
  return in == nullptr ? 0 : in->objects.size();
}

std::size_t Store::size() const {
  std::size_t total = 0;
  for (const auto& [resource, table] : tables_) {
    total += table->objects.size();
  }
  return total;
}

}  // namespace baokeeper::kube
