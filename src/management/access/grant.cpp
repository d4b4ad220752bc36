// Writes the roles and policies of accesses, several at a time. Each is read first, so that a
// cluster at rest gets no write, and again after a write, so that AccessGranted is what OpenBao
// shows.
#include "../configuration/decide_drift.hpp"
#include "../decide_values.hpp"
#include "../revocation/revocation.hpp"
#include "accesses.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::management {
namespace {

/// What the workers of one batch share. They take from the back of their list.
struct Batch {
  std::vector<ObjectKey> accesses;
  std::optional<Outcome> obstacle;
  std::optional<api::AccessRules> rules;
  Mounts mounts;
  Endpoint role;
};

async::Task<Result<Endpoint>> endpoint_at(Pass& pass, std::string path) {
  const auto document = co_await pass.schema(access_mount() + path);
  CO_RETURN_IF_ERROR(document);
  co_return Endpoint(*document,
                     traits_of({access_mount(), {{"type", "jwt"}}}, access_mount() + path));
}

/// The operator owns the policy and the role whole, so it also resets what it does not name.
Effect write_grant(Pass& pass, const Batch& batch, ObjectKey access, Grant grant) {
  // The policy comes first: a role may name one that is not there.
  const std::string path = "sys/policies/acl/" + grant.policy_name;
  const auto shown = co_await pass.find(path);
  CO_RETURN_IF_ERROR(shown);
  const bool is_former =
      !shown->empty() && kube::text_at(*shown, {"policy"}) == grant.former_policy;
  const kube::json::string rules(is_former ? grant.former_policy : grant.policy);
  if (const auto step = decide_policy({}, whole_policy(), rules, *shown); !step.differing.empty()) {
    const auto written = co_await write_and_read(pass, path, step.body, {{"policy", rules}});
    CO_RETURN_IF_ERROR(written);
  }
  Duty duty = duty_of_role(grant.role_name);
  duty.access = access.text();
  co_return co_await keep_as_wanted(pass, duty.role, grant.role, batch.role, duty);
}

Outcome with_its_duties(const Pass& pass, const ObjectKey& access, Outcome outcome) {
  std::vector<const OpenDuty*> own;
  for (const auto& [id, open] : pass.memory.revocation.duties) {
    if (!open->duty.access.empty() && open->duty.access == access.text()) {
      own.push_back(open.get());
    }
  }
  // "May log in" would hide what is news.
  return own.empty() ? outcome : with_duties(outcome.good() ? in_sync() : outcome, own);
}

async::Task<Outcome> grant_one(Pass& pass, const Batch& batch, kube::Object access) {
  const ObjectKey key = kube::key_of(access);
  AccessMemory& memory = pass.memory.access;
  if ((memory.allowed_known || !batch.obstacle) && (!batch.rules || !memory.entries[key].allowed)) {
    co_return namespace_not_allowed(*pass.cluster, key.namespace_);
  }
  CO_RETURN_IF_PROBLEM(batch.obstacle);
  if (!memory.policies_listed || memory.in_doubt.contains(key)) {
    co_return Outcome{"ClusterBusy",
                      "The operator cannot tell yet which policy in OpenBao belongs to this "
                      "access. If this lasts, the cluster's Event ManagementFailed says why."};
  }
  const auto decided =
      decide_grant(access, *batch.rules, batch.mounts, memory.entries[key].own_former);
  if (const auto* outcome = std::get_if<Outcome>(&decided)) {
    co_return *outcome;
  }
  const auto& grant = std::get<Grant>(decided);
  const auto written = co_await write_grant(pass, batch, key, grant);
  CO_REFUSE_IF_ERROR(written, "write the policy and the role");
  const auto refused = co_await write_access_objects(pass, std::move(access), grant);
  co_return refused.value_or(
      told("AccessGranted",
           "ServiceAccount {} may log in, for its paths below {}. ConfigMap {} says where.{}{}",
           grant.service_account,
           grant.prefix,
           api::access_map_name(key.name),
           grant.hint.empty() ? "" : " ",
           grant.hint));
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
    const Outcome granted = co_await grant_one(pass, batch, declared.object);
    const Outcome outcome = with_its_duties(pass, key, granted);
    if (pass.stopped) {
      co_return;
    }
    Result<Done> reported = Done{};
    if (!outcome.waits() || !declared.observed() || outcome != granted) {
      reported = co_await report(pass.services, declared, outcome);
    }
    // A mount that was applied in the same moment comes next.
    if (reported && !outcome.good() && !outcome.waits() && outcome.reason != "MountMissing" &&
        outcome != before) {
      emit_event(pass.services, declared, outcome);
    }
    entry.digest = declared.digest;
    entry.need = AccessEntry::Need::Nothing;
    entry.granted = reported && granted.good();
  }
}

/// Enables the JWT mount of applications, and keeps its signing keys current.
Problem prepare_mount(Pass& pass, const Mounts& mounts) {
  const Mount* mount = mounts.at(access_mount());
  if (mount != nullptr && is_foreign_access_mount(*mount)) {
    co_return told("RefusedByOpenBao",
                   "The operator needs {} for applications, and somebody else has mounted it. Move "
                   "that mount with bao auth move.",
                   access_mount());
  }
  Result<Done> ready = Done{};
  if (mount == nullptr) {
    pass.memory.access.compare_again();  // its roles went with it
    ready = co_await pass.write(mount_endpoint(access_mount()),
                                {{"type", "jwt"}, {"description", kAccessMountDescription}});
  } else if (kube::Object tune = reset_of_mount(*mount); !tune.empty()) {
    ready = co_await pass.write(fmt::format("sys/mounts/{}/tune", access_mount()), std::move(tune));
  }
  if (ready && !pass.memory.access.mount_checked) {
    const auto config = co_await endpoint_at(pass, "/config");
    CO_REFUSE_IF_ERROR(config, "prepare " + access_mount());
    ready = co_await follow_keys(pass, std::string(api::kAccessMount), *config);
  }
  pass.memory.access.mount_checked = ready.ok();
  CO_REFUSE_IF_ERROR(ready, "prepare " + access_mount());
  co_return std::nullopt;
}

Problem prepare_batch(Pass& pass, Batch& batch) {
  auto mounts = co_await pass.mounts({});
  CO_REFUSE_IF_ERROR(mounts, "read the mounts");
  batch.mounts = std::move(mounts).value();
  if (pass.memory.access.connection.empty()) {
    const kube::Ref ref{kube::kConfigMaps,
                        {pass.cluster->key.namespace_, api::connection_map_name(*pass.cluster)}};
    const auto map = co_await pass.services.api.get(ref);
    if (!map) {
      co_return told("ClusterBusy", "The operator waits for {}.", ref.text());
    }
    pass.memory.access.connection = kube::object_at(*map, {"data"});
  }
  CO_RETURN_IF_PROBLEM(co_await prepare_mount(pass, batch.mounts));
  const auto role = co_await endpoint_at(pass, "/role/any");
  CO_REFUSE_IF_ERROR(role, "read the schema");
  batch.role = *role;
  co_return std::nullopt;
}

}  // namespace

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
