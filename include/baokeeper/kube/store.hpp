// What the watches have told, by kind and by cluster. Decisions read it without awaiting, so what
// they see is of one moment. Only objects of a cluster are kept, and of those only the fields that
// a decision reads (kube/strip.hpp). Lifetime: outlives the reflectors that fill it; const Cached*
// stay valid until the next call that changes the store, so nobody keeps one across a co_await.
// Reactor thread only.
#pragma once

#include "baokeeper/base/cluster_key.hpp"
#include "baokeeper/kube/cached.hpp"
#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace baokeeper::kube {

/// The cluster an object belongs to: an OpenBaoCluster to itself, the API's other kinds to
/// spec.cluster; others by label openbao.org/cluster, else by app.kubernetes.io/instance where
/// app.kubernetes.io/managed-by is openbao-operator. None: the store does not keep it.
std::optional<ClusterKey> cluster_of(const Resource& resource, const Object& object);

class Store {
 public:
  /// Called after every change, outside of any iteration; it may read the store but not change it.
  using OnChange = std::function<void(const ClusterKey& cluster, const Resource& resource)>;

  explicit Store(OnChange on_change = {});
  ~Store();
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;

  /// Replaces the hook.
  void on_change(OnChange hook) { on_change_ = std::move(hook); }

  // From the watches.

  /// Takes an object as the API server shows it. True when something that the store keeps changed.
  /// An event older than the answer to our own write is ignored; an object that has lost its
  /// cluster is erased.
  bool upsert(const Resource& resource, const Object& object);
  /// Takes a Deleted event (`object` is the last state). True when the object was there. Ignored
  /// when our own write was later.
  bool erase(const Resource& resource, const Object& object);
  /// A relist begins: until finish_replace, upserts also mark what still exists. Calling it again
  /// starts over.
  void begin_replace(const Resource& resource);
  /// The relist is complete: objects it did not show vanish, in one step, except those our own
  /// writes made after the list's `resource_version`. From the first call on synced(resource)
  /// holds.
  void finish_replace(const Resource& resource, std::string_view resource_version);

  // From our own writes.

  /// Takes the answer to our own write, so that the next decision sees it although the watch may
  /// lag. `desired_hash` as for mark_matched; 0 when the write was not a whole rendering (then the
  /// body is kept). True when something that the store keeps changed.
  bool write_through(const Resource& resource, const Object& live, std::uint64_t desired_hash);
  /// Notes that `cached` equals the desired rendering with hash `desired_hash` (not 0). What nobody
  /// reads of such an object is dropped (strip_matched): the body of a ConfigMap, most of a
  /// StatefulSet's template, nothing of what decisions read.
  void mark_matched(const Cached& cached, std::uint64_t desired_hash);

  // For decisions.

  /// The object, or null.
  const Cached* find(const Resource& resource, const ObjectKey& key) const;
  /// A cluster's objects of one kind, in the order of their names.
  std::vector<const Cached*> of_cluster(const ClusterKey& cluster, const Resource& resource) const;
  /// All of them.
  std::vector<const Cached*> of_cluster(const ClusterKey& cluster) const;
  /// Every OpenBaoCluster, in the order of namespaces and names.
  std::vector<ClusterKey> clusters() const;
  /// The kept part of the object, with apiVersion, kind and metadata.{name, namespace, uid,
  /// resourceVersion}. Only those when the body is dropped. A pod's owner references are reduced to
  /// its controller's UID.
  static Object parse(const Cached& cached);
  /// True once a list of `resource` was complete. What is not synced must not be taken for absent.
  bool synced(const Resource& resource) const;
  /// Number of objects of one kind, and of all kinds.
  std::size_t size(const Resource& resource) const;
  std::size_t size() const;
  /// Grows whenever an object is added, changed or removed.
  std::uint64_t revision() const { return revision_; }

 private:
  struct Table;
  Table& table(const Resource& resource);
  const Table* find_table(const Resource& resource) const;
  Cached* find_mutable(Table& table, std::string_view ns, std::string_view name) const;
  static void observe(Table& table, const Object& object);
  bool take(Table& table, const Object& object, bool from_our_write);
  bool rewrite(Cached& cached, const Object& object, const ClusterKey& cluster);
  void assign_cluster(Cached& cached, const ClusterKey& cluster);
  void leave_cluster(Cached& cached);
  void remove(Table& table, Cached& cached);
  void changed(const ClusterKey& cluster, const Resource& resource);

  OnChange on_change_;
  std::uint64_t revision_ = 0;
  std::map<Resource, std::unique_ptr<Table>> tables_;
  std::map<ClusterKey, std::vector<const Cached*>> by_cluster_;  // sorted by resource, name
};

}  // namespace baokeeper::kube
