#include "configurations.hpp"

#include "../access/accesses.hpp"
#include "../revocation/revocation.hpp"

namespace baokeeper::management {
namespace {

async::Task<void> compare_if_due(Pass& pass, ObjectKey key) {
  const kube::Cached* cached = pass.services.declarations.find(kube::kOpenBaoConfigurations, key);
  if (cached == nullptr || (pass.stopped && !cached->deleting())) {
    co_return;
  }
  ConfigurationMemory& memory = pass.memory.configurations[key.name];
  if (memory.digest != cached->digest() || memory.is_outdated ||
      (memory.awaited_cluster != 0 && memory.awaited_cluster != pass.cluster_digest())) {
    memory = {};
  }
  if (pass.now() >= memory.retry.at) {
    Declared declared(*cached);
    memory.is_being_compared = true;
    co_await compare_configuration(pass, declared, memory);
    memory.is_being_compared = false;
    memory.digest = pass.stopped ? 0 : declared.digest;
  }
  if (!pass.stopped) {
    pass.requeue_at(memory.retry.at);
  }
}

std::size_t size_of(const kube::Object& configuration) {
  const auto& fields = schema::kOpenBaoConfiguration;
  return std::max(array_at(configuration, fields.spec.policies).size() +
                      array_at(configuration, fields.spec.mounts).size() +
                      array_at(configuration, fields.spec.writes).size(),
                  array_at(configuration, fields.status.items).size());
}

/// Where a quota lets only a part through, an edit comes first, and then what has waited longest.
void sort_by_urgency(Pass& pass, std::vector<ObjectKey>& keys) {
  if (keys.size() < 2 || !pass.memory.has_met_quota) {
    return;
  }
  std::multimap<async::TimePoint, ObjectKey> ranked;
  for (const ObjectKey& key : keys) {
    const Progress& progress = pass.memory.progress[key.name];
    const kube::Cached* cached = pass.services.declarations.find(kube::kOpenBaoConfigurations, key);
    const bool edited = progress.spec != 0 && cached != nullptr &&
                        progress.spec != spec_version(kube::Store::parse(*cached));
    ranked.emplace(edited ? async::TimePoint::min() : progress.compared, key);
  }
  std::ranges::transform(ranked, keys.begin(), [](const auto& one) { return one.second; });
}

}  // namespace

Owners owners_of(const Pass& pass) {
  std::multimap<std::string, kube::Object> by_age;
  for (const auto* cached :
       pass.services.declarations.of_cluster(pass.cluster->key, kube::kOpenBaoConfigurations)) {
    if (const kube::Object one = kube::Store::parse(*cached); !cached->deleting()) {
      by_age.emplace(kube::text_at(one, {"metadata", "creationTimestamp"}), one);
    }
  }
  Owners owners;
  for (const auto& [created, configuration] : by_age) {
    owners.add(configuration);
  }
  return owners;
}

async::Task<bool> let_edits_pass(Comparison& run) {
  Pass& pass = run.pass;
  Declared* const unconfirmed = std::exchange(pass.unconfirmed, nullptr);
  if (pass.memory.access.has_news) {
    co_await reconcile_accesses(pass);
  }
  const bool is_due = pass.now() >= run.next_break && !pass.stopped;
  std::vector<ObjectKey> edited;
  for (const auto* cached : is_due ? pass.services.declarations.of_cluster(
                                         pass.cluster->key, kube::kOpenBaoConfigurations)
                                   : std::vector<const kube::Cached*>()) {
    const ConfigurationMemory& memory = pass.memory.configurations[cached->key().name];
    if (memory.digest != cached->digest() && !memory.is_being_compared) {
      if (const Declared other(*cached);
          !other.observed() && size_of(other.object) < size_of(run.declared.object)) {
        edited.push_back(cached->key());
      }
    }
  }
  for (const ObjectKey& key : edited) {
    co_await compare_if_due(pass, key);
    run.mounts.clear();
    run.resolved.clear();
  }
  run.next_break = is_due ? pass.now() + kBreakEvery : run.next_break;
  pass.unconfirmed = unconfirmed;
  co_return is_due;
}

async::Task<void> begin_revocations(Pass& pass) {
  OpenDuties waiting = pass.memory.revocation.duties;
  std::erase_if(waiting, [](const auto& one) { return !awaits_replacements(*one.second); });
  const bool concerns_secrets = std::ranges::any_of(waiting, [](const auto& one) {
    return one.second->duty.is_of_logins() && one.second->duty.mount != access_mount();
  });
  for (auto& [name, memory] : pass.memory.configurations) {
    if (concerns_secrets && memory.fills_secrets) {
      memory.is_outdated = true;
      co_await compare_if_due(pass, {pass.cluster->key.namespace_, name});
    }
  }
  if (!pass.stopped) {
    release_duties(pass, waiting);
  }
  if (!pass.stopped && std::ranges::any_of(pass.memory.revocation.duties, [](const auto& one) {
        return awaits_replacements(*one.second);
      })) {
    pass.requeue_at(pass.now());
  }
}

async::Task<void> reconcile_configurations(Pass& pass) {
  const Declarations& declarations = pass.services.declarations;
  auto& memories = pass.memory.configurations;
  std::vector<ObjectKey> keys;
  for (const auto* cached :
       declarations.of_cluster(pass.cluster->key, kube::kOpenBaoConfigurations)) {
    keys.push_back(cached->key());
  }
  pass.memory.looks_for_gone |=
      0 < std::erase_if(memories, [&keys](const auto& one) {
        return std::ranges::find(keys, one.first, &ObjectKey::name) == keys.end();
      });
  std::erase_if(pass.memory.progress,
                [&memories](const auto& one) { return !memories.contains(one.first); });
  sort_by_urgency(pass, keys);
  for (const ObjectKey& key : keys) {
    co_await compare_if_due(pass, key);
  }
  if (pass.memory.looks_for_gone && !pass.stopped) {
    const auto done = co_await follow_gone_configurations(pass);
    pass.memory.looks_for_gone = !done;
    if (!done && !pass.stopped) {
      pass.event({"ManagementFailed",
                  refused_by_openbao("look after the items of deleted configurations", done.error())
                      .message});
      pass.requeue_at(pass.now() + kCompareEvery);
    }
  }
  if (pass.memory.access.retry.at == async::TimePoint() && !pass.stopped) {
    co_await reconcile_accesses(pass);
  }
}

}  // namespace baokeeper::management
