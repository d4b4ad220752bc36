#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::api {
namespace {

void take_from_live(Object& spec, const Cluster& live, schema::Fields fields) {
  for (const auto* field : fields) {
    if (const auto& value = at(live.spec, *field); !value.is_null()) {
      put_at(spec, *field) = value;
    }
  }
}

/// Beyond the seal: all that decides whether mounts work, and how much memory they take.
Object rehearsal_template(const Cluster& live, std::string_view name) {
  using schema::kSpec;
  Object spec = copy_template(live, name);
  take_from_live(spec,
                 live,
                 {&kSpec.plugins,
                  &kSpec.env,
                  &kSpec.trust,
                  &kSpec.operatorImageVerification,
                  &kSpec.configuration.plugin,
                  &kSpec.configuration.defaultLeaseTTL,
                  &kSpec.configuration.maxLeaseTTL,
                  &kSpec.configuration.cacheSize,
                  &kSpec.configuration.disableCache,
                  &kSpec.configuration.impreciseLeaseRoleTracking,
                  &kSpec.configuration.raft.maxEntrySize});
  if (!array_at(live.spec, kSpec.plugins).empty()) {
    take_from_live(spec, live, {&kSpec.volumes});  // their programs may be there
  }
  return spec;
}

}  // namespace

std::string rehearsal_copy_name(const ClusterKey& live, std::string_view uid) {
  constexpr std::size_t kLivePart = 24;  // what is named after the copy keeps to 63 characters
  constexpr std::size_t kDigits = 8;
  std::string_view name = std::string_view(live.name).substr(0, kLivePart);
  while (name.ends_with('-')) {
    name.remove_suffix(1);
  }
  return std::string(name) + "-trial-" + sha256_hex(uid).substr(0, kDigits);
}

Restore rehearsal_restore(const Cluster& live) {
  using schema::kRestoreSpec;
  Restore restore;
  restore.key = {live.key.namespace_, rehearsal_copy_name(live.key, live.uid)};
  restore.uid = live.uid;
  restore.annotations[std::string(kRehearsalOfAnnotation)] = live.key.name;
  put_at(restore.spec, kRestoreSpec.cluster) = restore.key.name;
  put_at(restore.spec, kRestoreSpec.secretsFor) = live.key.name;
  put_at(restore.spec, kRestoreSpec.targetLifecycle) = "Disposable";
  put_at(restore.spec, kRestoreSpec.clusterTemplate) = rehearsal_template(live, restore.key.name);
  const auto take = [&](const auto& to, const auto& own, const auto& of_tests) {
    const auto& given = at(live.spec, at(live.spec, own).is_object() ? own : of_tests);
    if (given.is_object()) {
      put_at(restore.spec, to) = given;
    }
  };
  const auto& own = schema::kSpec.upgrade.rehearsal;
  const auto& of_tests = schema::kSpec.backup.restoreTest;
  take(kRestoreSpec.isolation, own.isolation, of_tests.isolation);
  take(kRestoreSpec.scratchVolume, own.scratchVolume, of_tests.scratchVolume);
  return restore;
}

Cluster rehearsal_copy(const Cluster& live, const Release& release) {
  Cluster copy = restore_target(rehearsal_restore(live));
  copy.annotations[std::string(kRehearsalOfAnnotation)] = live.key.name;
  add_surroundings(copy.spec, live);
  put_at(copy.spec, schema::kSpec.version) = release.version;
  put_at(copy.spec, schema::kSpec.image) = release.image;
  let_node_pull_plugins(copy);
  // No upgrade could log in to the copy. This holds one back until the copy's release is written.
  put_at(copy.spec, schema::kSpec.upgrade.rehearsal.enabled) = true;
  // What the servers run already need not have a signature of today's key.
  if (const auto running = live.release(); running && running->image != release.image) {
    take_from_live(copy.spec, live, {&schema::kSpec.imageVerification});
  }
  return copy;
}

}  // namespace baokeeper::api
