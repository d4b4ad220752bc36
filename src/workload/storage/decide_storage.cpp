#include "decide_storage.hpp"

#include "../health/decide_trouble.hpp"
#include "../ways.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using StorageDecisionKind = StorageDecision::Kind;

std::string wanted_class(const api::Cluster& cluster) {
  return std::string(text_at(cluster.spec, schema::kSpec.storage.storageClassName));
}

std::string wanted_size(const api::Cluster& cluster) {
  return std::string(text_at(cluster.spec, schema::kSpec.storage.size));
}

StorageDecision report(Reason reason, std::string message, Ways ways) {
  return {StorageDecisionKind::Report, std::move(reason), std::move(message), {}, std::move(ways)};
}

/// The claim asks for more than spec does.
StorageDecision decide_surplus(const api::Cluster& cluster,
                               const ClaimView& claim,
                               const std::string& size,
                               double wanted,
                               double requested,
                               std::string_view field) {
  const auto capacity = parse_quantity(claim.capacity);
  const double has = capacity ? *capacity : requested;
  // A request that is taken back has to stay above what the volume has: one byte more will do.
  const double least = has + 1;
  if (requested <= wanted + 1) {
    return {};
  }
  if (wanted >= has && requested > least) {
    return {
        StorageDecisionKind::TakeBack, {}, {}, wanted > has ? size : fmt::format("{:.0f}", least)};
  }
  const std::string& smallest = claim.capacity.empty() ? claim.request : claim.capacity;
  return report("StorageShrinkNotSupported",
                fmt::format("{}.size asks for {}, but a volume cannot shrink from {}: {}.",
                            field,
                            size,
                            smallest,
                            claim.name),
                {way::set(fmt::format("{}.size", field), smallest.c_str()),
                 way_to_new_volumes(cluster, claim)});
}

}  // namespace

std::vector<PodView> pods_losing_volumes(const Observation& seen) {
  std::vector<PodView> pods;
  const auto replaced = text_at(seen.cluster.status, schema::kStatus.blueGreen.replacement.server);
  for (const auto* colour : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *colour) {
      if (pod.loses_volume && pod.may_follow() && !pod.deleting && !pod.labelled_leaving &&
          !(pod.name == replaced && api::is_replacing(seen.cluster))) {
        pods.push_back(pod);
      }
    }
  }
  return pods;
}

StorageDecision decide_storage(const api::Cluster& cluster,
                               const ClaimView& claim,
                               const PodView* pod,
                               WallTime now,
                               std::string_view field) {
  const std::string size = wanted_size(cluster);
  const std::string storage_class = wanted_class(cluster);
  const auto wanted = parse_quantity(size);
  const auto requested = parse_quantity(claim.request);
  if (claim.deleting || !wanted || !requested) {
    return {};
  }
  const bool other_class = !storage_class.empty() && !claim.storage_class.empty() &&
                           storage_class != claim.storage_class;
  if (claim.never_bound) {
    // One that is filled from elsewhere is as whoever restores it wants it.
    const bool other_size = *requested < *wanted || *requested > *wanted + 1;
    return !claim.is_filled && (other_class || other_size)
               ? StorageDecision{StorageDecisionKind::MakeAnew, {}, {}, {}}
               : StorageDecision{};
  }
  if (*requested < *wanted) {
    return {StorageDecisionKind::Grow, {}, {}, size};
  }
  if (other_class) {
    return report(
        "StorageClassChangeNotSupported",
        fmt::format("{} asks for storage class {}, but a volume cannot leave its class {}: {}.",
                    field,
                    storage_class,
                    claim.storage_class,
                    claim.name),
        {way::set(fmt::format("{}.storageClassName", field), claim.storage_class.c_str()),
         way_to_new_volumes(cluster, claim)});
  }
  if (*requested > *wanted) {
    return decide_surplus(cluster, claim, size, *wanted, *requested, field);
  }
  if (claim.resize_failed) {
    return report(
        "StorageResizeFailed",
        fmt::format(
            "The storage provider cannot grow {} from {} to {}.", claim.name, claim.capacity, size),
        {way::set(fmt::format("{}.size", field), claim.capacity.c_str()),
         way::repair("pvc/" + claim.name, "Its Events say why")});
  }
  if (claim.resize_needs_restart && pod != nullptr && !pod_trouble(*pod, now).empty()) {
    return {StorageDecisionKind::Remount,
            {},
            fmt::format("{} does not run, and its volume has grown: it starts again with the "
                        "larger file system.",
                        pod->name),
            {}};
  }
  if (claim.resize_needs_restart) {
    return report("StorageRestartRequired",
                  fmt::format("A restart of the servers is needed to grow the file system of {}.",
                              claim.name),
                  {way::restart()});
  }
  return {};
}

api::WayOut way_to_new_volumes(const api::Cluster& cluster, const ClaimView& claim) {
  if (claim.name.starts_with("data-" + api::read_set_name(cluster) + "-")) {
    return way::set(
        "spec.readReplicas.replicas", 0, "Or, for new volumes; set it back once they have left");
  }
  if (api::has_no_votes(cluster)) {
    return way::repair({},
                       "Or, for new volumes, delete the StatefulSet with --cascade=orphan, and "
                       "then one PVC at a time while the standby follows its primary");
  }
  return way::replace({}, "Or, to move the data to new volumes");
}

bool claims_are_as_wanted(const api::Cluster& cluster, const StatefulSetView& set) {
  const auto wanted = parse_quantity(wanted_size(cluster));
  const auto made = parse_quantity(set.claim_size);
  return set.claim_class == wanted_class(cluster) && wanted && made && *wanted == *made;
}

}  // namespace baokeeper::workload
