#include "sim/kube/controllers/garbage_collector.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

std::vector<std::string> owner_uids(const Object& object) {
  std::vector<std::string> uids;
  for (const auto& owner : kube::array_at(object, {"metadata", "ownerReferences"})) {
    uids.emplace_back(kube::text_at(owner.as_object(), {"uid"}));
  }
  return uids;
}

bool has_finalizer(const Object& object, std::string_view finalizer) {
  const auto& list = kube::array_at(object, {"metadata", "finalizers"});
  return std::find(list.begin(), list.end(), json::value(finalizer)) != list.end();
}

}  // namespace

GarbageCollector::GarbageCollector(ApiServer& server, async::TaskGroup& group, ReactionTime delay)
    : Controller("garbage collector", server, group, delay) {
  notice_existing();
}

void GarbageCollector::index(const Change& change) {
  if (change.before) {
    for (const auto& uid : owner_uids(*change.before)) {
      dependents_[uid].erase(change.ref);
    }
  }
  const std::string uid(kube::uid_of(*change.object));
  if (change.type == Change::Type::Deleted) {
    by_uid_.erase(uid);
    return;
  }
  by_uid_[uid] = change.ref;
  for (const auto& owner : owner_uids(*change.object)) {
    dependents_[owner].insert(change.ref);
  }
}

void GarbageCollector::notice(const Change& change) {
  index(change);
  const std::string uid(kube::uid_of(*change.object));
  if (change.type == Change::Type::Deleted) {
    const auto found = dependents_.find(uid);
    if (found != dependents_.end()) {
      for (const auto& dependent : found->second) {
        enqueue(dependent);
      }
    }
    // An owner in foreground deletion waits for this one.
    for (const auto& owner : owner_uids(*change.object)) {
      const auto waiting = by_uid_.find(owner);
      if (waiting != by_uid_.end()) {
        enqueue(waiting->second);
      }
    }
    return;
  }
  if (!owner_uids(*change.object).empty() || kube::is_deleting(*change.object)) {
    enqueue(change.ref);
  }
}

void GarbageCollector::reconcile(const Ref& ref) {
  const auto object = server_.object(ref);
  if (object.empty()) {
    return;
  }
  if (kube::is_deleting(object)) {
    finish_owner(ref, object);
  } else {
    collect_if_orphaned(ref, object);
  }
}

bool GarbageCollector::exists(const Object& reference, const Ref& dependent) const {
  const auto found = by_uid_.find(std::string(kube::text_at(reference, {"uid"})));
  if (found == by_uid_.end()) {
    return false;
  }
  const auto& owner = found->second;
  return owner.resource.kind == kube::text_at(reference, {"kind"}) &&
         owner.key.name == kube::text_at(reference, {"name"}) &&
         (!owner.resource.namespaced || owner.key.namespace_ == dependent.key.namespace_);
}

void GarbageCollector::collect_if_orphaned(const Ref& ref, const Object& object) {
  const auto& owners = kube::array_at(object, {"metadata", "ownerReferences"});
  json::array alive;
  bool waited_for = false;
  for (const auto& owner : owners) {
    if (exists(owner.as_object(), ref)) {
      alive.push_back(owner);
      const auto holder =
          server_.object(by_uid_.at(std::string(kube::text_at(owner.as_object(), {"uid"}))));
      waited_for =
          waited_for || (kube::is_deleting(holder) && has_finalizer(holder, "foregroundDeletion"));
    }
  }
  if (alive.size() == owners.size() && !waited_for) {
    return;
  }
  if (alive.empty() || (waited_for && alive.size() == 1)) {
    Request request{.verb = Verb::Remove, .ref = ref};
    request.remove = {.uid = std::string(kube::uid_of(object)),
                      .propagation = waited_for ? "Foreground" : "Background"};
    static_cast<void>(perform(std::move(request)));
  } else if (alive.size() < owners.size()) {
    server_.edit(
        ref,
        [&alive](Object& kept) { kube::make_at(kept, {"metadata"})["ownerReferences"] = alive; },
        {},
        "kube-controller-manager");
  }
}

void GarbageCollector::finish_owner(const Ref& ref, const Object& object) {
  const std::string uid(kube::uid_of(object));
  const auto found = dependents_.find(uid);
  const auto dependents = found == dependents_.end() ? std::set<Ref>{} : found->second;
  if (has_finalizer(object, "orphan")) {
    for (const auto& dependent : dependents) {
      server_.edit(
          dependent,
          [&uid](Object& kept) {
            auto& owners = kube::make_at(kept, {"metadata"})["ownerReferences"].as_array();
            owners.erase(std::remove_if(owners.begin(),
                                        owners.end(),
                                        [&uid](const json::value& owner) {
                                          return kube::text_at(owner.as_object(), {"uid"}) == uid;
                                        }),
                         owners.end());
          },
          {},
          "kube-controller-manager");
    }
    drop_finalizer(ref, "orphan");
  } else if (has_finalizer(object, "foregroundDeletion")) {
    bool blocked = false;
    for (const auto& dependent : dependents) {
      const auto live = server_.object(dependent);
      for (const auto& value : kube::array_at(live, {"metadata", "ownerReferences"})) {
        const auto& owner = value.as_object();
        blocked = blocked || (kube::text_at(owner, {"uid"}) == uid &&
                              kube::flag_at(owner, {"blockOwnerDeletion"}));
      }
      if (!kube::is_deleting(live)) {
        enqueue(dependent);
      }
    }
    if (!blocked) {
      drop_finalizer(ref, "foregroundDeletion");
    }
  }
}

void GarbageCollector::drop_finalizer(const Ref& ref, std::string_view finalizer) {
  server_.edit(
      ref,
      [finalizer](Object& object) {
        auto& list = kube::make_at(object, {"metadata"})["finalizers"].as_array();
        list.erase(std::remove(list.begin(), list.end(), json::value(finalizer)), list.end());
      },
      {},
      "kube-controller-manager");
}

}  // namespace baokeeper::sim
