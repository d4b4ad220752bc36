// Deletes the roles and policies that no allowed access has. It goes by what OpenBao lists and not
// by what the operator saw happen, so it also finds what a restore has brought back, and the policy
// of an access that was deleted and created again while nobody looked.
#include "../revocation/revocation.hpp"
#include "accesses.hpp"

namespace baokeeper::management {
namespace {

/// What the workers share. They take from the back of `names`.
struct Sweep {
  std::vector<std::string> names;
  Result<Done> result = Done{};
};

/// Its tokens have lost their rights with its policy, unless somebody has changed the role.
Effect delete_role(Pass& pass, std::string name) {
  Duty duty = duty_of_role(name);
  const auto shown = co_await pass.find(duty.role);
  CO_RETURN_IF_ERROR(shown);
  const auto policies = words_of(kube::at(*shown, {"token_policies"}));
  const auto access = access_of_role(name).value_or(ObjectKey());
  const auto entry = pass.memory.access.entries.find(access);
  const bool stays = entry != pass.memory.access.entries.end() && entry->second.allowed;
  duty.before = rights_in(duty, *shown);
  duty.deleted = true;
  duty.unhurried = policies.size() == 1 && access_of_policy(policies.front()) == access;
  duty.access = duty.unhurried ? "" : access.text();
  // Somebody has only deleted its policy, which comes back for the same tokens.
  const bool comes_back = stays && policies == std::vector{entry->second.policy};
  co_return co_await with_duty(
      pass, comes_back ? std::nullopt : std::optional(duty), pass.remove(duty.role));
}

async::Task<void> delete_paths(Pass& pass, Sweep& sweep) {
  while (!sweep.names.empty()) {
    std::string path = std::move(sweep.names.back());
    sweep.names.pop_back();
    auto removing = path.starts_with(access_mount())
                        ? delete_role(pass, path.substr(path.rfind('/') + 1))
                        : pass.remove(path);
    const auto removed = co_await std::move(removing);
    sweep.result = removed ? sweep.result : removed;
  }
}

/// What cannot be seen is not gone: a namespace that is not watched keeps its accesses.
bool is_wanted(const Pass& pass, const ObjectKey& access) {
  const auto& entries = pass.memory.access.entries;
  const auto entry = entries.find(access);
  if (entry == entries.end()) {
    // Its namespace may have been listed since the entries were read; the next pass has it.
    const Declarations& declarations = pass.services.declarations;
    const kube::Cached* cached = declarations.find(kube::kOpenBaoAccesses, access);
    return !declarations.sees(kube::kOpenBaoAccesses, access.namespace_) ||
           (cached != nullptr && !cached->deleting() && cached->cluster() == pass.cluster->key);
  }
  return entry->second.allowed || !pass.memory.access.allowed_known;
}

/// Whether the access would keep this former policy if it is its own.
bool would_keep_former(const AccessEntry& entry, std::string_view former) {
  return entry.invalid || former_name(entry.policy) == former;
}

bool keeps_policy(const AccessMemory& memory, const ObjectKey& access, std::string_view policy) {
  const auto found = memory.entries.find(access);
  if (found == memory.entries.end()) {
    return true;
  }
  const AccessEntry& entry = found->second;
  if (former_name(policy) == policy) {
    return policy == entry.own_former ||
           (memory.in_doubt.contains(access) && would_keep_former(entry, policy));
  }
  return entry.invalid ? is_of_same_object(policy, entry.policy)
                       : policy == entry.policy && entry.own_former.empty();
}

async::Task<Result<bool>> is_own_former_policy(Pass& pass, ObjectKey key, std::string policy) {
  const kube::Cached* cached = pass.services.declarations.find(kube::kOpenBaoAccesses, key);
  if (cached == nullptr) {
    co_return false;
  }
  const kube::Object access = kube::Store::parse(*cached);
  const auto shown = co_await pass.read("sys/policies/acl/" + policy);
  if (shown.is(ErrorKind::NotFound)) {
    co_return false;
  }
  CO_RETURN_IF_ERROR(shown);
  const std::string_view uid = kube::uid_of(access);
  const std::string_view created = kube::text_at(access, {"metadata", "creationTimestamp"});
  if (const auto own = is_own_by_policy(*shown, uid, created)) {
    co_return *own;
  }
  const kube::Ref ref{kube::kConfigMaps, {key.namespace_, api::access_map_name(key.name)}};
  const auto map = co_await pass.services.api.get(ref);
  if (map.is(ErrorKind::NotFound)) {
    co_return false;
  }
  CO_RETURN_IF_ERROR(map);
  co_return is_own_by_map(*map, uid);
}

async::Task<void> judge_former_policies(Pass& pass, Sweep& sweep) {
  while (!sweep.names.empty()) {
    const std::string policy = std::move(sweep.names.back());
    sweep.names.pop_back();
    const ObjectKey access = access_of_policy(policy).value_or(ObjectKey());
    const auto own = co_await is_own_former_policy(pass, access, policy);
    if (!own) {
      sweep.result = own.error();
      pass.memory.access.in_doubt.insert(access);
    } else if (*own) {
      pass.memory.access.entries[access].own_former = policy;
    }
  }
}

/// Forgets former policies that are gone, and gives those whose owner has to be found out.
std::vector<std::string> unjudged_policies(Pass& pass, const std::vector<std::string>& policies) {
  AccessMemory& memory = pass.memory.access;
  const std::set<std::string_view> listed(policies.begin(), policies.end());
  for (auto& [key, entry] : memory.entries) {
    if (!listed.contains(entry.own_former) || !would_keep_former(entry, entry.own_former) ||
        !is_wanted(pass, key)) {
      entry.own_former.clear();
    }
  }
  memory.in_doubt.clear();
  std::vector<std::string> unjudged;
  for (const std::string& policy : policies) {
    const auto access = access_of_policy(policy);
    if (!access || !is_wanted(pass, *access)) {
      continue;
    }
    const auto entry = memory.entries.find(*access);
    if (entry == memory.entries.end()) {
      memory.in_doubt.insert(*access);
    } else if (former_name(policy) == policy && entry->second.own_former.empty() &&
               would_keep_former(entry->second, policy)) {
      unjudged.push_back(policy);
    }
  }
  return unjudged;
}

/// A role stays only with a policy. Without one it is that of an earlier object or ServiceAccount,
/// which must not go on logging in while the access cannot be granted.
std::vector<std::string> unwanted_paths(Pass& pass,
                                        const std::vector<std::string>& roles,
                                        const std::vector<std::string>& policies) {
  AccessMemory& memory = pass.memory.access;
  std::vector<std::string> paths;
  std::set<ObjectKey> with_policy;
  for (const std::string& policy : policies) {
    const auto access = access_of_policy(policy);
    if (access && is_wanted(pass, *access) && keeps_policy(memory, *access, policy)) {
      with_policy.insert(*access);
    } else if (access) {
      paths.push_back("sys/policies/acl/" + policy);
    }
  }
  // Workers take from the back: policies go first, which also ends the rights of tokens that are
  // out.
  const std::ptrdiff_t of_policies = std::ssize(paths);
  for (const std::string& role : roles) {
    const auto access = access_of_role(role);
    if (!access || with_policy.contains(*access)) {
      continue;
    }
    const auto entry = memory.entries.find(*access);
    if (entry != memory.entries.end()) {
      entry->second.need = AccessEntry::Need::Changed;
    } else if (is_wanted(pass, *access)) {
      continue;
    }
    paths.push_back(fmt::format("{}/role/{}", access_mount(), role));
  }
  std::rotate(paths.begin(), paths.begin() + of_policies, paths.end());
  return paths;
}

}  // namespace

Effect sweep_accesses(Pass& pass) {
  const auto mounts = co_await pass.mounts({});
  CO_RETURN_IF_ERROR(mounts);
  Result<std::vector<std::string>> roles = std::vector<std::string>();
  const Mount* mount = mounts->at(access_mount());
  if (mount != nullptr && !is_foreign_access_mount(*mount)) {
    roles = co_await pass.list(access_mount() + "/role");
  }
  CO_RETURN_IF_ERROR(roles);
  const auto policies = co_await pass.list("sys/policies/acl");
  CO_RETURN_IF_ERROR(policies);
  Sweep sweep{unjudged_policies(pass, *policies)};
  co_await side_by_side(pass, judge_former_policies, sweep);
  pass.memory.access.policies_listed = true;
  sweep.names = unwanted_paths(pass, *roles, *policies);
  co_await side_by_side(pass, delete_paths, sweep);
  co_return sweep.result;
}

}  // namespace baokeeper::management
