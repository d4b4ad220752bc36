// Writes and deletes the roles and policies of accesses, several at a time. Each is read first, so
// that a cluster at rest gets no write.
#include "../decide_values.hpp"
#include "../report.hpp"
#include "../session.hpp"
#include "accesses.hpp"
#include "objects.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>

namespace baokeeper::management {
namespace {

/// One of the connections to a cluster stays free for the other controllers.
constexpr int kWorkers = 7;
/// It tells our mount from one that a person gave the same name.
constexpr std::string_view kMountDescription = "Applications, by their OpenBaoAccess";

std::string access_mount() { return fmt::format("auth/{}", api::kAccessMount); }

bool is_foreign(const Mount& mount) {
  return mount.type() != "jwt" || kube::text_at(mount.entry, {"description"}) != kMountDescription;
}

/// What the workers of one batch share. They take from the back of their list.
struct Batch {
  std::vector<ObjectKey> accesses;
  std::optional<Outcome> obstacle;
  std::optional<api::AccessRules> rules;
  Mounts mounts;
};

struct Sweep {
  std::vector<std::string> paths;
  Result<Done> result = Done{};
};

template <class Work>
async::Task<void> spawn_workers(Pass& pass,
                                async::TaskGroup& group,
                                async::Task<void> (*worker)(Pass&, Work&),
                                Work& work) {
  for (int count = 0; count < kWorkers; ++count) {
    group.spawn("accesses", worker(pass, work));
  }
  co_await group.join();
}

template <class Work>
async::Task<void> side_by_side(Pass& pass, async::Task<void> (*worker)(Pass&, Work&), Work& work) {
  async::TaskGroup group(pass.services.context);
  co_await group.close_after(spawn_workers(pass, group, worker, work));
  if (const auto failure = group.failure()) {
    std::rethrow_exception(failure);
  }
}

async::Task<void> delete_paths(Pass& pass, Sweep& sweep) {
  while (!sweep.paths.empty()) {
    std::string path = std::move(sweep.paths.back());
    sweep.paths.pop_back();
    const auto removed = co_await pass.remove(std::move(path));
    if (!removed) {
      sweep.result = removed;
    }
  }
}

/// What cannot be seen is not gone: a namespace that is not watched keeps its accesses.
bool is_wanted(const Pass& pass, const ObjectKey& access, std::string_view policy) {
  const auto& entries = pass.memory.access.entries;
  const auto entry = entries.find(access);
  if (entry == entries.end()) {
    return !pass.services.declarations.sees(kube::kOpenBaoAccesses, access.namespace_);
  }
  return (entry->second.allowed || !pass.memory.access.allowed_known) &&
         (policy.empty() || entry->second.invalid || entry->second.policy == policy);
}

async::Task<Result<Done>> write_if_different(Pass& pass, std::string path, kube::Object wanted) {
  const auto shown = co_await pass.read(path);
  if (!shown && !shown.is(ErrorKind::NotFound)) {
    co_return shown.error();
  }
  if (shown && shows_all(wanted, *shown)) {
    co_return Done{};
  }
  co_return co_await pass.write(std::move(path), std::move(wanted));
}

async::Task<Outcome> grant_one(Pass& pass, const Batch& batch, kube::Object access) {
  const ObjectKey key = kube::key_of(access);
  if (batch.obstacle && !pass.memory.access.allowed_known) {
    co_return *batch.obstacle;
  }
  if (!batch.rules || !pass.memory.access.entries[key].allowed) {
    co_return namespace_not_allowed(*pass.cluster, key.namespace_);
  }
  if (batch.obstacle) {
    co_return *batch.obstacle;
  }
  const auto decided = decide_grant(access, *batch.rules, batch.mounts);
  if (const auto* outcome = std::get_if<Outcome>(&decided)) {
    co_return *outcome;
  }
  const auto& grant = std::get<Grant>(decided);
  // The policy comes first: a role may name one that is not there.
  auto written = co_await write_if_different(
      pass, "sys/policies/acl/" + grant.policy_name, {{"policy", grant.policy}});
  if (written) {
    written = co_await write_if_different(
        pass, fmt::format("{}/role/{}", access_mount(), grant.role_name), grant.role);
  }
  if (!written) {
    co_return refused_by_openbao("write the policy and the role", written.error());
  }
  const auto refused = co_await write_access_objects(pass, std::move(access), grant);
  co_return refused.value_or(Outcome{
      "AccessGranted",
      fmt::format("ServiceAccount {} may log in, for its paths below {}. ConfigMap {} says where.",
                  grant.service_account,
                  grant.prefix,
                  api::access_map_name(key.name))});
}

async::Task<void> grant_some(Pass& pass, Batch& batch) {
  while (!batch.accesses.empty() && !pass.stopped) {
    const ObjectKey key = std::move(batch.accesses.back());
    batch.accesses.pop_back();
    AccessEntry& entry = pass.memory.access.entries[key];
    const kube::Cached* cached = pass.services.declarations.find(kube::kOpenBaoAccesses, key);
    if (cached == nullptr || cached->digest() != entry.digest) {
      continue;  // the next pass is queued, and reads it again
    }
    Declared declared(*cached);
    const Outcome before = declared.outcome();
    const Outcome outcome = co_await grant_one(pass, batch, declared.object);
    if (pass.stopped) {
      co_return;
    }
    Result<Done> reported = Done{};
    if (!outcome.waits() || !declared.observed()) {
      reported = co_await report(pass.services, declared, outcome);
    }
    // A mount that was applied in the same moment comes next.
    if (reported && !outcome.good() && !outcome.waits() && outcome.reason != "MountMissing" &&
        outcome != before) {
      emit_event(pass.services, declared, true, outcome);
    }
    entry.digest = declared.digest;
    entry.need = AccessEntry::Need::Nothing;
    entry.granted = reported && outcome.good();
  }
}

/// Enables the JWT mount of applications, and keeps its signing keys current.
async::Task<std::optional<Outcome>> prepare_mount(Pass& pass, const Mounts& mounts) {
  const Mount* mount = mounts.at(access_mount());
  if (mount != nullptr && is_foreign(*mount)) {
    co_return Outcome{"RefusedByOpenBao",
                      fmt::format("The operator needs {} for applications, and somebody else has "
                                  "mounted it. Move that mount with bao auth move.",
                                  access_mount())};
  }
  Result<Done> ready = Done{};
  if (mount == nullptr) {
    pass.memory.access.compare_again();  // its roles went with it
    ready = co_await pass.write(mount_endpoint(access_mount()),
                                {{"type", "jwt"}, {"description", kMountDescription}});
  }
  if (ready && !pass.memory.access.mount_checked) {
    ready = co_await follow_keys(pass, std::string(api::kAccessMount));
  }
  pass.memory.access.mount_checked = ready.ok();
  if (!ready) {
    co_return refused_by_openbao("prepare " + access_mount(), ready.error());
  }
  co_return std::nullopt;
}

async::Task<std::optional<Outcome>> prepare_batch(Pass& pass, Batch& batch) {
  auto mounts = co_await pass.mounts({});
  if (!mounts) {
    co_return refused_by_openbao("read the mounts", mounts.error());
  }
  batch.mounts = std::move(mounts).value();
  if (pass.memory.access.connection.empty()) {
    const kube::Ref ref{kube::kConfigMaps,
                        {pass.cluster->key.namespace_, api::connection_map_name(*pass.cluster)}};
    const auto map = co_await pass.services.api.get(ref);
    if (!map) {
      co_return Outcome{"ClusterBusy", fmt::format("The operator waits for {}.", ref.text())};
    }
    pass.memory.access.connection = kube::object_at(*map, {"data"});
  }
  co_return co_await prepare_mount(pass, batch.mounts);
}

}  // namespace

async::Task<Result<Done>> sweep_accesses(Pass& pass) {
  const auto mounts = co_await pass.mounts({});
  CO_RETURN_IF_ERROR(mounts);
  Sweep sweep;
  if (const Mount* mount = mounts->at(access_mount()); mount != nullptr && !is_foreign(*mount)) {
    const auto roles = co_await pass.list(access_mount() + "/role");
    CO_RETURN_IF_ERROR(roles);
    for (const std::string& role : *roles) {
      if (const auto access = access_of_role(role); access && !is_wanted(pass, *access, {})) {
        sweep.paths.push_back(fmt::format("{}/role/{}", access_mount(), role));
      }
    }
  }
  // Policies go first, because that also ends the rights of tokens that are out.
  const auto policies = co_await pass.list("sys/policies/acl");
  CO_RETURN_IF_ERROR(policies);
  for (const std::string& policy : *policies) {
    if (const auto access = access_of_policy(policy); access && !is_wanted(pass, *access, policy)) {
      sweep.paths.push_back("sys/policies/acl/" + policy);
    }
  }
  co_await side_by_side(pass, delete_paths, sweep);
  co_return sweep.result;
}

async::Task<void> grant_accesses(Pass& pass,
                                 std::vector<ObjectKey> batch,
                                 std::optional<Outcome> obstacle) {
  if (batch.empty()) {
    co_return;
  }
  std::ranges::reverse(batch);
  Batch work{std::move(batch), std::move(obstacle), api::access_rules(*pass.cluster), {}};
  if (!work.obstacle && work.rules) {
    work.obstacle = co_await prepare_batch(pass, work);
  }
  co_await side_by_side(pass, grant_some, work);
}

}  // namespace baokeeper::management
