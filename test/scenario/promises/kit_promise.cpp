#include "scenario/promises/kit_promise.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/diagnosis/diagnosis.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace baokeeper::scenario {
namespace kit_promise {

const kube::Object& restored_from(const kube::Object& cluster) {
  return kube::object_at(cluster, {"status", "workload", "restoreFrom"});
}

bool has_todays_spec(const kube::Object& manifest, const kube::Object& cluster) {
  const auto is_same = [&](std::initializer_list<std::string_view> path) {
    return kube::at(manifest, path) == kube::at(cluster, path);
  };
  return is_same({"spec", "version"}) && is_same({"spec", "backup", "target"}) &&
         is_same({"spec", "unseal", "type"}) && is_same({"spec", "plugins"}) &&
         is_same({"spec", "audit"});
}

bool has_todays_data(World& world, const kube::Object& kept) {
  if (kube::text_at(kept, {"kind"}) != "Secret") {
    return true;
  }
  const auto live = world.server.object({kube::kSecrets, kube::key_of(kept)});
  return std::ranges::all_of(kube::object_at(live, {"data"}), [&kept](const auto& entry) {
    return kube::at(kept, {"data", entry.key()}) == entry.value();
  });
}

bool is_any_kit_current(World& world, const kube::Object& cluster) {
  return std::ranges::any_of(world.kept_outside, [&](const auto& file) {
    const auto then = world.kept_outside.find(cluster_at_kit(file.first));
    return then != world.kept_outside.end() &&
           kube::key_of(then->second.front()) == kube::key_of(cluster) &&
           kube::at(restored_from(then->second.front()), {"origin"}) ==
               kube::at(restored_from(cluster), {"origin"}) &&
           has_todays_spec(file.second.back(), cluster) &&
           std::ranges::all_of(file.second,
                               [&world](const auto& one) { return has_todays_data(world, one); });
  });
}

bool brings_other_data(World& world, const kube::Object& cluster) {
  const ObjectKey key = kube::key_of(cluster);
  const kube::Object& check = kube::object_at(cluster, {"status", "backup", "storeCheck"});
  const auto degraded = api::read_condition(kube::object_at(cluster, {"status"}), "Degraded");
  const sim::Server* leader = world.fleet.active(key.text());
  if (leader == nullptr || !degraded || degraded->status != api::ConditionStatus::False ||
      check.empty() || check.contains("job") || check.contains("wantsBackup") ||
      kube::text_at(check, {"inputs"}) == "outdated" ||
      kube::at(cluster, {"status", "backup", "active"}).is_object()) {
    return false;
  }
  const std::string prefix = snapshot::list_prefix(
      {std::string(kube::text_at(cluster, {"spec", "backup", "target", "pathPrefix"})),
       key.namespace_,
       key.name});
  std::string latest;  // keys without a label sort by their time
  for (const auto& [name, object] : world.objects.objects()) {
    const auto manifest =
        name.starts_with(prefix + "2") ? snapshot::parse_manifest(object.bytes) : std::nullopt;
    latest = manifest ? manifest->cluster_id : latest;
  }
  return !latest.empty() && latest != leader->data().group->cluster_id();
}

bool holds_key(const kube::Object& secret, const std::string& key) {
  return std::ranges::any_of(kube::object_at(secret, {"data"}), [&key](const auto& entry) {
    return entry.value().is_string() && entry.value().get_string().subview() == key;
  });
}

/// By cluster: the keys that it had when a backup ended.
using Keys = std::map<ObjectKey, std::set<std::string>>;

void see_backup(World& world, const sim::Change& change, Keys& keys) {
  const auto last = [](const kube::Object& cluster) {
    return kube::text_at(cluster, {"status", "backup", "lastBackupName"});
  };
  if (!change.before || last(*change.object).empty() ||
      last(*change.object) == last(*change.before)) {
    return;
  }
  const ObjectKey& cluster = change.ref.key;
  for (const auto* suffix : {"-unseal-key", "-recovery-login"}) {
    const auto secret =
        world.server.object({kube::kSecrets, {cluster.namespace_, cluster.name + suffix}});
    if (const auto key = kube::text_at(secret, {"data", "key"}); !key.empty()) {
      keys[cluster].emplace(key);
    }
  }
}

void see_secret_go(World& world, const sim::Change& change, const Keys& keys) {
  const std::string& where = change.ref.key.namespace_;
  for (const auto& [cluster, used] : keys) {
    if (cluster.namespace_ != where || !change.ref.key.name.starts_with(cluster.name + "-") ||
        !kube::is_deleting(world.server.object({kube::kOpenBaoClusters, cluster})) ||
        kube::is_deleting(world.server.object({kube::kNamespaces, {"", where}}))) {
      continue;
    }
    const auto left = world.server.store().list(kube::kSecrets, where);
    for (const std::string& key : used) {
      if (holds_key(*change.object, key) &&
          std::ranges::none_of(left, [&key](const auto& one) { return holds_key(*one, key); })) {
        world.fleet.monitor().report(world.clock.now(),
                                     fmt::format("Secret {} had the last key to backups of {}",
                                                 change.ref.key.name,
                                                 cluster.text()));
      }
    }
  }
}

}  // namespace kit_promise

std::string cluster_at_kit(const std::string& file) { return file + " (the cluster)"; }

std::string broken_kit_promise(World& world, const ObjectKey& key) {
  const kube::Object cluster = world.server.object({kube::kOpenBaoClusters, key});
  const kube::Object& status = kube::object_at(cluster, {"status"});
  if (!kube::at(cluster, {"spec", "backup"}).is_object() ||
      !kube::flag_at(status, {"initialized"})) {
    return {};
  }
  const auto said = api::read_condition(status, "RecoveryKitReady");
  if (!said) {
    return "says nothing of its recovery kit";
  }
  const bool is_current = kit_promise::is_any_kit_current(world, cluster);
  if (said->status == api::ConditionStatus::True) {
    if (kit_promise::brings_other_data(world, cluster)) {
      return "calls its recovery kit current, though the latest snapshot has other data";
    }
    return is_current ? "" : "calls its recovery kit current, though none that was taken is";
  }
  const auto says = [&said](std::string_view words) {
    return said->message.find(words) != std::string::npos;
  };
  // Without a login, a new kit is not enough.
  const bool lacks_login =
      said->reason == "NoLoginAfterRecovery" || said->reason == "RootTokenUnusable";
  const auto advises = [&](const api::RankedProblem& problem) {
    return problem.reason == said->reason && !problem.ways.empty() &&
           problem.ways.front().action ==
               (lacks_login ? api::Remedy::Repair : api::Remedy::TakeKit);
  };
  if (std::ranges::none_of(api::ranked_problems(status), advises)) {
    return "does not say how to get a recovery kit that is enough";
  }
  const bool came_back = said->reason == "RecoveryKitMissing" || said->reason == "RecoveryKitUsed";
  return came_back && !says(kube::text_at(kit_promise::restored_from(cluster), {"snapshotKey"}))
             ? "does not say which snapshot came back"
             : "";
}

std::shared_ptr<sim::Store::Observer> watch_keys_of_backups(World& world,
                                                            std::function<bool()> is_by_hand) {
  return world.server.store().observe(
      [&world, is_by_hand = std::move(is_by_hand), keys = kit_promise::Keys()](
          const sim::Change& change) mutable {
        if (change.ref.resource == kube::kOpenBaoClusters) {
          kit_promise::see_backup(world, change, keys);
        } else if (change.ref.resource == kube::kSecrets &&
                   change.type == sim::Change::Type::Deleted && !is_by_hand()) {
          kit_promise::see_secret_go(world, change, keys);
        }
      });
}

}  // namespace baokeeper::scenario
