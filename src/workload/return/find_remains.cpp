#include "find_remains.hpp"

#include "../objects/live_set.hpp"
#include "../secrets.hpp"
#include "../storage/data_claims.hpp"
#include "../ways.hpp"
#include "former_life.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

namespace baokeeper::workload {
namespace {

constexpr std::string_view kVeleroRestoreLabel = "velero.io/restore-name";
/// What is not there by then was not in the backup.
constexpr std::chrono::minutes kRestorePatience{5};

/// By revision, without read replicas.
std::map<std::string, kube::Object> stateful_sets_left(const Pass& pass) {
  std::map<std::string, kube::Object> sets;
  for (const auto* set : pass.services.store.of_cluster(pass.cluster.key, kube::kStatefulSets)) {
    if (auto revision = api::revision_of_pod(pass.cluster, std::string(set->name()) + "-0")) {
      sets.emplace(std::move(*revision), kube::Store::parse(*set));
    }
  }
  return sets;
}

std::vector<std::string> names_of_claims(const std::vector<kube::Object>& claims) {
  std::vector<std::string> names;
  names.reserve(claims.size());
  for (const kube::Object& claim : claims) {
    names.push_back(kube::key_of(claim).name);
  }
  return names;
}

/// Nothing where volumes of a blue-green upgrade are left and nothing says which of them served.
std::optional<std::string> revision_that_served(const Pass& pass,
                                                const std::optional<DataRecord>& record,
                                                const std::vector<kube::Object>& claims) {
  if (record) {
    return api::serving_revision(as_recorded(pass.cluster, *record));
  }
  if (api::blue_green_colours(pass.cluster)) {
    return api::serving_revision(pass.cluster);  // a person has named it
  }
  if (const auto sets = stateful_sets_left(pass); sets.size() == 1) {
    return sets.begin()->first;
  }
  const auto revisions = revisions_with_volumes(pass.cluster, names_of_claims(claims));
  return obstacle(pass.cluster, revisions).empty() ? std::optional(std::string()) : std::nullopt;
}

/// What a server of that image has written on its pod, else the tag.
std::string version_of_image(const Pass& pass, const std::string& image) {
  for (const auto* cached : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    const kube::Object pod = kube::Store::parse(*cached);
    const std::string_view version = kube::label_of(pod, api::kVersionLabel);
    const std::string runs = servers::server_image(kube::array_at(pod, {"spec", "containers"}));
    if (same_image(runs, image) && parse_version(version).ok()) {
      return std::string(version);
    }
  }
  const auto tag = parse_version(image_tag(image));
  return tag ? fmt::format("{}.{}.{}", tag->major, tag->minor, tag->patch) : std::string();
}

/// False: the request failed, which is noted.
async::Task<bool> read_accepted_remains(Pass& pass, Remains& remains) {
  const auto map = co_await pass.services.api.get(
      pass.ref(kube::kConfigMaps, api::accepted_map_name(pass.cluster, remains.revision)));
  if (!map && !map.is(ErrorKind::NotFound)) {
    pass.failed(map.error(), "What the servers ran before could not be read");
    co_return false;
  }
  const auto accepted = map ? resources::parse_accepted(*map) : std::nullopt;
  if (!accepted) {
    co_return true;
  }
  if (remains.image.empty()) {
    remains.image = servers::server_image(kube::array_at(accepted->pods, {"spec", "containers"}));
  }
  remains.fast_raft_timings =
      accepted->config.find("autopilot_update_interval") != std::string::npos;
  const kube::Object unseal = object_at(resources::accepted_spec(*map), schema::kSpec.unseal);
  remains.unseal = unseal.empty() ? kube::Object{{"type", "static"}} : unseal;
  co_return true;
}

bool has_initialized_pod(const Pass& pass) {
  return std::ranges::any_of(
      pass.services.store.of_cluster(pass.cluster.key, kube::kPods), [](const kube::Cached* pod) {
        return kube::label_of(kube::Store::parse(*pod), api::kInitializedLabel) == "true";
      });
}

/// The PVCs that the servers of the backup had.
std::vector<std::string> expected_claims(const Pass& pass,
                                         const std::optional<DataRecord>& record) {
  std::vector<api::Colour> colours;
  if (record) {
    api::Cluster recorded = as_recorded(pass.cluster, *record);
    put_at(recorded.spec, schema::kSpec.replicas) =
        kube::number_at(record->status, {"workload", "replicas"}, pass.cluster.replicas());
    colours = api::rendered_colours(recorded);
  } else {
    for (const auto& [revision, set] : stateful_sets_left(pass)) {
      const auto replicas = static_cast<int>(kube::number_at(set, {"spec", "replicas"}));
      colours.push_back({revision, {}, {}, replicas});
    }
  }
  constexpr int kMostServers = 64;  // a record may have been edited
  std::vector<std::string> names;
  for (const api::Colour& colour : colours) {
    for (int ordinal = 0; ordinal < std::min(colour.replicas, kMostServers); ++ordinal) {
      names.push_back("data-" + api::pod_name(pass.cluster, colour.revision, ordinal));
    }
  }
  return names;
}

/// Velero restores pods long before their StatefulSet, which knows how far an update had come.
std::set<std::string> sets_of_orphaned_pods(const Pass& pass) {
  const auto sets = stateful_sets_left(pass);
  std::set<std::string> names;
  for (const auto* pod : pass.services.store.of_cluster(pass.cluster.key, kube::kPods)) {
    const auto revision = api::revision_of_pod(pass.cluster, pod->name());
    if (revision && pod->controller_uid().empty() && !sets.contains(*revision)) {
      names.insert(api::stateful_set_name(pass.cluster, *revision));
    }
  }
  return names;
}

/// The Secrets that the operator would make anew, or go on without.
std::vector<std::string> expected_secrets(const api::Cluster& cluster,
                                          const std::optional<DataRecord>& record) {
  std::vector<std::string> names;
  if (cluster.tls_enabled() && cluster.tls_mode() == api::TlsMode::OperatorManaged) {
    names.push_back(api::tls_ca_name(cluster));
  }
  const auto workload = status::parse_workload_status(record ? record->status : kube::Object());
  const bool awaits_snapshot = !workload.initialized && !workload.restore_from.stage.empty();
  if (workload.seal.empty() && !workload.seal_key.empty() && !awaits_snapshot) {
    names.push_back(api::unseal_key_copy_name(cluster));
  }
  if (!workload.previous_key_id.empty()) {
    names.push_back(api::unseal_key_previous_name(cluster));
  }
  return names;
}

}  // namespace

async::Task<std::optional<Remains>> find_remains(Pass& pass, std::vector<kube::Object> claims) {
  Remains remains;
  remains.record = newest_record(claims);
  bool of_another = false;
  for (const kube::Object& claim : claims) {
    const std::string owner(kube::annotation_of(claim, api::kOwnerUidAnnotation));
    of_another = of_another || owner != pass.cluster.uid;
    if (!owner.empty() && std::ranges::count(remains.owners, owner) == 0) {
      remains.owners.push_back(owner);
    }
  }
  const auto revision = revision_that_served(pass, remains.record, claims);
  if (!revision) {
    co_return std::nullopt;
  }
  remains.revision = *revision;
  const LiveSet& live = live_set(pass, api::stateful_set_name(pass.cluster, remains.revision));
  const std::string_view controller = kube::controller_uid_of(live.object);
  const bool owned = live.view && controller == pass.cluster.uid;
  remains.unused = !remains.record && std::ranges::none_of(claims, [](const kube::Object& claim) {
    return kube::annotation_of(claim, api::kUnusedVolumeAnnotation).empty();
  });
  // Another operator may have made all this for the same object, and not have initialized it yet.
  if (!remains.record && !remains.unused && (owned || !of_another) && !has_initialized_pod(pass)) {
    co_return std::nullopt;
  }
  remains.found_servers = owned || (live.view && controller.empty()) || is_restored_object(pass);
  remains.image = server_image(live.object);
  remains.fast_raft_timings = !is_new_to_us(live);
  if (!remains.record) {
    const bool read = co_await read_accepted_remains(pass, remains);
    if (!read) {
      co_return std::nullopt;
    }
  }
  remains.version = remains.image.empty() ? std::string() : version_of_image(pass, remains.image);
  co_return remains;
}

bool is_restored(const kube::Object& object) {
  return !kube::label_of(object, kVeleroRestoreLabel).empty();
}

bool is_restored_object(const Pass& pass) {
  const auto* cached = pass.services.store.find(kube::kOpenBaoClusters, pass.cluster.key);
  return cached != nullptr && is_restored(kube::Store::parse(*cached));
}

async::Task<bool> awaits_restored_objects(Pass& pass, std::vector<kube::Object> claims) {
  const auto record = newest_record(claims);
  const std::vector<std::string> there = names_of_claims(claims);
  std::vector<std::string> missing;
  if (!record && stateful_sets_left(pass).empty()) {
    missing.emplace_back(claims.empty() ? "its PersistentVolumeClaims" : "its StatefulSet");
  }
  for (const std::string& name : sets_of_orphaned_pods(pass)) {
    missing.push_back("StatefulSet " + name);
  }
  for (const std::string& name : expected_claims(pass, record)) {
    if (std::ranges::count(there, name) == 0) {
      missing.push_back("PersistentVolumeClaim " + name);
    }
  }
  const std::vector<std::string> secrets = expected_secrets(pass.cluster, record);
  for (const std::string& name : secrets) {
    const auto read = co_await read_secret(pass, name);
    if (read.state == SecretRead::State::Failed) {
      co_return true;
    }
    if (read.state == SecretRead::State::Missing) {
      missing.push_back("Secret " + name);
    }
  }
  const std::string what = fmt::format("{}", fmt::join(missing, ", "));
  const bool over = pass.timed_out("RestoredObjectsAwaited", what, kRestorePatience);
  if (missing.empty() || over) {
    co_return false;
  }
  pass.facts.progress = fmt::format(
      "Velero restored this cluster, and the operator waits up to 5 minutes for {}. To go on now, "
      "remove the label {} from the OpenBaoCluster.",
      some_of(missing),
      kVeleroRestoreLabel);
  pass.poll_after(std::chrono::seconds{2});  // no watch reports Secrets
  co_return true;
}

}  // namespace baokeeper::workload
