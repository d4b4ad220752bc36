#include "accesses.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/sentences.hpp"

namespace baokeeper::management {
namespace {

using Need = AccessEntry::Need;

/// A new access waits for one batch at most.
constexpr std::size_t kBatch = 64;

/// Reads the accesses that have changed. True when one is in a namespace that was not selected.
bool read_changes(Pass& pass, const std::optional<api::AccessRules>& rules) {
  AccessMemory& memory = pass.memory.access;
  const Declarations& declarations = pass.services.declarations;
  memory.has_news = false;
  const auto is_gone = [&](const auto& entry) {
    const kube::Cached* cached = declarations.find(kube::kOpenBaoAccesses, entry.first);
    return cached == nullptr || cached->deleting() || cached->cluster() != pass.cluster->key;
  };
  memory.sweep_due |= std::erase_if(memory.entries, is_gone) > 0;
  bool unknown = false;
  for (const kube::Cached* cached :
       declarations.of_cluster(pass.cluster->key, kube::kOpenBaoAccesses)) {
    if (cached->deleting()) {
      continue;
    }
    AccessEntry& entry = memory.entries[cached->key()];
    entry.need = std::exchange(entry.is_outdated, false) ? Need::Changed : entry.need;
    if (entry.digest == cached->digest()) {
      continue;
    }
    const kube::Object access = kube::Store::parse(*cached);
    std::string policy = access_policy(access);
    const bool invalid = rules && why_invalid(access, *rules);
    memory.sweep_due |=
        !entry.policy.empty() && (entry.policy != policy || (entry.invalid && !invalid));
    memory.sweep_due |= memory.in_doubt.contains(cached->key());
    if (!is_of_same_object(entry.policy, policy)) {
      entry.own_former.clear();
    }
    // After a start, those that are Ready already come behind new ones.
    const bool known = entry.digest == 0 &&
                       kube::number_at(access, {"metadata", "generation"}) ==
                           number_at(access, schema::kOpenBaoAccess.status.observedGeneration);
    entry.need = known ? Need::Compare : Need::Changed;
    entry.digest = cached->digest();
    entry.policy = std::move(policy);
    entry.invalid = invalid;
    entry.secret_store = flag_at(access, schema::kOpenBaoAccess.spec.secretStore);
    unknown = unknown || !entry.allowed;
  }
  return unknown;
}

/// Gives the namespaces that the network policy admits.
std::set<std::string> judge_namespaces(Pass& pass, const std::optional<api::AccessRules>& rules) {
  AccessMemory& memory = pass.memory.access;
  std::set<std::string> allowed;
  if (rules) {
    allowed = rules->selector ? memory.selected : std::set<std::string>();
    allowed.insert(rules->namespaces.begin(), rules->namespaces.end());
  }
  std::set<std::string> admitted;
  for (auto& [key, entry] : memory.entries) {
    if (const bool now = allowed.contains(key.namespace_);
        std::exchange(entry.allowed, now) != now) {
      entry.need = entry.need == Need::Nothing ? Need::Changed : entry.need;
      memory.sweep_due |= !now;
    }
    if (entry.allowed && rules) {
      admitted.insert(key.namespace_);
      admitted.insert(entry.secret_store ? rules->external_secrets_namespace : key.namespace_);
    }
  }
  // A namespace that is not watched, or not listed yet, may have accesses that work.
  for (const std::string& ns : allowed) {
    if (rules && !pass.services.declarations.sees(kube::kOpenBaoAccesses, ns)) {
      admitted.insert({ns, rules->external_secrets_namespace});
    }
  }
  return admitted;
}

/// A new CA has to reach every copy.
void notice_connection(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  const kube::Cached* map = pass.services.store.find(
      kube::kConfigMaps, {pass.cluster->key.namespace_, api::connection_map_name(*pass.cluster)});
  if (map != nullptr && std::exchange(memory.connection_digest, map->digest()) != map->digest()) {
    memory.connection.clear();
    memory.compare_again();
  }
}

std::vector<ObjectKey> next_batch(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  const bool retries = pass.now() >= memory.retry.at;
  if (retries) {
    memory.retry.at = async::TimePoint::max();
  }
  std::vector<ObjectKey> batch;
  for (const Need need : {Need::Changed, Need::Retry, Need::Compare}) {
    for (auto& [key, entry] : memory.entries) {
      if (retries && !entry.granted && entry.need == Need::Nothing) {
        entry.need = Need::Retry;
      }
      if (entry.need == need && batch.size() == kBatch) {
        pass.requeue_at(pass.now());
      } else if (entry.need == need) {
        batch.push_back(key);
      }
    }
  }
  return batch;
}

void retry_later(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  if (memory.retry.at == async::TimePoint::max()) {
    memory.retry.later(pass.now());
  }
  pass.requeue_at(memory.retry.at);
}

}  // namespace

async::Task<void> reconcile_accesses(Pass& pass) {
  AccessMemory& memory = pass.memory.access;
  const auto rules = api::access_rules(*pass.cluster);
  const bool news = memory.has_news;
  const bool unknown = read_changes(pass, rules);
  notice_connection(pass);
  Result<Done> listed = Done{};
  if (rules && rules->selector) {
    listed = co_await select_namespaces(pass, *rules->selector, unknown);
  }
  std::optional<Outcome> obstacle;
  if (!listed && is_transient(listed.error().kind)) {
    pass.requeue_at(pass.now() + std::chrono::seconds{1});
    co_return;
  }
  if (!listed) {
    // Nobody loses an access because it is unknown who may have one.
    obstacle = Outcome{"AccessInvalid",
                       as_sentence("The operator cannot list the namespaces of the cluster's "
                                   "spec.management.access.namespaceSelector. Correct it, or use "
                                   "namespaces there. Kubernetes says: " +
                                   listed.error().message)};
  } else {
    const auto opened = co_await write_network_policy(pass, judge_namespaces(pass, rules));
    if (!opened) {
      obstacle = Outcome{
          is_transient(opened.error().kind) ? Reason("ClusterBusy") : Reason("AccessObjectRefused"),
          as_sentence("The operator could not write the cluster's network policy for accesses: " +
                      opened.error().message)};
    }
  }
  memory.sweep_due |= std::exchange(memory.allowed_known, listed.ok()) != listed.ok();
  if (memory.sweep_due && (pass.now() >= memory.retry.at || !memory.sweep_failed || news)) {
    const auto swept = co_await sweep_accesses(pass);
    memory.sweep_due = !swept;
    memory.sweep_failed = !swept && !pass.stopped;
    if (memory.sweep_failed) {
      pass.event(
          {"ManagementFailed",
           refused_by_openbao("take away the accesses that are gone", swept.error()).message});
    }
  }
  const bool failed = obstacle || memory.sweep_due;
  if (auto batch = next_batch(pass); !pass.stopped) {
    co_await grant_accesses(pass, std::move(batch), std::move(obstacle));
  }
  if (failed ||
      !std::ranges::all_of(memory.entries, [](const auto& one) { return one.second.granted; })) {
    retry_later(pass);
  } else {
    memory.retry.pause = {};
  }
}

}  // namespace baokeeper::management
