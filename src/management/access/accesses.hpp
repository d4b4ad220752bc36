// All OpenBaoAccesses of one cluster. They have no finalizer: the operator deletes every role and
// policy of an access that it does not find, so one can be deleted while no operator runs, and one
// that a restore brings back goes again. Reactor thread only.
#pragma once

#include "../pass.hpp"
#include "decide_access.hpp"

namespace baokeeper::management {

/// Does what is due, a few dozen accesses at a time, and requeues for the rest.
async::Task<void> reconcile_accesses(Pass& pass);

/// Deletes NetworkPolicy <c>-access once spec.network.policy has taken the cluster's own away:
/// alone it would cut the servers off from each other.
Effect drop_lone_network_policy(Pass& pass);

// The steps of reconcile_accesses, in their order.

/// Lists the namespaces of the selector, twice a minute and when `unknown` asks for one.
Effect select_namespaces(Pass& pass, kube::Object selector, bool unknown);
/// `namespaces`: who is admitted; none deletes the policy.
Effect write_network_policy(Pass& pass, std::set<std::string> namespaces);
/// Deletes the roles and policies that no allowed access has, also those of an earlier object of
/// the same name.
Effect sweep_accesses(Pass& pass);
/// `obstacle`: what keeps all of them from being Ready.
async::Task<void> grant_accesses(Pass& pass,
                                 std::vector<ObjectKey> batch,
                                 std::optional<Outcome> obstacle);

// objects.cpp
/// Nothing when both are as they should be. An object of that name that is somebody else's is left
/// alone. REQUIRES: pass.memory.access.connection is read.
Problem write_access_objects(Pass& pass, kube::Object access, Grant grant);

/// One of the connections to a cluster stays free for the other controllers.
inline constexpr int kAccessWorkers = 7;
/// It tells our mount from one that a person gave the same name.
inline constexpr std::string_view kAccessMountDescription = "Applications, by their OpenBaoAccess";

inline std::string access_mount() { return fmt::format("auth/{}", api::kAccessMount); }

inline Duty duty_of_role(std::string_view role) {
  return {.role = fmt::format("{}/role/{}", access_mount(), role),
          .mount = access_mount(),
          .mount_type = "jwt"};
}

inline bool is_foreign_access_mount(const Mount& mount) {
  return mount.type() != "jwt" ||
         kube::text_at(mount.entry, {"description"}) != kAccessMountDescription;
}

template <class Work>
async::Task<void> spawn_workers(Pass& pass,
                                async::TaskGroup& group,
                                async::Task<void> (*worker)(Pass&, Work&),
                                Work& work,
                                int workers) {
  for (int count = 0; count < workers; ++count) {
    group.spawn("accesses", worker(pass, work));
  }
  co_await group.join();
}

template <class Work>
async::Task<void> side_by_side(Pass& pass,
                               async::Task<void> (*worker)(Pass&, Work&),
                               Work& work,
                               int workers = kAccessWorkers) {
  async::TaskGroup group(pass.services.context);
  co_await group.close_after(spawn_workers(pass, group, worker, work, workers));
  if (const auto failure = group.failure()) {
    std::rethrow_exception(failure);
  }
}

}  // namespace baokeeper::management
