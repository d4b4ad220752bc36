// Results that follow from a cluster and its cached objects, kept for as long as neither changes.
// The steps of a pass ask for them many times, and a cluster that is polled has many equal passes.
// Lifetime: a pass owns its cache. Afterwards the Reconciler keeps those of the last few passes, so
// that memory does not grow with the number of clusters. A resync starts with an empty one.
#pragma once

#include "baokeeper/api/supported.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/status/summary.hpp"
#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/workload/observation.hpp"

#include <list>
#include <memory>

namespace baokeeper::workload {

struct LiveSet {
  std::optional<StatefulSetView> view;  // nothing: not there, or being deleted
  kube::Object object;
};

using Rendering = std::shared_ptr<const std::vector<resources::Desired>>;

/// A result that depends on anything else is stored with that input, and its user compares it.
struct Derived {
  std::optional<std::vector<api::FieldProblem>> broken_rules;
  std::map<std::string, LiveSet> live_sets;
  std::list<Observation> observations;  // the last is the newest
  std::optional<std::string> observed_members;
  std::string rendering_inputs;
  Rendering rendering;
  std::string autopilot_hash;
  std::optional<std::uint64_t> certificate_names;  // their hash
  bool maintenance_in_place = false;
  /// The inputs with which these steps last had nothing to write.
  std::optional<status::WorkloadStatus> records_in_place;
  std::optional<std::pair<status::WorkloadStatus, bool>> claims_in_place;
  std::optional<std::pair<status::WorkloadStatus, status::Facts>> summary_in_place;
};

class PassCache {
 public:
  /// Whether the last pass began with this version of the cluster.
  bool is_of(const kube::Cached& cluster) const;
  /// Parses the cluster, unless the last pass has left it unchanged. REQUIRES: new, or is_of().
  Result<api::Cluster> begin_pass(const kube::Cached& cluster);
  void end_pass(api::Cluster cluster);

  /// It is empty again after every change. References stay valid until end_pass().
  Derived& derived(const api::Cluster& cluster, const kube::Store& store);

 private:
  /// A pass may replace spec and annotations. Status changes only with the resourceVersion.
  struct ClusterVersion {
    explicit ClusterVersion(const api::Cluster& cluster);
    bool matches(const api::Cluster& cluster) const;

    std::string uid;
    std::string resource_version;
    std::int64_t generation;
    std::map<std::string, std::string> annotations;
    kube::Object spec;
  };

  std::optional<ClusterVersion> parsed_version_;
  std::optional<api::Cluster> parsed_;
  std::optional<ClusterVersion> derived_version_;
  std::optional<std::uint64_t> store_revision_;
  std::string object_versions_;
  std::list<Derived> derived_;  // the last is the current one
};

}  // namespace baokeeper::workload
